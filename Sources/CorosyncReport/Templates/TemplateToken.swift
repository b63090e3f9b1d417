/// A piece of a template, in terms that all template languages share.
struct TemplateToken {
  enum Kind: Equatable {
    /// Text that is written as it is.
    case text
    /// A tag that writes a text that is not known.
    case placeholder
    /// A tag that writes nothing, such as a comment or an assignment.
    case silent
    /// A newline that the tag at the token's range removes.
    case trimmedNewline
    /// A tag by which the blocks of this template become parts of another one.
    case inherits
    case open(BlockKind)
    /// Starts another branch of the open block; `isLast` is true for `else`.
    case branch(isLast: Bool)
    /// Ends the open block; `name` is the word that must have opened it, if the language tells.
    case close(name: String? = nil)
  }

  enum BlockKind: Equatable {
    /// A condition: the body may be written or not.
    case optional
    /// The body may be written any number of times.
    case loop
    /// A `case`: the text before the first branch is never written.
    case choice
    /// The body is written once.
    case plain
    /// The body is written elsewhere or in another form, as that of a macro.
    case captured
  }

  let kind: Kind
  var range: Range<Int>

  /// The first word of a tag that opens a block.
  var name = ""

  /// The code of the tag; if it makes several tokens, only one of them has it.
  var code = TemplateCode()
}

/// The reason why a template can't be checked.
struct TemplateError: Error {
  let range: Range<Int>
  let message: String
}
