import Synchronization
import SystemPackage

/// An exclusive lock on a configuration file, for one write.
///
/// The lock ends with ``release()``, or when the last reference to it is gone. The kernel drops the
/// lock of this machine when the process ends, even by a crash.
public final class WriteLock: Sendable {
  private struct FileAndClusterLock {
    var file: OpenFile
    var clusterLock: FilePath?
  }

  private let held: Mutex<FileAndClusterLock?>
  private let fileSystem: any FileSystem

  init(file: OpenFile, clusterLock: FilePath?, fileSystem: any FileSystem) {
    self.held = Mutex(FileAndClusterLock(file: file, clusterLock: clusterLock))
    self.fileSystem = fileSystem
  }

  deinit { release() }

  /// True until the lock is released.
  public var isHeld: Bool { held.withLock { $0 != nil } }

  /// Releases the lock; does nothing if this was done before.
  ///
  /// - Returns: The reason why the lock of the whole cluster could not be removed; nil if it was
  ///   removed. A lock that is left blocks other programs until it is 120 s old.
  @discardableResult
  public func release() -> StoreError? {
    guard let held = held.withLock({ $0.take() }) else { return nil }
    defer { fileSystem.close(held.file) }
    guard let directory = held.clusterLock else { return nil }
    do {
      try fileSystem.removeDirectory(directory)
      return nil
    } catch {
      return error.errno == .noSuchFileOrDirectory ? nil : .call(error)
    }
  }
}
