import CCorosyncConf
import CorosyncConf
import CorosyncReport

/// The reason why a call from C fails.
struct Failure: Error {
  let status: corosync_conf_status

  /// The reason in one clause, without secrets.
  let message: String

  var findings: [LintFinding] = []

  /// The error number of the system behind a file error; 0 if there is none.
  var errno: CInt = 0

  static let tooLarge = Failure(
    status: COROSYNC_CONF_TOO_LARGE,
    message: "the content has \(FileSizeLimit.excess), which is too much for a configuration")

  static func invalid(_ message: String) -> Failure {
    Failure(status: COROSYNC_CONF_INVALID, message: message)
  }

  /// Returns a refusal, with the findings about `document` that explain it.
  static func refused(
    _ message: String, _ findings: [Diagnostic], in document: Document,
    name: String = CommandJSON.unnamedFile
  ) -> Failure {
    Failure(
      status: COROSYNC_CONF_REFUSED, message: message,
      findings: LintFinding.all(findings, in: document, file: name))
  }
}

extension Failure {
  /// Creates the failure for an operation that does not fit `document`.
  init(_ error: EditError, in document: Document) {
    switch error {
    case .noSuchKey: self.init(status: COROSYNC_CONF_NOT_FOUND, message: error.description)
    case .notWellFormed:
      self = .refused(error.description, SyntaxRule.findings(in: document), in: document)
    case .notMade(let path, _):
      let advice = "to add a node, use the operation add-node, or add_node() in Python"
      self = .refused(EditError.notMade(path, instead: advice).description, [], in: document)
    default: self.init(status: COROSYNC_CONF_REFUSED, message: error.description)
    }
  }

  /// Returns a refusal for findings that the caller could accept, with their names in the message.
  static func forcible(
    _ objections: [Diagnostic], besides others: [Diagnostic], in document: Document
  ) -> Failure {
    let message = objections.map { "\($0.message) [\($0.rule)]" }.joined(separator: "; ")
    return .refused(message, (objections + others).sortedByPosition(), in: document)
  }

  /// Returns the refusal of a list of operations, in which hazards are findings too.
  static func forcible(_ mistakes: NewMistakes) -> Failure {
    let hazards = mistakes.hazards.map { hazard in
      Diagnostic(
        hazard.id, .error, at: hazard.range ?? 0..<0, "\(hazard.message); \(hazard.advice)")
    }
    let warnings = mistakes.findings.filter { $0.severity != .error }
    return .forcible(mistakes.errors + hazards, besides: warnings, in: mistakes.document)
  }
}
