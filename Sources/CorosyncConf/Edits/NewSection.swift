/// A key and its value, as they will be written.
typealias KeyValue = (key: String, value: String)

/// Returns the pairs that have a value.
func given(_ pairs: [(String, String?)]) -> [KeyValue] {
  pairs.compactMap { key, value in value.map { (key, $0) } }
}

/// A section that the file does not have yet.
struct NewSection {
  let name: String
  let pairs: [KeyValue]
  let sections: [NewSection]

  init(_ name: String, _ pairs: [KeyValue], _ sections: [NewSection] = []) {
    self.name = name
    self.pairs = pairs
    self.sections = sections
  }

  /// Returns the bytes of the section's lines, with keys and inner sections indented by `step`
  /// more.
  ///
  /// Throws for names and values that the daemon would not read back.
  func lines(
    _ indentation: [UInt8], step: [UInt8], _ lineEnd: [UInt8]
  ) throws(EditError) -> [UInt8] {
    try ValueRoundTripCheck.check(name: name)
    var lines = indentation + Array("\(name) {".utf8) + lineEnd
    let inner = indentation + step
    for (key, value) in pairs {
      try ValueRoundTripCheck.check(name: key)
      let line = inner + Array("\(key): \(value)".utf8) + lineEnd
      try ValueRoundTripCheck.check(value: value, lineLength: line.count - 1)
      lines += line
    }
    for section in sections { lines += try section.lines(inner, step: step, lineEnd) }
    return lines + indentation + [.closeBrace] + lineEnd
  }
}
