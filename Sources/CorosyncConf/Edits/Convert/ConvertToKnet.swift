/// Converts a file of corosync 1.x or 2.x, or one for udp or udpu, to knet.
///
/// Every node, address and comment stays. Details that knet needs and the file doesn't have are not
/// guessed: the names of nodes with several links, and the nodes if there is no list of them. A
/// file that already uses knet by default, without a key `transport`, stays as it is.
///
/// If the document's release always encrypts, the result turns encryption on, also for such a file,
/// unless a daemon runs it.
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
    let evidenceAsWritten = AlreadyKnetEvidence(index, runsKnet: runsKnet)
    // A file with `transport: knet` can still have legacy settings to convert.
    if evidenceAsWritten == .transport { return try convert(index, evidence: .transport) }

    // Any other evidence of knet means that there is nothing to convert. A typo can hide such
    // evidence, so the corrected file is searched too.
    let typos = ConversionTypoCorrector(in: index)
    let corrected = DocumentIndex(typos.corrected)
    if let evidence = evidenceAsWritten ?? AlreadyKnetEvidence(corrected, runsKnet: runsKnet) {
      return try conversion(ofKnet: index, because: evidence)
    }
    if !OldReleaseDetector.findsSigns(in: corrected) {
      return try conversion(ofKnet: index, because: .nothingOlder)
    }

    let converted = try convert(corrected, evidence: nil)
    if typos.changes.isEmpty { return converted }
    // These edits fit the corrected file, but the caller needs edits of the original.
    guard let bytes = try? converted.edits.apply(to: corrected.document.bytes) else {
      preconditionFailure("the edits of a conversion don't fit")
    }
    return Conversion(
      edits: SourceEdit.difference(from: index.document.bytes, to: bytes),
      changes: typos.changes + converted.changes, needsKey: converted.needsKey)
  }

  /// Returns true if a file is for corosync 1 or 2: something in it is only for older releases, and
  /// nothing is only for corosync 3.
  package static func isForOldRelease(_ index: DocumentIndex) -> Bool {
    AlreadyKnetEvidence(index, runsKnet: false) == nil && OldReleaseDetector.findsSigns(in: index)
  }

  private func mustEncrypt(_ index: DocumentIndex) -> Bool {
    index.document.release.isAlwaysEncrypted && !runsKnet
  }

  /// Converts a file that already uses knet by default, which at most needs encryption.
  private func conversion(ofKnet index: DocumentIndex, because evidence: AlreadyKnetEvidence)
    throws(EditError) -> Conversion
  {
    guard names.isEmpty, nodes.isEmpty else {
      throw .notConvertible([
        EditAdvice.editNodesInstead.following("nothing to convert: \(evidence.reason)")
      ])
    }
    guard mustEncrypt(index), index.configuration.upgradeTask != nil else {
      return Conversion(edits: [], changes: [], needsKey: false, reasonForNone: evidence.reason)
    }
    var draft = KnetConversionBuilder(index, namesKnet: true)
    let needsKey = draft.convertCrypto(mustEncrypt: true)
    return Conversion(
      edits: draft.edits, changes: draft.changes, needsKey: needsKey,
      reasonForNone: draft.changes.isEmpty ? evidence.reason : nil, onlyEncrypts: true)
  }

  /// Converts a file; `evidence` is nil unless the file has `transport: knet` already.
  private func convert(
    _ index: DocumentIndex, evidence: AlreadyKnetEvidence?
  ) throws(EditError) -> Conversion {
    var draft = KnetConversionBuilder(index, namesKnet: evidence != nil)
    draft.refuseUnreadableValues()
    let interfaces = draft.convertInterfaces()
    let linkCount = draft.convertNodes(interfaces, self)
    draft.convertTotem(linkCount: linkCount)
    let needsKey = draft.convertCrypto(mustEncrypt: mustEncrypt(index))
    draft.removeLegacySections()
    draft.convertQuorum()
    if !draft.obstacles.isEmpty { throw .notConvertible(draft.obstacles) }
    // Up to 3.1.9 the daemon reads a node with a section in it as two nodes, which share lines.
    // Their edits then overlap, and can't be applied.
    let editsOverlap = (try? draft.edits.apply(to: index.document.bytes)) == nil
    if editsOverlap {
      throw .notConvertible([
        "one line applies to several nodes or keys; check for a missing \"}\" or a misplaced "
          + "section"
      ])
    }
    return Conversion(
      edits: draft.edits, changes: draft.changes, needsKey: needsKey,
      reasonForNone: draft.changes.isEmpty ? evidence?.reason : nil)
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
  static func findsSigns(in index: DocumentIndex) -> Bool {
    if index.sections("nodelist.node").isEmpty { return true }
    let document = index.document
    return document.sections.indices.contains { section in
      let path = document.path(ofSection: section).map { document.text($0) }.joined(separator: ".")
      if isLegacy(section: path) { return true }
      return index.pairs[section].contains { line in
        isLegacy(document.lines[line], inSection: path, of: document)
      }
    }
  }

  private static func isLegacy(section path: String) -> Bool {
    if path == "totem.interface.member" { return true }
    return Catalogue.section(path)?.isLegacy == true
  }

  private static func isLegacy(_ line: Line, inSection path: String, of document: Document) -> Bool
  {
    let name = document.text(line.name)
    if path == "totem", name == "transport" { return true }
    if path == "totem", name == "crypto_cipher", document.text(line.value) == "3des" { return true }
    guard let key = Catalogue.key(name, inSection: path), !key.isWildcard else { return false }
    let isForOtherTransports = key.isUsed && !key.isUsed(by: .knet)
    return key.isLegacy || isForOtherTransports
  }
}
