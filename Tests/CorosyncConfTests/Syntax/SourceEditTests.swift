import CorosyncConf
import TestSupport
import Testing

struct SourceEditTests {
  private let bytes = Array("abcdef".utf8)

  private func applying(_ edits: [SourceEdit]) throws(SourceEditError) -> String {
    latin1(try edits.apply(to: bytes))
  }

  private func edit(_ range: Range<Int>, _ text: String) -> SourceEdit {
    SourceEdit(range: range, replacement: Array(text.utf8))
  }

  @Test func editsApplyInAnyOrder() throws {
    let edits = [edit(4..<5, "E"), edit(0..<1, ""), edit(2..<2, "--")]
    #expect(try applying(edits) == "b--cdEf")
    #expect(try applying(edits.reversed()) == "b--cdEf")
    #expect(try applying([]) == "abcdef")
  }

  @Test func insertionsAtOnePlaceKeepTheirOrder() throws {
    #expect(
      try applying([.insert([0x31], at: 3), .insert([0x32], at: 3), .insert([0x33], at: 3)])
        == "abc123def")
  }

  @Test func insertionsAtTheEndsAreAllowed() throws {
    #expect(try applying([.insert([0x3C], at: 0), .insert([0x3E], at: 6)]) == "<abcdef>")
  }

  @Test func anInsertionStandsBeforeTheReplacementOfTheBytesBehindIt() throws {
    #expect(try applying([edit(2..<4, "X"), .insert([0x31], at: 2)]) == "ab1Xef")
    #expect(try applying([edit(2..<4, "X"), .insert([0x31], at: 4)]) == "abX1ef")
  }

  @Test(arguments: [
    [0..<3, 2..<4], [0..<6, 2..<3], [1..<3, 1..<3], [1..<3, 1..<2], [1..<4, 2..<2],
  ])
  func overlappingEditsAreRefused(_ ranges: [Range<Int>]) {
    let edits = ranges.map { edit($0, "x") }
    for order in [edits, edits.reversed()] {
      let error = #expect(throws: SourceEditError.self) { try order.apply(to: bytes) }
      guard case .overlap(let first, let second) = error else {
        Issue.record("\(String(describing: error))")
        continue
      }
      #expect(Set([first, second]) == Set(edits))
    }
  }

  @Test(arguments: [5..<7, 7..<7, -1..<2, -2..<(-1), 9..<12])
  func editsOutsideOfTheBytesAreRefused(_ range: Range<Int>) {
    let outside = edit(range, "x")
    #expect(throws: SourceEditError.outOfBounds(outside, count: 6)) {
      try [outside].apply(to: bytes)
    }
  }

  @Test func bytesOutsideOfTheRangesStay() throws {
    let seed: UInt64 = 4
    var random = SplitMix64(seed: seed)
    for _ in 0..<500 {
      let bytes = SyntaxNoise.alphabet(&random)
      var edits: [SourceEdit] = []
      var expected: [UInt8] = []
      var offset = 0
      while offset <= bytes.count {
        let kept = random.number(1...9)
        let next = Swift.min(offset + kept, bytes.count)
        expected += bytes[offset..<next]
        let end = Swift.min(next + random.number(0...5), bytes.count)
        let new = [UInt8](repeating: 0x2A, count: random.number(0...3))
        edits.append(SourceEdit(range: next..<end, replacement: new))
        expected += new
        offset = end
        if end == bytes.count { break }
      }
      #expect(try edits.shuffled(using: &random).apply(to: bytes) == expected, "seed \(seed)")
    }
  }

  @Test func errorsNameTheirRanges() {
    #expect(
      SourceEditError.outOfBounds(edit(5..<7, ""), count: 6).description
        == "edit of bytes 5..<7 is outside 6 bytes")
    #expect(
      SourceEditError.overlap(edit(0..<3, ""), edit(2..<4, "")).description
        == "edits of bytes 0..<3 and 2..<4 overlap")
  }
}

struct PositionTests {
  /// A file, an offset in it, and its line and column.
  struct Case: Sendable {
    let text: String
    let offset: Int
    let position: String

    init(_ text: String, _ offset: Int, _ position: String) {
      self.text = text
      self.offset = offset
      self.position = position
    }
  }

  @Test(arguments: [
    Case("", 0, "1:1"),
    Case("a", 0, "1:1"),
    Case("a", 1, "1:2"),
    Case("ab\ncd\n", 0, "1:1"),
    Case("ab\ncd\n", 2, "1:3"),
    Case("ab\ncd\n", 3, "2:1"),
    Case("ab\ncd\n", 4, "2:2"),
    Case("ab\ncd\n", 6, "3:1"),
    Case("ab\ncd", 5, "2:3"),
    Case("ab\r\ncd\r\n", 2, "1:3"),
    Case("ab\r\ncd\r\n", 3, "1:4"),
    Case("ab\r\ncd\r\n", 4, "2:1"),
    Case("ab\r\ncd\r\n", 8, "3:1"),
    Case("\n\n", 1, "2:1"),
    Case("\n\n", 2, "3:1"),
    Case("a\r", 2, "1:3"),
    Case("\u{E9}x: 1\n", 1, "1:2"),
    Case("a\n\0" + "x" * 600 + "y: 1\nb", 605, "2:604"),
    Case("a\n\0" + "x" * 600 + "y: 1\nb", 608, "3:1"),
    Case("\0" + "x" * 1200, 1201, "1:1202"),
    Case("\0" + "x" * 1200 + "\n", 1202, "2:1"),
  ])
  func offsetsHaveTheLineAndColumnThatAnEditorShows(_ sample: Case) {
    #expect(
      Document(latin1(sample.text)).position(of: sample.offset).description == sample.position)
  }

  @Test func everyOffsetOfRandomFilesIsCountedRight() {
    let seed: UInt64 = 3
    var random = SplitMix64(seed: seed)
    for _ in 0..<200 {
      let bytes = SyntaxNoise.statements(&random)
      let document = Document(bytes)
      var expected = SourcePosition(line: 1, column: 1)
      for offset in 0...bytes.count {
        #expect(document.position(of: offset) == expected, "seed \(seed): \(visible(bytes))")
        guard offset < bytes.count else { break }
        expected =
          bytes[offset] == 0x0A
          ? SourcePosition(line: expected.line + 1, column: 1)
          : SourcePosition(line: expected.line, column: expected.column + 1)
      }
    }
  }

  @Test func sectionsKnowTheirPath() {
    let document = Document(latin1("a {\n b {\n }\n}\nc {\n}\n"))
    #expect(document.path(ofSection: 0).isEmpty)
    #expect(document.path(ofSection: 2).map { document.text($0) } == ["a", "b"])
    #expect(document.path(ofSection: 3).map { document.text($0) } == ["c"])
  }

  @Test func positionsOrderByLineFirst() {
    #expect(SourcePosition(line: 1, column: 9) < SourcePosition(line: 2, column: 1))
    #expect(SourcePosition(line: 2, column: 1) < SourcePosition(line: 2, column: 3))
  }
}

struct ReleaseTests {
  @Test(arguments: [
    ("3.1.7", "3.1.7"), ("3.1.7-1+deb12u2", "3.1.7"), ("3.1", "3.1.0"), ("3", "3.0.0"),
    ("3.1.10.4", "3.1.10"), ("2.4.5rc1", "2.4.5"), ("3.1.x", "3.1.0"),
    ("next", "next"), ("3.2", "3.2.0"), ("3.2.0-1", "3.2.0"), ("3.2.0-pve1", "3.2.0+udpu"),
    ("3.2.1+unencrypted", "3.2.1+unencrypted"), ("3.2+udpu", "3.2.0+udpu"), ("3.1.9+udpu", "3.1.9"),
  ])
  func textsOfPackagesAreRead(_ text: String, _ release: String) {
    #expect(Release(text)?.description == release)
  }

  @Test(arguments: ["", "v3.1.7", ".3", "x", "99999999999999999999.1"])
  func textsWithoutANumberAreNoRelease(_ text: String) {
    #expect(Release(text) == nil)
  }

  @Test func orderIsByNumber() {
    #expect(Release(3, 1, 7) < Release(3, 1, 10))
    #expect(Release(2, 99, 99) < Release(3, 0, 0))
    #expect(!(Release(3, 1, 7) < Release(3, 1, 7)))
    #expect(Release.newest < .next)
  }
}
