import SystemPackage

extension Journal {
  /// Reports an event of a change.
  func log(_ event: String, about entry: JournalEntry) {
    log("change \(entry.id) (\(entry.change.command)): \(event)")
  }

  /// Reports that the file has got one of the contents of a change.
  func logWrite(of content: RecordedContent, about entry: JournalEntry) {
    let change = entry.change
    let version =
      switch content {
      case .old: change.oldVersion
      case .new: change.newVersion
      case .rollback: change.rollbackVersion
      }
    let isUndo = change.undoes != nil || change.step?.isUndone == true
    let verb = content == .new && !isUndo ? "wrote" : "rolled back"
    log("\(verb) \(entry.file)\(version.map { ", config_version \($0)" } ?? "")", about: entry)
  }
}
