import CorosyncConf

/// A line of a log, split into the parts that identify its message.
///
/// The line may come from syslog or the journal (`Nov 21 04:05:06 uno corosync[12]:   [KNET  ]
/// ...`), from the file of corosync or Pacemaker, or from a terminal, or may be a message alone.
package struct LogLine {
  /// The highest number of bytes that are read from a line; corosync's messages have up to 511.
  static let limit = 1024

  /// The whole line.
  package let bytes: ArraySlice<UInt8>

  /// The time with which the line begins; nil if it has none.
  package let time: LogTime?

  /// The programs that may have printed the line; empty if the line doesn't show it.
  package let programs: [String]

  /// The text after time, host and program.
  let message: ArraySlice<UInt8>

  /// Reads a whole log or the output of a program.
  package static func all(inLog bytes: [UInt8]) -> [LogLine] {
    var lines: [LogLine] = []
    var splitter = LogLineSplitter()
    splitter.read(bytes[...]) { line, _ in lines += all(inLine: line) }
    splitter.finish { line, _ in lines += all(inLine: line) }
    return lines
  }

  /// Reads the text up to a line end, which can hold several lines.
  ///
  /// A line begins wherever a time or a program does. What precedes it is a line of its own, such
  /// as the half that was written before a reset, or the file name that grep(1) adds.
  package static func all(inLine bytes: [UInt8]) -> [LogLine] {
    var lines: [LogLine] = []
    var rest = bytes[...]
    var times = LogTime.all(in: bytes)
    while let time = times.popLast() {
      let start = time.text.startIndex
      guard start < rest.endIndex else { continue }
      let line = LogLine(rest[start...], time: time)
      let before = rest[..<start]
      guard before.isEmpty || line.beginsAnew(after: before) else { continue }
      lines.insert(line, at: 0)
      rest = before
    }
    return rest.isEmpty ? lines : withoutTime(rest.trimmed) + lines
  }

  /// Returns false if this line is only the end of a message that mentions a time.
  private func beginsAnew(after before: ArraySlice<UInt8>) -> Bool {
    let header = bytes[..<message.startIndex]
    if header.includes("]: ") || programs == ["kernel"] { return true }
    let before = before.trimmed
    // The journal adds its own time and program to what a daemon prints with a time.
    if before.suffix(2).equals("]:") { return false }
    let followsFileName = !before.contains(where: \.isBlank)
    // Without a process id, any word before a colon could be taken for a program.
    let isOfClusterProgram = programs.contains { $0.hasPrefix("corosync") } || header.includes("] ")
    return followsFileName || isOfClusterProgram
  }

  /// Reads text without a time, in which only a name with a process id is surely a program.
  private static func withoutTime(_ bytes: ArraySlice<UInt8>) -> [LogLine] {
    var word = bytes
    while !word.isEmpty, programName(word, needsProcessID: true) == nil {
      word = withoutFirstWord(word)
    }
    let parts = word.isEmpty ? [bytes] : [bytes[..<word.startIndex], word]
    return parts.filter { !$0.isEmpty }.map { LogLine($0, time: nil) }
  }

  private init(_ bytes: ArraySlice<UInt8>, time: LogTime?) {
    self.bytes = bytes
    self.time = time
    if let time {
      let rest = bytes[min(time.text.endIndex, bytes.endIndex)...].drop(while: \.isBlank)
      (programs, message) = Self.split(afterTime: rest)
    } else {
      (programs, message) = Self.split(atProgram: bytes, needsProcessID: true)
    }
  }
}

// MARK: Formats

extension LogLine {
  private typealias Split = (programs: [String], message: ArraySlice<UInt8>)

  /// Splits the rest of a line that begins with a time.
  private static func split(afterTime bytes: ArraySlice<UInt8>) -> Split {
    if let own = inDeviceFormat(bytes) ?? inPacemakerFormat(bytes) { return own }
    return split(atProgram: withoutHostName(bytes), needsProcessID: false)
  }

  /// Drops `uno` from `uno corosync[12]: MESSAGE`; returns other text as it is.
  private static func withoutHostName(_ bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    let startsWithTag = bytes.first == UInt8(ascii: "[")
    if startsWithTag { return bytes }
    let startsWithProgram = programName(bytes, needsProcessID: true) != nil
    if startsWithProgram { return bytes }
    // The first word counts as a host name only if the name of a program follows it.
    let behindHost = withoutFirstWord(bytes)
    let isFollowedByProgram = programName(behindHost, needsProcessID: false) != nil
    return isFollowedByProgram ? behindHost : bytes
  }

  /// Splits `corosync[12]: MESSAGE`, or else a message whose tag shows its program.
  private static func split(atProgram bytes: ArraySlice<UInt8>, needsProcessID: Bool) -> Split {
    if let name = programName(bytes, needsProcessID: needsProcessID) {
      return ([String(decoding: name, as: UTF8.self)], withoutFirstWord(bytes))
    }
    if let (name, tag) = taggedProgram(bytes) { return ([name], bytes[tag...]) }
    return ([], bytes)
  }

  private static func withoutFirstWord(_ bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    bytes.drop { !$0.isBlank }.drop(while: \.isBlank)
  }

  private static let paddedLevels = ["crit    ", "error   ", "warning ", "notice  ", "info    "]

  /// Splits `error   MESSAGE`, as the daemons of the quorum device print it in the foreground.
  private static func inDeviceFormat(_ bytes: ArraySlice<UInt8>) -> Split? {
    guard let level = paddedLevels.first(where: { bytes.starts(with: $0.utf8) }),
      taggedProgram(bytes) == nil
    else { return nil }
    return (["corosync-qdevice", "corosync-qnetd"], bytes.dropFirst(level.utf8.count))
  }

  /// Splits `uno pacemakerd [12] MESSAGE`, or the older `[12] uno crmd: MESSAGE`.
  private static func inPacemakerFormat(_ bytes: ArraySlice<UInt8>) -> Split? {
    func isProcessID(_ word: ArraySlice<UInt8>) -> Bool {
      word.first == UInt8(ascii: "[") && word.dropFirst().drop(while: \.isDigit).equals("]")
    }
    var words = bytes.split(maxSplits: 2, whereSeparator: \.isBlank)
    guard words.count == 3 else { return nil }
    // Both formats have four parts. The name is padded to 20 columns, which `pacemaker-schedulerd`
    // fills: its process id follows without a blank, and has to be split off.
    if words[1].starts(with: "pacemaker".utf8), let id = words[1].firstIndex(of: UInt8(ascii: "["))
    {
      words = [words[0], words[1][..<id], words[1][id...], words[2]]
    } else {
      words = bytes.split(maxSplits: 3, whereSeparator: \.isBlank)
    }
    guard words.count == 4 else { return nil }
    let name: ArraySlice<UInt8>
    if words[1].starts(with: "pacemaker".utf8), isProcessID(words[2]) {
      // HOST NAME [ID] MESSAGE
      name = words[1]
    } else if isProcessID(words[0]), words[2].last == .colon {
      // [ID] HOST NAME: MESSAGE
      name = words[2].dropLast()
    } else {
      return nil
    }
    return ([String(decoding: name, as: UTF8.self)], words[3].drop(while: \.isBlank))
  }

  /// Returns the name in `corosync[12]:` or `kernel:`; nil for other words.
  ///
  /// With `needsProcessID`, only a name with a process id counts.
  private static func programName(
    _ bytes: ArraySlice<UInt8>, needsProcessID: Bool
  ) -> ArraySlice<UInt8>? {
    let word = bytes.prefix { !$0.isBlank }
    guard word.last == .colon else { return nil }
    let beforeColon = word.dropLast()
    let name = beforeColon.prefix { $0 != UInt8(ascii: "[") }
    guard needsProcessID else { return name.isEmpty ? nil : name }
    let hasProcessID = beforeColon[name.endIndex...].dropFirst().first?.isDigit == true
    // grep(1) puts the name of a file and a colon before a line.
    return hasProcessID ? name.split(separator: .colon).last : nil
  }

  /// corosync pads its tags with blanks, as in `[KNET  ]`; these count even without the blanks.
  private static let corosyncTags = [
    "MAIN", "TOTEM", "KNET", "QUORUM", "VOTEQ", "QB", "CFG", "CMAP", "CPG", "SERV", "WD", "APIDEF",
  ]

  /// Returns the program that a tag in the line belongs to, and the position of the tag.
  ///
  /// `[KNET  ]` is a tag of corosync, and `[dcdb] crit:` one of pmxcfs.
  private static func taggedProgram(_ bytes: ArraySlice<UInt8>) -> (name: String, tag: Int)? {
    let opening = bytes.indices.dropLast().first {
      bytes[$0] == UInt8(ascii: "[") && bytes[$0 + 1].isLetter
    }
    guard let opening else { return nil }
    let rest = bytes[(opening + 1)...].drop(while: \.isLetter)
    let name = bytes[(opening + 1)..<rest.startIndex]
    let isClosed = rest.drop(while: \.isBlank).first == UInt8(ascii: "]")
    let isPadded = rest.first?.isBlank == true
    if isClosed, isPadded || corosyncTags.contains(where: name.equals) {
      return ("corosync", opening)
    }
    return rest.has("] crit:") || rest.has("] notice:") ? ("pmxcfs", opening) : nil
  }
}
