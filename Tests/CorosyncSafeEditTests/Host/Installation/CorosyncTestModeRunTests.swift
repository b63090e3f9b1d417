import CorosyncConf
import CorosyncReport
import CorosyncStore
import Glibc
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

struct CorosyncTestModeRunTests {
  @Test(.enabled(if: isInstalled("corosync"), "corosync is not installed"))
  func aTestThatCannotRunIsAnObjection() {
    let state = StateDirectory(path: "/dev/null", user: geteuid())
    let objection = CorosyncTestModeRun.objection(to: [], in: state) { _ in nil }
    #expect(objection?.message.hasPrefix("cannot test the file") == true)
  }

  /// The output of corosync when it refuses a file, and the reason that is found in it.
  @Test(
    arguments: [
      (
        """
        error   [MAIN  ] parse error in config: No valid name found for local host
        error   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1445.
        """, "parse error in config: No valid name found for local host"
      ),
      (
        "parser error: /dev/stdin:10: Invalid cipher type. Should be none or aes256\n",
        "parser error: line 10: Invalid cipher type. Should be none or aes256"
      ),
      ("Corosync Cluster Engine exiting with status 16 at main.c:1.\n", nil),
      ("", nil),
    ] as [(String, String?)])
  func theReasonIsTheOneBeforeTheEnd(output: String, reason: String?) {
    #expect(CorosyncTestModeRun.reason(in: output) == reason)
  }

  @Test(arguments: [
    ("Dec 20 16:54:52.454 [24704] tres corosync info    [TOTEM ] Configuring link 0", false),
    ("Dec 20 16:54:52 [24704] tres corosync error   [KNET  ] sctp: Unable to [create] it", true),
    ("error   [KNET  ] sctp: Unable to [create] it", true), ("[", false), ("", false),
  ])
  func aLineOfTheLogHasALevel(line: String, isError: Bool) {
    let errors = LogLine.all(inLine: Array(line.utf8)).filter(\.isError)
    #expect(errors.map(\.text) == (isError ? ["sctp: Unable to [create] it"] : []))
  }

  /// Older lines don't count, and the message of libknet is first because it names the cause.
  @Test func theLogTellsTheFaultsSinceAMoment() throws {
    let folder = try CommandFolder()
    let log = try folder.write("log", "Dec 20 16:54:52 [7] uno corosync error   [KNET  ] old\n")
    let file = "logging {\n  to_logfile: yes\n  logfile: \(log)\n}\n"
    let settings = Configuration(Document(Array(file.utf8))).logging.settings
    let daemonLog = DaemonLogReader(settings)
    #expect(daemonLog.faults().isEmpty)
    let lines = """
      Dec 20 16:54:53 [7] uno corosync notice  [CFG   ] Config reload requested by node 1
      Dec 20 16:54:53 [7] uno corosync error   [TOTEM ] knet_link_set_config failed: 93
      Dec 20 16:54:53 [7] uno corosync error   [KNET  ] sctp: Unable to create listener socket

      """
    try CommandFile.write(try CommandFile.read(log) + Array(lines.utf8), to: log)
    #expect(
      daemonLog.faults() == [
        "sctp: Unable to create listener socket", "knet_link_set_config failed: 93",
      ])
  }
}
