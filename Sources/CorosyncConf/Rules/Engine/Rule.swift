/// A check for one kind of fault in a configuration.
///
/// Most are named for their id: `TwoNodeMissingRule` finds `two-node-missing`.
public protocol Rule: Sendable {
  /// The names of the rule's findings, such as `duplicate-node-id`; at least one.
  ///
  /// Some rules have several, such as those that explain refusals of the daemon's parser.
  static var ids: [RuleID] { get }

  /// The stage at which the fault first shows; `advice` by default.
  static var stage: RuleStage { get }

  /// The severity of the rule's findings; the highest one if they differ.
  ///
  /// By default an error if the daemon refuses the file, and otherwise a warning.
  static var severity: Diagnostic.Severity { get }

  /// The effect of the rule's repairs on what the daemon loads; `byHand` if there are none.
  static var repair: RuleRepair { get }

  /// The explanation of the rule for people; empty by default.
  static var explanation: RuleExplanation { get }

  /// Returns the explanation of one of the rule's names; ``explanation`` for a rule with one name.
  static func explanation(of id: RuleID) -> RuleExplanation

  /// Returns the findings, in any order; empty if nothing is wrong.
  ///
  /// Takes time linear in the length of the configuration.
  static func check(_ subject: RuleSubject) -> [Diagnostic]
}

extension Rule {
  public static var stage: RuleStage { .advice }
  public static var severity: Diagnostic.Severity { stage.isDaemonRefusal ? .error : .warning }
  public static var repair: RuleRepair { .byHand }
  public static var explanation: RuleExplanation {
    RuleExplanation(finds: "", why: "", example: "", fix: "", source: "")
  }
  public static func explanation(of id: RuleID) -> RuleExplanation { explanation }

  static var id: RuleID { ids.first ?? "" }

  /// Creates a finding with the rule's first name, and with its severity unless another one is
  /// given.
  static func finding(
    _ severity: Diagnostic.Severity? = nil, at range: Range<Int>, _ message: String,
    notes: [Diagnostic.Note] = [], fixIts: [Diagnostic.FixIt] = []
  ) -> Diagnostic {
    Diagnostic(id, severity ?? self.severity, at: range, message, notes: notes, fixIts: fixIts)
  }

  /// Creates a list with a single finding, for checks that find at most one fault.
  static func oneFinding(
    _ severity: Diagnostic.Severity? = nil, at range: Range<Int>, _ message: String,
    notes: [Diagnostic.Note] = [], fixIts: [Diagnostic.FixIt] = []
  ) -> [Diagnostic] {
    [finding(severity, at: range, message, notes: notes, fixIts: fixIts)]
  }
}

/// The stage at which a fault first shows.
public enum RuleStage: String, Sendable, Hashable, CaseIterable {
  /// The daemon can't read the file, at a start or at a reload.
  case parse
  /// The daemon reads the file but refuses to load it, at a start and at a reload.
  case reload
  /// `corosync -t` and the start of the daemon refuse the file, but a running daemon loads it.
  case test
  /// `corosync -t` accepts the file, but the start of the daemon fails.
  case start
  /// The daemon accepts the file but does not do what was meant.
  case advice

  /// True if the daemon itself refuses the file.
  public var isDaemonRefusal: Bool { self != .advice }

  /// The name of the stage for other programs: `parse`, `test`, `start` or `reload`; nil if the
  /// daemon accepts the file.
  public var daemonField: String? { isDaemonRefusal ? rawValue : nil }
}

/// The effect of a rule's repairs on what the daemon loads.
public enum RuleRepair: String, Sendable, Hashable, CaseIterable {
  /// The rule offers no repairs: its findings need a decision.
  case byHand = "none"
  /// The daemon loads the same keys and values as before.
  case keepsMap = "keeps"
  /// The daemon loads different keys or values, or accepts a file that it refused.
  case changesMap = "changes"
}

/// The explanation of a rule, for the reader of its findings.
public struct RuleExplanation: Sendable, Hashable {
  /// The fault that the rule finds: one sentence.
  public let finds: String

  /// The consequences of the fault.
  public let why: String

  /// A complete configuration that has this fault and no other.
  public let example: String

  /// Advice on fixing the fault.
  public let fix: String

  /// The source of the fact: a manual page, or a function of the daemon or another program.
  public let source: String

  /// Creates an explanation.
  public init(finds: String, why: String, example: String, fix: String, source: String) {
    self.finds = finds
    self.why = why
    self.example = example
    self.fix = fix
    self.source = source
  }

  /// Returns an explanation for one of several names, with the same consequences and source.
  func about(_ finds: String, fix: String? = nil, example: String) -> RuleExplanation {
    RuleExplanation(finds: finds, why: why, example: example, fix: fix ?? self.fix, source: source)
  }
}

/// Builds the complete configurations of explanations: a valid one with a single fault added.
package struct ExampleBuilder {
  package init() {}

  package var head: [String] = []
  package var totem = [
    "version: 2", "config_version: 1", "cluster_name: example", "transport: knet",
    "crypto_cipher: aes256", "crypto_hash: sha256",
  ]
  package var interfaces: [[String]] = []
  package var nodes = (1...3).map { ExampleBuilder.node($0) }
  package var quorum = ["provider: corosync_votequorum"]
  package var device: [String] = []
  package var net: [String] = []
  package var heuristics: [String] = []
  package var tail: [String] = []

  /// Returns the valid configuration after a change.
  package static func with(_ change: (inout ExampleBuilder) -> Void) -> String {
    var example = ExampleBuilder()
    change(&example)
    return example.text
  }

  /// Returns the valid configuration with transport udp or udpu, and so without encryption, after a
  /// change.
  package static func udp(_ transport: String, _ change: (inout ExampleBuilder) -> Void) -> String {
    with { file in
      file.setTotem("transport", transport)
      file.removeCrypto()
      change(&file)
    }
  }

  /// Returns the valid configuration with additional lines in section `totem`.
  package static func totem(_ lines: String...) -> String { with { $0.totem += lines } }

  /// Returns the valid configuration with additional lines in section `quorum`.
  package static func quorum(_ lines: String...) -> String { with { $0.quorum += lines } }

  /// Returns the valid configuration with a quorum device, and a line in its section `net`.
  package static func device(_ line: String) -> String {
    with { file in
      file.addDevice("lms")
      file.net.append(line)
    }
  }

  /// Returns the valid configuration with additional lines at its end.
  package static func tail(_ lines: String...) -> String { with { $0.tail = lines } }

  /// Returns the lines of a node: `uno`, `dos`, `tres` and so on, with an address for each link.
  package static func node(_ number: Int, links: ClosedRange<Int> = 0...0) -> [String] {
    let names = ["uno", "dos", "tres", "cuatro", "cinco", "seis", "siete", "ocho"]
    let name = number <= names.count ? names[number - 1] : "node\(number)"
    return ["name: \(name)", "nodeid: \(number)"]
      + links.map { "ring\($0)_addr: 10.\($0).0.\(number)" }
  }

  /// Sets a key of `totem` to a value; nil removes the key.
  package mutating func setTotem(_ key: String, _ value: String?) {
    totem.removeAll { $0.hasPrefix("\(key):") }
    if let value { totem.append("\(key): \(value)") }
  }

  package mutating func removeCrypto() { totem.removeAll { $0.hasPrefix("crypto_") } }

  /// Adds a quorum device with additional lines in its section.
  package mutating func addDevice(_ algorithm: String, _ lines: String...) {
    device = ["model: net"] + lines
    net = ["host: qnetd.example.org", "algorithm: \(algorithm)"]
  }

  /// The text of the configuration.
  package var text: String {
    var lines = head
    lines += Self.section("totem", totem + interfaces.flatMap { Self.section("interface", $0) })
    lines += Self.section("nodelist", nodes.flatMap { Self.section("node", $0) })
    var device = device
    if !net.isEmpty { device += Self.section("net", net) }
    if !heuristics.isEmpty { device += Self.section("heuristics", heuristics) }
    var quorum = quorum
    if !device.isEmpty { quorum += Self.section("device", device) }
    lines += Self.section("quorum", quorum)
    return (lines + tail).map { $0 + "\n" }.joined()
  }

  private static func section(_ name: String, _ lines: [String]) -> [String] {
    ["\(name) {"] + lines.map { "  " + $0 } + ["}"]
  }
}
