import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

/// The disk of a node, and its pmxcfs, as one program sees it.
struct SimulatedFiles: FileSystem {
  let program: SimulatedProgram

  /// Makes a call, unless the program is dead or the disk does not work.
  private func call<Value>(
    _ name: String, _ path: FilePath, changes: Bool = false, waits: Bool = false,
    _ body: (MemoryFileSystem) throws(FileSystemError) -> Value
  ) throws(FileSystemError) -> Value {
    guard program.world.step(program.number, name) else {
      throw FileSystemError(call: name, path: path, errno: MemoryFileSystem.Plan.dead)
    }
    if let pmxcfs = pmxcfs(holding: path) {
      let changes = changes || name == "unlink" || name == "rmdir"
      return try call(name, path, in: pmxcfs, changes: changes, body)
    }
    if changes || waits { waitForDisk() }
    let (disk, fault, isDead) = program.world.state.withLock { state in
      if changes && state.nodes[program.node].diskFault == nil { state.noteChange() }
      return (
        state.nodes[program.node].files, state.nodes[program.node].diskFault,
        state.programs[program.number].isDead
      )
    }
    if isDead { throw FileSystemError(call: name, path: path, errno: MemoryFileSystem.Plan.dead) }
    if changes, let fault { throw FileSystemError(call: name, path: path, errno: fault) }
    return try body(disk)
  }

  private func pmxcfs(holding path: FilePath) -> MemoryFileSystem? {
    let files = program.world.state.withLock { $0.nodes[program.node].pmxcfs?.files }
    return files != nil && path.string.hasPrefix("/etc/pve") ? files : nil
  }

  /// Makes a call of pmxcfs; a change needs quorum, and reaches all members.
  private func call<Value>(
    _ name: String, _ path: FilePath, in pmxcfs: MemoryFileSystem, changes: Bool,
    _ body: (MemoryFileSystem) throws(FileSystemError) -> Value
  ) throws(FileSystemError) -> Value {
    let (isHung, answersReads) = program.world.state.withLock { state in
      (state.isPmxcfsHung(program.node), state.site?.machines[program.node].doesHungPmxcfsAnswer)
    }
    if isHung, changes || answersReads != true {
      throw FileSystemError(call: name, path: path, errno: .timedOut)
    }
    guard changes else { return try body(pmxcfs) }
    if let errno = program.world.state.withLock({ $0.pmxcfsRefusal(on: program.node, at: path) }) {
      throw FileSystemError(call: name, path: path, errno: errno)
    }
    let value = try body(pmxcfs)
    program.world.state.withLock { state in
      state.noteChange()
      state.spreadChange(of: path, from: program.node)
    }
    return value
  }

  private func waitForDisk() {
    let end = program.world.state.withLock { state in
      let delay = state.nodes[program.node].diskDelay
      return delay == 0 ? nil : state.now + state.random.number(0...delay)
    }
    if let end { program.world.wait(program.number, for: .time(end)) }
  }

  func staying(in folder: OpenFile) -> SimulatedFiles { self }

  func open(_ path: FilePath, for purpose: OpenPurpose) throws(FileSystemError) -> OpenFile {
    // A lock file that is there can be opened on a full disk; on a read-only one not even that.
    let changes =
      ![.reading, .directory, .folder].contains(purpose) && (purpose != .locking || isReadOnly)
    let file = try call("open", path, changes: changes) { (disk) throws(FileSystemError) in
      try disk.open(path, for: purpose)
    }
    program.world.state.withLock { $0.programs[program.number].files.append(file.number) }
    return file
  }

  func close(_ file: OpenFile) {
    try? call("close", file.path) { (disk) throws(FileSystemError) in disk.close(file) }
    program.world.state.withLock { state in
      state.programs[program.number].files.removeAll { $0 == file.number }
    }
  }

  func status(of file: OpenFile) throws(FileSystemError) -> FileStatus {
    try call("fstat", file.path) { (disk) throws(FileSystemError) in try disk.status(of: file) }
  }

  func status(at path: FilePath) throws(FileSystemError) -> FileStatus {
    try call("lstat", path) { (disk) throws(FileSystemError) in
      try disk.status(at: isOfLivingProcess(path) ? "/" : path)
    }
  }

  /// True if the path is the folder in `/proc` of a program that runs.
  private func isOfLivingProcess(_ path: FilePath) -> Bool {
    guard path.string.hasPrefix("/proc/"), let process = Int(path.string.dropFirst(6)) else {
      return false
    }
    return program.world.state.withLock { state in
      state.living.contains(process - 100) && !state.programs[process - 100].isDead
    }
  }

  func protection(of path: FilePath) -> FileProtection? { nil }

  func read(from file: OpenFile, upTo count: Int) throws(FileSystemError) -> [UInt8] {
    try call("read", file.path) { (disk) throws(FileSystemError) in
      try disk.read(from: file, upTo: count)
    }
  }

  func write(_ bytes: ArraySlice<UInt8>, to file: OpenFile) throws(FileSystemError) -> Int {
    try call("write", file.path, changes: true) { (disk) throws(FileSystemError) in
      try disk.write(bytes, to: file)
    }
  }

  func synchronize(_ file: OpenFile) throws(FileSystemError) {
    try call("fsync", file.path, waits: true) { (disk) throws(FileSystemError) in
      try disk.synchronize(file)
    }
  }

  func setOwner(of file: OpenFile, user: UInt32, group: UInt32) throws(FileSystemError) {
    try call("fchown", file.path, changes: true) { (disk) throws(FileSystemError) in
      try disk.setOwner(of: file, user: user, group: group)
    }
  }

  func setPermissions(of file: OpenFile, to permissions: UInt32) throws(FileSystemError) {
    try call("fchmod", file.path, changes: true) { (disk) throws(FileSystemError) in
      try disk.setPermissions(of: file, to: permissions)
    }
  }

  func value(
    of attribute: ExtendedAttribute, in file: OpenFile
  ) throws(FileSystemError) -> [UInt8]? {
    nil
  }

  func set(
    _ attribute: ExtendedAttribute, to value: [UInt8], in file: OpenFile
  ) throws(FileSystemError) {}

  func remove(_ attribute: ExtendedAttribute, from file: OpenFile) throws(FileSystemError) {}

  func rename(_ path: FilePath, to destination: FilePath) throws(FileSystemError) {
    try call("rename", destination, changes: true) { (disk) throws(FileSystemError) in
      try disk.rename(path, to: destination)
    }
    guard destination == Node.file || destination == SimulatedPmxcfs.file else { return }
    program.world.state.withLock { state in
      let node = state.nodes[program.node]
      let bytes = destination == Node.file ? node.content : node.pmxcfs?.content
      state.recordWrite(of: bytes ?? [], on: program.node)
    }
  }

  func place(_ path: FilePath, at destination: FilePath) throws(FileSystemError) {
    try call("rename", path, changes: true) { (disk) throws(FileSystemError) in
      try disk.place(path, at: destination)
    }
  }

  func removeFile(_ path: FilePath) throws(FileSystemError) {
    try call("unlink", path, changes: isReadOnly) { (disk) throws(FileSystemError) in
      try disk.removeFile(path)
    }
    program.world.state.withLock { $0.noteChange() }
  }

  func makeDirectory(_ path: FilePath, permissions: UInt32) throws(FileSystemError) {
    try call("mkdir", path, changes: true) { (disk) throws(FileSystemError) in
      try disk.makeDirectory(path, permissions: permissions)
    }
  }

  func removeDirectory(_ path: FilePath) throws(FileSystemError) {
    try call("rmdir", path, changes: isReadOnly) { (disk) throws(FileSystemError) in
      try disk.removeDirectory(path)
    }
  }

  func names(in directory: FilePath) throws(FileSystemError) -> [FilePath.Component] {
    try call("opendir", directory) { (disk) throws(FileSystemError) in
      try disk.names(in: directory)
    }
  }

  func resolve(_ path: FilePath) throws(FileSystemError) -> FilePath {
    try call("realpath", path) { (disk) throws(FileSystemError) in try disk.resolve(path) }
  }

  func tryLock(_ file: OpenFile, shared: Bool) throws(FileSystemError) -> Bool {
    try call("flock", file.path) { (disk) throws(FileSystemError) in
      try disk.tryLock(file, shared: shared)
    }
  }

  func resetTimes(of path: FilePath) throws(FileSystemError) {
    guard path == SimulatedPmxcfs.lock, program.world.step(program.number, "utime") else { return }
    program.world.state.withLock { $0.expireLock(on: program.node) }
  }

  /// A full disk still lets names go.
  private var isReadOnly: Bool {
    program.world.state.withLock {
      $0.nodes[program.node].diskFault == .readOnlyFileSystem
    }
  }
}
