import CorosyncConf
import CorosyncStore

extension Recovery: Encodable {
  /// Encodes the result as the commands print it with `--format json`.
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "entry": JSONObject(entry), "result": result.nameAndText.name, "summary": summary,
      "reasons": result.reasons, "removedFiles": removedFiles, "warnings": warnings,
    ]
    try json.encode(to: encoder)
  }

  /// The stage at which the change was found, and the ``explanation``.
  package var summary: String {
    result == .inProgress ? explanation : "found at stage \(entry.stage.rawValue); \(explanation)"
  }

  /// The result in words.
  package var explanation: String {
    if result == .verified, entry.change.undoes != nil {
      return "the old content is restored, and verified on all members"
    }
    return result.nameAndText.text
  }
}

extension Recovery.Result {
  /// The name of the result in JSON, and its description in words.
  fileprivate var nameAndText: (name: String, text: String) {
    switch self {
    case .notWritten: ("not-written", "the file has the old content, and the change is closed")
    case .verified:
      ("verified", "the new content is in place, and verified on all members")
    case .completed: ("completed", "the new content is in place")
    case .rolledBack: ("rolled-back", "the old content is restored")
    case .overtaken: ("overtaken", "someone else changed the file since; the change is closed")
    case .failed: ("failed", "it could be neither verified nor rolled back")
    case .waiting(.old, _):
      (
        "waiting",
        "the old content is restored, but the change stays open until corosync is started here"
      )
    case .waiting:
      ("waiting", "corosync is not running here, so the file can't be verified yet")
    case .waitingForOthers:
      (
        "waiting",
        "corosync is not running here, and only the other nodes know how this change ended"
      )
    case .kept: ("kept", "the change is closed without verification, and the file stays as it is")
    case .inProgress: ("in-progress", "another process is working on it")
    }
  }
}
