import CCorosyncConf
import CorosyncConf
import Synchronization

/// A `corosync_conf_document`: a document that several threads can read and change.
final class SharedDocument: HandleObject, Sendable {
  private let document: Mutex<Document>

  init(_ document: Document) { self.document = Mutex(document) }

  /// The document as it is now.
  var content: Document { document.withLock { $0 } }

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

  /// Applies all operations or none; returns true if the content is different.
  @discardableResult
  func change(_ operations: [any EditOperation]) throws -> Bool {
    try document.withLock { document in
      // Like the commands, this edits neither a template nor a script around a configuration.
      if let objection = document.objection(to: .edit) {
        throw Failure.refused(
          objection.description, SyntaxRule.findings(in: document), in: document)
      }
      let attempt: Document.ChangeAttempt
      do throws(EditError) {
        attempt = try document.attempt(operations)
      } catch {
        throw Failure(error, in: document)
      }
      switch attempt {
      case .unchanged: return false
      case .mistaken(let new):
        throw Failure.refused(new.error.description, new.findings, in: new.document)
      case .changed(let changed):
        if FileSizeLimit.isExceeded(by: changed.bytes) { throw Failure.tooLarge }
        document = changed
        return true
      }
    }
  }
}
