/// The commands of Pacemaker's tools that appear in advice.
package enum PacemakerCommand {
  /// The names of the time after which a lost node counts as reset by its watchdog.
  ///
  /// Pacemaker 3.0.2 introduces the second name, and ignores the first one where both are set.
  private static let watchdogWaitNames = ["stonith-watchdog-timeout", "fencing-watchdog-timeout"]

  /// The names of the time limit of a fencing; all versions read the first one.
  private static let fencingTimeoutNames = ["stonith-timeout", "fencing-timeout"]
  private static let defaultFencingTimeout: Int64 = 60

  /// The names of the property that enables fencing; Pacemaker 3.0.2 introduces and prefers the first.
  package static let fencingProperties = ["fencing-enabled", "stonith-enabled"]

  /// Returns the command that enables fencing; `property` is the one that disables it.
  package static func enableFencing(_ property: String) -> ShellCommand {
    set(property, to: "true")
  }

  /// The cluster properties that depend on the timeout of sbd.
  package static let timeoutProperties = fencingTimeoutNames + watchdogWaitNames

  /// Returns the command that makes Pacemaker forget a stopped node, by its name or nodeid.
  package static func forget(_ node: String) -> ShellCommand { "crm_node --remove \(node) --force" }

  static let startMaintenance = set("maintenance-mode", to: "true")
  static let endMaintenance: ShellCommand = "crm_attribute -n maintenance-mode -D"

  /// Returns the commands to run before diskless SBD gets a longer timeout.
  ///
  /// Pacemaker exits if it waits less for a watchdog than sbd does, and should wait twice as long. Up
  /// to 2.1.7 the fencing timeout cuts that wait short, so it is raised first.
  ///
  /// - Parameters:
  ///   - seconds: The new timeout of sbd.
  ///   - current: The seconds of those ``timeoutProperties`` that the CIB has; nil without a CIB.
  /// - Returns: No command for a value that is long enough.
  package static func raiseTimeouts(forWatchdog seconds: UInt32, from current: [String: Int64]?)
    -> [ShellCommand]
  {
    let wait = 2 * Int64(seconds)
    guard let current else {
      return raiseFencingTimeout(above: wait, from: [:])
        + watchdogWaitNames.map { set($0, to: "\(wait)") }
    }
    // 0 turns watchdog fencing off, and a negative value follows the timeout of sbd by itself.
    let waits = watchdogWaitNames.compactMap { current[$0] }.filter { $0 != 0 }
    guard let longest = waits.max() else { return [] }
    let tooShort = watchdogWaitNames.filter { name in
      let value = current[name] ?? 0
      return value > 0 && value < wait
    }
    return raiseFencingTimeout(above: max(wait, longest), from: current)
      + tooShort.map { set($0, to: "\(wait)") }
  }

  private static func raiseFencingTimeout(above wait: Int64, from current: [String: Int64])
    -> [ShellCommand]
  {
    let needed = wait + wait / 5
    let present = fencingTimeoutNames.filter { current[$0] != nil }
    let names = present.isEmpty ? [fencingTimeoutNames[0]] : present
    let tooShort = names.filter { current[$0, default: defaultFencingTimeout] < needed }
    return tooShort.map { set($0, to: "\(needed)") }
  }

  private static func set(_ property: String, to value: String) -> ShellCommand {
    "crm_attribute -n \(property) -v \(value)"
  }
}
