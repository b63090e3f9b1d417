import CorosyncStore
import FoundationEssentials

/// Records a change with all its contents, which every node does before any file is changed.
struct StageChange: NodeRequest {
  let entry: String
  let bytes: Data
  let rollbackVersion: UInt64
  let command: String
  let user: UInt32
  let login: String?
  let forced: [String]

  /// The time limit for the cluster to load the new content, in seconds.
  let verificationSeconds: Int

  /// The nodeid of the node that started the change.
  let starter: UInt32

  let members: [UInt32]

  /// True if the user has to confirm the change after it is verified.
  let needsConfirmation: Bool

  /// The series to which the change belongs; nil if it is a single change.
  var series: SeriesRecordMessage?

  /// The id of the job to which the change belongs; nil for none.
  var job: String?

  /// The place of the change in its series; nil for a single change.
  var step: Change.Step?

  /// The addresses that a rollback keeps in place of host names, by these names; nil for none.
  var pinnedNames: [String: String]?

  var awaited: AwaitedReply { .writeOfFile }
}

/// A series of changes as a node sends it to the others, which all record it until it ends.
struct SeriesRecordMessage: Codable, Hashable, Sendable {
  let id: String

  /// The content of the record.
  let record: Data

  init(_ series: ChangeSeries) {
    id = "\(series.id)"
    record = Data(series.text)
  }
}
