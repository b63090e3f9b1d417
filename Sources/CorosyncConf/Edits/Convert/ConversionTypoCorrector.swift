/// Corrections of misspelt names that no corosync reads.
///
/// A conversion follows what was meant: if `two-node: 1` stayed as it is, the new cluster would
/// have no `two_node`.
struct ConversionTypoCorrector {
  /// The file with the corrected names; line numbers stay the same.
  var corrected: Document {
    if edits.isEmpty { return document }
    return (try? document.edited(edits)) ?? document
  }

  private let document: Document
  private var edits: [SourceEdit] = []
  private(set) var changes: [ConversionChange] = []

  /// The corrected path of each section; nil if the section is unknown.
  private var paths: [String?] = [""]

  /// A corrected key; sections that the daemon keeps apart count separately.
  private struct CorrectedKeyInSection: Hashable {
    let path: String
    let section: Int?
    let name: String
  }

  /// A line with a known key, or with a misspelling of one.
  private struct KeyLine {
    let line: Int
    let key: CorrectedKeyInSection
    let isMisspelt: Bool
  }

  /// Finds the misspellings in time proportional to the file.
  init(in index: DocumentIndex) {
    document = index.document
    for section in document.sections.dropFirst() {
      let path = correct(section, in: index)
      paths.append(path)
    }
    let keyLines = index.pairs.indices.flatMap { section in
      index.pairs[section].compactMap { keyLine($0, in: section) }
    }
    // A correction must not make a second line for a key.
    let lineCounts = Dictionary(keyLines.map { ($0.key, 1) }, uniquingKeysWith: +)
    for found in keyLines where found.isMisspelt && lineCounts[found.key] == 1 {
      rename(document.lines[found.line].name, to: found.key.name, at: found.line, "key")
    }
  }

  /// Renames a section if it is misspelt, and returns its corrected path; nil if it is unknown.
  private mutating func correct(_ section: Section, in index: DocumentIndex) -> String? {
    let name = document.text(section.name)
    guard let parent = section.parent, let outer = paths[parent],
      section.pathLength < Section.pathLimit
    else { return nil }
    let prefix = outer.isEmpty ? "" : "\(outer)."
    if Catalogue.section(prefix + name) != nil { return prefix + name }
    let meant = Catalogue.nearestSections(to: prefix + name).first { path in
      guard path.hasPrefix(prefix) else { return false }
      let isClose = Catalogue.areClose(String(path.dropFirst(prefix.count)), name)
      return isClose && index.sections(path).isEmpty
    }
    guard let meant else { return nil }
    rename(section.name, to: String(meant.dropFirst(prefix.count)), at: section.openLine, "section")
    return meant
  }

  /// Returns the key that a line has or was meant to have; nil if the key is unknown.
  private func keyLine(_ line: Int, in section: Int) -> KeyLine? {
    guard let path = paths[section], let known = Catalogue.section(path) else { return nil }
    let name = document.text(document.lines[line].name)
    let separateSection = known.repetition == .merged ? nil : section
    if let entry = Catalogue.key(name, inSection: path), !entry.isWildcard {
      let key = CorrectedKeyInSection(path: path, section: separateSection, name: name)
      return KeyLine(line: line, key: key, isMisspelt: false)
    }
    guard !name.contains("."), let meant = Self.meant(by: name, inSection: path) else { return nil }
    let key = CorrectedKeyInSection(path: path, section: separateSection, name: meant)
    return KeyLine(line: line, key: key, isMisspelt: true)
  }

  private static func meant(by name: String, inSection path: String) -> String? {
    let old = Catalogue.keys.lazy.filter { $0.section == path && $0.isLegacy }.map(\.name)
    let near =
      Catalogue.nearestKeys(to: name, inSection: path) + Catalogue.nearest(to: name, in: old)
    return near.first { Catalogue.areClose(name.replacing("-", with: "_"), $0) }
  }

  private mutating func rename(
    _ range: Range<Int>, to name: String, at line: Int?, _ kind: String
  ) {
    edits.append(SourceEdit(range: range, replacement: Array(name.utf8)))
    changes.append(
      ConversionChange(
        line: line.map { document.lines[$0].number },
        change: "renamed \"\(document.text(range))\" to \"\(name)\"",
        reason: "corosync never reads a \(kind) with the old name, so its settings now take effect")
    )
  }
}
