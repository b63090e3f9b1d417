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
      return "the old content is back, and every member was seen to run it"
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
      ("verified", "the new content is in place, and every member was seen to run it")
    case .completed: ("completed", "the new content is in place")
    case .rolledBack: ("rolled-back", "the old content is back")
    case .overtaken: ("overtaken", "someone else changed the file since; the change is closed")
    case .failed: ("failed", "it could be neither proved nor undone")
    case .waiting(.old, _):
      (
        "waiting",
        "the old content is in the file for the next start of corosync, which does not run here; "
          + "until then the change stays open"
      )
    case .waiting:
      ("waiting", "corosync does not run here, so the content of the file can't be proved yet")
    case .waitingForOthers:
      (
        "waiting",
        "it was made on all nodes, and corosync does not run here; the others know which file is right"
      )
    case .kept: ("kept", "the change is closed without verification, and the file stays as it is")
    case .inProgress: ("in-progress", "another program is working on it")
    }
  }
}
