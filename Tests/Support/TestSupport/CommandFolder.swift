public import Glibc

/// A new folder in the temporary folder, which is removed with everything in it at the end.
public final class CommandFolder: Sendable {
  public let path: String

  public init() throws {
    var template = Array("/tmp/corosync-edit-tests.XXXXXX".utf8CString)
    guard mkdtemp(&template) != nil else {
      throw CommandFailure("cannot make a folder: errno \(errno)")
    }
    path = template.withUnsafeBufferPointer { buffer in
      buffer.baseAddress.map { String(cString: $0) } ?? ""
    }
  }

  deinit { _ = try? CommandProcess.run(["rm", "-rf", "--", path]) }

  /// The path of a file or folder in the folder.
  public subscript(name: String) -> String { "\(path)/\(name)" }

  /// Writes a file in the folder, replaces its content, and returns its path.
  @discardableResult
  public func write(_ name: String, _ content: [UInt8], mode: mode_t = 0o644) throws -> String {
    try CommandFile.write(content, to: self[name], mode: mode)
    return self[name]
  }

  @discardableResult
  public func write(_ name: String, _ text: String, mode: mode_t = 0o644) throws -> String {
    try write(name, Array(text.utf8), mode: mode)
  }

  /// Makes a folder in the folder; an existing one stays as it is.
  public func makeFolder(_ name: String) throws {
    guard mkdir(self[name], 0o755) == 0 || errno == EEXIST else {
      throw CommandFailure("cannot make \(self[name]): errno \(errno)")
    }
  }

  /// The sorted names of everything in the folder.
  public func names() throws -> [String] { try CommandFile.names(in: path) }
}
