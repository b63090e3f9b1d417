/// Splits a message at the blanks where a line may end.
///
/// A command, a run of options with their values, and a short quotation each stay one part, so that
/// they can be copied from the screen.
package struct UnbreakableParts {
  /// The programs whose commands appear in messages.
  private static let programs: Set<Substring> = [
    "apt", "chmod", "chown", "corosync-cfgtool", "corosync-cmapctl", "corosync-edit",
    "corosync-qdevice-net-certutil", "cp", "crm_attribute", "crm_mon", "crm_node", "crm_simulate",
    "df", "firewall-cmd", "ha-manager", "hostnamectl", "ip", "journalctl", "mkdir", "mv", "nft",
    "pcs", "pvecm", "pvesm", "pvesr", "rm", "ss", "ssh-copy-id", "sudo", "systemctl", "touch",
    "ufw", "vi", "crm",
  ]

  /// The programs whose names are also words of sentences; their commands follow a colon.
  private static let programsInProse: Set<Substring> = [
    "cat", "echo", "git", "grep", "hostname", "kill", "mount", "ssh",
  ]

  /// The most words of a quotation that is kept together.
  private static let quotationLimit = 6

  private let words: [Substring]

  package init(_ line: Substring) {
    words = line.split(separator: " ", omittingEmptySubsequences: false)
  }

  /// The parts, which give the line if they are joined with blanks.
  package var all: [String] { ranges.map { words[$0].joined(separator: " ") } }

  /// The parts for a layout that must not overflow: one that is too wide is returned as its words.
  package func fitting(_ width: Int) -> [String] {
    ranges.flatMap { range in
      let part = words[range].joined(separator: " ")
      return displayWidth(part) <= width ? [part] : words[range].map(String.init)
    }
  }

  private var ranges: [ClosedRange<Int>] {
    var ranges: [ClosedRange<Int>] = []
    var start = 0
    while start < words.count {
      let end = endOfPart(from: start)
      ranges.append(start...end)
      start = end + 1
    }
    return ranges
  }

  /// Returns the index of the last word of the part that begins with the word at `start`.
  private func endOfPart(from start: Int) -> Int {
    if followsRun(start) { return words.count - 1 }
    if beginsCommand(start) { return endOfCommand(from: start) }
    if words[start].hasUnpairedQuote {
      let rest = words.indices.dropFirst(start + 1).prefix(Self.quotationLimit - 1)
      return rest.first { words[$0].hasUnpairedQuote } ?? start
    }
    return words[start].isOption ? endOfOptions(from: start) : start
  }

  /// True after "run:" and "run on NODE:", where the rest of the line is a command.
  private func followsRun(_ index: Int) -> Bool {
    let before = words[..<index]
    guard before.last?.hasSuffix(":") == true else { return false }
    // "dry run:" is followed by a sentence.
    if before.last == "run:" { return before.dropLast().last != "dry" }
    return before.dropLast().suffix(2) == ["run", "on"]
  }

  private func beginsCommand(_ index: Int) -> Bool {
    let word = words[index].drop { $0 == "\"" || $0 == "(" }
    // A copy of this program that is not installed is named by its path.
    if Self.programs.contains(word) || word.hasSuffix("/corosync-edit") { return true }
    guard Self.programsInProse.contains(word), let before = words[..<index].last else {
      return false
    }
    // In "error: ssh ..." and "uno: ssh failed: ...", the name is the subject of a sentence.
    let followsSeverity = ["error:", "warning:", "note:"].contains(before)
    let isSentence = followsSeverity || words[index...].dropFirst().first == "failed:"
    return before.hasSuffix(":") && !isSentence
  }

  private func endOfCommand(from start: Int) -> Int {
    var isQuoted = false
    for index in start..<words.count {
      // Punctuation between single quotes belongs to a word of the command.
      let quotes = words[index].replacing(#"\'"#, with: "").count { $0 == "'" }
      if !quotes.isMultiple(of: 2) { isQuoted.toggle() }
      if !isQuoted, words[index].endsClause { return index }
    }
    return words.count - 1
  }

  private func endOfOptions(from start: Int) -> Int {
    var end = start
    while end + 1 < words.count, !words[end].endsClause {
      // The word after an option is taken as its value. After a value, only an option continues.
      guard words[end].isOption || words[end + 1].isOption else { break }
      end += 1
    }
    return end
  }
}

extension Substring {
  fileprivate var isOption: Bool { hasPrefix("--") && count > 2 }

  fileprivate var hasUnpairedQuote: Bool { !count { $0 == "\"" }.isMultiple(of: 2) }

  fileprivate var endsClause: Bool {
    // "." and ".." are directories.
    let endsSentence = hasSuffix(".") && count > 1 && !hasSuffix("..")
    return endsSentence || ["\"", ";", ",", ")", "):"].contains { hasSuffix($0) }
  }
}
