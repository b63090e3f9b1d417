import CorosyncConf

/// The file that a cluster should run, and the reason.
struct RepairTarget {
  var file: Configuration

  /// The machine that runs the file, or else has it.
  var source: String

  /// The reason for the choice, as one clause.
  let reason: String

  /// The partition that keeps working during the repair; nil if there is none.
  var working: Partition?

  /// The file before its `config_version` was raised; nil if it was not.
  var original: Configuration?

  /// True if the file has won over one that is not older, which absent nodes may have too.
  var isContested = false

  var isChosenByUser = false

  /// The objection to an edit that the user has chosen, and that a change would refuse.
  var refusal: Objection?

  /// The daemon that speaks against the file as one of several choices; nil if none does.
  var conflict: NodeIDConflict?

  var isRaised: Bool { original != nil }

  /// True if the file is what a member of the ``working`` partition runs.
  var isRunning: Bool { working?.machines.contains { $0.label == source } ?? false }

  /// True if the machine is a member of the ``working`` partition.
  func hasMember(_ machine: SurveyedMachine) -> Bool { working?.contains(machine) == true }
}
