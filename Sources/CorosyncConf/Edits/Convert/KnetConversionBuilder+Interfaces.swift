extension KnetConversionBuilder {
  /// The keys of a section `interface` that knet has no use for, each with the reason.
  private static let reasonsToRemove = [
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
      if found.openLines[link] == nil {
        found.openLines[link] = document.sections[section].openLine
      }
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
      refuse(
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

  /// Returns the position of a line for a message: `line 12`.
  func place(_ line: Int) -> String { "line \(document.lines[line].number)" }

  /// The keys of a section `interface`, by what the conversion does with them.
  private struct InterfaceKeys {
    /// The lines to remove.
    var obsolete: [(line: Int, reason: String)] = []

    /// The lines with `ringnumber`, which is renamed, or removed beside a `linknumber`.
    var ringNumberLines: [Int] = []

    /// True if there is any other key besides `linknumber`; such keys stay.
    var hasSettingsForKnet = false
  }

  private func keys(ofInterface section: Int) -> InterfaceKeys {
    var keys = InterfaceKeys()
    for line in index.pairs[section] {
      let name = name(ofLine: line)
      if let reason = Self.reasonsToRemove[name] {
        keys.obsolete.append((line, reason))
      } else if name == "ringnumber" {
        keys.ringNumberLines.append(line)
      } else if name != "linknumber" {
        keys.hasSettingsForKnet = true
      }
    }
    return keys
  }

  /// Removes the legacy content of a section `interface`, or the section if nothing else is in it.
  private mutating func convert(interface section: Int, _ members: [Int]) {
    let keys = keys(ofInterface: section)
    for member in members {
      note(
        "removed the section \"member\"", at: document.sections[member].openLine,
        "peers are listed in the nodelist")
      reportForeignContent(of: member)
    }
    for (line, reason) in keys.obsolete {
      note("removed \"\(name(ofLine: line))\"", at: line, reason)
    }

    let hasLinkNumber = index.pair("linknumber", inSection: section) != nil
    let hasLegacyContent =
      !keys.obsolete.isEmpty || !keys.ringNumberLines.isEmpty || !members.isEmpty
    let hasOtherSections = index.children[section].count > members.count
    let isStillNeeded = hasLinkNumber || keys.hasSettingsForKnet || hasOtherSections
    if hasLegacyContent, !isStillNeeded, !hasComments(section) {
      note(
        "removed the section \"interface\"", at: document.sections[section].openLine,
        "it has no remaining settings that knet needs")
      dropSection(section)
      return
    }

    for member in members { dropSectionKeepingComments(member) }
    for (line, _) in keys.obsolete { drop(line: line) }
    for line in keys.ringNumberLines {
      if hasLinkNumber {
        remove(line: line, "replaced by \"linknumber\"")
      } else {
        rename(line: line, to: "linknumber", "renamed in corosync 3, which ignores the old name")
      }
    }
  }

  /// Returns true if a section has comments, including any after a value.
  func hasComments(_ section: Int) -> Bool {
    guard let lines = document.sections[section].lineIndices else { return false }
    return lines.contains { line in
      let kind = document.lines[line].kind
      let wholeValue = document.lines[line].value
      // `value(ofLine:)` leaves out a comment behind the value.
      let hasInlineComment = kind == .pair && value(ofLine: line) != document.text(wholeValue)
      return kind == .comment || hasInlineComment
    }
  }

  /// Removes a section with everything in it.
  ///
  /// A blank line before it is removed too, unless a key, section or comment follows directly.
  mutating func dropSection(_ section: Int) {
    guard let lines = document.sections[section].lineIndices else { return }
    var first = lines.lowerBound
    let following = document.lines.dropFirst(lines.upperBound + 1).first?.kind
    let isFollowedByText = following == .open || following == .comment || following == .pair
    let hasBlankLineBefore = first > 0 && document.lines[first - 1].kind == .blank
    if hasBlankLineBefore, !isFollowedByText { first -= 1 }
    let last = document.lines[lines.upperBound]
    add(.remove(document.lines[first].range.lowerBound..<last.range.upperBound))
  }

  /// Removes a section but keeps the comments in it.
  mutating func dropSectionKeepingComments(_ section: Int) {
    guard let lines = document.sections[section].lineIndices else { return }
    for line in lines where document.lines[line].kind != .comment { drop(line: line) }
  }
}

/// The content of the `interface` sections in an old file.
struct PreKnetInterfaceSections {
  /// The peers of each link in the order of the file.
  var members: [LinkNumber: [String]] = [:]

  /// For each link, the index of the line that opens its first section.
  var openLines: [LinkNumber: Int] = [:]

  /// Returns the members whose address none of the nodes has, the lowest link first.
  func members(outside nodes: [NodeBeingConverted]) -> [String] {
    let known = Set(nodes.flatMap(\.addresses.values).map { ComparableAddress($0) })
    return members.sorted { $0.key < $1.key }.flatMap(\.value)
      .filter { !known.contains(ComparableAddress($0)) }
  }
}
