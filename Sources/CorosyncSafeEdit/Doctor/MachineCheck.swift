/// A check for one kind of problem of a machine.
protocol MachineCheck: Sendable {
  /// The subject of the check, for reports.
  static var subject: String { get }

  /// Returns the problems; empty if there are none, nil if the check does not apply or is not
  /// possible.
  static func causes(_ machine: MachineCheckInput) -> [Cause]?
}
