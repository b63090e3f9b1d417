import MemoryFiles
import Synchronization
import SystemPackage
import Testing

@testable import CorosyncStore

@Suite struct StateDirectoryTests {
  @Test(
    arguments: [
      (0, "/ignored", "/root", "/var/lib/corosync-edit"),
      (1000, "/state", "/home/op", "/state/corosync-edit"),
      (1000, nil, "/home/op", "/home/op/.local/state/corosync-edit"),
      (1000, "", "/home/op", "/home/op/.local/state/corosync-edit"),
      (1000, "relative", "/home/op", "/home/op/.local/state/corosync-edit"),
    ] as [(UInt32, String?, String?, FilePath)])
  func defaultDependsOnUserAndEnvironment(
    user: UInt32, stateHome: String?, home: String?, expected: FilePath
  ) throws {
    let path = try StateDirectory.defaultPath(user: user, stateHome: stateHome, home: home)
    #expect(path == expected)
  }

  @Test(arguments: [nil, "", "home"])
  func withoutAnyHomeItIsAnError(home: String?) {
    #expect {
      try StateDirectory.defaultPath(user: 1000, stateHome: nil, home: home)
    } throws: {
      if case StoreError.noStateDirectory = $0 { true } else { false }
    }
  }

  @Test func isMadeWithItsParentsOnTheDisk() throws {
    let files = MemoryFileSystem()
    files.putDirectory("/home/op")
    let state = StateDirectory(
      path: "/home/op/.local/state/corosync-edit", user: 1000, fileSystem: files)
    try state.prepare()
    files.losePower(keepingNames: false)
    #expect(try files.status(at: state.path).permissions == 0o700)
    #expect(try files.status(at: "/home/op/.local").permissions == 0o700)
  }

  @Test func aParentThatLeadsNowhereIsAnError() {
    let files = MemoryFileSystem()
    files.putLink("/home/op", to: "/nowhere")
    let state = StateDirectory(path: "/home/op/state", user: 0, fileSystem: files)
    #expect(throws: StoreError.self) { try state.prepare() }
  }

  @Test(
    arguments: [
      (0, 0o755, true), (1000, 0o700, true), (1001, 0o700, false), (1000, 0o770, false),
      (0, 0o777, false),
    ] as [(UInt32, UInt32, Bool)])
  func hasToBelongToUserOrRoot(owner: UInt32, permissions: UInt32, isGood: Bool) throws {
    let files = MemoryFileSystem()
    files.putDirectory("/state", permissions: permissions)
    files.state.withLock { state in
      for inode in state.disk.nodes.indices { state.disk.nodes[inode]?.user = owner }
    }
    let state = StateDirectory(path: "/state", user: 1000, fileSystem: files)
    if isGood {
      try state.prepare()
    } else {
      #expect(throws: StoreError.self) { try state.prepare() }
    }
  }

  @Test func aFileInItsPlaceIsAnError() throws {
    let files = MemoryFileSystem()
    files.put("/state", [])
    let state = StateDirectory(path: "/state", user: 0, fileSystem: files)
    let error = #expect(throws: StoreError.self) { try state.prepare() }
    #expect(error?.description.contains("is a regular file owned by user 0 with mode 0644") == true)
  }
}

@Suite struct LockTests {
  @Test func aSecondProgramWaitsAndSaysWhoHasIt() throws {
    let bench = StoreBench()
    let lock = try bench.store(pid: 4711).lock()
    let error = #expect(throws: StoreError.self) {
      try bench.store(pid: 2).lock(waiting: .milliseconds(2500))
    }
    #expect(
      error?.description
        == #""/var/lib/corosync-edit/lock" is still locked after 2.5 s by process 4711, "corosync-edit""#
    )
    #expect(bench.clock.uptime() == .milliseconds(2500))
    lock.release()
    #expect(try bench.store(pid: 2).lock(waiting: .zero).isHeld)
  }

  @Test func whatALongerRecordLeftIsNotRead() throws {
    let bench = StoreBench()
    try bench.store(pid: 1_234_567).lock().release()
    let lock = try bench.store(pid: 2).lock()
    let error = #expect(throws: StoreError.self) { try bench.store().lock(waiting: .zero) }
    #expect(error?.description.hasSuffix(#"by process 2, "corosync-edit""#) == true)
    lock.release()
  }

  @Test func aDamagedRecordIsLeftOut() throws {
    let bench = StoreBench()
    let lock = try bench.store().lock()
    bench.files.state.withLock { state in
      guard let inode = try? state.disk.inode(of: "/var/lib/corosync-edit/lock") else { return }
      state.disk.nodes[inode]?.content = .file([0xFF, 0x0A])
    }
    let error = #expect(throws: StoreError.self) { try bench.store().lock(waiting: .zero) }
    #expect(error?.description.hasSuffix("after 0 s") == true)
    lock.release()
  }

  @Test func anOperationThatReadsInsideTheLockLosesNoUpdate() throws {
    let bench = StoreBench()
    for _ in 0..<20 {
      let store = try bench.store()
      let lock = try store.lock()
      let snapshot = try store.read()
      _ = try store.write(
        snapshot.bytes + [0x23], over: snapshot, as: StoreBench.change, under: lock)
      lock.release()
    }
    #expect(
      bench.files.bytes(at: StoreBench.live) == StoreBench.old + [UInt8](repeating: 0x23, count: 20)
    )
  }

  @Test func theLockIsTakenAsSoonAsItIsFree() throws {
    let held = Mutex<WriteLock?>(nil)
    let clock = ManualClock { elapsed in
      if elapsed >= .seconds(1) { _ = held.withLock { $0.take() } }
    }
    let bench = StoreBench(clock: clock)
    try held.withLock { $0 = try bench.store().lock() }
    _ = try bench.store().lock()
    #expect(clock.uptime() == .seconds(1))
  }
}
