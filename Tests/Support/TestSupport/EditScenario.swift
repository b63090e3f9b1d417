/// A wanted file, the command that asks for it, and what somebody has done by hand before.
///
/// The simulation plays all scenarios, and real clusters a sample. All texts are made here with
/// plain replacements, so that no expectation comes from the code under test.
public struct EditScenario: Sendable {
  /// The difference between the running file and the wanted one.
  public enum Change: String, Sendable, CaseIterable {
    case addresses, link, port, timer, votes, encryption
    /// Two nodes exchange their nodeids, which no running cluster can do.
    case nodeIDs

    /// True if a link has to be removed and added again.
    public var needsSteps: Bool { self == .addresses || self == .port }
  }

  public enum Command: String, Sendable, CaseIterable {
    case edit, apply
    /// `set` or a command of `link`.
    case operation
    /// These only name the command that finishes a hand edit.
    case reload, verify
  }

  /// A file that somebody has written without this program.
  public struct HandEdit: Sendable {
    public enum Content: String, Sendable, CaseIterable {
      case wanted
      /// Valid files with another change: one that a reload makes, and one that needs steps.
      case otherSetting, otherAddresses
      /// Files that corosync can't start with: a missing brace, and a link that one node lacks.
      case unparsable, unevenLinks

      public var isSomebodysWork: Bool { self == .otherSetting || self == .otherAddresses }
    }

    /// The nodes with the file; on pmxcfs `all` is the shared file, and the others are local copies.
    public enum Place: String, Sendable, CaseIterable { case ownNode, otherNode, all }

    public let content: Content
    public let place: Place
    public let raisesVersion: Bool
    public let isReloaded: Bool
  }

  public static let nodeCount = 3

  public let change: Change
  public let command: Command
  public let handEdit: HandEdit?
  public let isOnPmxcfs: Bool

  /// The position of the node on which the user works.
  public private(set) var desk = 0

  /// True if the user gives `--in-steps` from the start.
  public private(set) var allowsSteps = true

  /// Every combination that leaves a working cluster after the hand edit.
  public static let all: [EditScenario] = {
    var scenarios: [EditScenario] = []
    for isOnPmxcfs in [false, true] {
      for handEdit in [nil] + HandEdit.all {
        for change in Change.allCases {
          scenarios += Command.allCases.map {
            EditScenario(change: change, command: $0, handEdit: handEdit, isOnPmxcfs: isOnPmxcfs)
          }
        }
      }
    }
    var random = SplitMix64(seed: 59)
    return scenarios.filter(\.isPossible).shuffled(using: &random).map { scenario in
      var scenario = scenario
      scenario.desk = random.number(0...nodeCount - 1)
      scenario.allowsSteps = scenario.isObstructed || random.chance(70)
      return scenario
    }
  }()

  /// The positions of the nodes whose files have the hand edit.
  public var editedNodes: [Int] {
    switch handEdit?.place {
    case nil: []
    case .ownNode: [desk]
    case .otherNode: [(desk + 1) % Self.nodeCount]
    case .all: Array(0..<Self.nodeCount)
    }
  }

  /// True if `link add` asks for a link that the user's own reload has added on all nodes.
  ///
  /// That is refused, as on any cluster that has the link.
  private var addsExistingLink: Bool {
    guard change == .link, command == .operation, let handEdit else { return false }
    return handEdit.content == .wanted && handEdit.place == .all && handEdit.isReloaded
  }

  /// True if somebody's work is in the way; a user of `edit` has seen what is in the edited file.
  public var isObstructed: Bool {
    guard let handEdit, handEdit.content.isSomebodysWork else { return false }
    let isOpened = handEdit.place == .all || handEdit.place == .ownNode && !isOnPmxcfs
    return !(command == .edit && isOpened)
  }

  /// True if the first command must bring the wanted file into effect; nil if it may, or may not.
  public var isAcceptedAtOnce: Bool? {
    if command == .reload || command == .verify { return nil }
    if addsExistingLink { return false }
    let hasSteps = allowsSteps || command == .operation
    return change != .nodeIDs && !isObstructed && (hasSteps || !change.needsSteps)
  }

  private var isPossible: Bool {
    if change == .nodeIDs, command == .operation { return false }
    guard let handEdit else { return command != .reload && command != .verify }
    if command == .reload || command == .verify, handEdit.content != .wanted { return false }
    // pmxcfs reloads by itself after a change of the shared file.
    if isOnPmxcfs, handEdit.place == .all, !handEdit.isReloaded { return false }
    guard handEdit.isReloaded else { return true }
    switch handEdit.content {
    // If all nodes have loaded a file, that is no longer an edit.
    case .otherSetting: return handEdit.place != .all
    // Such a reload damages the cluster, which is a case for a repair.
    case .wanted: return change != .port && (change != .encryption || handEdit.place == .all)
    case .otherAddresses, .unparsable, .unevenLinks: return true
    }
  }
}

extension EditScenario.HandEdit {
  fileprivate static var all: [Self] {
    Content.allCases.flatMap { content in
      Place.allCases.flatMap { place in
        [(true, true), (true, false), (false, true), (false, false)].map { raises, reloads in
          Self(content: content, place: place, raisesVersion: raises, isReloaded: reloads)
        }
      }
    }
  }
}

extension EditScenario: CustomStringConvertible {
  public var description: String {
    var words = ["\(change) with \(command) on node \(desk + 1)"]
    if allowsSteps { words.append("--in-steps") }
    if isOnPmxcfs { words.append("on pmxcfs") }
    if let handEdit {
      words.append("after the hand edit \(handEdit.content) on \(handEdit.place)")
      words.append(handEdit.raisesVersion ? "with a new version" : "with the same version")
      words.append(handEdit.isReloaded ? "and a reload" : "and no reload")
    }
    return words.joined(separator: " ")
  }
}

// MARK: The texts

extension EditScenario {
  /// The files of a scenario, made from the one that the cluster runs.
  public struct Texts: Sendable {
    /// The file at the start: three nodes with one link in network 0, `aes256`, and no `token`.
    public let running: String

    /// The first two bytes of all addresses; the third one is the network.
    public let prefix: String

    public init(running: String, prefix: String) {
      self.running = running
      self.prefix = prefix
    }

    public func applying(_ change: Change, to text: String) -> String {
      switch change {
      case .addresses: moving(text, to: 2)
      case .link: addingLink(to: text, on: 1...EditScenario.nodeCount)
      case .port: inTotem(text, "interface {", "  linknumber: 0", "  mcastport: 5500", "}")
      case .timer: inTotem(text, "token: 5000")
      // With a second vote for only one node, the cluster would not survive the failure of that one.
      case .votes: text.replacing(/nodeid: [12]\n/) { "\($0.0)    quorum_votes: 2\n" }
      case .encryption: text.replacing("aes256", with: "aes128")
      case .nodeIDs: text.replacing(/nodeid: ([23])/) { $0.1 == "2" ? "nodeid: 3" : "nodeid: 2" }
      }
    }

    public func text(of edit: HandEdit, wanting change: Change) -> String {
      let text =
        switch edit.content {
        case .wanted: applying(change, to: running)
        case .otherSetting: inTotem(running, "max_messages: 20")
        case .otherAddresses: moving(running, to: 1)
        case .unparsable: running.replacing("}\n", with: "\n", maxReplacements: 1)
        case .unevenLinks: addingLink(to: running, on: 1...EditScenario.nodeCount - 1)
        }
      guard edit.raisesVersion else { return text }
      return text.replacing(/config_version: (\d+)/) { "config_version: \((Int($0.1) ?? 0) + 1)" }
    }

    /// Returns the words of the command for a change; nil if no command makes it.
    public func operation(for change: Change) -> [String]? {
      switch change {
      case .addresses: ["link", "move", "0", "--network", "\(prefix).2.0/24"]
      case .link: ["link", "add", "1", "--network", "\(prefix).2.0/24"]
      case .port: ["link", "set", "0", "--port", "5500"]
      case .timer: ["set", "totem.token", "5000"]
      case .votes: ["set"] + [1, 2].map { "nodelist.node[nodeid=\($0)].quorum_votes=2" }
      case .encryption: ["set", "totem.crypto_cipher", "aes128"]
      case .nodeIDs: nil
      }
    }

    private func moving(_ text: String, to network: Int) -> String {
      text.replacing(/ring0_addr: \S+\.(\d+)/) { "ring0_addr: \(prefix).\(network).\($0.1)" }
    }

    private func addingLink(to text: String, on nodes: ClosedRange<Int>) -> String {
      text.replacing(/([ \t]*)ring0_addr: \S+\.(\d+)\n/) { match in
        guard nodes.contains(Int(match.2) ?? 0) else { return String(match.0) }
        return "\(match.0)\(match.1)ring1_addr: \(prefix).2.\(match.2)\n"
      }
    }

    private func inTotem(_ text: String, _ lines: String...) -> String {
      let added = lines.map { "  \($0)\n" }.joined()
      return text.replacing("crypto_hash: sha256\n", with: "crypto_hash: sha256\n\(added)")
    }

    /// Returns the settings that scenarios vary, from a file or from the output of corosync-cmapctl.
    public static func settings(in text: String) -> [String] {
      let names: Set<Substring> = [
        "token", "max_messages", "ring0_addr", "ring1_addr", "ring2_addr", "quorum_votes",
        "crypto_cipher", "mcastport", "nodeid", "miss_count_const",
      ]
      var settings: [(name: Substring, value: Substring)] = []
      for line in text.split(separator: "\n") {
        let words = line.split { $0.isWhitespace || $0 == ":" }
        let path = words.first?.split(separator: ".") ?? []
        guard let name = path.last, names.contains(name), let value = words.last,
          path.count == 1 || ["totem", "nodelist"].contains(path[0])
        else { continue }
        settings.append((name, value))
      }
      return settings.sorted { $0.name < $1.name }.map { "\($0.name) \($0.value)" }
    }
  }
}
