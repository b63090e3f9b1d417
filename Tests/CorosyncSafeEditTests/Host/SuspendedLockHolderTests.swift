import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The kernel names the holder of a change even before the record does.
struct SuspendedLockHolderTests {
  @Test(arguments: [("--exclusive", true), ("--shared", false)])
  func onlyAnExclusiveLockNamesItsProcess(option: String, isNamed: Bool) throws {
    let folder = try CommandFolder()
    #expect(SuspendedLockHolder.locker(of: folder.path) == nil)
    let script = "echo locked; exec sleep 60"
    let process = try CommandProcess([
      "flock", option, "--no-fork", folder.path, "sh", "-c", script,
    ])
    defer { process.kill() }
    let isLocked = poll(within: .seconds(60)) { process.linesSoFar == ["locked"] ? true : nil }
    try #require(isLocked == true)
    #expect(SuspendedLockHolder.locker(of: folder.path) == (isNamed ? process.id : nil))
  }
}
