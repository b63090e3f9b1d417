public import SystemPackage

/// One change of a configuration file, as the journal records it.
public struct JournalEntry: Hashable, Sendable {
  /// The version of the text format that this code reads and writes.
  static let formatVersion = 1

  /// The name of the entry, which includes the time at which it was made.
  public var id: EntryID

  /// The file that is changed, without symbolic links.
  public var file: FilePath

  /// The progress of the change.
  public var stage: Stage

  /// The description of the change.
  public var change: Change

  /// The program that made the entry or changed it last.
  public var process: ProcessFacts

  /// The name of the temporary file beside the live one.
  package var temporaryName: FilePath.Component

  /// The reason for the stage, for users.
  public var note: String?

  /// The deadline by which the change must be confirmed, or else it is rolled back.
  ///
  /// Nil if no confirmation is needed.
  public var deadline: UTCTime?

  /// The harm that a rollback would do now, one clause each; nil unless the rollback is held.
  ///
  /// For as long as it is held, the node's guard keeps moving the ``deadline``.
  package internal(set) var holdReasons: [String]?

  /// True if this node's guard kept the change without being told that all nodes keep it.
  package internal(set) var isClosedAlone = false

  /// The ``note`` that stands for ``isClosedAlone`` in the entries of earlier releases.
  static let noteOfClosingAlone = "completed by the guard of this node"

  /// The ``Checksum`` of each content.
  var checksums: [RecordedContent: String] = [:]

  /// True if the outcome of the change is still unknown.
  public var isOpen: Bool { !stage.isFinal }

  /// True if a cluster had to load the new content.
  package var concernsCluster: Bool { change.members != nil }

  /// True if all nodes make the change together, each with its own file.
  public var isOfAllNodes: Bool { change.rollbackVersion != nil }

  /// Finds out which content of the entry is equal to `bytes`; nil if none is.
  ///
  /// This works even if the file of a content is lost and only its checksum is left.
  func content(equalTo bytes: [UInt8]) -> RecordedContent? {
    let checksum = Checksum(bytes).text
    return [RecordedContent.new, .old, .rollback].first { checksums[$0] == checksum }
  }
}

/// The content of the entry's file: `key: value` lines in a fixed order, without missing values.
extension JournalEntry {
  var text: [UInt8] {
    var text = KeyValueText()
    text.append("corosync-edit-entry", String(Self.formatVersion).utf8)
    text.append("id", id.description.utf8)
    text.append("time", id.time.description.utf8)
    text.append("stage", stage.rawValue.utf8)
    text.append("file", file.bytes)
    text.append("temporary", temporaryName.bytes)
    text.append("old-version", change.oldVersion?.utf8)
    text.append("new-version", change.newVersion?.utf8)
    text.append("way-back-version", change.rollbackVersion?.utf8)
    text.append("command", change.command.utf8)
    text.append("user", String(change.user).utf8)
    text.append("login", change.login?.utf8)
    text.append("undoes", change.undoes?.description.utf8)
    text.append("job", change.job?.utf8)
    change.step?.append(to: &text)
    text.append("members", change.members?.map { String($0) }.joined(separator: " ").utf8)
    text.append("deadline", deadline?.description.utf8)
    text.append("held", holdReasons?.joined(separator: "\n").utf8)
    if isClosedAlone { text.append("closed-alone", "yes".utf8) }
    process.append(to: &text)
    for content in RecordedContent.allCases {
      text.append("sha256-\(content.rawValue)", checksums[content]?.utf8)
    }
    text.append("note", note?.utf8)
    return text.bytes
  }

  /// Parses the content of an entry's file.
  ///
  /// Unknown keys are ignored; other format versions are refused.
  init(text bytes: [UInt8]) throws(EntryDamage) {
    guard let text = KeyValueText(bytes) else { throw .brokenLine }
    let version = try text.required("corosync-edit-entry") { $0 }
    guard version == String(Self.formatVersion) else { throw .unknownFormat(version) }
    let id = try text.required("id") { EntryID($0) }
    let file = try text.requiredPath("file")
    // The temporary name is computed and not read from the record. Otherwise a record could name
    // any file, and that file would be removed as a leftover.
    guard let temporary = try? id.temporaryName(for: file) else { throw .badValue(key: "file") }
    self.init(
      id: id, file: file,
      stage: try text.required("stage") { Stage(rawValue: $0) },
      change: try Change(text: text),
      process: try ProcessFacts(text),
      temporaryName: temporary, note: text.text("note"))
    deadline = try text.optional("deadline") { UTCTime($0) }
    holdReasons = text.text("held")?.split(separator: "\n").map(String.init)
    isClosedAlone = text.text("closed-alone") == "yes" || note == Self.noteOfClosingAlone
    for content in RecordedContent.allCases {
      checksums[content] = text.text("sha256-\(content.rawValue)")
    }
  }
}

extension Change {
  fileprivate init(text: KeyValueText) throws(EntryDamage) {
    self.init(
      command: try text.required("command") { $0 },
      oldVersion: text.text("old-version"),
      newVersion: text.text("new-version"),
      rollbackVersion: text.text("way-back-version"),
      user: try text.required("user") { UInt32($0) },
      login: text.text("login"),
      undoes: try text.optional("undoes") { EntryID($0) },
      members: try text.optional("members") { text in
        let words = text.split(separator: " ")
        let ids = words.compactMap { UInt32($0) }
        let areAllNumbers = ids.count == words.count
        return areAllNumbers ? ids : nil
      })
    job = text.text("job")
    step = try Step(text)
  }
}

/// The description of a change in the journal: its command, user and versions.
///
/// The store does not read configurations, and keeps these texts as they are.
public struct Change: Hashable, Sendable {
  /// The command that makes the change, as it is typed in a shell.
  public var command: String

  /// The `config_version` of the old content; nil if it has none.
  public var oldVersion: String?

  /// The `config_version` of the new content; nil if it has none.
  public var newVersion: String?

  /// The `config_version` that the old content gets if the change is rolled back.
  ///
  /// Nil for a change of this node alone, because its rollback file is created on demand.
  ///
  /// All nodes that make a change together record the same contents and versions.
  public var rollbackVersion: String?

  /// The numeric id of the user who makes the change.
  public var user: UInt32

  /// The login name of this user, from before `sudo` if that was used.
  public var login: String?

  /// The entry whose change this one rolls back; nil for other changes.
  public var undoes: EntryID?

  /// The ids of the cluster's members when the change was made, in ascending order.
  ///
  /// Nil if no daemon had to load the change.
  public var members: [UInt32]?

  /// The id of the job to which the change belongs; nil for none.
  package var job: String?

  /// The place of the change in a series; nil for other changes, and in entries of earlier releases.
  package var step: Step?

  /// Returns this change as a part of a job and of a series, or of none.
  package func inJob(_ job: String?, step: Step? = nil) -> Change {
    var change = self
    change.job = job
    change.step = step
    return change
  }

  /// Creates the description of a change.
  public init(
    command: String, oldVersion: String? = nil, newVersion: String? = nil,
    rollbackVersion: String? = nil, user: UInt32,
    login: String? = nil, undoes: EntryID? = nil, members: [UInt32]? = nil
  ) {
    self.command = command
    self.oldVersion = oldVersion
    self.newVersion = newVersion
    self.rollbackVersion = rollbackVersion
    self.user = user
    self.login = login
    self.undoes = undoes
    self.members = members
  }
}

/// The progress of a change.
///
/// The raw value is the word in the journal. An entry is open until it reaches a final stage.
public enum Stage: String, Hashable, Sendable, CaseIterable {
  /// All contents of a change of all nodes are on disk, but the live file must not change yet.
  ///
  /// Other nodes may not have the contents.
  case staged

  /// Everything that is needed to roll the change back is on disk; the live file has the old or the
  /// new content.
  case prepared
  /// The new content is in place.
  case written
  /// The daemon was asked to load the new content.
  case reloaded

  /// Another member has reported the new `config_version`.
  ///
  /// That member has loaded either a file that it shares with this node, or its own file with the
  /// same `config_version`.
  case followed

  /// A user has confirmed a change of all nodes; some nodes may not know that yet.
  case confirmed
  /// This node knows that a change of all nodes stays; some other nodes may not know that yet.
  case stands
  /// Final: the whole cluster runs the new content.
  case verified
  /// Final: the new content is in place, and no daemon had to load it.
  case completed
  /// Final: the old content is back in place.
  case rolledBack = "rolled-back"
  /// Final: the new content was never in place, or somebody else's change replaced it.
  case abandoned
  /// Final: the new content could not be put in place.
  case failed

  /// True if nothing is left to do for the change.
  public var isFinal: Bool {
    switch self {
    case .staged, .prepared, .written, .reloaded, .followed, .confirmed, .stands: false
    case .verified, .completed, .rolledBack, .abandoned, .failed: true
    }
  }
}

/// A content that is recorded with a change; the raw value is the name of its file.
public enum RecordedContent: String, Hashable, Sendable, CaseIterable {
  /// The content before the change.
  case old = "old.conf"
  /// The content after the change.
  case new = "new.conf"
  /// The rollback file of a change of all nodes: the old content, with a higher `config_version`
  /// than the new content.
  case rollback = "back.conf"
}
