public import CorosyncConf
public import CorosyncStore

/// A change of a file that the user asks for.
///
/// It becomes a ``PreparedEdit``, and ends with an ``EditOutcome``.
public struct EditRequest: Sendable {
  /// The source of the new content.
  public enum Content: Sendable {
    /// Operations that are applied to the current file when the change is made.
    case operations([any EditOperation])
    /// A complete content; `base` is the content from which it was made, nil if unknown.
    case candidate([UInt8], base: [UInt8]?)
    /// The file of another node, which is copied without changes, including its `config_version`.
    case copy([UInt8])
    /// The content of the file before an earlier change.
    case restore(EntryID)
  }

  /// The source of the new content.
  public let content: Content

  /// The meaning of the `config_version` in a complete content.
  package enum ConfigVersionTreatment: Sendable {
    /// The version is a part of the content: a higher one is a change.
    case content
    /// The version tells if the content is older than the file, but is no change by itself.
    case age
    /// The version means nothing, and the content replaces all changes that others have made.
    case ignored
  }

  /// The meaning of the `config_version` in the content of ``Content/candidate(_:base:)``.
  package var versionRole = ConfigVersionTreatment.content

  /// What the caller does itself around the change.
  package var work = WorkOfCaller()

  /// True if the operations undo an earlier change.
  package var undoesChange = false

  /// The offline nodes for whose host names the members were seen to use different addresses.
  var disputedNodes: Set<NodeID> = []

  /// The move of a link, if that is all that the request asks for; otherwise nil.
  package var move: MoveLink? {
    if case .operations(let operations) = content { MoveLink(operations) } else { nil }
  }

  /// True if the user supplies or restores a file, and does not only name what to change in it.
  var isOfWholeFile: Bool { if case .operations = content { false } else { true } }

  /// True if the user sets keys by their path.
  var setsKeysByPath: Bool {
    if case .operations(let operations) = content { operations.setsKeysByPath } else { false }
  }

  /// True if the user sets `config_version`.
  var setsVersion: Bool {
    guard case .operations(let operations) = content else { return false }
    return operations.contains { ($0 as? SetKey)?.path == .configVersion }
  }

  /// The command line, for the journal.
  public let command: String

  /// The numeric id of the user, for the journal.
  public let user: UInt32
  /// The login name of the user, for the journal; nil if unknown.
  public let login: String?

  /// Creates a change with the command and the user that the journal records.
  public init(_ content: Content, command: String, user: UInt32, login: String? = nil) {
    self.content = content
    self.command = command
    self.user = user
    self.login = login
  }

  /// Creates a change to a file that is the source of truth, as `apply --owned` does.
  ///
  /// The file replaces the changes that others have made, and its `config_version` is ignored. So
  /// repeating the request changes nothing.
  public init(owned bytes: [UInt8], command: String, user: UInt32, login: String? = nil) {
    self.init(.candidate(bytes, base: nil), command: command, user: user, login: login)
    versionRole = .ignored
  }

  /// Returns a request for another content, by the same user with the same command.
  func with(_ content: Content) -> EditRequest {
    var request = EditRequest(content, command: command, user: user, login: login)
    request.disputedNodes = disputedNodes
    request.undoesChange = undoesChange
    return request
  }

  /// The checks that don't apply to the content of this request, or to the steps that lead to it.
  var waivedChecks: Set<CheckName> {
    if case .copy = content { return CheckName.preventive }
    return isRestoring ? CheckName.waivedForRestore : []
  }

  /// True if the request brings back settings that the cluster has had.
  var isRestoring: Bool { if case .restore = content { true } else { undoesChange } }

  /// Returns the content that the request makes of a document; nil if its operations fail.
  func bytes(over document: Document, _ journal: Journal) throws(StoreError) -> [UInt8]? {
    switch content {
    case .operations(let operations): (try? document.applying(operations))?.bytes
    case .candidate(let bytes, _), .copy(let bytes): bytes
    case .restore(let id): try journal.oldBytes(of: id)
    }
  }
}
