/// What each single event has cost a cluster, and the comparison of two such results.
struct Losses {
  enum Event: Hashable {
    case fails(Int)
    case reboots(Int)
    case cableFails(Int, nic: Int)
    case deviceFails, split

    fileprivate var node: Int? {
      switch self {
      case .fails(let node), .reboots(let node), .cableFails(let node, _): node
      case .deviceFails, .split: nil
      }
    }

    fileprivate var kind: Kind.Event {
      switch self {
      case .fails: .failure
      case .reboots: .reboot
      case .cableFails: .cable
      case .deviceFails: .device
      case .split: .split
      }
    }
  }

  enum Cost: String {
    case member = "costs a member"
    case quorum = "costs quorum"
    case secondQuorum = "gives a second quorum"

    /// The daemons differ in their tie breakers or device hosts, with or without a second quorum.
    case disagreement = "lets the nodes break ties differently"

    /// Pacemaker waits to fence a listed node that it has never seen.
    case recovery = "finds Pacemaker waiting for an absent node"
  }

  /// A kind of event with one of its costs.
  struct Kind: Hashable, CustomStringConvertible {
    enum Event: String, CaseIterable {
      case failure = "a failed node"
      case reboot = "a reboot"
      case cable = "a cut cable"
      case device = "a failed device"
      case split = "a split"
    }

    let event: Event
    let cost: Cost

    var description: String { "\(event.rawValue) \(cost.rawValue)" }

    /// False if a command may be refused for this loss, but need not be.
    ///
    /// The simulated daemons show no harm in a disagreement by itself, nor in Pacemaker's wait. A
    /// reboot costs quorum only if its node stays out and can't be spared; both are judged anyway.
    var mustRefuse: Bool {
      switch cost {
      case .disagreement, .recovery: false
      case .quorum: event != .reboot
      case .member, .secondQuorum: true
      }
    }
  }

  /// A loss that a change has added.
  struct Addition {
    let kind: Kind

    /// The events that cause it, in words.
    let examples: [String]
  }

  let file: DrawnFile

  /// The first event in words by which each node causes a loss; nil stands for no node.
  private var causes: [Kind: [Int?: String]] = [:]

  init(file: DrawnFile) { self.file = file }

  /// Records the costs of an event; `circumstances` is the beginning of its sentence.
  mutating func add(_ costs: [Cost], of event: Event, _ circumstances: String) {
    for cost in costs {
      let kind = Kind(event: event.kind, cost: cost)
      guard causes[kind]?[event.node] == nil else { continue }
      var place = event.node.map { ": \(Site.name(of: $0))" } ?? ""
      if case .cableFails(_, let nic) = event { place += ", NIC \(nic)" }
      causes[kind, default: [:]][event.node] = "\(circumstances)\(kind)\(place)"
    }
  }

  func has(_ kind: Kind) -> Bool { causes[kind] != nil }

  /// Returns the losses that are new since `before`, and that nobody has asked for.
  ///
  /// A loss is new if more of the nodes that stay cause it, or a new node causes it and no old one
  /// did. `plain` returns the losses of a file on machines without any weakness.
  func additions(since before: Losses, plain: (DrawnFile) -> Losses) -> [Addition] {
    var added = causes.keys.filter { isNew($0, since: before) }
    if !added.isEmpty, file.asksForLoss(after: before.file) {
      let allowed = plain(file.plain).causes
      // Where a loss is asked for, shared NICs are only a note.
      added.removeAll { allowed[$0] != nil || $0.event == .cable }
    }
    let sorted = Kind.Event.allCases.flatMap { event in
      added.filter { $0.event == event }.sorted { $0.description < $1.description }
    }
    return sorted.map { kind in
      Addition(kind: kind, examples: causes[kind, default: [:]].values.sorted())
    }
  }

  private func isNew(_ kind: Kind, since before: Losses) -> Bool {
    guard let former = before.causes[kind] else { return true }
    func stays(_ node: Int?) -> Bool {
      node.map { file.votes[$0] != nil && before.file.votes[$0] != nil } ?? true
    }
    return causes[kind, default: [:]].keys.count(where: stays) > former.keys.count(where: stays)
  }
}
