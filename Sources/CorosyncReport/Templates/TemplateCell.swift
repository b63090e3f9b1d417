import CorosyncConf

/// A byte or a placeholder in the output of a template.
struct TemplateCell {
  /// Equal contents stand for equal text.
  enum Content: Hashable {
    case byte(UInt8)
    /// The value that an expression has from a point in the expansion on.
    case unknown(String, at: Int)

    var byte: UInt8? { if case .byte(let byte) = self { byte } else { nil } }
  }

  let content: Content
  let origin: Range<Int>
  let branch: Int

  /// Cells with the same number are written under the same conditions; 0 if there are none.
  let condition: Int

  // Inlined into a loop, this crashes the optimizer of Swift 6.3.
  @inline(never) var byte: UInt8? { content.byte }
  var isSpace: Bool { byte?.isSpace ?? false }
}
