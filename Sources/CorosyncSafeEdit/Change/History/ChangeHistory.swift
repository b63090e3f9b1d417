import CorosyncConf
package import CorosyncStore

/// The recorded changes of a file as the user knows them: by their numbers and by what they did.
package struct ChangeHistory {
  /// The changes that `history` lists, the newest first.
  package let changes: [ChangesOfOneCommand]

  /// The number of entries with each number; several nodes can have begun a change with the same.
  private let counts: [Int: Int]
  let journal: Journal

  package init(of store: ConfigurationStore) throws(StoreError) {
    let entries = try store.entries()
    journal = store.journal
    changes = ChangesOfOneCommand.history(of: entries, in: journal)
    counts = Dictionary(grouping: entries, by: \.id.number).mapValues(\.count)
  }

  /// Returns the shortest name of a change: its number, or its full id if that is ambiguous.
  package func name(of change: ChangesOfOneCommand) -> String {
    let id = change.first.id
    return counts[id.number] == 1 ? "\(id.number)" : "\(id)"
  }

  /// Returns the change to which an entry belongs; nil if it is not in the history.
  package func change(with id: EntryID) -> ChangesOfOneCommand? {
    changes.first { change in change.entries.contains { $0.id == id } }
  }

  /// Returns what `edit`, `apply` or `restore` has changed in a few words, such as `move link 0`.
  ///
  /// Nil for other commands, which say it themselves, and if the records don't show it.
  package func summary(of change: ChangesOfOneCommand) -> String? {
    // A rollback is recorded with the command that it undoes.
    guard change.first.change.undoes == nil, change.bringsWholeFile else { return nil }
    if let undone = undone(by: change) {
      return "undo \(name(of: undone.change))\(undone.includesLater ? " and later" : "")"
    }
    guard let (old, new) = change.contents(in: journal) else { return nil }
    return ChangeSummary(from: Configuration(old), to: Configuration(new)).text
  }
}

extension ConfigurationStore {
  /// Returns the name under which `history` lists an entry; its id if the history can't be read.
  package func name(ofChange id: EntryID) -> String {
    guard let history = try? ChangeHistory(of: self), let change = history.change(with: id) else {
      return "\(id)"
    }
    return history.name(of: change)
  }
}

extension ChangesOfOneCommand {
  /// The word after the name of this program; nil for the changes of other programs.
  private var verb: Substring? {
    let words = command.split(separator: " ", maxSplits: 2)
    return words.first == "corosync-edit" ? words.dropFirst().first : nil
  }

  var isRestore: Bool { verb == "restore" }
  fileprivate var bringsWholeFile: Bool { isRestore || verb == "edit" || verb == "apply" }

  /// Returns the contents before and after the change; nil if their records can't be read.
  func contents(in journal: Journal) -> (old: Document, new: Document)? {
    guard let old = try? journal.oldBytes(of: first.id),
      let new = try? journal.newBytes(of: (last ?? first).id)
    else { return nil }
    return (Document(old), Document(new))
  }
}
