extension KnetConversionBuilder {
  /// Reports values that no corosync reads: they would be lost or misread.
  mutating func refuseUnreadableValues() {
    for problem in configuration.projection.problems where problem.source == .main {
      guard let line = document.lineIndex(at: problem.range.lowerBound) else { continue }
      let value = document.text(problem.range)
      // A bad value does not matter if the conversion replaces it or removes its key.
      if value == "3des" || isRemovedTotemKey(line) { continue }
      refuse("\(place(line)): corosync can't read the value \(quoted(value))")
    }
  }

  private func isRemovedTotemKey(_ line: Int) -> Bool {
    let path = document.path(ofSection: document.lines[line].section).map { document.text($0) }
    let key = Catalogue.key(name(ofLine: line), inSection: path.joined(separator: "."))
    return key?.retirement?.kind == .removed && path == ["totem"]
  }

  /// Sets the transport in section `totem`, and removes keys that only older releases read.
  mutating func convertTotem(linkCount: Int) {
    let sections = index.sections("totem")
    guard let totem = sections.last else {
      return refuse("there is no \"totem\" section")
    }
    convertTransport(sections, totem)
    convertVersion(totem)
    let hasLinkMode = !lines(of: "link_mode", in: sections).isEmpty
    for line in sections.flatMap({ index.pairs[$0] }) {
      switch name(ofLine: line) {
      case "rrp_mode": convert(ringMode: line, linkCount: linkCount, hasLinkMode: hasLinkMode)
      case "nodeid": remove(line: line, "node IDs belong in the nodelist")
      // These keys have conversions of their own.
      case "transport", "version", "secauth", "crypto_cipher", "crypto_hash": break
      default: removeRetired(line: line, section: "totem")
      }
    }
  }

  private func lines(of key: String, in sections: [Int]) -> [Int] {
    sections.flatMap { index.pairs[$0] }.filter { name(ofLine: $0) == key }
  }

  private mutating func convertTransport(_ sections: [Int], _ totem: Int) {
    let transportLines = lines(of: "transport", in: sections)
    for line in transportLines
    where !document[document.lines[line].value].elementsEqual(Transport.knet.rawValue.utf8) {
      set(
        line: line, to: Transport.knet.rawValue,
        "udp and udpu support only one link and no encryption")
    }
    guard transportLines.isEmpty else { return }
    note(
      "added \"transport: knet\"", at: nil,
      "the default in corosync 3, while 1.x and 2.x defaulted to udp")
    // The key goes behind `version`. Behind the last key, which may be removed, it would end up
    // below that key's comment.
    insert(
      [("transport", Transport.knet.rawValue)], inSection: totem,
      behind: lines(of: "version", in: [totem]).last)
  }

  private mutating func convertVersion(_ totem: Int) {
    guard let version = index.pair(.totemVersion) else {
      note("added \"version: 2\"", at: nil, "corosync doesn't start without it")
      return insert([("version", "2")], inSection: totem)
    }
    guard let line = document.lineIndex(at: version.range.lowerBound), value(ofLine: line) != "2"
    else { return }
    set(line: line, to: "2", "the only file format version that corosync accepts")
  }

  /// Removes a key that has no effect in current releases or with knet.
  mutating func removeRetired(line: Int, section: String) {
    guard let key = Catalogue.key(name(ofLine: line), inSection: section), !key.isWildcard else {
      return
    }
    if let retirement = key.retirement, retirement.kind == .removed {
      remove(line: line, retirement.explanation)
    } else if key.isUsed, !key.isUsed(by: .knet) {
      remove(line: line, "has no effect with knet")
    }
  }

  private mutating func convert(ringMode line: Int, linkCount: Int, hasLinkMode: Bool) {
    let mode = value(ofLine: line)
    let warning = mode == "none" ? "" : "; \(DLMState.rrpModeWarning)"
    if hasLinkMode { return remove(line: line, "replaced by \"link_mode\"\(warning)") }
    guard linkCount > 1, mode == "active" || mode == "passive" else {
      return remove(
        line: line,
        "replaced by \"link_mode\", which applies only to multiple links\(warning)")
    }
    let how =
      if mode == "active" {
        "every packet goes over all links, as before"
      } else {
        "one link carries the traffic and the others are on standby, whereas rings alternated"
      }
    rename(line: line, to: "link_mode", "the knet equivalent: \(how)\(warning)")
  }

  /// Writes the file's encryption settings as `crypto_cipher` and `crypto_hash`.
  ///
  /// With `mustEncrypt`, encryption is turned on if it is off. Returns true if traffic is encrypted
  /// or authenticated.
  mutating func convertCrypto(mustEncrypt: Bool) -> Bool {
    let sections = index.sections("totem")
    guard let totem = sections.last else { return false }
    let secauthLines = lines(of: "secauth", in: sections)
    let cipherLines = lines(of: "crypto_cipher", in: sections)
    let hashLines = lines(of: "crypto_hash", in: sections)
    let wasOn = isSecauthOn(lastLine: secauthLines.last)
    var cipher = wasOn ? "aes256" : "none"
    var hash = wasOn ? "sha256" : "none"
    if let line = cipherLines.last { cipher = value(ofLine: line) }
    if let line = hashLines.last { hash = value(ofLine: line) }

    let turnsOn = mustEncrypt && cipher == "none"
    if turnsOn {
      cipher = "aes256"
      if let line = cipherLines.last { set(line: line, to: cipher, Self.reasonToEncrypt) }
    }
    if mustEncrypt {
      for line in cipherLines.dropLast() + hashLines.dropLast() where value(ofLine: line) == "none"
      {
        remove(line: line, Self.reasonToEncrypt)
      }
    }
    if cipher == "3des", let line = cipherLines.last {
      cipher = "aes256"
      set(line: line, to: cipher, "corosync 3 has no 3des")
    }
    if cipher != "none", hash == "none" {
      hash = "sha256"
      if let line = hashLines.last { set(line: line, to: hash, "a cipher requires a hash") }
    }

    if namesKnet, !turnsOn {
      // `secauth` keeps its meaning and stays, so only a hash that the cipher needs is added.
      if hashLines.isEmpty, hash != configuration.totem.crypto.effectiveHash {
        note("added \"crypto_hash: \(hash)\"", at: nil, "a cipher requires a hash")
        insert([("crypto_hash", hash)], inSection: totem)
      }
    } else {
      // `secauth` and the defaults mean something else in corosync 3, so both keys are written.
      var added: [KeyValue] = []
      if cipherLines.isEmpty { added.append(("crypto_cipher", cipher)) }
      if hashLines.isEmpty { added.append(("crypto_hash", hash)) }
      let reason = turnsOn ? Self.reasonToEncrypt : reasonToKeep(secauth: secauthLines.last)
      replace(secauthLines, with: added, in: totem, because: reason)
    }
    return cipher != "none" || hash != "none"
  }

  private static let reasonToEncrypt = "the default build of corosync 3.2 always encrypts"

  private func reasonToKeep(secauth line: Int?) -> String {
    guard let line else { return "1.x and 2.x encrypted by default, corosync 3 does not" }
    return "what \"secauth: \(redacted(value(ofLine: line)))\" meant in 1.x and 2.x"
  }

  /// Returns true if `secauth`, written or by default, turned encryption on before the conversion.
  ///
  /// Releases before 3 encrypted unless `secauth` was exactly `off`. They can't read a file with
  /// `transport: knet`, so the keys of such a file keep the meaning that they have in corosync 3.
  private func isSecauthOn(lastLine: Int?) -> Bool {
    if namesKnet { return configuration.totem.crypto.secauth?.value == "on" }
    guard let lastLine else { return true }
    return value(ofLine: lastLine) != "off"
  }

  /// Replaces the lines of `secauth` with `keys`, which name the cipher and the hash.
  private mutating func replace(
    _ secauthLines: [Int], with keys: [KeyValue], in totem: Int, because reason: String
  ) {
    // The keys take the place of the last `secauth`; without one, they are added to the section.
    for line in secauthLines {
      remove(
        line: line, "crypto_cipher and crypto_hash mean the same in every version",
        replacingWith: line == secauthLines.last ? keys : [])
    }
    if keys.isEmpty { return }
    if secauthLines.isEmpty { insert(keys, inSection: totem) }
    note("added \(Self.text(of: keys))", at: nil, reason)
  }

  /// Returns keys for a message: `"crypto_cipher: aes256" and "crypto_hash: sha256"`.
  private static func text(of keys: [KeyValue]) -> String {
    keys.map { "\"\($0.key): \($0.value)\"" }.joined(separator: " and ")
  }

  /// Removes sections and keys of openais and corosync 1.x; comments in them stay.
  mutating func removeLegacySections() {
    let topLevel = 0
    for line in index.pairs[topLevel] { removeRetired(line: line, section: "") }
    for section in index.children[topLevel] {
      let name = document.text(document.sections[section].name)
      guard Catalogue.section(name)?.isLegacy == true else { continue }
      note(
        "removed the section \"\(name)\"", at: document.sections[section].openLine,
        Self.reasonToRemove(section: name))
      reportForeignContent(of: section)
      if hasComments(section) {
        dropSectionKeepingComments(section)
      } else {
        dropSection(section)
      }
    }
  }

  /// Records a change for each key that is removed with a section but doesn't belong in it.
  ///
  /// Inner sections are reported as faults, since a missing brace put them there.
  mutating func reportForeignContent(of section: Int) {
    let outer = document.path(ofSection: section).map { document.text($0) }
    for inner in index.children[section] {
      let name = document.text(document.sections[inner].name)
      let prefix = document.sections[inner].openLine.map { "\(place($0)): " } ?? ""
      refuse(
        "\(prefix)the section \(quoted(name)) is nested in "
          + "\(quoted(outer.last ?? "")), which is removed; check for a missing \"}\" before it")
    }
    for line in index.pairs[section]
    where Catalogue.key(name(ofLine: line), inSection: outer.joined(separator: ".")) == nil {
      note(
        "removed \(quoted(name(ofLine: line)))", at: line,
        "it is inside \(quoted(outer.last ?? "")), where corosync never reads it")
    }
  }

  private static func reasonToRemove(section: String) -> String {
    switch section {
    case "service": "services are built in since 2.0, and Pacemaker is started separately"
    case "qb": "renamed to system.qb_ipc_type in 3.0; set that if needed"
    default: "only openais and corosync 1.x read it"
    }
  }

  /// Adds a quorum provider if the file has none, and removes keys that only corosync 1.x read.
  mutating func convertQuorum() {
    let sections = index.sections("quorum")
    for line in sections.flatMap({ index.pairs[$0] })
    where Catalogue.key(name(ofLine: line), inSection: "quorum")?.isLegacy == true {
      removeRetired(line: line, section: "quorum")
    }
    // A conversion adds no provider to a file that is already for corosync 3.
    guard configuration.quorum.provider == nil, !namesKnet else { return }
    var keys: [KeyValue] = [("provider", "corosync_votequorum")]
    var reason = "without a provider every partition is considered quorate"
    if needsTwoNode {
      keys.append(("two_node", "1"))
      reason += "; two_node keeps either node quorate on its own, and requires fencing"
    }
    note("added \(Self.text(of: keys)) to quorum", at: nil, reason)
    if let section = sections.last { return insert(keys, inSection: section) }
    let lineEnd = document.lineEnd
    // Only a value that can't be written would throw, and these are constants.
    let lines = try? NewSection("quorum", keys).lines([], step: document.indentationStep, lineEnd)
    let gap = document.lines.last?.kind == .blank ? [] : lineEnd
    add(InsertionPoint(atEndOfSection: 0, of: document).insert(gap + (lines ?? [])))
  }

  /// True if the cluster has two nodes, and nothing in the file says what happens when one fails.
  ///
  /// Proxmox VE does not use `two_node`.
  private var needsTwoNode: Bool {
    guard nodeCount == 2, document.profile != .proxmox else { return false }
    return configuration.quorum.twoNode == nil && configuration.quorum.device == nil
  }
}
