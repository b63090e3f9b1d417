/// Merges the changes between two copies of a file into a third copy, which others have changed
/// meanwhile.
///
/// Keys are compared by their meaning. All other bytes of the file stay as they are, and new
/// comments are carried over. If both sides changed the same key differently, the merge fails with
/// both values, unless a side was chosen.
public struct MergeChanges: EditOperation {
  /// The side that wins if both changed a key or section differently.
  public enum Side: Sendable, Hashable {
    /// The file that others changed.
    case theirs
    /// The changes of ``MergeChanges/mine``.
    case mine
  }

  /// The file before both changes.
  public let base: Document

  /// The changed copy of ``base`` whose changes are merged.
  public let mine: Document

  /// The chosen sides, by the path of the conflict.
  public var choices: [ConfigurationPath: Side]

  /// Creates a merge of the changes from `base` to `mine`.
  public init(from base: Document, to mine: Document, choices: [ConfigurationPath: Side] = [:]) {
    self.base = base
    self.mine = mine
    self.choices = choices
  }

  /// Returns the edits that merge the changes.
  ///
  /// Throws ``EditError/conflicts(_:)`` if both sides changed a key or section differently and no
  /// side was chosen, and ``EditError/notMergeable(_:)`` if corosync can't read one of the files or
  /// the result.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    SourceEdit.difference(
      from: index.document.bytes, to: try merged(with: index.document))
  }

  private func merged(with document: Document) throws(EditError) -> [UInt8] {
    if document.bytes == base.bytes { return mine.bytes }
    if mine.bytes == base.bytes { return document.bytes }
    for (document, name) in [(base, "the previous file"), (document, "the file"), (mine, "yours")]
    where !document.isWellFormed {
      throw .notMergeable("\(name) has lines that corosync can't parse")
    }
    let base = DocumentIndexForMerge(self.base)
    let mine = DocumentIndexForMerge(self.mine)
    let theirs = DocumentIndexForMerge(document)
    let plan = MergePlan(base: base, theirs: theirs, mine: mine, choices: choices)
    guard plan.conflicts.isEmpty else { throw .conflicts(plan.conflicts) }
    let comments = CommentsToMerge(base: base, theirs: theirs, mine: mine, without: plan.settled)
    let writer = MergeWriter(plan: plan, comments: comments, mine: mine)
    let result: Document
    do {
      let reduced = try document.edited(writer.reductions(of: theirs))
      result = try reduced.edited(writer.additions(to: DocumentIndexForMerge(reduced)))
    } catch {
      throw .notMergeable("\(error)")
    }
    // The result must have exactly the planned values; otherwise nothing is changed.
    guard result.isWellFormed, DocumentIndexForMerge(result).keys.mapValues(\.value) == plan.values
    else {
      throw .notMergeable("corosync would not read the result as intended")
    }
    return result.bytes
  }
}
