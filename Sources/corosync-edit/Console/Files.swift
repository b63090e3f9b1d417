import CorosyncReport
import CorosyncStore
import SystemPackage

extension InputReader {
  /// The content of a configuration file, or of the standard input for `-`.
  static func read(_ path: String) throws -> [UInt8] {
    try Invocation.current.read(path)
  }

  /// The name of an input in messages.
  static func name(of path: String) -> String { path == "-" ? "<stdin>" : path }
}

/// Writes files that a command creates.
enum NewFileWriter {
  /// Writes bytes to a new file and synchronizes it, or writes them to the standard output for `-`.
  ///
  /// The file must not exist.
  static func write(
    _ bytes: [UInt8], to path: String, _ console: Console, note: String = "",
    permissions: FilePermissions = ordinary
  ) throws {
    if path == "-" {
      console.output(bytes: bytes)
      return try StandardOutput.check()
    }
    try make(path, of: bytes, permissions)
    console.note("written to \(path)\(note)")
  }

  private static let ordinary: FilePermissions = [.ownerReadWrite, .groupRead, .otherRead]

  /// Writes bytes to a new file without a message; if that fails, nothing of the file is left.
  ///
  /// The file must not exist.
  static func make(
    _ path: String, of bytes: [UInt8], _ permissions: FilePermissions = ordinary,
    on disk: any FileSystem = BoundedFileSystem()
  ) throws {
    do {
      try ConfigurationFile.make(
        FilePath(path), with: bytes, permissions: UInt32(permissions.rawValue), fileSystem: disk)
    } catch StoreError.call(let error) {
      let reason =
        error.errno == .fileExists ? "it already exists; choose another name" : "\(error.errno)"
      throw CommandError(.files, "cannot write \"\(path)\": \(reason)")
    } catch {
      throw CommandError(.files, error.description)
    }
  }
}
