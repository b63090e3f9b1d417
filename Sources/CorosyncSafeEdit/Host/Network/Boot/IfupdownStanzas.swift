import SystemPackage

/// The stanzas of an interfaces(5) file and of all that it includes.
struct IfupdownStanzas {
  /// The lines from one keyword such as `iface` or `auto` to the next.
  struct Stanza {
    struct Line {
      let text: Substring

      /// At least one.
      let words: [Substring]
      let hasComment: Bool
    }

    let file: FilePath
    var lines: [Line] = []

    /// The words of each line.
    var words: [[Substring]] { lines.map(\.words) }

    var head: [Substring] { lines.first?.words ?? [] }
    var keyword: Substring { head.first ?? "" }
    var options: ArraySlice<[Substring]> { words.dropFirst() }

    /// The name after `iface`, without the label of an alias; nil for other stanzas.
    var interface: Substring? {
      guard keyword == "iface" else { return nil }
      return head.dropFirst().first.map(IfupdownStanzas.withoutLabel)
    }

    var isStartLine: Bool { keyword == "auto" || keyword.hasPrefix("allow-") }
  }

  private static let sdnFile: FilePath = "/etc/network/interfaces.d/sdn"

  private static let keywords: Set<Substring> = [
    "iface", "auto", "mapping", "rename", "source", "source-directory", "vlan",
  ]

  /// The stanzas in the order in which they are read.
  private(set) var read: [Stanza] = []

  /// The stanzas of the files that `source-directory` skips for their names.
  private(set) var skipped: [Stanza] = []

  /// Reads a file; `checksNames` is true if `source-directory` skips names such as `eth1.cfg`.
  init(reading first: FilePath, below root: String, checksNames: Bool) throws {
    var reader = NetworkFileReader(root: root)
    var directories: [FilePath] = []
    // The SDN file of Proxmox VE is read even if no file includes it.
    for start in [first, Self.sdnFile] {
      // The next stanza is the last one, so that included stanzas can go before the remaining ones.
      var pending = Array(try reader.files(matching: start).flatMap(Self.stanzas).reversed())
      while let stanza = pending.popLast() {
        read.append(stanza)
        let patterns = Self.inclusions(by: stanza)
        let skipsNames = checksNames && stanza.keyword == "source-directory"
        if skipsNames { directories += patterns }
        let files = try patterns.flatMap { pattern in
          try reader.files(matching: pattern) { !skipsNames || Self.isPlainName($0) }
        }
        pending += files.flatMap(Self.stanzas).reversed()
      }
    }
    skipped = try directories.flatMap { try reader.files(matching: $0) }.flatMap(Self.stanzas)
  }

  /// Returns `eno1` for the alias `eno1:0`; ifupdown2 starts both together.
  static func withoutLabel(_ name: Substring) -> Substring { name.prefix { $0 != ":" } }

  private static func isPlainName(_ name: String) -> Bool {
    name.allSatisfy { $0.isLetter || $0.isNumber || "_-".contains($0) }
  }

  private static func stanzas(in file: NetworkFileReader.File) -> [Stanza] {
    var stanzas: [Stanza] = []
    for (index, text) in file.lines.enumerated() {
      let words = text.split { $0.isWhitespace || "\"\0;".contains($0) }
      guard let first = words.first else { continue }
      if stanzas.isEmpty || keywords.contains(first) || first.hasPrefix("allow-") {
        stanzas.append(Stanza(file: file.path))
      }
      stanzas[stanzas.count - 1].lines.append(
        Stanza.Line(text: text, words: words, hasComment: file.commentedLines.contains(index)))
    }
    return stanzas
  }

  /// Returns the patterns of the files that a stanza includes.
  private static func inclusions(by stanza: Stanza) -> [FilePath] {
    guard stanza.keyword == "source" || stanza.keyword == "source-directory" else { return [] }
    let directory = stanza.file.removingLastComponent()
    return stanza.head.dropFirst().map { word in
      let path = directory.pushing(FilePath(String(word))).lexicallyNormalized()
      return stanza.keyword == "source" ? path : path.appending("*")
    }
  }
}
