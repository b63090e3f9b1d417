import CorosyncConf
package import CorosyncStore

/// A recorded change that the user wants to undo.
package struct ChangeToRestore {
  private let change: ChangesOfOneCommand
  private let store: ConfigurationStore

  /// The change as messages name it.
  private let name: String

  package init(_ change: ChangesOfOneCommand, named name: String, in store: ConfigurationStore) {
    self.change = change
    self.name = name
    self.store = store
  }

  /// Finds the change to which an entry belongs; returns nil if the journal has no such entry.
  init?(_ id: EntryID, in store: ConfigurationStore) throws(StoreError) {
    guard let entry = try store.journal.list().entries.first(where: { $0.id == id }) else {
      return nil
    }
    let whole = try ChangesOfOneCommand.all(in: store).first { $0.first.id == id }
    self.init(whole ?? ChangesOfOneCommand(entry), named: store.name(ofChange: id), in: store)
  }

  /// Throws if the former content would not undo the change, or would not work any more.
  ///
  /// With `keepingLaterChanges`, only this change is undone.
  package func refuseIfImpossible(keepingLaterChanges: Bool) throws(SafeEditError) {
    if let objection = try rethrowing(objection(keepingLaterChanges: keepingLaterChanges)) {
      throw .objected([objection])
    }
  }

  private func objection(keepingLaterChanges: Bool) throws(StoreError) -> Objection? {
    guard store.isAbout(change.first) else {
      return Objection(
        message: "change \(change.first.id) belongs to \"\(change.first.file)\", not to this file")
    }
    if change.lacksFirstStep {
      return Objection(
        message:
          "the first step of \"\(escaped(change.command))\" is not in the history of this node",
        advice: "restore it on the node where it was started")
    }
    if let node = try SeparatedNode(by: change, in: store) {
      return node.objection(isForcible: false)
    }
    if change.renewsKey(in: store.journal) {
      return Objection(
        message: "change \(name) renewed the key, and the old key is gone",
        advice: "to list the changes: \(here: "corosync-edit history")")
    }
    if keepingLaterChanges { return nil }
    return try SeparatedNode.first(after: change, in: store)?.objection(isForcible: false)
  }
}

extension EditRequest {
  /// Throws if the request restores the file from before a change, and that is impossible.
  func refuseImpossibleRestore(in store: ConfigurationStore) throws(SafeEditError) {
    guard case .restore(let id) = content else { return }
    try rethrowing(ChangeToRestore(id, in: store))?.refuseIfImpossible(keepingLaterChanges: false)
  }
}
