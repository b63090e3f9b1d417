package import CorosyncStore
package import Synchronization
package import SystemPackage

/// A file system in memory in which any call can be made to fail.
package final class MemoryFileSystem: FileSystem {
  /// A call that was made.
  package struct Call: Equatable, CustomStringConvertible {
    package var name: String
    package var path: FilePath

    package init(name: String, path: FilePath) { (self.name, self.path) = (name, path) }

    package var description: String { "\(name) \(path)" }
  }

  /// The failures to inject into calls, which are numbered from 0.
  package enum Plan {
    case none
    /// The call with this number fails.
    case fail(at: Int, with: Errno)
    /// The process dies before the call with this number: it and all later ones do nothing.
    case crash(at: Int)
    /// Calls for which the function gives an error fail with it.
    case rule(@Sendable (Call, Int) -> Errno?)
  }

  package struct State {
    package var disk = MemoryDisk()
    package var plan = Plan.none
    package var calls: [Call] = []
    package var nextHandle: CInt = 3
    package var largestWrite = Int.max
    package var largestRead = Int.max
    /// Is run before each call, with its number, outside of the fault plan.
    package var hook: (@Sendable (Call, Int, inout MemoryDisk) -> Void)?
  }

  package let state = Mutex(State())

  private let recordsCalls: Bool

  /// Makes an empty disk; if it does not record its calls, it has no use for a plan or a hook.
  package init(recordsCalls: Bool = true) { self.recordsCalls = recordsCalls }

  /// Makes a call: counts it, lets it fail as planned, and turns an `Errno` into an error.
  func perform<Value: Sendable>(
    _ name: String, _ path: FilePath, to destination: FilePath? = nil,
    _ body: (inout State) throws(Errno) -> Value
  ) throws(FileSystemError) -> Value {
    try state.withLock { state throws(FileSystemError) in
      do throws(Errno) {
        if recordsCalls {
          let call = Call(name: name, path: path)
          let number = state.calls.count
          state.calls.append(call)
          state.hook?(call, number, &state.disk)
          if let errno = state.plan.errno(for: call, number: number) { throw errno }
        }
        return try body(&state)
      } catch {
        throw FileSystemError(call: name, path: path, destination: destination, errno: error)
      }
    }
  }
}

extension MemoryFileSystem.Plan {
  /// The error of every call of a process that is dead; no real call gives it.
  package static let dead = Errno(rawValue: 9999)

  package func errno(for call: MemoryFileSystem.Call, number: Int) -> Errno? {
    switch self {
    case .none: nil
    case .fail(let index, let errno): number == index ? errno : nil
    case .crash(let index): number >= index ? Self.dead : nil
    case .rule(let rule): rule(call, number)
    }
  }
}

/// Members with which tests control and inspect the file system.
extension MemoryFileSystem {
  package var calls: [Call] { state.withLock { $0.calls } }

  package func set(_ plan: Plan) {
    state.withLock {
      $0.plan = plan
      $0.calls = []
    }
  }

  /// The next process: no faults, no locks of the one before.
  package func restart() {
    state.withLock {
      $0.plan = .none
      $0.calls = []
      $0.disk.open = [:]
    }
  }

  package func losePower(keepingNames: Bool) {
    restart()
    state.withLock { $0.disk.losePower(keepingNames: keepingNames) }
  }

  package func setHook(_ hook: (@Sendable (Call, Int, inout MemoryDisk) -> Void)?) {
    state.withLock { $0.hook = hook }
  }

  /// Puts a file there, directories above it included, all of it on the disk.
  package func put(_ path: FilePath, _ bytes: [UInt8], permissions: UInt32 = 0o644) {
    state.withLock { $0.disk.put(path, .file(bytes), permissions: permissions) }
  }

  package func putDirectory(_ path: FilePath, permissions: UInt32 = 0o755) {
    state.withLock { $0.disk.put(path, .directory([]), permissions: permissions) }
  }

  package func putLink(_ path: FilePath, to target: FilePath) {
    state.withLock { $0.disk.put(path, .link(target), permissions: 0o777) }
  }

  /// The content of a file; nil where none is there.
  package func bytes(at path: FilePath) -> [UInt8]? {
    state.withLock { state in
      guard let inode = try? state.disk.inode(of: path) else { return nil }
      return state.disk.nodes[inode]?.bytes
    }
  }

  /// The names in a directory, sorted; none where it is missing.
  package func list(_ path: FilePath) -> [String] {
    state.withLock { state in
      guard let inode = try? state.disk.inode(of: path) else { return [] }
      return (state.disk.nodes[inode]?.names ?? []).map(\.text).sorted()
    }
  }
}

extension MemoryDisk {
  package mutating func put(_ path: FilePath, _ content: MemoryNode.Content, permissions: UInt32) {
    let parent = path.removingLastComponent()
    if (try? place(of: path)) == nil {
      put(parent, .directory([]), permissions: 0o755)
    }
    guard let place = try? place(of: path) else { return }
    let inode = place.inode ?? nextNumber()
    time += 1
    var node = MemoryNode(content, permissions: permissions, modified: time)
    node.durable = content
    setName(place.name, in: place.directory, to: nil)
    nodes[inode] = node
    setName(place.name, in: place.directory, to: inode)
    if let names = nodes[place.directory]?.names {
      nodes[place.directory]?.durable = .directory(names)
    }
  }
}

/// The calls about names.
extension MemoryFileSystem {
  package func status(at path: FilePath) throws(FileSystemError) -> FileStatus {
    try perform("lstat", path) { state throws(Errno) in
      try state.disk.status(of: state.disk.inode(of: path))
    }
  }

  package func rename(_ path: FilePath, to destination: FilePath) throws(FileSystemError) {
    try perform("rename", path, to: destination) { state throws(Errno) in
      let old = try state.disk.place(of: path)
      let new = try state.disk.place(of: destination)
      guard let inode = old.inode else { throw .noSuchFileOrDirectory }
      if let other = new.inode, state.disk.nodes[other]?.names?.isEmpty == false {
        throw .directoryNotEmpty
      }
      state.disk.setName(old.name, in: old.directory, to: nil)
      state.disk.setName(new.name, in: new.directory, to: inode)
    }
  }

  package func place(_ path: FilePath, at destination: FilePath) throws(FileSystemError) {
    try perform("rename", path, to: destination) { state throws(Errno) in
      guard try state.disk.place(of: destination).inode == nil else { throw .fileExists }
    }
    try rename(path, to: destination)
  }

  package func removeFile(_ path: FilePath) throws(FileSystemError) {
    try perform("unlink", path) { state throws(Errno) in
      let place = try state.disk.place(of: path)
      guard let inode = place.inode else { throw .noSuchFileOrDirectory }
      guard state.disk.nodes[inode]?.kind != .directory else { throw .isDirectory }
      state.disk.setName(place.name, in: place.directory, to: nil)
    }
  }

  package func makeDirectory(_ path: FilePath, permissions: UInt32) throws(FileSystemError) {
    try perform("mkdir", path) { state throws(Errno) in
      let place = try state.disk.place(of: path)
      guard place.inode == nil else { throw .fileExists }
      let inode = state.disk.nextNumber()
      let node = MemoryNode(.directory([]), permissions: permissions, modified: state.disk.time)
      state.disk.nodes[inode] = node
      state.disk.setName(place.name, in: place.directory, to: inode)
    }
  }

  package func removeDirectory(_ path: FilePath) throws(FileSystemError) {
    try perform("rmdir", path) { state throws(Errno) in
      let place = try state.disk.place(of: path)
      guard let inode = place.inode else { throw .noSuchFileOrDirectory }
      guard let names = state.disk.nodes[inode]?.names else { throw .notDirectory }
      guard names.isEmpty else { throw .directoryNotEmpty }
      state.disk.setName(place.name, in: place.directory, to: nil)
    }
  }

  package func names(in directory: FilePath) throws(FileSystemError) -> [FilePath.Component] {
    try perform("opendir", directory) { state throws(Errno) in
      let inode = try state.disk.inode(of: directory)
      guard let names = state.disk.nodes[inode]?.names else { throw .notDirectory }
      return names.map(\.text).sorted().compactMap { FilePath.Component($0) }
    }
  }

  package func resolve(_ path: FilePath) throws(FileSystemError) -> FilePath {
    try perform("realpath", path) { state throws(Errno) in try state.disk.resolve(path) }
  }

  /// The times of a lock of pmxcfs stay as they are: there the call is a question.
  package func resetTimes(of path: FilePath) throws(FileSystemError) {
    try perform("utime", path) { state throws(Errno) in
      guard !path.starts(with: "/etc/pve/priv/lock") else { throw .permissionDenied }
      state.disk.nodes[try state.disk.inode(of: path)]?.modified = 0
    }
  }
}

extension MemoryDisk {
  /// Follows links in the last component; those in directories are left in the path.
  package func resolve(_ path: FilePath) throws(Errno) -> FilePath {
    var path = path
    for _ in 0..<40 {
      let inode = try inode(of: path)
      guard case .link(let target)? = nodes[inode]?.content else { return path }
      path = path.removingLastComponent().pushing(target)
    }
    throw .tooManySymbolicLinkLevels
  }
}
