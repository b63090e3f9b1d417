/// A key with its value, from one line.
struct KeyValueLine {
  /// The start of the key's full path: the section's path and a dot, or nothing at the top level.
  let prefix: [UInt8]
  let key: ArraySlice<UInt8>
  let value: ArraySlice<UInt8>
  let line: Int
  let keyRange: Range<Int>
  let valueRange: Range<Int>
  let source: Projection.Source

  init(
    prefix: [UInt8], line: Line, index: Int, bytes: [UInt8],
    source: Projection.Source = .main
  ) {
    self.prefix = prefix
    key = bytes[line.name]
    value = bytes[line.value]
    self.line = index
    keyRange = line.name
    valueRange = line.value
    self.source = source
  }

  var path: [UInt8] { prefix + key }

  /// The full path without its first `count` bytes.
  func path(behind count: Int) -> ArraySlice<UInt8> {
    count == prefix.count ? key : path.dropFirst(count)
  }

  var origin: Projection.Origin {
    Projection.Origin(line: line, range: valueRange, source: source)
  }

  /// Makes a problem of this item, about its value unless `isAboutKey` is true.
  func problem(
    _ kind: ValueProblem.Kind, key name: [UInt8], isAboutKey: Bool = false
  ) -> ValueProblem {
    ValueProblem(
      kind: kind, key: name, value: Array(value), line: line,
      range: isAboutKey ? keyRange : valueRange, source: source)
  }
}
