/// A plan as text for people.
///
/// Lines have at most `width` columns, unless a single word is longer, and no codes for a terminal.
/// Values from the files are escaped.
public struct PlanText: Sendable {
  /// The number of differences with the same effect that are listed; the rest is only counted.
  static let listLimit = 12

  /// The number of hazards with the same name that are listed; the rest is only counted.
  static let hazardLimit = 3

  /// The plan that is put into words.
  public let plan: Plan
  let old: Configuration
  let new: Configuration
  let width: Int

  /// The added links whose addresses the caller shows; only their settings are listed here.
  package var linksShownElsewhere: Set<LinkNumber> = []

  /// The changed keys whose new value the daemon already uses, as after an edit that is undone
  /// before a restart.
  package var keysInEffect: Set<String> = []

  /// Creates the text of a plan; `old` and `new` are the configurations that it was made from.
  public init(_ plan: Plan, from old: Configuration, to new: Configuration, width: Int = 80) {
    self.plan = plan
    self.old = old
    self.new = new
    self.width = width
  }

  /// The changes, the most dangerous first, then the restarts that they need, and the votes.
  ///
  /// Empty if only `config_version` changes.
  public var changes: [String] {
    (itemLines + tokenTimeoutLines + [restart, deviceRestart].compactMap(\.self) + quorumLines)
      .flatMap { $0.wrapped(width) }
  }

  /// The effect on the votes, in lines; empty if there is none.
  package var votes: [String] { quorumLines.flatMap { $0.wrapped(width) } }

  /// The changed keys, nodes and links with their effects, the most dangerous first.
  package var changedItems: [String] { itemLines }

  /// The effect on the token timeout, which no changed line shows; empty if there is none.
  package var derivedChanges: [String] { tokenTimeoutLines }

  /// The changes as facts, such as `link 1 added`, without their effects.
  package var differences: [String] {
    let rest = plan.items.count - Self.listLimit
    let shown = plan.items.prefix(Self.listLimit).flatMap { text(of: $0, as: .fact).wrapped(width) }
    return rest > 0 ? shown + ["and \(rest) more"] : shown
  }

  /// Returns the changes of a plan that takes steps, except those of the keys with these paths.
  ///
  /// Effects such as "reload fails" describe a single reload, and are left out here. Other effects,
  /// such as a needed restart, are shown.
  package func changesInSteps(except paths: Set<String>) -> [String] {
    let items = listedItems.filter { item in
      !item.steps.allSatisfy { paths.contains($0.change.name) }
    }
    return items.flatMap { item -> [String] in
      let action = text(of: item, as: .action)
      let isAboutReload = [.refused, .harmful, .halfApplied, .live].contains(item.effect)
      if isAboutReload { return action.wrapped(width) }
      return "\(action) (\(word(for: shownEffect(of: item))))".wrapped(width)
    }
  }

  /// True if there are so many changes that some may only be counted.
  package var isShortened: Bool { plan.items.count > Self.listLimit || hasShortenedItem }

  /// True if a node or link has so many keys that some may only be counted.
  package var hasShortenedItem: Bool {
    plan.items.contains { item in
      guard case .linkAdded(let link, let nodes) = item.kind, linksShownElsewhere.contains(link)
      else { return item.steps.count > Self.listLimit }
      // The caller shows the address of each node.
      return item.steps.count - nodes.count > Self.listLimit
    }
  }

  /// The hazards of the change, the worst first.
  public var risks: [String] {
    lines(of: .refusedByReload, "refused") + lines(of: .accepted, "danger")
      + lines(of: .notice, "note")
  }

  /// The advice for changes that a reload refuses, without repetitions.
  public var advice: [String] {
    plan.hazards.filter { $0.kind == .refusedByReload }.map(\.advice).uniqued()
      .prefix(Self.hazardLimit).flatMap { "hint: \($0)".wrapped(width) }
  }

  /// Returns the hazards of one kind, each after `word`; beyond the limit they are only counted.
  private func lines(of kind: Hazard.Kind, _ word: String) -> [String] {
    var counts: [Hazard.ID: Int] = [:]
    var lines: [String] = []
    for hazard in plan.hazards where hazard.kind == kind {
      counts[hazard.id, default: 0] += 1
      if counts[hazard.id, default: 0] > Self.hazardLimit { continue }
      let label = hazard.isWarning ? "warning" : word
      lines += "\(label): \(hazard.message) [\(hazard.id)]".wrapped(width)
      if hazard.kind == .accepted { lines += "hint: \(hazard.advice)".wrapped(width, indent: 2) }
    }
    for (id, count) in counts.sorted(by: { $0.key.rawValue < $1.key.rawValue })
    where count > Self.hazardLimit {
      lines.append("\(word): and \(count - Self.hazardLimit) more [\(id)]")
    }
    return lines
  }
}

// MARK: Differences

extension PlanText {
  /// The way in which a node or link that comes or goes is put into words.
  private enum Wording {
    /// As a plan has it: `add link 1`.
    case action
    /// As a history has it: `link 1 added`.
    case fact

    func adding(_ subject: String) -> String {
      self == .action ? "add \(subject)" : "\(subject) added"
    }

    func removing(_ subject: String) -> String {
      self == .action ? "remove \(subject)" : "\(subject) removed"
    }
  }

  /// The plan's items, except added links of which the caller shows all there is to say.
  private var listedItems: [Plan.Item] {
    plan.items.filter { item in
      guard case .linkAdded(let link, _) = item.kind, linksShownElsewhere.contains(link) else {
        return true
      }
      let hasSettings = !otherKeys(item).isEmpty
      return hasSettings
    }
  }

  private var itemLines: [String] {
    var lines: [String] = []
    for effect in ChangeEffect.allCases {
      let items = listedItems.filter { $0.effect == effect }
      lines += items.prefix(Self.listLimit).map { item in
        "\(text(of: item, as: .action)) (\(word(for: shownEffect(of: item))))"
      }
      let rest = items.count - Self.listLimit
      if rest > 0 { lines.append("and \(rest) more (\(word(for: effect)))") }
    }
    return lines
  }

  private func shownEffect(of item: Plan.Item) -> ChangeEffect {
    let isInEffect = item.steps.allSatisfy { keysInEffect.contains($0.change.key.description) }
    return isInEffect ? .alreadyInEffect : item.effect
  }

  private func word(for effect: ChangeEffect) -> String {
    // The service of a device that is added or removed is not restarted.
    let keepsDevice = old.quorum.device != nil && new.quorum.device != nil
    return switch effect {
    case .liveAndQdeviceRestart where !keepsDevice: word(for: .live)
    case .qdeviceRestart where !keepsDevice: "read by corosync-qdevice"
    case .refused: "reload fails"
    case .harmful: "applies on reload, but is harmful"
    case .halfApplied: "applies only partly on reload"
    case .restart, .restartShownAsNew: "needs a restart of corosync"
    case .liveAndQdeviceRestart: "applies on reload, and needs a restart of corosync-qdevice"
    case .qdeviceRestart: "needs a restart of corosync-qdevice"
    case .live: "applies on reload"
    case .alreadyInEffect: "already in effect"
    case .none: "ignored by corosync"
    }
  }

  private func text(of item: Plan.Item, as wording: Wording) -> String {
    switch item.kind {
    case .nodeAdded(let node):
      return "\(wording.adding(name(of: node))): \(addresses(of: node))\(otherKeys(item))"
    case .nodeRemoved(let node): return wording.removing(name(of: node))
    case .nodeRenumbered(let former, let node):
      return "\(node.quotedMention): nodeid \(id(of: former)) -> \(id(of: node))"
    case .linkAdded(let link, _) where linksShownElsewhere.contains(link):
      return "link \(link)\(otherKeys(item, after: ":"))"
    case .linkAdded(let link, let nodes):
      let places = nodes.compactMap { node in
        node.addresses[link].map { "\(escaped(node.label)) \(redacted($0.value))" }
      }
      return "\(wording.adding("link \(link)")): \(shortened(places))\(otherKeys(item))"
    case .linkRemoved(let link, _):
      return wording.removing("link \(link)")
    case .key:
      return item.steps.map { Self.text(of: $0.change) }.joined(separator: ", ")
    }
  }

  private func name(of node: Node) -> String {
    guard node.name != nil, let id = node.id?.value else { return node.quotedMention }
    return "\(node.quotedMention) (nodeid \(id))"
  }

  private func id(of node: Node) -> String { node.id?.value.description ?? "unset" }

  private func addresses(of node: Node) -> String {
    let addresses = node.addresses.values.map { redacted($0.value) }
    return addresses.isEmpty ? "no address" : addresses.joined(separator: ", ")
  }

  /// Returns the keys of a new node or link, except its name, id and addresses.
  private func otherKeys(_ item: Plan.Item, after separator: String = ";") -> String {
    let others = item.steps.compactMap { step -> String? in
      let key = step.change.label.split(separator: ".").last ?? ""
      let isAddress = key.hasPrefix("ring") && key.hasSuffix("_addr")
      let isShownAlready = key == "nodeid" || key == "name" || isAddress
      guard !isShownAlready, let value = step.change.new else { return nil }
      return "\(key) \(Self.text(of: value, of: step.change))"
    }
    return others.isEmpty ? "" : "\(separator) \(shortened(others))"
  }

  private func shortened(_ words: [String]) -> String {
    let rest = words.count - Self.listLimit
    let shown = words.prefix(Self.listLimit).joined(separator: ", ")
    return rest > 0 ? "\(shown) and \(rest) more" : shown
  }

  /// Returns a changed key in words: `totem.token: unset -> 5000`.
  package static func text(of change: ConfigurationDifference.Change) -> String {
    "\(change.label): \(text(of: change.old, of: change)) -> \(text(of: change.new, of: change))"
  }

  private static func text(of value: CmapValue?, of change: ConfigurationDifference.Change)
    -> String
  {
    guard let value else { return "unset" }
    if change.hides(value) { return Secrets.replacement }
    if let bytes = value.stringBytes { return "\"\(escaped(bytes))\"" }
    return value.description
  }

  /// A line about the token timeout in effect, which the daemon computes; empty if it stays.
  private var tokenTimeoutLines: [String] {
    let before = old.timers
    let after = new.timers
    guard before.token != after.token else { return [] }
    let surcharge = after.tokenSurcharge.rawValue
    let reason = surcharge == 0 ? "" : " (token_coefficient adds \(surcharge) ms)"
    return ["in effect: token \(before.token) -> \(after.token)\(reason)"]
  }
}

// MARK: Restarts and votes

extension PlanText {
  private var restart: String? {
    guard let restart = plan.restart else { return nil }
    let names = list(restart.nodes.map { escaped($0.label) })
    switch restart.manner {
    case .allStopped: return restart.taskOfFullStop
    case .oneAtATime where restart.nodes.isEmpty: return "restart corosync on all nodes"
    case .oneAtATime:
      let losers = restart.losingQuorum.map { escaped($0.label) }
      let effect =
        losers.isEmpty ? "quorum is kept" : "quorum is lost while \(list(losers, "or")) restarts"
      return "rolling restart of corosync: \(names); \(effect)"
    }
  }

  private var deviceRestart: String? {
    if plan.deviceRestart.isEmpty { return nil }
    let names = list(plan.deviceRestart.map { escaped($0.label) })
    if old.quorum.device == nil {
      return "the device votes once corosync-qdevice is running on \(names)"
    }
    return "takes effect when corosync-qdevice is restarted on \(names)"
  }

  private var quorumLines: [String] {
    guard let (before, after) = quorumStates else { return [] }
    var lines = ["quorum before: \(before)", "quorum after:  \(after)"]
    if let warning = plan.quorum.warning { lines.append("warning: \(warning)") }
    return lines
  }

  /// The votes and the failures that the cluster survives; nil if there is nothing to say.
  package var quorumStates: (before: String, after: String)? {
    guard !plan.quorum.isEmpty else { return nil }
    var before = plan.quorum.before.description
    var after = plan.quorum.after.description
    if let votes = plan.memberVotes {
      if plan.quorum.after.isVoting, plan.quorum.after.survivesSomeNode {
        after += conditionOfSurvival
      }
      before += " (\(votesOnline(votes.before, withDeviceOf: old)))"
      after += " (\(votesOnline(votes.after, withDeviceOf: new)))"
    }
    return (before, after)
  }

  /// The words for the new voters on which the surviving of failures depends; empty if there are none.
  private var conditionOfSurvival: String {
    var conditions: [String] = []
    let added = new.nodeIDs.subtracting(old.nodeIDs).count
    if added > 0 { conditions.append("the new \(added == 1 ? "node has" : "nodes have") joined") }
    if new.quorum.device != nil {
      if old.quorum.device == nil {
        conditions.append("the device votes")
      } else if added > 0 {
        conditions.append("the device votes for \(added == 1 ? "it" : "them")")
      }
    }
    return conditions.isEmpty ? "" : " once \(list(conditions))"
  }

  /// Returns what corosync calls the total votes: those of the members, and of a voting device.
  private func votesOnline(_ ofMembers: UInt32, withDeviceOf file: Configuration) -> String {
    let countsDevice = plan.hasDeviceVote && file.quorum.device != nil
    let ofDevice = countsDevice ? QuorumSettings(file).votesOfDevice ?? 0 : 0
    return "\(counted(UInt64(ofMembers) + UInt64(ofDevice), "vote")) online"
  }
}

extension PlanText {
  /// The titles of the steps for a change that a reload doesn't accept as a whole.
  ///
  /// Empty if the change needs no steps, or if it can't be split into steps.
  public var steps: [String] {
    guard case .success(let migration)? = plan.migration, migration.steps.count > 1
    else { return [] }
    return migration.steps.map(\.title)
  }
}
