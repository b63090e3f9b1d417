import CorosyncStore
import Glibc
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The kernel names the holder of a change even before the record does.
struct SuspendedLockHolderTests {
  @Test(arguments: [("--exclusive", true), ("--shared", false)])
  func onlyAnExclusiveLockNamesItsProcess(option: String, isNamed: Bool) throws {
    let folder = try CommandFolder()
    #expect(SuspendedLockHolder.locker(of: folder.path) == nil)
    try whileLocked(folder.path, option) { process in
      #expect(SuspendedLockHolder.locker(of: folder.path) == (isNamed ? process : nil))
    }
  }

  @Test func aStoppedHolderIsFoundAlthoughTheRecordNamesAnother() throws {
    let bench = try TwinBench()
    _ = try bench.setToken()
    let journal = try bench.store().journal
    let id = try #require(try journal.list().entries.first).id
    func holder() -> Int32? { SuspendedLockHolder(of: id, in: journal) { _ in false }?.process }
    try whileLocked(journal.path(of: id).string, "--exclusive") { process in
      #expect(holder() == nil)
      kill(process, SIGSTOP)
      #expect(poll(within: .seconds(60), holder) == process)
    }
  }

  /// Calls `body` with the id of a process that has locked a path with this option of `flock`.
  private func whileLocked(_ path: String, _ option: String, _ body: (Int32) -> Void) throws {
    let script = "echo locked; exec sleep 120"
    let process = try CommandProcess(["flock", option, "--no-fork", path, "sh", "-c", script])
    defer { process.kill() }
    let isLocked = poll(within: .seconds(60)) { process.linesSoFar == ["locked"] ? true : nil }
    try #require(isLocked == true)
    body(process.id)
  }
}
