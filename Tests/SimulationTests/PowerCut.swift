import CorosyncRuntime
import TestSupport

/// A power failure at a chosen moment of a command, for runs that try one moment after the other.
struct PowerCut {
  /// The calls that end a phase on some node: each replaces a record or a file, or loads the files.
  private static let milestones = ["rename", DaemonCall.cfgReload.rawValue]

  let victims: [Int]

  /// The number of milestones that pass before the power fails.
  var moment: Int

  /// The longest time until a machine boots.
  let downtime: Time

  /// Counts a call; returns true if the power fails before it.
  mutating func strikes(before call: String) -> Bool {
    guard Self.milestones.contains(call) else { return false }
    moment -= 1
    return moment < 0
  }
}

extension World.State {
  mutating func cutPowerIfDue(before call: String) {
    guard powerCut?.strikes(before: call) == true, let cut = powerCut else { return }
    powerCut = nil
    for node in cut.victims {
      tell("FAULT on \(node + 1): \(Fault.powerLoss.rawValue)")
      losePower(node)
      schedule(.mend(.powerLoss, node: node), after: random.number(cut.downtime / 2...cut.downtime))
    }
    noteChange()
  }
}
