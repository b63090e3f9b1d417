/// Checks that the daemon would read a name or value back as it was given.
enum ValueRoundTripCheck {
  /// The highest number of bytes in a line, without its line feed.
  static let lineLimit = 510

  static func check(name: String) throws(EditError) {
    if name.isEmpty { throw .unwritableName(name, reason: "it is empty") }
    if !name.utf8.allSatisfy({ $0.isAlphanumeric || "_-/".utf8.contains($0) }) {
      throw .unwritableName(
        name, reason: "only letters, digits, \"_\", \"-\" and \"/\" are allowed")
    }
  }

  /// Throws if a key's path is longer than the daemon accepts: 254 bytes, or 253 at the top level.
  static func check(lengthOf path: ConfigurationPath) throws(EditError) {
    let length = path.names.utf8.count
    let limit = path.parent == nil ? 253 : 254
    if length > limit {
      throw .unwritableName(
        path.last.name,
        reason: "its path would have \(counted(length, "byte")), and corosync accepts at most "
          + "\(limit)")
    }
  }

  /// Throws if the daemon would not read a value back; `lineLength` is the length of its line
  /// without the line feed.
  static func check(value: String, lineLength: Int) throws(EditError) {
    let bytes = Array(value.utf8)
    if let reason = reason(against: bytes) { throw .unwritableValue(value, reason: reason) }
    if lineLength > lineLimit {
      throw .unwritableValue(
        value,
        reason:
          "its line would have \(counted(lineLength, "byte")), and corosync reads at most "
          + "\(lineLimit)")
    }
  }

  private static func reason(against value: [UInt8]) -> String? {
    if value.contains(.lineFeed) { return "it contains a newline" }
    if value.contains(0) { return "it contains a NUL byte" }
    if value.contains(.openBrace) { return "corosync treats \"{\" as the start of a section" }
    if value.last == .carriageReturn { return "it ends in a carriage return" }
    guard let first = value.first, let last = value.last else { return nil }
    if first.isBlank || last.isBlank { return "corosync strips whitespace around a value" }
    if last == 0xA0 { return "corosync 3.1.8 and later truncate its last character" }
    return nil
  }
}
