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

  /// The names of the warnings for which a change that adds one is refused; none by default.
  ///
  /// These are about a line that does not do what it says, or a value that is harmful by itself.
  /// Other warnings are only shown. A new error always refuses a change.
  static var refusingIDs: [RuleID] { get }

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
  public static var refusingIDs: [RuleID] { [] }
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
  package var daemonField: String? { isDaemonRefusal ? rawValue : nil }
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
