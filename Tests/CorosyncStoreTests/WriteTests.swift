import MemoryFiles
import Synchronization
import SystemPackage
import Testing

@testable import CorosyncStore

@Suite struct WriteTests {
  let bench = StoreBench()

  @Test func replacesTheFileAndRecordsTheChange() throws {
    let written = try bench.write()
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.new)
    #expect(bench.files.list(bench.directory) == ["corosync.conf"])
    #expect(written.warnings.isEmpty)
    let entry = written.entry.entry
    #expect(entry.stage == .written)
    #expect(entry.file == StoreBench.live)
    #expect(entry.change == StoreBench.change)
    let journal = try bench.store().journal
    #expect(try journal.entry(entry.id) == entry)
    #expect(try journal.oldBytes(of: entry.id) == StoreBench.old)
    #expect(try journal.newBytes(of: entry.id) == StoreBench.new)
  }

  @Test func doesNothingUnderAReleasedLock() throws {
    let store = try bench.store()
    let lock = try store.lock()
    let snapshot = try store.read()
    lock.release()
    #expect(throws: StoreError.self) {
      try store.write(StoreBench.new, over: snapshot, as: StoreBench.change, under: lock)
    }
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.old)
  }

  @Test func writesNothingOverWhatAnotherProgramWrote() throws {
    let store = try bench.store()
    let snapshot = try store.read()
    bench.files.put(StoreBench.live, Array("other".utf8))
    let lock = try store.lock()
    #expect {
      try store.write(StoreBench.new, over: snapshot, as: StoreBench.change, under: lock)
    } throws: {
      guard case StoreError.changedMeanwhile(let now) = $0 else { return false }
      return now.bytes == Array("other".utf8)
    }
    #expect(bench.files.bytes(at: StoreBench.live) == Array("other".utf8))
    #expect(try store.journal.list().entries.isEmpty)
  }

  @Test func noticesAChangeUpToTheRename() throws {
    bench.files.setHook { call, _, disk in
      guard call.name == "fchmod", let inode = try? disk.inode(of: StoreBench.live) else { return }
      disk.nodes[inode]?.content = .file(Array("other".utf8))
      disk.touch(inode)
    }
    #expect {
      try bench.write()
    } throws: {
      guard case StoreError.changedMeanwhile(let now) = $0 else { return false }
      return now.bytes == Array("other".utf8)
    }
    #expect(bench.files.list(bench.directory) == ["corosync.conf"])
    #expect(try bench.listing().entries.map(\.stage) == [.abandoned])
  }

  @Test func sameBytesInANewFileAreNoChange() throws {
    let store = try bench.store()
    let snapshot = try store.read()
    bench.files.put(StoreBench.live, StoreBench.old)
    let lock = try store.lock()
    _ = try store.write(StoreBench.new, over: snapshot, as: StoreBench.change, under: lock)
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.new)
  }

  @Test func keepsOwnerModeListAndLabel() throws {
    bench.files.state.withLock { state in
      guard let inode = try? state.disk.inode(of: StoreBench.live) else { return }
      state.disk.nodes[inode]?.user = 33
      state.disk.nodes[inode]?.group = 34
      state.disk.nodes[inode]?.permissions = 0o640
      state.disk.nodes[inode]?.attributes = [.accessControlList: [1, 2], .securityLabel: [3]]
    }
    try bench.write()
    let node = bench.files.state.withLock { state in
      (try? state.disk.inode(of: StoreBench.live)).flatMap { state.disk.nodes[$0] }
    }
    #expect(node?.user == 33)
    #expect(node?.group == 34)
    #expect(node?.permissions == 0o640)
    #expect(node?.attributes == [.accessControlList: [1, 2], .securityLabel: [3]])
  }

  @Test(arguments: [true, false])
  func aLabelThatMayNotBeSetHasToBeThereAlready(isThere: Bool) throws {
    bench.files.state.withLock { state in
      guard let inode = try? state.disk.inode(of: StoreBench.live) else { return }
      state.disk.nodes[inode]?.attributes = [.securityLabel: [3]]
    }
    bench.files.setHook { call, _, disk in
      guard call.name == "fsetxattr", isThere, let inode = try? disk.inode(of: call.path) else {
        return
      }
      disk.nodes[inode]?.attributes = [.securityLabel: [3]]
    }
    bench.files.set(.rule { call, _ in call.name == "fsetxattr" ? .notPermitted : nil })
    if isThere {
      try bench.write()
    } else {
      #expect(throws: StoreError.self) { try bench.write() }
      #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.old)
    }
  }

  @Test func otherHardLinksAreRefusedUnlessAllowed() throws {
    bench.files.state.withLock { state in
      guard let place = try? state.disk.place(of: StoreBench.live) else { return }
      state.disk.setName(Array("copy".utf8), in: place.directory, to: place.inode)
    }
    #expect {
      try bench.write()
    } throws: {
      if case StoreError.otherHardLinks(StoreBench.live, count: 2) = $0 { true } else { false }
    }
    #expect(try bench.listing().entries.isEmpty)
    try bench.write(allowingHardLinks: true)
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.new)
    #expect(bench.files.bytes(at: "/etc/corosync/copy") == StoreBench.old)
  }

  @Test func shortWritesAreContinued() throws {
    bench.files.state.withLock { $0.largestWrite = 7 }
    try bench.write()
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.new)
  }

  @Test func aWriteThatTakesNothingEnds() throws {
    bench.files.state.withLock { $0.largestWrite = 0 }
    #expect(throws: StoreError.self) { try bench.write() }
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.old)
  }

  @Test func theTemporaryFileOfADeadProgramGoesAndThatOfALivingOneStays() throws {
    let stale: FilePath = "/etc/corosync/.corosync.conf.corosync-edit.20260101T000000Z-000003"
    let living: FilePath = "/etc/corosync/.corosync.conf.corosync-edit.20260101T000000Z-000004"
    let others: [FilePath] = ["/etc/corosync/.corosync.conf.swp", "/etc/corosync/.x.conf.tmp"]
    for path in [stale, living] + others { bench.files.put(path, [1]) }
    let file = try bench.files.open(living, for: .reading)
    #expect(try bench.files.tryLock(file, shared: false))
    try bench.write()
    #expect(bench.files.bytes(at: stale) == nil)
    #expect(try bench.store().leftovers() == [living])
    for path in others { #expect(bench.files.bytes(at: path) == [1]) }
  }

  /// The mode of the file, the calls that are refused, the mode of the new file, and what is lost.
  @Test(
    arguments: [
      (0o664, ["fchown"], 0o644, [LostAttribute.owner(33, now: 0), .group(34, now: 0)]),
      (0o2640, ["fchown"], 0o600, [.owner(33, now: 0), .group(34, now: 0)]),
      (0o4755, ["fchown"], 0o755, [.owner(33, now: 0), .group(34, now: 0)]),
      (0o660, ["fsetxattr"], 0o600, [.accessControlList, .securityLabel]),
    ] as [(UInt32, Set<String>, UInt32, [LostAttribute])])
  func keepsWhatTheUserMayAndSaysTheRest(
    mode: UInt32, refused: Set<String>, left: UInt32, lost: [LostAttribute]
  ) throws {
    bench.files.state.withLock { state in
      guard let inode = try? state.disk.inode(of: StoreBench.live) else { return }
      state.disk.nodes[inode]?.user = 33
      state.disk.nodes[inode]?.group = 34
      state.disk.nodes[inode]?.permissions = mode
      if refused == ["fsetxattr"] {
        state.disk.nodes[inode]?.attributes = [.accessControlList: [1], .securityLabel: [3]]
      }
    }
    bench.files.set(.rule { call, _ in refused.contains(call.name) ? .notPermitted : nil })
    let written = try bench.write()
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.new)
    #expect(try bench.files.status(at: StoreBench.live).permissions == left)
    guard case .notKept(StoreBench.live, lost)? = written.warnings.first,
      written.warnings.count == 1
    else {
      Issue.record("\(written.warnings)")
      return
    }
    #expect(written.entry.entry.stage == .written)
  }

  @Test func aGroupWithoutTheListThatHeldItBackGetsNoMoreThanEverybody() {
    // `user::rw-, group::rw-, mask::rw-, other::r--`
    let list: [UInt8] =
      [2, 0, 0, 0, 1, 0, 6, 0, 255, 255, 255, 255, 4, 0, 6, 0, 255, 255, 255, 255]
      + [16, 0, 6, 0, 255, 255, 255, 255, 32, 0, 4, 0, 255, 255, 255, 255]
    var expected = list
    expected[14] = 4
    #expect(AccessControlList(bytes: list).restrictingGroup.bytes == expected)
    #expect(AccessControlList(bytes: [2, 0, 0]).restrictingGroup.bytes == [2, 0, 0])
  }

  @Test func aFileOfTheTemporaryNameIsNeitherUsedNorRemoved() throws {
    let taken: FilePath = "/etc/corosync/.corosync.conf.corosync-edit.20261121T041530Z-000001"
    bench.files.put(taken, [1])
    let error = #expect(throws: StoreError.self) { try bench.write() }
    #expect(error?.description.contains("(EEXIST); the old content of") == true)
    #expect(bench.files.bytes(at: taken) == [1])
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.old)
    #expect(try bench.listing().entries.map(\.stage) == [.failed])
  }

  @Test func aRenameThatFailsAfterTheFactCounts() throws {
    bench.files.setHook { call, _, disk in
      guard call.name == "rename", call.path.removingLastComponent() == "/etc/corosync",
        let old = try? disk.place(of: call.path), let new = try? disk.place(of: StoreBench.live)
      else { return }
      disk.setName(old.name, in: old.directory, to: nil)
      disk.setName(new.name, in: new.directory, to: old.inode)
    }
    let written = try bench.write()
    #expect(written.warnings.isEmpty)
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.new)
  }

  @Test func numbersCountUp() throws {
    for number in 1...3 {
      #expect(try bench.write([UInt8(number)]).entry.entry.id.number == number)
    }
    #expect(try bench.listing().entries.map(\.id.number) == [3, 2, 1])
  }

  @Test func contentTooLargeIsRefused() throws {
    let bytes = [UInt8](repeating: 0x20, count: ConfigurationFile.sizeLimit + 1)
    #expect {
      try bench.write(bytes)
    } throws: {
      if case StoreError.tooLarge = $0 { true } else { false }
    }
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.old)
  }
}
