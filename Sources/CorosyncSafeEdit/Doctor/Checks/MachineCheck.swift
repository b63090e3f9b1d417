import CorosyncConf

/// A check for one kind of problem of a machine.
protocol MachineCheck: Sendable {
  /// The subject of the check, for reports.
  static var subject: String { get }

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped
}

/// The result of a ``MachineCheck``.
enum CausesOrSkipped {
  /// The check does not apply, or is not possible.
  case skipped
  case found([Cause])

  /// The check was made, and there is no problem.
  static let sound = found([])

  var hasProblems: Bool { if case .found(let causes) = self { !causes.isEmpty } else { false } }

  /// The check has found one problem; the arguments are those of ``Cause``.
  static func problem(
    _ kind: Cause.Kind, _ message: String, commands: [ShellCommand] = [], advice: String? = nil,
    place: String? = nil, cure: Cure = .byHand
  ) -> CausesOrSkipped {
    let cause = Cause(
      kind: kind, message: message, commands: commands, advice: advice, place: place,
      cure: cure)
    return found([cause])
  }
}
