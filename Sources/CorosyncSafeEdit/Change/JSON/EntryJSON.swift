package import CorosyncStore
import SystemPackage

/// An entry of the journal as JSON.
package struct EntryJSON: Encodable {
  package let id: String
  package let time: String
  package let file: String
  package let stage: String
  package let oldVersion: UInt64?
  package let newVersion: UInt64?
  package let command: String
  package let user: UInt32
  package let login: String?
  package let undoes: String?
  package let note: String?
  package let job: String?

  package init(_ entry: JournalEntry) {
    id = entry.id.description
    time = entry.id.time.description
    file = entry.file.string
    stage = entry.stage.rawValue
    oldVersion = entry.change.oldVersion.flatMap { UInt64($0) }
    newVersion = entry.change.newVersion.flatMap { UInt64($0) }
    command = entry.change.command
    user = entry.change.user
    login = entry.change.login
    undoes = entry.change.undoes?.description
    note = entry.note
    job = entry.change.job
  }
}
