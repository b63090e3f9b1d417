import CorosyncConf

/// All that a command will do to a cluster, as the operator is told before the first write.
///
/// The dry run, the screen above the question and the JSON are made from this value. Its texts are
/// clauses that are safe to print.
package struct ShownPlan: Sendable, Equatable {
  /// The lines in which two contents of a file differ.
  package struct Difference: Sendable, Equatable {
    package let heading: String

    /// The hunks of a unified diff.
    package let lines: [String]

    /// Returns nil for equal contents.
    package init?(_ heading: String, from old: [UInt8], to new: [UInt8]) {
      self.heading = heading
      lines = UnifiedDiff(from: old, to: new).lines
      if lines.isEmpty { return nil }
    }
  }

  /// A consequence for something other than a daemon, such as quorum or the traffic.
  package struct Effect: Sendable, Equatable {
    package let subject: String
    package let text: String

    package init(_ subject: String, _ text: String) {
      self.subject = subject
      self.text = text
    }
  }

  /// The steps, in the order in which they are made, rolled back or cancelled.
  package struct Steps: Sendable, Equatable {
    package struct Step: Sendable, Equatable {
      package let number: Int
      package let title: String
    }

    package enum Fate: Sendable {
      case made
      /// Each step is made, and verified on all nodes before the next one.
      case verified
      case rolledBack
      case cancelled
    }

    package let fate: Fate
    package let list: [Step]

    /// Takes the steps that are left in a direction, if those at `doneIndices` are done.
    init(
      _ titles: [String], _ fate: Fate, doneIndices: Set<Int>, going direction: SeriesDirection
    ) {
      let all = titles.enumerated().map { index, title in Step(number: index + 1, title: title) }
      let done = all.filter { doneIndices.contains($0.number - 1) }
      let open = all.filter { !doneIndices.contains($0.number - 1) }
      switch direction {
      case .onward: (self.fate, list) = (fate, open)
      case .back: (self.fate, list) = (.rolledBack, done.reversed())
      case .stay: (self.fate, list) = (.cancelled, open)
      }
    }

    package init(_ titles: [String] = [], _ fate: Fate = .made) {
      self.init(titles, fate, doneIndices: [], going: .onward)
    }
  }

  /// Work that is left to the operator.
  package struct Tasks: Sendable, Equatable {
    /// The words that follow "to do" in the heading, such as ` on tres`.
    package let place: String
    package let items: [String]

    /// The words that stand for tasks which are unlikely to apply, at the question and in the result.
    package var shortForm: String?

    package init(_ items: [String], _ place: String = "") {
      self.items = items
      self.place = place
    }
  }

  package struct Warning: Sendable, Hashable {
    /// The position in a file, as editors read it; nil if the warning has none.
    package let position: String?
    package let message: String

    /// The lines that belong below the message.
    package let details: [String]

    package init(_ message: String, at position: String? = nil, details: [String] = []) {
      self.message = message
      self.position = position
      self.details = details
    }
  }

  /// The lines that say why there is work to do, such as the faults that a repair corrects.
  package var causes: [String] = []

  /// The line above the ``changes``, such as `change on uno, dos and tres`.
  package var heading: String?

  /// The keys, links, nodes and files that change; an indented line belongs to the one above it.
  package var changes: [String] = []
  package var differences: [Difference] = []

  /// All that the command does to daemons.
  package var daemons: [DaemonEffect] = []

  /// A clause for each daemon that will still need a restart afterwards, by its name.
  package var pendingRestarts: [String: String] = [:]
  package var effects: [Effect] = []
  package var steps = Steps()

  /// What the operator has to do before agreeing.
  package var prerequisites: [Tasks] = []
  package var afterwards: [Tasks] = []
  package var notes: [String] = []
  package var warnings: [Warning] = []

  /// The `config_version` that the file will have; nil if it is not known beforehand.
  package var configVersion: UInt64?

  package init() {}

  package mutating func warn(_ messages: [String]) { warnings += messages.map { Warning($0) } }

  /// Returns this plan with the parts of another.
  ///
  /// Lists are joined. The heading, the steps and the version are those of this plan if it has
  /// them.
  package func adding(_ other: ShownPlan) -> ShownPlan {
    var plan = self
    plan.causes += other.causes
    plan.heading = heading ?? other.heading
    plan.changes += other.changes
    plan.differences += other.differences
    plan.daemons = (daemons + other.daemons).merged
    plan.pendingRestarts.merge(other.pendingRestarts) { own, _ in own }
    plan.effects += other.effects
    if steps.list.isEmpty { plan.steps = other.steps }
    plan.prerequisites += other.prerequisites
    plan.afterwards += other.afterwards
    plan.notes = (notes + other.notes).uniqued()
    plan.warnings = (warnings + other.warnings).uniqued()
    plan.configVersion = configVersion ?? other.configVersion
    return plan
  }

  /// Returns the heading of a change on the machines with these names.
  package static func heading(on nodes: [String]) -> String {
    "change on \(list(nodes.map { escaped($0) }))"
  }
}
