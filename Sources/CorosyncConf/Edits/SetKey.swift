/// Sets a key to a value, and adds the key and its section if they are missing.
public struct SetKey: EditOperation, CustomStringConvertible {
  /// The path of the key.
  public let path: ConfigurationPath

  /// The new value as written in the file; may be empty.
  public let value: String

  /// Creates the change of a key to a value.
  public init(_ path: ConfigurationPath, to value: String) {
    self.path = path
    self.value = value
  }

  private var isSecret: Bool { Secrets.hides(path.last.name) }

  public var description: String {
    let value = isSecret ? Secrets.replacement : "\"\(Secrets.hidden(inValue: value))\""
    return "set \(path.label) to \(value)"
  }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    do {
      return try unredactedEdits(in: index)
    } catch .unwritableValue(_, let reason) where isSecret {
      throw .unwritableValue(Secrets.replacement, reason: reason)
    }
  }

  /// Returns the edits; an error may quote the value, even if it is a secret.
  private func unredactedEdits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    guard path.last.selector == nil else { throw .notAKey(path) }
    let sections = index.sections(path.parent)
    if let repeatable = RepeatableKey(names: path.names) {
      // The daemon uses every line of a key such as `uid`, so with several lines it is unclear
      // which to replace.
      let lines = index.pairs(path)
      if lines.contains(where: { index.document[$0.value].elementsEqual(value.utf8) }) { return [] }
      if lines.count > 1 {
        let values = lines.map { index.document.text($0.value) }
        throw .severalLines(
          path, choices: values.map { repeatable.path(of: $0, path) },
          addition: repeatable.path(of: value, path))
      }
    } else {
      try index.requireOne(of: sections, at: path.parent)
    }
    if let line = index.pair(path) {
      return try index.document.replacingValue(of: line, with: value)
    }
    try ValueRoundTripCheck.check(name: path.last.name)
    try ValueRoundTripCheck.check(lengthOf: path)
    if let section = sections.last {
      return [try index.inserting(path.last.name, value, inSection: section)]
    }
    return [try newSection(in: index)]
  }

  /// Throws if corosync ignores the new value because it uses another line of the same key: a line
  /// in a second node list, or a line with dots in the key's name.
  package func requireEffect(in candidate: Configuration) throws(EditError) {
    guard RepeatableKey(names: path.names) == nil, let line = candidate.index.pair(path) else {
      return
    }
    let projection = candidate.projection
    // The start of the key's name in the daemon's map, which numbers nodes and links.
    let section: String
    switch projection.instances.first(where: { $0.section == line.section })?.role {
    case nil: section = projection.sections[line.section].path
    case .node(let position): section = "nodelist.node.\(position)"
    case .interface(let link): section = "totem.interface.\(link)"
    case .member, .loggerSubsystem, .loggingDaemon, .uidgid: return
    }
    let name = (section.isEmpty ? "" : "\(section).") + candidate.document.text(line.name)
    guard let entry = CmapKey(name).flatMap({ projection[$0] }) else { return }
    let usesEditedLine = entry.origin.range == line.value
    if usesEditedLine { return }
    throw .refused(
      "corosync uses line \(entry.origin.line + 1) for \(path)",
      instead: "remove that line first")
  }

  // MARK: A new section

  /// Returns the edit that adds the missing section with the key in it.
  private func newSection(in index: DocumentIndex) throws(EditError) -> SourceEdit {
    // Setting `uidgid[uid=33].uid` to 34 can't create the section: its selector needs the value 33.
    if let parent = path.parent, case .value(let key, let selected) = parent.last.selector {
      if key == path.last.name, selected != value { throw .noSuchSection(parent) }
    }
    let document = index.document
    let (around, missing) = try missingSections(in: index)
    let isTopLevel = around == 0
    let needsBlankLine = isTopLevel && !document.bytes.isEmpty
    var lines = needsBlankLine ? document.lineEnd : []
    let indentation = isTopLevel ? [] : KeyLineStyle.indentation(inside: around, of: document)
    if let section = nestedSections(missing) {
      lines += try section.lines(indentation, step: document.indentationStep, document.lineEnd)
    }
    return InsertionPoint(atEndOfSection: around, of: document).insert(lines)
  }

  /// Returns the outermost missing section, with the others nested in it and the key in the
  /// innermost one; nil if none is missing.
  private func nestedSections(_ missing: ArraySlice<ConfigurationPath.Component>) -> NewSection? {
    var builtSoFar: NewSection?
    for component in missing.reversed() {
      let isInnermost = builtSoFar == nil
      var pairs: [KeyValue] = isInnermost ? [(path.last.name, value)] : []
      // `interface[linknumber=1]` needs the line `linknumber: 1`, unless that is the key being set.
      if case .value(let selectorKey, let selectorValue) = component.selector {
        let isKeyBeingSet = isInnermost && selectorKey == path.last.name
        if !isKeyBeingSet { pairs.insert((selectorKey, selectorValue), at: 0) }
      }
      builtSoFar = NewSection(component.name, pairs, builtSoFar.map { [$0] } ?? [])
    }
    return builtSoFar
  }

  /// Returns the innermost section of the path that the file has, and the parts that are missing.
  private func missingSections(
    in index: DocumentIndex
  ) throws(EditError) -> (around: Int, missing: ArraySlice<ConfigurationPath.Component>) {
    let sections = path.components.dropLast()
    var next = path.parent
    while let section = next {
      let present = index.sections(section)
      try index.requireOne(of: present, at: section)
      if let found = present.last {
        return (found, sections.dropFirst(section.components.count))
      }
      // This section is missing. A node, or a section that is chosen by position, is not created.
      if section.names == "nodelist.node" {
        throw .notMade(section, instead: EditAdvice.addNode.text ?? "add the node first")
      }
      if case .position = section.last.selector { throw .noSuchSection(section) }
      next = section.parent
    }
    return (around: 0, missing: sections)  // Section 0 is the top level.
  }
}

extension [any EditOperation] {
  /// True if one of the operations is a ``SetKey``, which creates any section that its path names.
  package var setsKeysByPath: Bool { contains { $0 is SetKey } }
}

extension Document {
  /// Returns the edit that replaces the value of a line; empty if the value is the same.
  func replacingValue(of line: Line, with value: String) throws(EditError) -> [SourceEdit] {
    if self[line.value].elementsEqual(value.utf8) { return [] }
    let replacement = replacement(ofValueOf: line, by: value.utf8)
    let hasLineFeed = line.contentEnd < line.range.upperBound
    let oldLength = hasLineFeed ? line.range.count - 1 : line.range.count
    try ValueRoundTripCheck.check(
      value: value, lineLength: oldLength - line.value.count + replacement.count)
    return [SourceEdit(range: line.value, replacement: replacement)]
  }

  /// Returns the bytes of a value, with a blank before them if the line has an empty value and no
  /// blank behind its colon.
  func replacement(ofValueOf line: Line, by value: some Sequence<UInt8>) -> [UInt8] {
    let startsRightBehindColon = line.value.lowerBound == line.name.upperBound + 1
    let needsBlank = line.value.isEmpty && startsRightBehindColon
    return needsBlank ? [.space] + Array(value) : Array(value)
  }

  /// Returns the edit that replaces the value at `range`; empty if the value is the same.
  func replacingValue(
    at range: Range<Int>, with value: String
  ) throws(EditError) -> [SourceEdit] {
    // The range of an empty value may start at the end of its line, which still belongs to the
    // line.
    guard let line = lineIndex(at: range.lowerBound).map({ lines[$0] }), line.kind == .pair else {
      return []
    }
    return try replacingValue(of: line, with: value)
  }
}

extension DocumentIndex {
  /// Returns the edit that adds a key behind the other keys of a section, in their layout.
  func inserting(
    _ key: String, _ value: String, inSection section: Int
  ) throws(EditError) -> SourceEdit {
    let line = try KeyLineStyle(section: section, in: self).checkedLine(key, value)
    return InsertionPoint(inSection: section, of: self).insert(line)
  }
}
