/// Collects the edits of a conversion, with their reasons.
struct KnetConversionBuilder {
  let index: DocumentIndex
  let configuration: Configuration
  private(set) var edits: [SourceEdit] = []
  private(set) var changes: [ConversionChange] = []

  /// The reasons why the file can't be converted, each a clause.
  private(set) var missing: [String] = []

  /// True if the file has `transport: knet`, so that no release before corosync 3 reads it.
  let isForKnet: Bool
  var nodeCount = 0

  var document: Document { index.document }

  init(_ index: DocumentIndex, isForKnet: Bool) {
    self.index = index
    self.isForKnet = isForKnet
    configuration = Configuration(index.document)
  }

  /// Returns a name or a value from the file in quotes, for a message.
  func quoted(_ text: String) -> String { "\"\(configuration.secrets.redacted(text))\"" }

  mutating func miss(_ what: String, advising advice: EditAdvice? = nil) {
    missing.append(advice?.following(what) ?? what)
  }

  mutating func note(_ change: String, at line: Int?, _ reason: String) {
    let number = line.map { document.lines[$0].number }
    changes.append(ConversionChange(line: number, change: change, reason: reason))
  }

  mutating func add(_ edit: SourceEdit) { edits.append(edit) }

  /// Returns the value of a key without what looks like a comment behind it.
  func value(ofLine line: Int) -> String {
    let start = document.lines[line].value.lowerBound
    var end = commentStart(in: line) ?? document.lines[line].value.upperBound
    while end > start, document.bytes[end - 1].isBlank { end -= 1 }
    return document.text(start..<end)
  }

  /// Removes a key and writes `keys` in its place.
  ///
  /// A comment behind its value stays, on a line of its own.
  mutating func remove(
    line: Int, _ reason: String, for keys: [KeyValue] = []
  ) {
    note("removed \(quoted(name(ofLine: line)))", at: line, reason)
    drop(line: line, for: keys)
  }

  /// Removes a line without recording the change in `changes`.
  mutating func drop(line: Int, for keys: [KeyValue] = []) {
    let lines = keys.isEmpty ? [] : lines(with: keys, inSection: document.lines[line].section)
    edits.append(
      SourceEdit(range: document.lines[line].range, replacement: comment(ofLine: line) + lines))
  }

  private func lines(with keys: [KeyValue], inSection section: Int) -> [UInt8] {
    let style = KeyLineStyle(section: section, in: index)
    return keys.flatMap { style.line($0.key, $0.value.utf8) }
  }

  /// Changes the value of a key; a comment behind the old value moves to the line before.
  mutating func set(line: Int, to value: String, _ reason: String) {
    let name = name(ofLine: line)
    note(
      "changed \"\(name)\" from \(quoted(self.value(ofLine: line))) to \(quoted(value))", at: line,
      reason)
    let replacement = document.replacement(ofValueOf: document.lines[line], by: value.utf8)
    edits.append(SourceEdit(range: document.lines[line].value, replacement: replacement))
    keepComment(ofLine: line)
  }

  /// Renames a key; a comment behind its value moves to the line before.
  mutating func rename(line: Int, to name: String, _ reason: String) {
    note("renamed \"\(self.name(ofLine: line))\" to \"\(name)\"", at: line, reason)
    edits.append(SourceEdit(range: document.lines[line].name, replacement: Array(name.utf8)))
    guard commentStart(in: line) != nil else { return }
    let value = Array(value(ofLine: line).utf8)
    edits.append(SourceEdit(range: document.lines[line].value, replacement: value))
    keepComment(ofLine: line)
  }

  /// Adds keys to a section, behind `line`; if that is nil, behind the section's existing keys.
  mutating func insert(
    _ keys: [KeyValue], inSection section: Int, behind line: Int? = nil
  ) {
    let point =
      line.map { InsertionPoint(behind: $0, in: document) }
      ?? InsertionPoint(inSection: section, of: index)
    edits.append(point.insert(lines(with: keys, inSection: section)))
  }

  private mutating func keepComment(ofLine line: Int) {
    let comment = comment(ofLine: line)
    if !comment.isEmpty {
      edits.append(.insert(comment, at: document.lines[line].range.lowerBound))
    }
  }

  /// Returns what looks like a comment behind a value, as a line of its own; empty if there is
  /// none.
  private func comment(ofLine line: Int) -> [UInt8] {
    guard document.lines[line].kind == .pair, let start = commentStart(in: line) else { return [] }
    let value = document.lines[line].value
    return document.indentation(of: document.lines[line])
      + document[start..<value.upperBound] + document.lineEnd
  }

  /// Returns the position of a number sign that starts the value or has a blank before it.
  private func commentStart(in line: Int) -> Int? {
    let value = document.lines[line].value
    return value.first { place in
      document.bytes[place] == .numberSign
        && (place == value.lowerBound || document.bytes[place - 1].isBlank)
    }
  }
}

/// The content of the `interface` sections in an old file.
struct PreKnetInterfaceSections {
  /// The peers of each link in the order of the file.
  var members: [LinkNumber: [String]] = [:]

  /// For each link, the index of the line that opens its first section.
  var lines: [LinkNumber: Int] = [:]

  /// Returns the members whose address none of the nodes has, the lowest link first.
  func members(outside nodes: [NodeBeingConverted]) -> [String] {
    let known = Set(nodes.flatMap(\.addresses.values).map { ComparableAddress($0) })
    return members.sorted { $0.key < $1.key }.flatMap(\.value)
      .filter { !known.contains(ComparableAddress($0)) }
  }
}

extension KnetConversionBuilder {
  private static let gone = [
    "bindnetaddr": "knet takes each node's address from the nodelist",
    "mcastaddr": "knet uses unicast, not multicast",
    "broadcast": "knet uses unicast, not broadcast",
    "ttl": "only for multicast; corosync refuses it with knet",
    "dynamic": "no version reads it",
  ]

  /// Converts sections about rings to sections about links, and removes the peers from them.
  mutating func convertInterfaces() -> PreKnetInterfaceSections {
    var found = PreKnetInterfaceSections()
    for section in index.sections("totem.interface") {
      guard let link = link(ofInterface: section) else { continue }
      found.lines[link] = found.lines[link] ?? document.sections[section].openLine
      let members = index.children[section].filter {
        document.text(document.sections[$0].name) == "member"
      }
      for member in members {
        for line in index.pairs[member] where name(ofLine: line) == "memberaddr" {
          found.members[link, default: []].append(value(ofLine: line))
        }
      }
      convert(interface: section, members)
    }
    return found
  }

  func name(ofLine line: Int) -> String { document.text(document.lines[line].name) }

  /// Returns the link number of a section, from `linknumber` or else `ringnumber`; 0 if it has
  /// neither.
  ///
  /// Reports an invalid number and returns nil.
  private mutating func link(ofInterface section: Int) -> LinkNumber? {
    let line =
      line(of: "linknumber", inSection: section) ?? line(of: "ringnumber", inSection: section)
    guard let line else { return .lowest }
    guard let number = UInt8(value(ofLine: line)), number <= LinkNumber.highest.rawValue else {
      miss(
        "\(place(line)): \(quoted(value(ofLine: line))) is not a valid link number (0 to 7)")
      return nil
    }
    return LinkNumber(rawValue: number)
  }

  /// Returns the index of the line that the daemon uses for a key in a section; nil if the section
  /// does not have the key.
  func line(of key: String, inSection section: Int) -> Int? {
    index.pair(key, inSection: section).flatMap { document.lineIndex(at: $0.range.lowerBound) }
  }

  func place(_ line: Int) -> String { "line \(document.lines[line].number)" }

  private mutating func convert(interface section: Int, _ members: [Int]) {
    let hasLinkNumber = index.pair("linknumber", inSection: section) != nil
    var kept = 0
    var gone: [(line: Int, reason: String)] = []
    var renamed: [Int] = []
    for line in index.pairs[section] {
      let name = name(ofLine: line)
      if let reason = Self.gone[name] {
        gone.append((line, reason))
      } else if name == "ringnumber" {
        renamed.append(line)
      } else if name != "linknumber" {
        kept += 1
      }
    }
    let others = index.children[section].count - members.count
    for member in members {
      note(
        "removed the section \"member\"", at: document.sections[member].openLine,
        "peers are listed in the nodelist")
      tellOfStrangers(in: member)
    }
    for (line, reason) in gone { note("removed \"\(name(ofLine: line))\"", at: line, reason) }
    let isOld = !hasLinkNumber && !(gone.isEmpty && renamed.isEmpty && members.isEmpty)
    if isOld, kept == 0, others == 0, !hasComments(section) {
      note(
        "removed the section \"interface\"", at: document.sections[section].openLine,
        "it has no remaining settings that knet needs")
      dropAll(section)
      return
    }
    for member in members { dropKeepingComments(member) }
    for (line, _) in gone { drop(line: line) }
    for line in renamed {
      if hasLinkNumber {
        remove(line: line, "replaced by \"linknumber\"")
      } else {
        rename(line: line, to: "linknumber", "renamed in corosync 3, which ignores the old name")
      }
    }
  }

  /// Returns true if a section has comments, including any after a value.
  func hasComments(_ section: Int) -> Bool {
    document.sections[section].lineIndices?.contains { line in
      let kind = document.lines[line].kind
      let value = document.lines[line].value
      let hasInlineComment = kind == .pair && self.value(ofLine: line) != document.text(value)
      return kind == .comment || hasInlineComment
    } ?? false
  }

  /// Removes a section with everything in it.
  ///
  /// A blank line before it is removed too, unless a key, section or comment follows directly.
  mutating func dropAll(_ section: Int) {
    guard let lines = document.sections[section].lineIndices else { return }
    var first = lines.lowerBound
    let following = document.lines.dropFirst(lines.upperBound + 1).first?.kind
    let isFollowed = following == .open || following == .comment || following == .pair
    if first > 0, document.lines[first - 1].kind == .blank, !isFollowed { first -= 1 }
    let last = document.lines[lines.upperBound]
    add(.remove(document.lines[first].range.lowerBound..<last.range.upperBound))
  }

  /// Removes a section but keeps the comments in it.
  mutating func dropKeepingComments(_ section: Int) {
    guard let lines = document.sections[section].lineIndices else { return }
    for line in lines where document.lines[line].kind != .comment { drop(line: line) }
  }
}
