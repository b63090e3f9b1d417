import CorosyncConf
import Testing

struct PacemakerCommandTests {
  private static let old = "stonith-watchdog-timeout"
  private static let new = "fencing-watchdog-timeout"

  /// The properties in the CIB, and those that are set for a watchdog of 60 s, in order.
  private static let cases: [([String: Int64]?, [String])] = [
    (nil, ["stonith-timeout -v 144", "\(old) -v 120", "\(new) -v 120"]),
    ([old: 10], ["stonith-timeout -v 144", "\(old) -v 120"]),
    ([new: 10, "fencing-timeout": 60], ["fencing-timeout -v 144", "\(new) -v 120"]),
    ([old: 10, new: 10, "stonith-timeout": 900], ["\(old) -v 120", "\(new) -v 120"]),
    ([old: 200], ["stonith-timeout -v 240"]),
    ([old: -1], ["stonith-timeout -v 144"]),
    ([old: 120, "stonith-timeout": 144], []),
    ([old: 0], []),
    ([:], []),
  ]

  @Test(arguments: cases)
  func timeoutsAreOnlyRaised(current: [String: Int64]?, settings: [String]) {
    let commands = PacemakerCommand.raiseTimeouts(forWatchdog: 60, from: current)
    #expect(commands.map(\.description) == settings.map { "crm_attribute -n \($0)" })
  }
}
