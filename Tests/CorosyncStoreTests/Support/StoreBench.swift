import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncStore

/// A configuration file in memory, and its store.
struct StoreBench {
  static let live: FilePath = "/etc/corosync/corosync.conf"
  static let entries: FilePath = "/var/lib/corosync-edit/entries"
  static let old = Array("totem {\n  version: 2\n}\n".utf8)
  static let new = Array("totem {\n  version: 2\n  token: 5000\n}\n".utf8)
  static let change = Change(command: "set totem.token 5000", user: 0)

  let files = MemoryFileSystem()
  let clock: ManualClock
  let backend: ConfigurationBackend
  let live: FilePath

  init(
    backend: ConfigurationBackend = .directory, live: FilePath = StoreBench.live,
    clock: ManualClock = ManualClock()
  ) {
    self.backend = backend
    self.live = live
    self.clock = clock
    files.put(live, Self.old)
    files.putDirectory("/var/lib")
  }

  var directory: FilePath { live.removingLastComponent() }

  func store(pid: Int32 = 100) throws(StoreError) -> ConfigurationStore {
    try ConfigurationStore(
      path: live,
      state: StateDirectory(path: "/var/lib/corosync-edit", user: 0, fileSystem: files),
      process: ProcessFacts(id: pid, command: "corosync-edit"), backend: backend, clock: clock)
  }

  /// Replaces the content of the file, without the later stages of the change.
  @discardableResult
  func write(
    _ bytes: [UInt8] = StoreBench.new, allowingHardLinks: Bool = false
  ) throws(StoreError) -> Written {
    let store = try store()
    let lock = try store.lock()
    defer { lock.release() }
    return try store.write(
      bytes, over: store.read(), as: Self.change, under: lock,
      allowingHardLinks: allowingHardLinks)
  }

  func listing() throws(StoreError) -> JournalListing {
    try store().journal.list()
  }
}

extension ConfigurationStore {
  /// The temporary files beside the live file, of all changes and in no order.
  func leftovers() throws(FileSystemError) -> [FilePath] {
    let directory = file.realPath.removingLastComponent()
    let backup = backend.pmxcfs?.backup(of: file.realPath)
    let names = [file.realPath.lastComponent, backup?.lastComponent].compactMap { $0 }
    return try file.fileSystem.names(in: directory)
      .filter { name in names.contains { EntryID(temporaryName: name, beside: $0) != nil } }
      .map { directory.appending($0) }
  }
}

/// A clock that moves only while a program sleeps.
final class ManualClock: StoreClock {
  private let elapsed = Mutex(Duration.zero)
  private let start: Int64
  private let onSleep: (@Sendable (Duration) -> Void)?

  /// A clock that starts at `start`, and calls `onSleep` after each sleep with the time since then.
  init(start: Int64 = 1_795_234_530, onSleep: (@Sendable (Duration) -> Void)? = nil) {
    self.start = start
    self.onSleep = onSleep
  }

  func now() -> UTCTime {
    UTCTime(secondsSince1970: start + elapsed.withLock { $0.components.seconds })
  }

  func uptime() -> Duration { elapsed.withLock { $0 } }

  func sleep(for duration: Duration) {
    let now = elapsed.withLock { elapsed in
      elapsed += duration
      return elapsed
    }
    onSleep?(now)
  }
}

extension SplitMix64 {
  /// Random bytes, many of which have a meaning in the format.
  mutating func bytes(upTo count: Int) -> [UInt8] {
    let edges = Array("\\x \t\r\n:\"'{}".utf8) + [0x01, 0x1B, 0x7F, 0x80, 0xC3, 0xA9, 0xFF]
    return (0..<Int.random(in: 0...count, using: &self)).map { _ in
      Bool.random(using: &self)
        ? edges[Int.random(in: edges.indices, using: &self)]
        : UInt8.random(in: 1...255, using: &self)
    }
  }

  mutating func text(upTo count: Int) -> String {
    String(decoding: bytes(upTo: count), as: UTF8.self)
  }
}
