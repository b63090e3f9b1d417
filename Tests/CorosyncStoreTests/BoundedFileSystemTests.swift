import Glibc
import MemoryFiles
import Synchronization
import SystemPackage
import Testing

@testable import CorosyncStore

/// Calls to a cluster file system that does not respond.
@Suite struct BoundedFileSystemTests {
  @Test func aFileSystemThatHangsIsGivenUp() throws {
    let (hanging, gate) = (MemoryFileSystem(), Gate())
    defer { gate.open() }
    hanging.put("/etc/pve/corosync.conf", StoreBench.old)
    hanging.put("/etc/hosts", [])
    hanging.state.withLock { state in
      state.hook = { call, _, _ in if call.path.starts(with: "/etc/pve") { gate.wait() } }
    }
    let files = BoundedFileSystem(
      hanging, looking: .milliseconds(20), changing: .milliseconds(20))
    #expect(try files.status(at: "/etc/hosts").kind == .regular)
    #expect {
      try ConfigurationFile(path: "/etc/pve/corosync.conf", fileSystem: files)
    } throws: {
      "\($0)".contains("corosync-edit doctor")
    }
    #expect { try files.rename("/etc/pve/a", to: "/etc/pve/b") } throws: {
      ($0 as? FileSystemError)?.errno == .timedOut
    }
  }

  /// With its own limit, the second call would wait for an hour.
  @Test(.timeLimit(.minutes(5))) func readsDoNotWaitWhileAnEarlierOneHangs() {
    let (hanging, gate) = (MemoryFileSystem(), Gate())
    defer { gate.open() }
    hanging.setHook { _, _, _ in gate.wait() }
    for limit in [Duration.milliseconds(20), .seconds(3600)] {
      let files = BoundedFileSystem(hanging, root: "/hanging", looking: limit)
      #expect { try files.status(at: "/hanging/file") } throws: {
        ($0 as? FileSystemError)?.errno == .timedOut
      }
    }
  }

  @Test func makingAFileGetsTheTimeOfAChange() throws {
    let slow = MemoryFileSystem()
    slow.putDirectory("/etc/pve")
    slow.setHook { _, _, _ in usleep(100_000) }
    let files = BoundedFileSystem(slow, looking: .milliseconds(1), changing: .seconds(600))
    _ = try files.open("/etc/pve/new", for: .creating)
    #expect(slow.list("/etc/pve") == ["new"])
  }
}

/// Blocks threads until it is opened.
private final class Gate: Sendable {
  private let isOpen = Mutex(false)

  func open() { isOpen.withLock { $0 = true } }

  func wait() { while !isOpen.withLock({ $0 }) { usleep(1000) } }
}
