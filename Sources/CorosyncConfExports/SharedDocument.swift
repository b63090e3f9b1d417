import CCorosyncConf
import CorosyncConf
import Synchronization

/// A `corosync_conf_document`: a document that several threads can read and change.
final class SharedDocument: HandleObject, Sendable {
  private struct State {
    var document: Document
    var keepsVersion: Bool
  }

  private let state: Mutex<State>

  init(_ document: Document, keepsVersion: Bool = false) {
    state = Mutex(State(document: document, keepsVersion: keepsVersion))
  }

  /// The document as it is now.
  var content: Document { state.withLock { $0.document } }

  /// Decides whether later changes leave `config_version` alone.
  func keepVersion(_ keeps: Bool) { state.withLock { $0.keepsVersion = keeps } }

  /// Names the tool or platform that later changes and checks are for.
  func setProfile(_ profile: Profile?) { state.withLock { $0.document.profile = profile } }

  /// Returns the bytes of the one value that a path names.
  func value(at path: ConfigurationPath) throws(Failure) -> [UInt8] {
    let content = content
    let found = DocumentIndex(content).values(ofKey: path)
    guard let first = found.first else { throw Failure(.noSuchKey(path), in: content) }
    guard found.count == 1 else {
      throw Failure(
        status: COROSYNC_CONF_REFUSED,
        message: "\"\(path.label)\" has \(found.count) values; choose one with a selector")
    }
    return Array(first.value)
  }

  /// Sets and removes keys, all or none; returns true if the content is different.
  @discardableResult
  func change(_ operations: [any EditOperation]) throws -> Bool {
    try state.withLock { state in
      let attempt = try Self.attempt(.edit, on: state.document) { () throws(EditError) in
        try state.document.attempt(operations, keepingVersion: state.keepsVersion)
      }
      if case .mistaken(let new) = attempt {
        throw Failure.refused(new.error.description, new.findings, in: new.document)
      }
      return try Self.store(attempt, in: &state)
    }
  }

  /// Applies all operations or none, as the commands do; returns true if the content is different.
  func apply(_ operations: [any EditOperation], forced: Set<RuleID>) throws -> Bool {
    try state.withLock { state in
      let change = CheckedChange(operations, forced: forced, keepsVersion: state.keepsVersion)
      let attempt = try Self.attempt(change.writing, on: state.document) { () throws(EditError) in
        try change.attempt(on: state.document)
      }
      if case .mistaken(let new) = attempt { throw Failure.forcible(new) }
      return try Self.store(attempt, in: &state)
    }
  }

  private static func attempt(
    _ writing: Document.WritingCommandKind, on document: Document,
    _ work: () throws(EditError) -> Document.ChangeAttempt
  ) throws(Failure) -> Document.ChangeAttempt {
    // Like the commands, this edits neither a template nor a script around a configuration.
    if let objection = document.objection(to: writing) {
      throw .refused(objection.description, SyntaxRule.findings(in: document), in: document)
    }
    do {
      return try work()
    } catch {
      throw Failure(error, in: document)
    }
  }

  private static func store(_ attempt: Document.ChangeAttempt, in state: inout State)
    throws(Failure) -> Bool
  {
    guard case .changed(let changed) = attempt else { return false }
    if FileSizeLimit.isExceeded(by: changed.bytes) { throw .tooLarge }
    state.document = changed
    return true
  }
}
