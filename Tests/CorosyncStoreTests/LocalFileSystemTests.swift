import Glibc
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncStore

/// Tests with real files, for cases in which the file system in memory could be wrong.
@Suite struct LocalFileSystemTests {
  private let folder: CommandFolder
  let files = LocalFileSystem()
  var directory: FilePath { FilePath(folder.path) }
  var live: FilePath { directory.appending("corosync.conf") }

  init() throws {
    folder = try CommandFolder()
    try files.writeFile(live, StoreBench.old, for: .creating)
  }

  func store(
    _ path: FilePath? = nil, backend: ConfigurationBackend? = nil
  ) throws -> ConfigurationStore {
    try ConfigurationStore(
      path: path ?? live,
      state: StateDirectory(path: directory.appending("state"), user: geteuid()),
      process: ProcessFacts(id: getpid(), command: "tests"), backend: backend)
  }

  func write(_ store: ConfigurationStore, allowingHardLinks: Bool = false) throws -> Written {
    let lock = try store.lock()
    defer { lock.release() }
    return try store.write(
      StoreBench.new, over: store.read(), as: StoreBench.change, under: lock,
      allowingHardLinks: allowingHardLinks)
  }

  func bytes(_ path: FilePath) throws -> [UInt8]? {
    try files.content(of: path, limit: 1 << 20)
  }

  @Test func replacesTheFile() throws {
    let before = try files.status(at: live)
    let written = try write(try store())
    #expect(written.warnings.isEmpty)
    #expect(try bytes(live) == StoreBench.new)
    #expect(try files.status(at: live).inode != before.inode)
    #expect(Set(try files.names(in: directory).map(\.string)) == ["corosync.conf", "state"])
    let journal = try store().journal
    #expect(try journal.list().entries == [written.entry.entry])
    #expect(try journal.oldBytes(of: written.entry.entry.id) == StoreBench.old)
    #expect(try files.status(at: directory.appending("state")).permissions == 0o700)
  }

  @Test(arguments: [0o600, 0o640, 0o444, 0o4755] as [UInt32])
  func keepsTheMode(permissions: UInt32) throws {
    #expect(live.withPlatformString { chmod($0, permissions) } == 0)
    _ = try write(try store())
    #expect(try files.status(at: live).permissions == permissions)
  }

  @Test(.enabled(if: geteuid() == 0, "only root can give files away"))
  func keepsTheOwner() throws {
    #expect(live.withPlatformString { chown($0, 33, 34) } == 0)
    _ = try write(try store())
    let status = try files.status(at: live)
    #expect(status.user == 33)
    #expect(status.group == 34)
  }

  /// An ACL in the kernel's form: `user::rw-, user:33:r--, group::r--, mask::r--, other::---`.
  static let list: [UInt8] =
    [2, 0, 0, 0] + [1, 0, 6, 0, 255, 255, 255, 255] + [2, 0, 4, 0, 33, 0, 0, 0]
    + [4, 0, 4, 0, 255, 255, 255, 255] + [16, 0, 4, 0, 255, 255, 255, 255]
    + [32, 0, 0, 0, 255, 255, 255, 255]

  @Test func keepsTheAccessControlListWhereThereAreAny() throws {
    let file = try files.open(live, for: .reading)
    defer { files.close(file) }
    do {
      try files.set(.accessControlList, to: Self.list, in: file)
    } catch  where error.errno == .notSupported {
      try Test.cancel("the temporary directory has no access control lists")
    }
    _ = try write(try store())
    let replaced = try files.open(live, for: .reading)
    defer { files.close(replaced) }
    #expect(try files.value(of: .accessControlList, in: replaced) == Self.list)
    try files.remove(.accessControlList, from: replaced)
    #expect(try files.value(of: .accessControlList, in: replaced) == nil)
  }

  @Test func followsALinkAndLeavesIt() throws {
    let link = directory.appending("link.conf")
    #expect(symlink("corosync.conf", link.string) == 0)
    _ = try write(try store(link))
    #expect(try bytes(live) == StoreBench.new)
    #expect(try files.status(at: link).kind == .symbolicLink)
  }

  /// Wherever the link leads, it is not the file that was written.
  @Test func aLinkInThePlaceOfTheFileIsSomebodyElsesChange() throws {
    let store = try store()
    let entry = try write(store).entry.entry
    #expect(try store.liveContent(of: entry).content == .new)
    try files.rename(live, to: directory.appending("moved"))
    #expect(symlink("moved", live.string) == 0)
    #expect(try store.liveContent(of: entry).content == nil)
  }

  /// A child process has such a copy while it is being started.
  @Test func aCopyOfAFileThatWasClosedDoesNotKeepItsLock() throws {
    let file = try files.open(live, for: .reading)
    #expect(try files.tryLock(file, shared: false))
    let copy = dup(file.number)
    defer { close(copy) }
    files.close(file)
    let other = try files.open(live, for: .reading)
    defer { files.close(other) }
    #expect(try files.tryLock(other, shared: false))
  }

  @Test func linksInACircleAreAnError() throws {
    let link = directory.appending("a")
    #expect(symlink("b", link.string) == 0)
    #expect(symlink("a", directory.appending("b").string) == 0)
    let error = #expect(throws: StoreError.self) { try store(link) }
    #expect(error?.description.hasSuffix("(ELOOP)") == true)
  }

  @Test func otherHardLinksAreRefusedUnlessAllowed() throws {
    let other = directory.appending("other")
    #expect(link(live.string, other.string) == 0)
    #expect(throws: StoreError.self) { try write(try store()) }
    #expect(try bytes(live) == StoreBench.old)
    _ = try write(try store(), allowingHardLinks: true)
    #expect(try bytes(live) == StoreBench.new)
    #expect(try bytes(other) == StoreBench.old)
  }

  /// Only the final rename would fail, after other files were already written.
  @Test(
    .enabled(if: geteuid() == 0, "only root can protect files"),
    arguments: ["i", "a"], ["corosync.conf", "."])
  func whatCannotBeReplacedIsNamedBeforeAnythingIsWritten(attribute: String, name: String) throws {
    let store = try store()
    let path = name == "." ? directory : live
    // The state folder is in the protected folder, so it has to exist before.
    store.journal.directory.path.withPlatformString { _ = mkdir($0, 0o700) }
    let set = try CommandProcess.run(["chattr", "+\(attribute)", path.string])
    if set.status != 0 { try Test.cancel("chattr can't protect files in the temporary directory") }
    defer { _ = try? CommandProcess.run(["chattr", "-\(attribute)", path.string]) }
    let error = #expect(throws: StoreError.self) { try write(store) }
    let advice = "to allow changes: chattr -\(attribute) \"\(path)\""
    #expect(error?.description.hasSuffix(advice) == true, "\(error?.description ?? "none")")
    #expect(try bytes(live) == StoreBench.old)
    #expect(try store.journal.list().entries.isEmpty)
  }

  @Test func aSpecialFileIsAnErrorAndDoesNotBlock() throws {
    let fifo = directory.appending("fifo")
    #expect(mkfifo(fifo.string, 0o600) == 0)
    let error = #expect(throws: StoreError.self) { try store(fifo).read() }
    #expect(error?.description.hasSuffix("is a special file, not a regular file") == true)
  }

  @Test func aSecondHolderOfTheLockIsKeptOut() throws {
    let lock = try store().lock()
    let error = #expect(throws: StoreError.self) { try store().lock(waiting: .milliseconds(40)) }
    #expect(error?.description.hasSuffix("by process \(getpid()), \"tests\"") == true)
    lock.release()
    #expect(try store().lock(waiting: .zero).isHeld)
  }

  @Test func updatesMadeAtOnceAreAllKept() async throws {
    let store = try store()
    let path = live
    try await withThrowingTaskGroup { group in
      for writer in UInt8(0)..<4 {
        group.addTask {
          for _ in 0..<5 {
            let lock = try store.lock(waiting: .seconds(60))
            let snapshot = try store.read()
            let written = try store.write(
              snapshot.bytes + [writer], over: snapshot, as: StoreBench.change, under: lock)
            lock.release()
            try written.entry.advance(to: .completed)
            written.entry.release()
          }
        }
      }
      try await group.waitForAll()
    }
    let added = try #require(try bytes(path)).dropFirst(StoreBench.old.count)
    let numbers: [UInt8] = (0..<4).flatMap { [UInt8](repeating: $0, count: 5) }
    #expect(added.sorted() == numbers)
    #expect(try store.leftovers().isEmpty)
    #expect(try store.journal.list().entries.map(\.id.number) == (1...20).reversed())
  }

  @Test func aHeldEntryIsSeen() throws {
    let store = try store()
    let held = try write(store).entry
    #expect(try store.journal.isHeldByLivingProcess(held.entry.id))
    try held.advance(to: .verified)
    held.release()
    #expect(try !store.journal.isHeldByLivingProcess(held.entry.id))
    let taken = try #require(try store.journal.hold(held.entry.id))
    #expect(taken.entry.stage == .verified)
  }

  /// Makes two folders with the same file, and replaces the first by a link to the second.
  private func swapFolders() throws -> (file: ConfigurationFile, other: FilePath) {
    let (own, other) = (directory.appending("own"), directory.appending("other"))
    for folder in [own, other] {
      try files.makeDirectory(folder, permissions: 0o755)
      try files.writeFile(folder.appending("corosync.conf"), StoreBench.old, for: .creating)
    }
    let file = try ConfigurationFile(path: own.appending("corosync.conf"))
    try files.rename(own, to: directory.appending("away"))
    #expect(symlink("other", own.string) == 0)
    return (file, other.appending("corosync.conf"))
  }

  @Test func aLinkInThePlaceOfTheFolderIsNotFollowed() throws {
    let (file, other) = try swapFolders()
    let snapshot = try file.read()
    #expect(throws: StoreError.self) { try file.replace(with: StoreBench.new, over: snapshot) }
    #expect(try bytes(other) == StoreBench.old)
  }

  @Test func aFolderThatIsHeldStaysTheOne() throws {
    let own = directory.appending("own")
    try files.makeDirectory(own, permissions: 0o755)
    let folder = try files.open(own, for: .folder)
    defer { files.close(folder) }
    let held = files.staying(in: folder)
    try files.rename(own, to: directory.appending("away"))
    try files.makeDirectory(own, permissions: 0o755)
    try held.writeFile(own.appending("a"), [1], for: .creating)
    try held.rename(own.appending("a"), to: own.appending("b"))
    #expect(try held.names(in: own).map(\.string) == ["b"])
    #expect(try held.status(at: own.appending("b")).size == 1)
    try held.synchronizeDirectory(own)
    #expect(try files.names(in: own).isEmpty)
    try held.removeFile(own.appending("b"))
    #expect(try files.names(in: directory.appending("away")).isEmpty)
  }

  @Test func aNewFileIsThereAsAWholeOrNotAtAll() throws {
    let path = directory.appending("new.conf")
    try ConfigurationFile.make(path, with: StoreBench.new, permissions: 0o640)
    #expect(try bytes(path) == StoreBench.new)
    #expect(try files.status(at: path).permissions & 0o137 == 0)
    #expect {
      try ConfigurationFile.make(path, with: StoreBench.old, permissions: 0o640)
    } throws: {
      guard case StoreError.call(let error) = $0 else { return false }
      return error.errno == .fileExists
    }
    #expect(try bytes(path) == StoreBench.new)
    #expect(try files.names(in: directory).map(\.string).sorted() == ["corosync.conf", "new.conf"])
  }

  @Test func aLinkAmongTheRecordsDoesNotLeadARemovalElsewhere() throws {
    _ = try write(try store())
    let other = directory.appending("other")
    try files.makeDirectory(other, permissions: 0o755)
    try files.writeFile(other.appending("precious"), [1], for: .creating)
    let record = directory.appending("state/entries/.20260101T000000Z-000001")
    #expect(symlink(other.string, record.string) == 0)
    let store = try store()
    let lock = try store.lock()
    #expect(try store.journal.removePartialEntries(under: lock).count == 1)
    #expect(try bytes(other.appending("precious")) == [1])
    #expect(throws: FileSystemError.self) { try files.status(at: record) }
  }

  @Test func actsAsPmxcfsInAnOrdinaryDirectory() throws {
    let store = try store(backend: .pmxcfs(Pmxcfs(root: directory)))
    _ = try write(store)
    #expect(try bytes(live) == StoreBench.new)
    #expect(try bytes(directory.appending("corosync.conf.bak")) == StoreBench.old)
    let locks = directory.appending("priv").appending("lock")
    #expect(try files.names(in: locks) == [])
  }

  @Test func thisMachinesMountTableIsUnderstood() throws {
    let bytes = try #require(try bytes("/proc/self/mountinfo"))
    let table = MountTable(bytes)
    #expect(table.mounts.count == bytes.count { $0 == 0x0A })
    #expect(table.mount(holding: "/proc/self")?.type == "proc")
    #expect(table.mount(holding: directory) != nil)
  }

  @Test func timesAreResetForALock() throws {
    try files.resetTimes(of: live)
    #expect(try files.status(at: live).modified == .zero)
  }

  @Test func errorsNameCallAndPath() {
    #expect {
      try files.open("/nowhere/x", for: .reading)
    } throws: {
      $0 as? FileSystemError
        == FileSystemError(call: "open", path: "/nowhere/x", errno: .noSuchFileOrDirectory)
    }
  }
}
