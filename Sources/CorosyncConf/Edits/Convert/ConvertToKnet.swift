/// Converts a file of corosync 1.x or 2.x, or one for udp or udpu, to knet.
///
/// Every node, address and comment stays. Details that knet needs and the file doesn't have are not
/// guessed: the names of nodes with several links, and the nodes if there is no list of them. A
/// file that already uses knet by default, without a key `transport`, stays as it is.
public struct ConvertToKnet: EditOperation {
  /// The names of nodes, by one of their addresses as written in the file.
  public let names: [String: String]

  /// The nodes of a file that has no list of them.
  ///
  /// If the file has sections `member`, every address in them must belong to one of these nodes.
  public let nodes: [NewNode]

  /// True if a running daemon uses knet with this file, which the file alone may not show.
  public let runsKnet: Bool

  /// Creates a conversion with details that the file may lack.
  public init(
    names: [String: String] = [:], nodes: [NewNode] = [], runsKnet: Bool = false
  ) {
    self.names = names
    self.nodes = nodes
    self.runsKnet = runsKnet
  }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    try conversion(of: index).edits
  }

  /// Returns the edits with their reasons.
  ///
  /// Takes time linear in the file.
  ///
  /// Throws ``EditError/notWellFormed(problems:)`` for a file that the daemon can't read, and
  /// ``EditError/notConvertible(_:)`` with everything that is missing.
  public func conversion(of index: DocumentIndex) throws(EditError) -> Conversion {
    try index.document.requireWellFormed()
    let sign = AlreadyKnetEvidence(index, runsKnet: runsKnet)
    if sign == .transport { return try conversion(of: index, sign) }
    let spelling = ConversionTypoCorrector(in: index)
    let corrected = DocumentIndex(spelling.corrected)
    if let sign = sign ?? AlreadyKnetEvidence(corrected, runsKnet: runsKnet) {
      return try nothing(sign)
    }
    if !OldReleaseDetector.isIn(corrected) { return try nothing(.nothingOlder) }
    let rest = try conversion(of: corrected, nil)
    if spelling.changes.isEmpty { return rest }
    guard let bytes = try? rest.edits.apply(to: corrected.document.bytes) else {
      preconditionFailure("the edits of a conversion don't fit")
    }
    return Conversion(
      edits: SourceEdit.difference(from: index.document.bytes, to: bytes),
      changes: spelling.changes + rest.changes, needsKey: rest.needsKey)
  }

  /// Returns true if a file is for corosync 1 or 2: something in it is only for older releases, and
  /// nothing is only for corosync 3.
  package static func isForOldRelease(_ index: DocumentIndex) -> Bool {
    AlreadyKnetEvidence(index, runsKnet: false) == nil && OldReleaseDetector.isIn(index)
  }

  /// Returns an empty conversion, for a file that already uses knet by default.
  private func nothing(_ sign: AlreadyKnetEvidence) throws(EditError) -> Conversion {
    guard names.isEmpty, nodes.isEmpty else {
      throw .notConvertible([
        EditAdvice.editNodesInstead.following("nothing to convert: \(sign.reason)")
      ])
    }
    return Conversion(edits: [], changes: [], needsKey: false, reasonForNone: sign.reason)
  }

  private func conversion(
    of index: DocumentIndex, _ sign: AlreadyKnetEvidence?
  ) throws(EditError) -> Conversion {
    var draft = KnetConversionBuilder(index, isForKnet: sign != nil)
    draft.refuseValues()
    let interfaces = draft.convertInterfaces()
    let links = draft.convertNodes(interfaces, self)
    draft.convertTotem(links: links)
    let needsKey = draft.convertCrypto()
    draft.removeLegacySections()
    draft.convertQuorum()
    if !draft.missing.isEmpty { throw .notConvertible(draft.missing) }
    // Up to 3.1.9 the daemon reads a node with a section in it as two nodes, which share lines.
    if (try? draft.edits.apply(to: index.document.bytes)) == nil {
      throw .notConvertible([
        "one line applies to several nodes or keys; check for a missing \"}\" or a misplaced "
          + "section"
      ])
    }
    return Conversion(
      edits: draft.edits, changes: draft.changes, needsKey: needsKey,
      reasonForNone: draft.changes.isEmpty ? sign?.reason : nil)
  }
}

/// The result of a conversion to knet.
public struct Conversion: Sendable, Hashable {
  /// The edits; empty if the file is for knet already.
  public let edits: [SourceEdit]

  /// The changes that the edits make, in the order of the file's lines.
  public let changes: [ConversionChange]

  /// The reason why there is nothing to convert, a clause; nil if there are ``changes``.
  public let reasonForNone: String?

  /// True if traffic is encrypted or authenticated afterwards, so that every node needs the secret
  /// key.
  public let needsKey: Bool

  /// Creates a result, with its changes in the order of the file's lines.
  init(
    edits: [SourceEdit], changes: [ConversionChange], needsKey: Bool, reasonForNone: String? = nil
  ) {
    self.edits = edits
    self.changes = changes.sorted { ($0.line ?? .max) < ($1.line ?? .max) }
    self.needsKey = needsKey
    self.reasonForNone = reasonForNone
  }
}

/// One change of a conversion, with its reason.
public struct ConversionChange: Sendable, Hashable {
  /// The line number before the conversion, from 1; nil if the change belongs to no line.
  public let line: Int?

  /// The change: a clause such as `removed "ttl"`.
  public let change: String

  /// The reason: a clause.
  public let reason: String
}

/// Evidence that a file is for knet already.
///
/// Most such files, for example those of Proxmox VE, have no key `transport`: without it corosync 3
/// uses knet, and older releases used udp.
enum AlreadyKnetEvidence: Equatable {
  /// The file has `transport: knet`.
  case transport
  /// A line with a key that no release before corosync 3 reads.
  case key(name: String, line: Int)
  /// A running daemon uses knet with this file.
  case running
  /// No line is only for older releases, as in the files that packages of corosync 3 bring.
  case nothingOlder

  /// Finds the evidence in a file; nil if the file names another transport or has no evidence.
  init?(_ index: DocumentIndex, runsKnet: Bool) {
    let document = index.document
    if let last = index.pairs("totem.transport").last {
      // Text behind the first word of the value was meant as a comment.
      let word = document[last.value].prefix { !$0.isBlank }
      guard word.elementsEqual(Transport.knet.rawValue.utf8) else { return nil }
      self = .transport
      return
    }
    for path in ["totem", "totem.interface"] {
      for line in index.sections(path).flatMap({ index.pairs[$0] }) {
        let name = document.text(document.lines[line].name)
        guard Self.isNew(name, inSection: path) else { continue }
        self = .key(name: name, line: document.lines[line].number)
        return
      }
    }
    guard runsKnet else { return nil }
    self = .running
  }

  /// Returns true if a key is only read by releases whose default transport is knet.
  private static func isNew(_ name: String, inSection path: String) -> Bool {
    guard let key = Catalogue.key(name, inSection: path), !key.isWildcard,
      let first = key.since.first
    else { return false }
    // The 2.99 releases led to corosync 3.
    return first >= Release(2, 99, 0)
  }

  /// The reason why there is nothing to convert: a clause.
  var reason: String {
    switch self {
    case .transport: "it already uses knet, and has no legacy settings"
    case .key(let name, let line):
      "it already uses knet: line \(line) has \"\(name)\", which only corosync 3 reads"
    case .running: "the running corosync uses knet with it"
    case .nothingOlder:
      "it has no legacy settings, and corosync 3 defaults to knet"
    }
  }
}

/// Looks for signs that a file is for corosync 1 or 2.
///
/// They count only if nothing in the file needs knet.
private enum OldReleaseDetector {
  /// Returns true if the file names a transport or the cipher 3des, has no node list, or has a key
  /// or section without effect in knet.
  ///
  /// Callers have already ruled out `transport: knet`.
  static func isIn(_ index: DocumentIndex) -> Bool {
    if index.sections("nodelist.node").isEmpty { return true }
    let document = index.document
    return document.sections.indices.contains { section in
      let path = document.path(ofSection: section).map { document.text($0) }.joined(separator: ".")
      if Catalogue.section(path)?.isLegacy == true || path == "totem.interface.member" {
        return true
      }
      return index.pairs[section].contains { line in
        let name = document.text(document.lines[line].name)
        let value = document.text(document.lines[line].value)
        if path == "totem", name == "transport" { return true }
        if path == "totem", name == "crypto_cipher", value == "3des" { return true }
        guard let key = Catalogue.key(name, inSection: path), !key.isWildcard else { return false }
        let isForOtherTransports = key.isUsed && !key.isUsed(by: .knet)
        return key.isLegacy || isForOtherTransports
      }
    }
  }
}

/// Corrections of misspelt names that no corosync reads.
///
/// A conversion follows what was meant: if `two-node: 1` stayed as it is, the new cluster would
/// have no `two_node`.
struct ConversionTypoCorrector {
  /// The file with the corrected names; line numbers stay the same.
  var corrected: Document { edits.isEmpty ? document : (try? document.edited(edits)) ?? document }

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

  /// Finds the misspellings in time proportional to the file.
  init(in index: DocumentIndex) {
    document = index.document
    for section in document.sections.dropFirst() { read(section, index) }
    let keys = index.pairs.indices.flatMap { section in
      index.pairs[section].compactMap { key(onLine: $0, in: section) }
    }
    let lineCounts = Dictionary(keys.map { ($0.place, 1) }, uniquingKeysWith: +)
    for key in keys where key.isMisspelt && lineCounts[key.place] == 1 {
      rename(document.lines[key.line].name, to: key.place.name, at: key.line, "key")
    }
  }

  private mutating func read(_ section: Section, _ index: DocumentIndex) {
    let name = document.text(section.name)
    guard let parent = section.parent, let outer = paths[parent],
      section.pathLength < Section.pathLimit
    else { return paths.append(nil) }
    let prefix = outer.isEmpty ? "" : "\(outer)."
    if Catalogue.section(prefix + name) != nil { return paths.append(prefix + name) }
    let near = Catalogue.nearestSections(to: prefix + name).first {
      $0.hasPrefix(prefix) && Catalogue.areClose(String($0.dropFirst(prefix.count)), name)
        && index.sections($0).isEmpty
    }
    paths.append(near)
    guard let near else { return }
    rename(section.name, to: String(near.dropFirst(prefix.count)), at: section.openLine, "section")
  }

  /// Returns the corrected name of a key; nil if the key is unknown.
  private func key(
    onLine line: Int, in section: Int
  ) -> (place: CorrectedKeyInSection, line: Int, isMisspelt: Bool)? {
    guard let path = paths[section], let known = Catalogue.section(path) else { return nil }
    let name = document.text(document.lines[line].name)
    let own = known.repetition == .merged ? nil : section
    let key = Catalogue.key(name, inSection: path)
    if key?.isWildcard == false {
      return (CorrectedKeyInSection(path: path, section: own, name: name), line, false)
    }
    guard !name.contains("."), let near = Self.meant(by: name, inSection: path) else { return nil }
    return (CorrectedKeyInSection(path: path, section: own, name: near), line, true)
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
