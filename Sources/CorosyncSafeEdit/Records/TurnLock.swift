import CorosyncStore
import SystemPackage

/// The lock by which a command shows that it has, or wants, its turn to change the cluster.
///
/// It ends with its process, so a crash leaves nothing that blocks others.
final class TurnLock {
  private static let name = "turn"

  private let files: any FileSystem
  private let file: OpenFile

  /// Takes the lock; returns nil if another program on this machine has it.
  init?(in state: StateDirectory) throws {
    try state.prepare()
    files = state.fileSystem
    file = try state.fileSystem.open(state.path.appending(Self.name), for: .locking)
    guard try files.tryLock(file, shared: false) else { return nil }
  }

  deinit { files.close(file) }

  /// Returns true if a program on this machine is seen to have the lock.
  static func isHeld(in state: StateDirectory) -> Bool {
    (try? state.fileSystem.isLocked(state.path.appending(name))) == true
  }
}

extension FileSystem {
  /// Returns true if a program has the exclusive lock of a file; false if there is no such file.
  func isLocked(_ path: FilePath) throws -> Bool {
    guard let file = try tolerating(.noSuchFileOrDirectory, try open(path, for: .reading)) else {
      return false
    }
    defer { close(file) }
    return try !tryLock(file, shared: true)
  }
}
