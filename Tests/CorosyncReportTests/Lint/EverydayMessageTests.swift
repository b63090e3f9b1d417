import CorosyncReport
import Testing

/// Lines that people paste from journals, the web interface and status tools.
struct EverydayMessageTests {
  @Test(arguments: [
    ("pmxcfs[41]: [status] notice: received log", DaemonMessage.Severity.notice),
    ("pmxcfs[41]: [main] notice: teardown filesystem", .notice),
    ("pmxcfs[41]: [status] crit: received log with wrong size 3", .error),
    ("[KNET  ] loopback: send local failed. error=Resource temporarily unavailable", .warning),
    ("pve-guests[7]: waiting for quorum ...", .warning), ("Connection refused (595)", .error),
    ("  * Node db2: UNCLEAN (offline)", .critical), ("0x00000002  1  A,NV,NMW 10.0.0.2", .error),
  ])
  func theSeverityIsRight(line: String, severity: DaemonMessage.Severity) {
    var log = LogSummary()
    log.read(Array("\(line)\n".utf8)[...])
    #expect(log.entries.map(\.message.severity) == [severity])
  }
}
