/// A configuration file: its bytes, and the meaning of each line to the daemon.
///
/// Parsing never fails. Lines that the daemon refuses are kept and listed in ``problems``, and
/// ``bytes`` is always the file as it was read. The document is flat: a list of lines in order,
/// each with the index of its section.
public struct Document: Sendable {
  /// The bytes of the file; each of them belongs to exactly one line.
  public let bytes: [UInt8]

  /// The corosync version whose rules were used to parse the file.
  public let release: Release

  /// The lines in order; empty for an empty file.
  public let lines: [Line]

  /// The sections in the order in which they open; the first one is the top level.
  public let sections: [Section]

  /// All errors of the daemon's parser, in the order of their ``SyntaxProblem/daemonLine``.
  public let problems: [SyntaxProblem]

  /// True if the file belongs to Proxmox VE; nil if its place is not known.
  ///
  /// Documents that operations make inherit this.
  package var isOfProxmox: Bool?

  /// The tool or platform that the user has named for the file, if it is not that of a cluster on
  /// this machine.
  ///
  /// Documents that operations make inherit this.
  package var profile: Profile?

  /// The resolver of the cluster node on which the file is in use; nil for any other file.
  ///
  /// With it, nodes without a `nodeid` get the one that corosync derives from their address, by
  /// which the running cluster knows them. Documents that operations make inherit this.
  package var nodeResolver: Resolver?

  /// Returns true if the cluster that runs the file is known to have fencing disabled.
  ///
  /// Finding that out is costly, and seldom matters. Documents that operations make inherit this.
  package var isFencingDisabled: @Sendable () -> Bool = { false }

  /// Parses the bytes of a file by the rules of `release`.
  ///
  /// Takes time linear in the number of bytes.
  public init(_ bytes: [UInt8], release: Release = .newest) {
    var parser = Parser(bytes, release: release)
    parser.run()
    self.bytes = bytes
    self.release = release
    lines = parser.lines
    sections = parser.sections
    problems = parser.problems
  }

  /// Parses another content of the same file.
  package func withContent(_ bytes: [UInt8]) -> Document { withContent(bytes, release: release) }

  /// Parses a content of the same file by the rules of another release.
  package func withContent(_ bytes: [UInt8], release: Release) -> Document {
    var document = Document(bytes, release: release)
    document.isOfProxmox = isOfProxmox
    document.profile = profile
    document.nodeResolver = nodeResolver
    document.isFencingDisabled = isFencingDisabled
    return document
  }

  /// Parses a text by the rules of `release`.
  ///
  /// A file can have bytes that are not valid UTF-8, so parse a file from its bytes instead.
  public init(_ text: String, release: Release = .newest) {
    self.init(Array(text.utf8), release: release)
  }

  /// The file as text.
  ///
  /// Bytes that are not valid UTF-8 become U+FFFD here, so use ``bytes`` to save the file.
  public var text: String { text(0..<bytes.count) }

  /// True if the daemon's parser accepts every line.
  public var isWellFormed: Bool { problems.isEmpty }

  /// The bytes in `range`.
  public subscript(range: Range<Int>) -> ArraySlice<UInt8> { bytes[range] }

  /// The bytes in `range` as text, such as the name of a key.
  ///
  /// Bytes that are not valid UTF-8 become U+FFFD.
  public func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

  /// The index of the line that contains the byte at `offset`.
  ///
  /// The end of the file counts as part of the last line. Returns nil if the file is empty.
  public func lineIndex(at offset: Int) -> Int? {
    guard !lines.isEmpty else { return nil }
    let begunLineCount = lines.prefixCount { $0.range.lowerBound <= offset }
    return max(0, begunLineCount - 1)
  }

  /// The line and column of the byte at `offset`, which can be the end of the file.
  public func position(of offset: Int) -> SourcePosition {
    guard var index = lineIndex(at: offset) else { return SourcePosition(line: 1, column: 1) }
    let line = lines[index]
    let hasLineEnd = line.contentEnd < line.range.upperBound
    if hasLineEnd, offset >= line.range.upperBound {
      // The end of a file that ends with a line feed is at the start of one more line.
      return SourcePosition(line: line.number + 1, column: 1)
    }
    // A long physical line that starts with NUL is split into several lines with the same number.
    // The column counts from the first of them.
    while index > 0, lines[index - 1].number == line.number { index -= 1 }
    return SourcePosition(line: line.number, column: offset - lines[index].range.lowerBound + 1)
  }

  /// The names of section `index` and the sections around it, as byte ranges, outermost first.
  ///
  /// Empty for the top level.
  public func path(ofSection index: Int) -> [Range<Int>] {
    ancestors(of: index).dropLast().reversed().map { sections[$0].name }
  }

  /// The indices of a section and those around it, from the section itself to the top level.
  func ancestors(of section: Int) -> [Int] {
    Array(sequence(first: section) { sections[$0].parent })
  }
}

/// One line of a configuration, as the daemon reads it.
///
/// This is the physical line, with one exception, because the daemon reads with `fgets` into a
/// buffer of 512 bytes: if a line starts with NUL and is longer than 511 bytes, the daemon skips
/// its first 511 bytes and reads the rest as a new line. The document has two lines then. All
/// ranges are byte offsets into the document.
public struct Line: Sendable, Hashable {
  /// The kinds of lines that the daemon knows.
  public enum Kind: Sendable, Hashable {
    /// Only blanks, or a line that starts with NUL.
    case blank
    /// A comment: the first byte that is not a blank is `#`.
    case comment
    /// Opens a section: `name {`.
    case open
    /// A key and its value: `name: value`.
    case pair
    /// Closes a section: `}`.
    case close
    /// Anything else; the daemon refuses the file at this line.
    case invalid
  }

  /// The whole line, including its line end.
  public let range: Range<Int>

  /// The offset of the line end: of the `\r` in `\r\n`, of the `\n`, or of the end of the file.
  public let contentEnd: Int

  /// The kind of the line, which determines the meaning of `name` and `value`.
  public let kind: Kind

  /// The name of a section (``Kind/open``) or key (``Kind/pair``), trimmed as the daemon does;
  /// empty for other kinds.
  public let name: Range<Int>

  /// The value of a key without the blanks around it, possibly empty; empty for other kinds.
  public let value: Range<Int>

  /// The index in ``Document/sections`` of the section that the line opens, closes or belongs to.
  public let section: Int

  /// The number of the physical line, from 1.
  public let number: Int

  /// The line without its line end.
  public var content: Range<Int> { range.lowerBound..<contentEnd }

  /// True if the daemon skips the line.
  var isBlankOrComment: Bool { kind == .blank || kind == .comment }
}

/// A section of a configuration: `name { … }`, or the top level that holds all others.
public struct Section: Sendable, Hashable {
  /// The length in bytes from which the daemon refuses a path.
  ///
  /// At the top level it refuses a name that is one byte shorter, since it always counts a dot.
  package static let pathLimit = 255

  /// The name, trimmed as the daemon does; empty for the top level.
  public let name: Range<Int>

  /// The index in ``Document/sections`` of the enclosing section; nil for the top level.
  public let parent: Int?

  /// The number of enclosing sections; 0 for the top level.
  public let depth: Int

  /// The length in bytes of the section's path, such as 15 for `totem.interface`.
  public let pathLength: Int

  /// The index in ``Document/lines`` of the line that opens the section; nil for the top level.
  public let openLine: Int?

  /// The index in ``Document/lines`` of the line that closes the section; nil for the top level and
  /// if the closing brace is missing.
  public internal(set) var closeLine: Int?
}

/// A position in a file: line and column, both from 1.
public struct SourcePosition: Sendable, Hashable, Comparable, CustomStringConvertible {
  /// The number of the physical line, from 1.
  public let line: Int

  /// The column in UTF-8 bytes, from 1.
  public let column: Int

  /// Creates a position from a line and a column, both from 1.
  public init(line: Int, column: Int) {
    self.line = line
    self.column = column
  }

  public var description: String { "\(line):\(column)" }

  public static func < (left: SourcePosition, right: SourcePosition) -> Bool {
    (left.line, left.column) < (right.line, right.column)
  }
}
