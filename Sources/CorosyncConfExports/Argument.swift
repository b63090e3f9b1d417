import CorosyncConf
import Glibc

/// Turns the arguments of C callers into values, or throws a ``Failure``.
enum Argument {
  /// The most bytes in a string; it bounds the time for parsing a path.
  static let textLimit = 4096

  /// The most bytes in a JSON text.
  private static let jsonLimit = 256 * 1024

  static func document(_ handle: OpaquePointer?) throws(Failure) -> SharedDocument {
    try required(SharedDocument.behind(handle), "document")
  }

  /// Checks the pointer through which a function returns a result, and stores NULL there, so that
  /// the caller finds NULL after a failure.
  static func result<Pointer>(_ place: UnsafeMutablePointer<Pointer?>?, _ name: String)
    throws(Failure) -> UnsafeMutablePointer<Pointer?>
  {
    place?.pointee = nil
    return try required(place, "place for the \(name)")
  }

  static func content(_ start: UnsafeRawPointer?, length: Int) throws(Failure) -> [UInt8] {
    if length == 0 { return [] }
    let start = try required(start, "content")
    // A very large size_t is negative here.
    guard (0...FileSizeLimit.bytes).contains(length) else { throw .tooLarge }
    let bytes = Array(UnsafeRawBufferPointer(start: start, count: length))
    if FileSizeLimit.isExceeded(by: bytes) { throw .tooLarge }
    return bytes
  }

  /// Returns a string; the errors don't quote it, because it may be a secret.
  static func text(_ start: UnsafePointer<CChar>?, _ name: String, limit: Int = textLimit)
    throws(Failure) -> String
  {
    let start = try required(start, name)
    guard strnlen(start, limit + 1) <= limit else {
      throw .invalid("the \(name) has more than \(limit) bytes")
    }
    guard let text = String(validatingCString: start) else {
      throw .invalid("the \(name) is not valid UTF-8")
    }
    return text
  }

  /// Parses a JSON text; `name` stands for its value in errors.
  static func json(_ start: UnsafePointer<CChar>?, _ name: String) throws(Failure) -> JSONInput {
    let subject = "JSON text of the \(name)"
    var parser = JSONParser(try text(start, subject, limit: jsonLimit), subject: subject)
    return JSONInput(value: try parser.parse(), place: name)
  }

  static func path(_ start: UnsafePointer<CChar>?) throws(Failure) -> ConfigurationPath {
    try path(parsing: text(start, "path"))
  }

  static func path(parsing text: String) throws(Failure) -> ConfigurationPath {
    do {
      return try ConfigurationPath(parsing: text)
    } catch {
      throw .invalid(error.description)
    }
  }

  /// Returns the names in the member `force` of a JSON object; empty for NULL.
  static func forced(inOptions start: UnsafePointer<CChar>?) throws -> Set<RuleID> {
    guard let start else { return [] }
    return try json(start, "options").object { try $0["force"]?.forcedNames() ?? [] }
  }

  static func release(_ start: UnsafePointer<CChar>?) throws(Failure) -> Release {
    guard let start else { return .newest }
    let text = try text(start, "release")
    guard let release = Release(text) else {
      throw .invalid("\"\(redacted(text))\" is not a version of corosync, such as 3.1.7")
    }
    return release
  }

  static func profile(_ start: UnsafePointer<CChar>?) throws(Failure) -> Profile? {
    guard let start else { return nil }
    let name = JSONInput(value: .string(try text(start, "profile")), place: "profile")
    return try name.word() as Profile
  }

  static func fileName(_ start: UnsafePointer<CChar>?) throws(Failure) -> String {
    guard let start else { return CommandJSON.unnamedFile }
    return try text(start, "file name")
  }

  /// Returns an operation for each path: it sets the value, or removes the path if that is NULL.
  static func operations(
    _ paths: UnsafePointer<UnsafePointer<CChar>?>?, _ values: UnsafePointer<UnsafePointer<CChar>?>?,
    count: Int
  ) throws -> [any EditOperation] {
    if count == 0 { return [] }
    guard (0...FileSizeLimit.lines).contains(count) else {
      throw Failure.invalid("a change has at most \(FileSizeLimit.lines) paths")
    }
    let paths = try required(paths, "list of paths")
    let values = try required(values, "list of values")
    return try (0..<count).map { index in
      let path = try path(paths[index])
      guard let value = values[index] else { return UnsetKey(path) }
      return SetKey(path, to: try text(value, "value")).translatingDuration()
    }
  }

  private static func required<Value>(_ value: Value?, _ name: @autoclosure () -> String)
    throws(Failure) -> Value
  {
    guard let value else { throw .invalid("the \(name()) is NULL") }
    return value
  }
}
