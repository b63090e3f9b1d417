import CorosyncConf
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The evidence on which a guard may start corosync.
struct VersionMismatchTests {
  private static let start = "corosync notice  [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n"
  private static let exit =
    "corosync error   [CMAP  ] Received config version (9) is different than my config version "
    + "(8)! Exiting\n"

  private func mismatch(inLog text: String) throws -> VersionMismatch? {
    let folder = try CommandFolder()
    let log = try folder.write("corosync.log", text)
    let file = Document(Array("logging {\nto_logfile: yes\nlogfile: \(log)\n}\n".utf8))
    return withExtendedLifetime(folder) {
      VersionMismatch.ofLastRun(Configuration(file).logging.settings)
    }
  }

  @Test func onlyTheLastRunCounts() throws {
    #expect(try mismatch(inLog: Self.start + Self.exit) == VersionMismatch(own: 8, highest: 9))
    #expect(try mismatch(inLog: Self.start + Self.exit + Self.start) == nil)
  }

  @Test func aVersionThatIsNoNumberIsNoEvidence() {
    let line = Self.exit.replacing("(9)", with: "(99999999999999999999999)")
    #expect(VersionMismatch(logged: line) == nil)
  }
}
