import CorosyncConf
import CorosyncReport

/// The check of the last errors in corosync's log, for when no other check explains why it ended.
enum LogCheck: MachineCheck {
  static let subject = "log"

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    guard let lines = machine.state?.logged["corosync"] else { return nil }
    if machine.report.isRunning { return [] }
    for line in lines.reversed() {
      guard let advice = DaemonMessage.advice(for: line) else { continue }
      return [
        Cause(
          kind: .corosyncFailed, message: "corosync has ended, and logged: \(escaped(line.clause))",
          advice: advice)
      ]
    }
    return []
  }
}

extension String {
  /// The text without a full stop at its end.
  fileprivate var clause: String { hasSuffix(".") ? String(dropLast()) : self }
}
