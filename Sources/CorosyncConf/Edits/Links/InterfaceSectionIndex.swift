/// The sections `totem.interface` as the daemon reads them.
struct InterfaceSectionIndex {
  let configuration: Configuration
  var index: DocumentIndex { configuration.index }

  private let sections: [UInt8: [Int]]

  init(_ configuration: Configuration) {
    self.configuration = configuration
    sections = configuration.projection.interfaceSections
  }

  /// Returns the sections of a link, in the order of the file; a section without a number belongs
  /// to link 0.
  func sections(of link: LinkNumber) -> [Int] { sections[link.rawValue] ?? [] }

  /// True if every link of the nodes has a section of its own, as in files that Proxmox VE writes.
  var hasSectionForEachLink: Bool {
    let links = configuration.links
    return !links.isEmpty && links.allSatisfy { !sections(of: $0).isEmpty }
  }

  /// The links of the nodes that have no section while other links have one.
  var linksWithoutSection: [LinkNumber] {
    sections.isEmpty ? [] : configuration.links.filter { sections(of: $0).isEmpty }
  }

  /// Returns the edits that change settings of a link, each in the line that the daemon uses.
  ///
  /// A link without a section gets a new one, even if no settings are given.
  func edits(
    giving settings: LinkSettings, to link: LinkNumber
  ) throws(EditError) -> [SourceEdit] {
    guard let last = sections(of: link).last else {
      return [try newSection(for: link, with: settings)]
    }
    var edits: [SourceEdit] = []
    for (key, value) in settings.pairs {
      if let line = countingLine(key, of: link) {
        edits += try index.document.replacingValue(of: line, with: value)
      } else {
        edits.append(try index.inserting(key, value, inSection: last))
      }
    }
    return edits
  }

  /// Returns the line from which the daemon takes a key's value for a link; nil if there is none.
  private func countingLine(_ key: String, of link: LinkNumber) -> Line? {
    sections(of: link).reversed().lazy.compactMap { index.pair(key, inSection: $0) }.first
  }

  private func newSection(
    for link: LinkNumber, with settings: LinkSettings
  ) throws(EditError) -> SourceEdit {
    let pairs = [(key: "linknumber", value: "\(link)")] + settings.pairs
    let all = sections.values.joined().sorted()
    let nextLowerLink = sections.keys.filter { $0 < link.rawValue }.max()
    let lower = nextLowerLink.flatMap { sections[$0]?.last }
    guard let model = lower ?? all.last else { return try firstSection(pairs) }
    let template = SectionLayoutToCopy(like: model, among: all, in: index)
    // The lowest link comes first, unless the sections are separated by blank lines.
    if lower == nil, !template.isSpaced, let open = index.document.sections[all[0]].openLine {
      return InsertionPoint(behind: open - 1, in: index.document).insert(
        try template.lines(pairs))
    }
    let close = index.document.sections[model].closeLine
    return try template.insertion(of: pairs, behind: close, in: index.document)
  }

  /// Returns the edit that adds the first `interface` section of a file, at the end of `totem`.
  private func firstSection(_ pairs: [KeyValue]) throws(EditError) -> SourceEdit {
    let document = index.document
    let version = index.pair(.totemVersion)?.section
    guard let totem = version ?? index.sections("totem").last,
      let close = document.sections[totem].closeLine
    else {
      throw .refused(
        "the file has no totem section", instead: "add one with \"version: 2\" first")
    }
    let template = SectionLayoutToCopy("interface", in: totem, of: index)
    return try template.insertion(of: pairs, behind: close - 1, in: document)
  }
}
