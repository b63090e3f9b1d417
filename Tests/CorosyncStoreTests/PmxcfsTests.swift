import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncStore

@Suite struct PmxcfsTests {
  static let live: FilePath = "/etc/pve/corosync.conf"
  static let lockDirectory: FilePath = "/etc/pve/priv/lock/file-corosync_conf"
  static let members: FilePath = "/etc/pve/.members"

  static func bench(clock: ManualClock = ManualClock()) -> StoreBench {
    let bench = StoreBench(backend: .pmxcfs(Pmxcfs()), live: live, clock: clock)
    bench.files.put(members, Array(#"{"cluster": {"quorate": 1}}"#.utf8))
    return bench
  }

  /// Makes the file system release each lock on request, as if its holder had died long ago.
  static func letLocksExpire(_ files: MemoryFileSystem) {
    files.setHook { call, _, disk in
      guard call.name == "utime", let place = try? disk.place(of: call.path) else { return }
      disk.setName(place.name, in: place.directory, to: nil)
    }
  }

  @Test func replacesTheFileAndKeepsTheOldOneBesideIt() throws {
    let bench = Self.bench()
    bench.files.put("/etc/pve/corosync.conf.bak", [1])
    try bench.write()
    #expect(bench.files.bytes(at: Self.live) == StoreBench.new)
    #expect(bench.files.bytes(at: "/etc/pve/corosync.conf.bak") == StoreBench.old)
    #expect(
      bench.files.list("/etc/pve") == [".members", "corosync.conf", "corosync.conf.bak", "priv"])
  }

  @Test func ownerModeAndAttributesAreLeftToTheFileSystem() throws {
    let bench = Self.bench()
    try bench.write()
    let names = Set(bench.files.calls.map(\.name))
    #expect(names.isDisjoint(with: ["fchown", "fchmod", "fgetxattr", "fsetxattr", "fremovexattr"]))
  }

  @Test func holdsTheLockOfProxmoxWhileItWrites() throws {
    let bench = Self.bench()
    let lock = try bench.store().lock()
    #expect(bench.files.list("/etc/pve/priv/lock") == ["file-corosync_conf"])
    #expect(lock.release() == nil)
    #expect(bench.files.list("/etc/pve/priv/lock") == [])
    lock.release()
  }

  @Test func theLockGoesWithItsLastReference() throws {
    let bench = Self.bench()
    do { _ = try bench.store().lock() }
    #expect(bench.files.list("/etc/pve/priv/lock") == [])
  }

  @Test func asksForTheReleaseOfAStaleLock() throws {
    let bench = Self.bench()
    bench.files.putDirectory(Self.lockDirectory)
    Self.letLocksExpire(bench.files)
    _ = try bench.store().lock()
    #expect(bench.clock.uptime() == .milliseconds(500))
  }

  @Test func waitsForAnotherHolder() throws {
    let files = Mutex<MemoryFileSystem?>(nil)
    let clock = ManualClock { elapsed in
      guard elapsed >= .seconds(4) else { return }
      try? files.withLock { $0 }?.removeDirectory(Self.lockDirectory)
    }
    let bench = Self.bench(clock: clock)
    files.withLock { $0 = bench.files }
    bench.files.putDirectory(Self.lockDirectory)
    _ = try bench.store().lock()
    #expect(clock.uptime() == .seconds(4))
    #expect(bench.files.calls.contains { $0.name == "utime" })
  }

  /// By then every living program has released the lock, and a dead one has lost it.
  @Test func givesUpWhenADeadHolderWouldHaveLostIt() throws {
    let bench = Self.bench()
    bench.files.putDirectory(Self.lockDirectory)
    let error = #expect(throws: StoreError.self) { try bench.store().lock() }
    #expect(
      error?.description
        == "another process in the cluster still holds"
        + #" "/etc/pve/priv/lock/file-corosync_conf" after 130 s; a stale lock expires after 120 s"#
    )
    // The lock on this machine is free again, and the lock in the cluster is untouched.
    #expect(bench.files.list("/etc/pve/priv/lock") == ["file-corosync_conf"])
    Self.letLocksExpire(bench.files)
    _ = try bench.store().lock(waiting: .seconds(1))
  }

  // MARK: Locks that outlive their programs

  /// The store of a program on a node, with a state folder for each node.
  private func store(_ bench: StoreBench, on node: String, _ id: Int32 = 7) throws
    -> ConfigurationStore
  {
    try ConfigurationStore(
      path: Self.live,
      state: StateDirectory(path: FilePath("/var/lib/\(node)"), user: 0, fileSystem: bench.files),
      process: ProcessFacts(id: id, command: "corosync-edit set", node: node),
      backend: bench.backend, clock: bench.clock)
  }

  /// Leaves a lock that its program could not remove, because the change ended the quorum.
  private func leaveLock(_ bench: StoreBench, on node: String) throws {
    let lock = try store(bench, on: node).lock()
    bench.files.set(.rule { call, _ in call.name == "rmdir" ? .permissionDenied : nil })
    #expect(lock.release() != nil)
    bench.files.set(.none)
    #expect(bench.files.list("/etc/pve/priv/lock") == ["file-corosync_conf"])
  }

  @Test func aLockThatADeadProgramOfThisNodeLeftIsRemoved() throws {
    let bench = Self.bench()
    try leaveLock(bench, on: "uno")
    let lock = try store(bench, on: "uno", 8).lock()
    #expect(bench.clock.uptime() == .milliseconds(500))
    #expect(lock.release() == nil)
  }

  @Test func aLivingProgramOfThisNodeKeepsItsLock() throws {
    let bench = Self.bench()
    try leaveLock(bench, on: "uno")
    bench.files.putDirectory("/proc/7")
    let error = #expect(throws: StoreError.self) { try store(bench, on: "uno", 8).lock() }
    #expect(error?.description.contains(#"process 7 on "uno", "corosync-edit set""#) == true)
  }

  @Test func aLockThatOnlyQuorumLetsGoIsNotWaitedFor() throws {
    let bench = Self.bench()
    try leaveLock(bench, on: "uno")
    bench.files.put(Self.members, Array(#"{"cluster": {"quorate": 0}}"#.utf8))
    bench.files.set(.rule { call, _ in call.name == "rmdir" ? .permissionDenied : nil })
    let error = #expect(throws: StoreError.self) { try store(bench, on: "uno", 8).lock() }
    #expect(error?.description.contains("the cluster is not quorate") == true)
    #expect(bench.clock.uptime() == .zero)
  }

  @Test func whoHasItOnAnotherNodeIsToldAndWaitedFor() throws {
    let bench = Self.bench()
    try leaveLock(bench, on: "dos")
    let told = Mutex<[ProcessFacts?]>([])
    var store = try store(bench, on: "uno")
    store.whenLocked = { holder in told.withLock { $0.append(holder) } }
    #expect(throws: StoreError.self) { try store.lock() }
    #expect(
      told.withLock { $0 } == [ProcessFacts(id: 7, command: "corosync-edit set", node: "dos")])
    #expect(bench.clock.uptime() == .seconds(130))
  }

  /// The tools of Proxmox VE don't record who holds the lock.
  @Test func aLaterLockIsNotTakenForOurs() throws {
    let bench = Self.bench()
    try leaveLock(bench, on: "uno")
    try bench.files.removeDirectory(Self.lockDirectory)
    bench.files.putDirectory(Self.lockDirectory)
    let error = #expect(throws: StoreError.self) { try store(bench, on: "uno", 8).lock() }
    #expect(error?.description.hasPrefix("another process in the cluster") == true)
  }

  @Test func theJournalNeedsNoQuorum() throws {
    let bench = Self.bench()
    bench.files.set(
      .rule { call, _ in
        call.name == "mkdir" && call.path.starts(with: "/etc/pve") ? .permissionDenied : nil
      })
    #expect(try bench.store().lock(isOfJournal: true).isHeld)
  }

  // MARK: The copy of a node

  private static let mount = Array("40 22 0:50 / /etc/pve rw - fuse /dev/fuse rw\n".utf8)
  private static let copy: FilePath = "/etc/corosync/corosync.conf"

  /// The reason why a store refuses to change a file; nil if it does not.
  private func objection(
    to path: FilePath = copy, isMounted: Bool, isProxmox: Bool = true, isShared: Bool = true,
    isDead: Bool = false
  ) throws -> String? {
    let files = MemoryFileSystem()
    files.put("/proc/self/mountinfo", isMounted ? Self.mount : [])
    files.put(Self.copy, StoreBench.old)
    if isMounted, isShared { files.put(Self.live, StoreBench.old) }
    if isProxmox { files.put("/var/lib/pve-cluster/config.db", []) }
    if isDead {
      files.set(
        .rule { call, _ in call.path.starts(with: "/etc/pve") ? .socketNotConnected : nil })
    }
    do {
      return try ConfigurationStore(
        path: path, state: StateDirectory(path: "/var/lib/x", user: 0, fileSystem: files),
        process: ProcessFacts(id: 1, command: "x")
      ).objection?.description
    } catch {
      return error.description
    }
  }

  @Test func theNodesCopyIsNotTakenForAPlainFile() throws {
    let stopped = "pve-cluster is not running on this node"
    #expect(try objection(isMounted: false)?.hasPrefix(stopped) == true)
    #expect(try objection(to: Self.live, isMounted: false)?.hasPrefix(stopped) == true)
    let text = try objection(isMounted: true)
    #expect(text?.contains("edit the shared file, with --file /etc/pve/corosync.conf") == true)
    #expect(try objection(to: Self.live, isMounted: true) == nil)
    #expect(try objection(isMounted: true, isShared: false) == nil, "it is in no cluster")
    #expect(try objection(isMounted: false, isProxmox: false) == nil)
  }

  /// The node would else count as one of a plain cluster, and could get a file of its own.
  @Test func aFileSystemThatHasEndedIsLeftToDoctor() throws {
    for path in [Self.copy, Self.live] {
      let text = try objection(to: path, isMounted: true, isDead: true)
      #expect(text?.hasSuffix("corosync-edit doctor") == true, "\(text ?? "none")")
    }
  }

  /// The shared file can't be written, and the daemon starts with this copy.
  @Test func theNodesCopyIsChangedForTheNextStart() throws {
    let files = MemoryFileSystem()
    files.put("/proc/self/mountinfo", Self.mount)
    files.put(Self.copy, StoreBench.old)
    files.put(Self.live, StoreBench.new)
    files.put("/var/lib/pve-cluster/config.db", [])
    let store = try ConfigurationStore(
      path: Self.copy, state: StateDirectory(path: "/var/lib/x", user: 0, fileSystem: files),
      process: ProcessFacts(id: 1, command: "x")
    ).forNextStart
    #expect(store.objection == nil)
    #expect(store.sharedFile == Self.live)
    #expect(try store.counterpart() == StoreBench.new)
  }

  /// Users restore the backup with `cp`.
  @Test func theBackupStaysWhereItIsBetterThanTheFile() throws {
    let bench = Self.bench()
    bench.files.put("/etc/pve/corosync.conf.bak", [1])
    let store = try bench.store()
    let lock = try store.lock()
    _ = try store.write(
      StoreBench.new, over: store.read(), as: StoreBench.change, under: lock, keepingBackup: true)
    #expect(bench.files.bytes(at: "/etc/pve/corosync.conf.bak") == [1])
  }

  @Test(arguments: [("0", true, true), ("1", false, false), (nil, true, false)])
  func withoutQuorumTheErrorSaysSo(quorate: String?, isRefused: Bool, isSeen: Bool) throws {
    let bench = Self.bench()
    let text = quorate.map { #"{"cluster": {"quorate": \#($0)}}"# } ?? ""
    bench.files.put(Self.members, Array(text.utf8))
    bench.files.set(
      .rule { call, _ in
        call.name == "mkdir" && call.path.starts(with: "/etc/pve") ? .permissionDenied : nil
      })
    let error = #expect(throws: StoreError.self) { try bench.store().lock() }
    #expect(bench.clock.uptime() == .zero)
    guard isRefused else {
      #expect(error?.description.contains("quorate") == false)
      return
    }
    let word = isSeen ? "not quorate" : "probably not quorate"
    #expect(
      error?.description.hasSuffix(
        "(EACCES); the cluster is \(word), so the file system is read-only"
          + #" (see "quorate" in "/etc/pve/.members");"#
          + #" the old content of "/etc/pve/corosync.conf" is in place;"#
          + " to regain quorum: corosync-edit doctor") == true)
  }

  @Test func quorumLostBeforeTheWriteLeavesTheOldContent() throws {
    let bench = Self.bench()
    bench.files.put(Self.members, Array(#"{"cluster": {"quorate": 0}}"#.utf8))
    bench.files.set(
      .rule { call, _ in
        call.name == "open" && call.path.string.contains("/etc/pve/.") && call.path != Self.members
          ? .notPermitted : nil
      })
    let error = #expect(throws: StoreError.self) { try bench.write() }
    guard case .write(let failure)? = error else {
      Issue.record("no write failure")
      return
    }
    #expect(failure.backendError == .notQuorate(members: Self.members, isSeen: true))
    #expect(failure.liveContent == .old)
    #expect(bench.files.bytes(at: Self.live) == StoreBench.old)
  }

  @Test(arguments: ["mkdir", "open", "write", "rename", "fsync", "rmdir"])
  func busyCallsAreRepeated(name: String) throws {
    let clock = ManualClock()
    let bench = Self.bench(clock: clock)
    bench.files.set(
      .rule { call, _ in
        call.name == name && call.path.starts(with: "/etc/pve") && clock.uptime() < .seconds(4)
          ? .resourceBusy : nil
      })
    try bench.write()
    #expect(clock.uptime() == .seconds(4))
    #expect(bench.files.bytes(at: Self.live) == StoreBench.new)
  }

  /// A new membership makes pmxcfs refuse changes for some seconds, whatever a program is doing.
  @Test(.slowInDebugBuild) func noMomentIsTooBadToBecomeBusy() throws {
    func change(busyFrom first: Int) throws -> Int {
      let clock = ManualClock()
      let bench = Self.bench(clock: clock)
      let changes: Set = ["mkdir", "rmdir", "write", "rename", "unlink", "fsync"]
      bench.files.set(
        .rule { call, number in
          number >= first && changes.contains(call.name) && call.path.starts(with: "/etc/pve")
            && clock.uptime() < .seconds(4) ? .resourceBusy : nil
        })
      let store = try bench.store()
      let lock = try store.lock()
      let series = try store.journal.begin(SeriesTests.plan, of: Self.live, under: lock)
      let written = try store.write(
        StoreBench.new, over: store.read(), as: StoreBench.change, under: lock)
      try store.removeLeftovers(of: written.entry, under: lock)
      _ = try store.place(.old, of: written.entry, under: lock)
      try store.journal.end(series, under: lock)
      lock.release()

      let shared = try #require(try SharedFile(of: store))
      try shared.lock(waiting: .seconds(5), isPatient: false)
      try shared.replace(
        shared.read(), with: StoreBench.new, as: written.entry.entry.id, keepingBackup: false)
      shared.unlock()
      #expect(bench.files.bytes(at: Self.live) == StoreBench.new)
      #expect(bench.files.list("/etc/pve/priv/lock") == [], "busy from call \(first)")
      return bench.files.calls.count
    }
    for first in 0..<(try change(busyFrom: .max)) {
      #expect(throws: Never.self, "busy from call \(first)") { try change(busyFrom: first) }
    }
  }

  @Test func busyForTooLongIsAnError() throws {
    let bench = Self.bench()
    bench.files.set(
      .rule { call, _ in
        call.name == "rename" && call.path.starts(with: "/etc/pve") ? .resourceBusy : nil
      })
    let error = #expect(throws: StoreError.self) { try bench.write() }
    #expect(error?.description.contains("was still synchronizing after 15 s") == true)
    #expect(bench.files.bytes(at: Self.live) == StoreBench.old)
    #expect(try bench.store().leftovers().isEmpty)
  }

  /// The errors are those of the attempts to rename the new file; the last one repeats.
  @Test(
    arguments: [
      ([.permissionDenied], true), ([.resourceBusy], true), ([.ioError], false),
      ([.timedOut], false), ([.socketNotConnected], false), ([.notPermitted], false),
      ([.resourceBusy, .permissionDenied], false),
    ] as [([Errno], Bool)])
  func theOldContentHereProvesNothingByItself(errors: [Errno], isProof: Bool) throws {
    let clock = ManualClock()
    let bench = Self.bench(clock: clock)
    bench.files.set(
      .rule { call, _ in
        let isOfLiveFile = call.path.starts(with: "/etc/pve") && !call.path.string.contains(".bak")
        guard call.name == "rename", isOfLiveFile else { return nil }
        return clock.uptime() == .zero ? errors.first : errors.last
      })
    let thrown = #expect(throws: StoreError.self) { try bench.write() }
    let error = try #require(thrown)
    #expect(bench.files.bytes(at: Self.live) == StoreBench.old)
    #expect(error.isUnconfirmedWrite == !isProof)
    #expect(error.description.contains("the old content") == isProof)
    #expect(try bench.listing().entries.map(\.isOpen) == [!isProof])
  }

  @Test func aBusyLockIsNotTakenForSomebodyElses() throws {
    let bench = Self.bench()
    bench.files.set(
      .rule { call, _ in
        call.name == "mkdir" && call.path.starts(with: "/etc/pve") ? .resourceBusy : nil
      })
    let error = #expect(throws: StoreError.self) { try bench.store().lock() }
    #expect(error?.description.contains("was still synchronizing after 10 s") == true)
  }

  @Test func moreThanAMebibyteIsRefused() throws {
    let bench = Self.bench()
    #expect {
      try bench.write([UInt8](repeating: 0x20, count: 1 << 20 + 1))
    } throws: {
      if case StoreError.tooLarge(Self.live, 1 << 20) = $0 { true } else { false }
    }
  }
}
