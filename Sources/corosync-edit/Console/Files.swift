import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Glibc
import SystemPackage

/// Reads files that the user names.
enum InputFile {
  /// The content of a configuration file, or of the standard input for `-`.
  static func read(_ path: String) throws -> [UInt8] {
    // The user may type the input at the terminal, so the "working" notice must not appear.
    if path == "-" { WorkingNotice.end() }
    let bytes = try explainingErrors(path) {
      path == "-" ? try FileContent.read(.standardInput) : try FileContent.readInTime(path)
    }
    return try withinLimit(bytes, of: path)
  }

  /// Returns the content of a configuration file; throws if it is too large to be checked.
  @discardableResult
  static func withinLimit(_ bytes: [UInt8], of path: String) throws -> [UInt8] {
    guard TextLimit.isExceeded(by: bytes) else { return bytes }
    throw Failure(
      .files,
      "\"\(escaped(path))\" has \(TextLimit.excess), which is too much for a configuration")
  }

  /// The content of a file; nil if there is none with this name.
  static func readIfPresent(_ path: String) throws -> [UInt8]? {
    try explainingErrors(path) {
      do {
        return try FileContent.readInTime(path)
      } catch Errno.noSuchFileOrDirectory {
        return nil
      }
    }
  }

  /// Reads the standard input in pieces, whatever its length.
  static func readPieces(_ use: (ArraySlice<UInt8>) -> Void) throws {
    try explainingErrors("-") {
      var piece = [UInt8](repeating: 0, count: 1 << 16)
      while true {
        let count = try piece.withUnsafeMutableBytes {
          try FileDescriptor.standardInput.read(into: $0)
        }
        if count == 0 { return }
        use(piece[..<count])
      }
    }
  }

  private static func explainingErrors<Value>(_ path: String, _ read: () throws -> Value) throws
    -> Value
  {
    do {
      return try read()
    } catch Errno.fileTooLarge {
      throw Failure(
        .files,
        "\"\(escaped(path))\" has more than \(ConfigurationFile.sizeLimit >> 20) MiB, and is not read"
      )
    } catch let error as FileSystemError {
      throw Failure(.files, error.description)
    } catch let error as Errno {
      throw Failure(.files, "cannot read \"\(redacted(path))\": \(error)")
    }
  }
}

/// Writes files that a command creates.
enum NewFile {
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
    tell(path, console, note: note)
  }

  private static let ordinary: FilePermissions = [.ownerReadWrite, .groupRead, .otherRead]

  /// Writes bytes to a new file without a message; if that fails, nothing of the file is left.
  ///
  /// The file must not exist.
  static func make(
    _ path: String, of bytes: [UInt8], _ permissions: FilePermissions = ordinary
  ) throws {
    do {
      try ConfigurationFile.make(
        FilePath(path), with: bytes, permissions: UInt32(permissions.rawValue))
    } catch StoreError.call(let error) {
      let reason =
        error.errno == .fileExists ? "it already exists; choose another name" : "\(error.errno)"
      throw Failure(.files, "cannot write \"\(path)\": \(reason)")
    } catch {
      throw Failure(.files, error.description)
    }
  }

  static func tell(_ path: String, _ console: Console, note: String = "") {
    console.note("written to \(path)\(note)")
  }
}
