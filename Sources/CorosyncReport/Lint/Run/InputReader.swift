import CorosyncConf
import CorosyncStore
import SystemPackage

/// Reads files that the user names.
package enum InputReader {
  /// The content of a configuration file, or of the standard input for `-`.
  package static func content(of path: String) throws -> [UInt8] {
    let bytes = try explainingErrors(path) {
      path == "-"
        ? try FileReader.read(.standardInput) : try FileReader.readInTime(at: FilePath(name: path))
    }
    return try withinLimit(bytes, of: path)
  }

  /// Returns the content of a configuration file; throws if it is too large to be checked.
  @discardableResult
  package static func withinLimit(_ bytes: [UInt8], of path: String) throws -> [UInt8] {
    guard FileSizeLimit.isExceeded(by: bytes) else { return bytes }
    throw InputError(
      "\"\(escaped(path))\" has \(FileSizeLimit.excess), which is too much for a configuration")
  }

  /// The content of a file; nil if there is none with this name.
  package static func readIfPresent(_ path: String) throws -> [UInt8]? {
    try explainingErrors(path) {
      do {
        return try FileReader.readInTime(at: FilePath(name: path))
      } catch Errno.noSuchFileOrDirectory {
        return nil
      }
    }
  }

  /// Reads the standard input in pieces, whatever its length.
  package static func readPieces(_ use: (ArraySlice<UInt8>) -> Void) throws {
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
      throw InputError(
        "\"\(escaped(path))\" has more than \(ConfigurationFile.sizeLimit >> 20) MiB, and is not read"
      )
    } catch Errno.noSuchFileOrDirectory where path.contains("\u{FFFD}") {
      // The arguments of a program arrive with this character in place of invalid bytes.
      throw InputError(
        "cannot read \"\(redacted(path))\": its name is not UTF-8; specify a directory above it")
    } catch let error as FileSystemError {
      throw InputError(error.description)
    } catch let error as Errno {
      throw InputError("cannot read \"\(redacted(path))\": \(error)")
    }
  }
}
