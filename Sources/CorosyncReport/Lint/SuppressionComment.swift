import CorosyncConf

/// A comment that suppresses findings about the next line: `# corosync-edit: ignore RULE reason`.
struct SuppressionComment: Sendable, Hashable {
  struct SuppressedRule: Sendable, Hashable {
    let rule: RuleID
    let range: Range<Int>
    var isUsed = false
  }

  /// The highest number of rules in a comment; further ones are ignored.
  private static let targetLimit = 32

  /// The comment, without the blanks around it.
  let range: Range<Int>

  /// The whole line of the comment.
  let lineRange: Range<Int>

  /// The rules in the order of the comment; empty if the comment can't be understood.
  var targets: [SuppressedRule] = []

  /// True if a text follows the rules.
  private(set) var hasReason = false

  /// Reads a comment; nil for a comment that is not meant for this program.
  init?(_ line: Line, in document: Document) {
    guard line.kind == .comment, document.bytes.firstIndex(of: .colon, in: line.range) != nil else {
      return nil
    }
    let comment = document[line.content].drop(while: \.isBlank)
    let text = comment.dropFirst().drop(while: \.isBlank)
    let name = text.prefix { !$0.isBlank }
    guard comment.first == .numberSign, name.last == .colon,
      String(decoding: name, as: UTF8.self).lowercased() == "corosync-edit:"
    else { return nil }
    lineRange = line.range
    range = comment.startIndex..<line.contentEnd
    let words = text[name.endIndex...].split(whereSeparator: \.isBlank)
    guard let verb = words.first, verb.equals("ignore") else { return }
    // The rules are separated by commas, and the text behind the last one is the reason.
    for word in words.dropFirst() {
      targets += word.split(separator: UInt8(ascii: ",")).prefix(Self.targetLimit).map {
        SuppressedRule(
          rule: RuleID(rawValue: String(decoding: $0, as: UTF8.self)), range: $0.indices)
      }
      if word.last != UInt8(ascii: ",") || targets.count >= Self.targetLimit { break }
    }
    if let lastRule = targets.last, let lastWord = words.last {
      hasReason = lastRule.range.upperBound < lastWord.endIndex
    }
  }
}
