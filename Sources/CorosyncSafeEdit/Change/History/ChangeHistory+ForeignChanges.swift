import CorosyncConf
import CorosyncStore

/// A change of the file that the journal does not have, such as an edit by hand.
package struct ForeignChange {
  package let oldVersion: UInt64?
  package let newVersion: UInt64?

  /// What was changed, in a few words; nil if only the layout was.
  package let summary: String?
}

extension ChangeHistory {
  /// Returns what something else has changed after one of the ``changes``, and before the next one.
  ///
  /// `file` is the present content, which follows the newest change. Returns nil if nothing was
  /// changed, or if the records can't be read.
  package func foreignChange(afterChangeAt index: Int, file: [UInt8]?) -> ForeignChange? {
    let change = changes[index]
    let next = index == 0 ? nil : changes[index - 1].first
    // A rollback begins with the content that it undoes, and an open change may have either.
    if next?.change.undoes != nil || change.entries.contains(where: \.isOpen) { return nil }
    do {
      let left = try change.last.map { try journal.newBytes(of: $0.id) }
      let old = Document(try left ?? journal.oldBytes(of: change.first.id))
      guard let found = try next.map({ try journal.oldBytes(of: $0.id) }) ?? file else {
        return nil
      }
      let new = Document(found)
      guard old.unversionedBytes != new.unversionedBytes else { return nil }
      let (before, after) = (Configuration(old), Configuration(new))
      let rollback = left == nil ? change.first.change.rollbackVersion.flatMap { UInt64($0) } : nil
      return ForeignChange(
        oldVersion: rollback ?? before.configVersion, newVersion: after.configVersion,
        summary: ChangeSummary(from: before, to: after).text)
    } catch {
      return nil
    }
  }
}
