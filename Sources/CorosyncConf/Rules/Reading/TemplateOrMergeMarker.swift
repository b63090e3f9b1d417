/// A file that is no configuration yet: a template, or the result of an unfinished merge.
struct TemplateOrMergeMarker {
  enum Kind: String, CaseIterable {
    case template
    case merge = "unfinished-merge"

    var id: RuleID { RuleID(rawValue: rawValue) }
  }

  let kind: Kind

  /// The range of the template tag, placeholder or merge marker.
  let range: Range<Int>

  /// Finds the first merge marker, or else the first template tag outside of comments; nil if there
  /// is neither.
  ///
  /// A file made from a template can still have marks in comments that were copied with it.
  init?(_ document: Document) {
    var template: Range<Int>?
    for line in document.lines where !line.isBlankOrComment {
      let text = document[line.content].drop(while: \.isBlank)
      if Self.isMergeMarker(text) {
        kind = .merge
        range = text.indices
        return
      }
      template = template ?? Self.tag(in: text) ?? Self.placeholder(in: text)
    }
    guard let template else { return nil }
    kind = .template
    range = template
  }

  /// Returns true if a line separates two versions of a merged file: the same character seven
  /// times, usually followed by a label.
  private static func isMergeMarker(_ line: ArraySlice<UInt8>) -> Bool {
    guard let sign = line.first, line.starts(with: repeatElement(sign, count: 7)) else {
      return false
    }
    let label = line.dropFirst(7)
    if sign == UInt8(ascii: "=") { return label.isEmpty }
    guard "<>|".utf8.contains(sign) else { return false }
    return label.isEmpty || label.first == .space
  }

  /// The opening and closing marks of template tags, as in ERB, Jinja, Terraform and Ruby.
  private static let tags = [
    ("<%", "%>"), ("{{", "}}"), ("{%", "%}"), ("{#", "#}"), ("${", "}"), ("%{", "}"), ("#{", "}"),
  ].map { open, close in (open: Array(open.utf8), close: Array(close.utf8)) }

  private static func tag(in line: ArraySlice<UInt8>) -> Range<Int>? {
    // Commands of the heuristics may have variables of a shell.
    if line.starts(with: "exec_".utf8) { return nil }
    var candidates = tags
    for start in line.indices where "<{$%#".utf8.contains(line[start]) {
      guard let index = candidates.firstIndex(where: { line[start...].starts(with: $0.open) })
      else { continue }
      let tag = candidates[index]
      if let close = line[(start + tag.open.count)...].firstRange(of: tag.close) {
        return start..<close.upperBound
      }
      // A later mark of this kind has no end either.
      candidates.remove(at: index)
    }
    return nil
  }

  /// Returns the range of a placeholder that a script or a person has to replace; nil for a real
  /// value.
  private static func placeholder(in line: ArraySlice<UInt8>) -> Range<Int>? {
    guard let colon = line.firstIndex(of: .colon),
      !Secrets.hides(String(decoding: line[..<colon], as: UTF8.self))
    else { return nil }
    let rest = line[(colon + 1)...].drop(while: \.isBlank)
    guard let first = rest.first, let end = rest.lastIndex(where: { !$0.isBlank }),
      end > rest.startIndex
    else { return nil }
    let value = rest[...end]
    let isMarked = value.count > 2 && signs.contains { $0.first == first && $0.last == rest[end] }
    let isVariable =
      first == UInt8(ascii: "$") && value.dropFirst().allSatisfy(LineStatementSplitter.isLetter)
    return isMarked || isVariable ? value.indices : nil
  }

  /// The first and last characters of placeholders.
  private static let signs = ["{}", "<>", "@@", "%%"].map { Array($0.utf8) }
}
