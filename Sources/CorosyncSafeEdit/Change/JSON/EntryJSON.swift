package import CorosyncConf
package import CorosyncStore
import SystemPackage

extension JSONObject {
  /// Creates the JSON of an entry of the journal.
  package init(_ entry: JournalEntry) {
    let change = entry.change
    self = [
      "id": entry.id.description, "time": entry.id.time.description, "file": entry.file.string,
      "stage": entry.stage.rawValue, "oldVersion": change.oldVersion.flatMap { UInt64($0) },
      "newVersion": change.newVersion.flatMap { UInt64($0) }, "command": change.command,
      "user": change.user, "login": change.login, "undoes": change.undoes?.description,
      "note": entry.note, "job": change.job,
    ]
  }
}
