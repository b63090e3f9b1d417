import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The advice for a corosync-qnetd that is not running.
struct QnetdFailureTests {
  private func advice(_ output: String) -> String? {
    QnetdFailure(in: Array(output.utf8))?.advice { $0 }
  }

  @Test func `a unit that was only stopped has not failed`() { #expect(advice("stopped\n") == nil) }

  @Test(arguments: ["", "unreadable \n", "unreadable --from root:root /etc\n"])
  func `without a known cause the log comes before the start`(rest: String) {
    #expect(advice("stopped\nfailed\n\(rest)")?.hasPrefix("to see why: journalctl") == true)
  }

  @Test func `an unreadable database is given to the user of the service`() {
    let output = "stopped\nfailed\nunreadable coroqnetd root:root /etc/corosync/qnetd/nssdb\n"
    #expect(advice(output)?.hasPrefix("chown -R coroqnetd /etc/corosync/qnetd && ") == true)
  }
}
