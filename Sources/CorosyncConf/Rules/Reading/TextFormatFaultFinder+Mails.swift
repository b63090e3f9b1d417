extension TextFormatFaultFinder {
  /// Finds the codes of a mail's source: Base64, and quoted-printable with its soft line breaks.
  static func mailCoding(_ document: Document) -> Diagnostic? {
    let lines = document.lines.map { document[$0.content] }
    return base64(lines) ?? quotedPrintable(lines, of: document)
  }

  private static func base64(_ lines: [ArraySlice<UInt8>]) -> Diagnostic? {
    func isBase64(_ byte: UInt8) -> Bool { byte.isAlphanumeric || "+/=".utf8.contains(byte) }
    guard let first = lines.first, first.count >= 60, lines.joined().allSatisfy(isBase64) else {
      return nil
    }
    return finding(
      .format, at: first.indices,
      "the file is Base64-encoded, like a mail attachment; decode it: base64 -d")
  }

  private static func quotedPrintable(
    _ lines: [ArraySlice<UInt8>], of document: Document
  ) -> Diagnostic? {
    let equalsSign = UInt8(ascii: "=")
    // Soft line breaks (`=` at the end) are not enough: a mail also has codes such as `=20`.
    guard let edits = decodingQuotedPrintable(document.bytes),
      edits.contains(where: { !$0.replacement.isEmpty })
    else { return nil }
    let wrappedLines = lines.filter { $0.last == equalsSign }
    let codedLines = lines.filter { $0.contains(equalsSign) }
    let secrets = Secrets(in: document)
    // An encryption key can end with an equals sign too, and must never be joined with the next
    // line.
    let mayJoinKey = wrappedLines.contains { secrets.start(inLine: $0.indices) != nil }
    let areMostLinesCoded = codedLines.count * 2 > lines.count
    if mayJoinKey, !areMostLinesCoded { return nil }
    let isInDoubt = mayJoinKey || wrappedLines.isEmpty
    if isInDoubt, !document.becomesReadable(with: edits) { return nil }
    guard let line = wrappedLines.first ?? codedLines.first else { return nil }
    return finding(
      .format, at: line.indices,
      "the file is encoded as quoted-printable, like a raw mail; save the text that the mail "
        + "client shows",
      "decode it", edits)
  }

  /// Returns the edits that decode quoted-printable; nil if an equals sign starts no code.
  private static func decodingQuotedPrintable(_ bytes: [UInt8]) -> [SourceEdit]? {
    var edits: [SourceEdit] = []
    for place in bytes.places(of: [UInt8(ascii: "=")]) {
      let start = place.lowerBound
      let code = bytes[place.upperBound...].prefix(2)
      if code.first == .lineFeed || code.isEmpty {
        edits.append(.remove(start..<min(start + 2, bytes.count)))
      } else if code.elementsEqual([.carriageReturn, .lineFeed]) {
        edits.append(.remove(start..<start + 3))
      } else if code.count == 2, code.allSatisfy(\.isAlphanumeric),
        let byte = UInt8(String(decoding: code, as: UTF8.self), radix: 16)
      {
        edits.append(SourceEdit(range: start..<start + 3, replacement: [byte]))
      } else {
        return nil
      }
    }
    return edits
  }
}
