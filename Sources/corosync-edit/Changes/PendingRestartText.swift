import CorosyncConf
import CorosyncSafeEdit

/// What the result of a command says about the values that the daemons use only after a restart.
struct PendingRestartText {
  var keys: [String] = []

  /// True if the command has changed none of the keys.
  var isOfEarlierChange = false

  /// The word with which the closing line begins.
  var state: String { keys.isEmpty ? "done" : "restart pending" }

  var advice: [String] {
    if keys.isEmpty { return [] }
    let subject = isOfEarlierChange ? "an earlier change" : "the change"
    return ["\(subject) takes effect after a restart: \(here: "corosync-edit restart --if-needed")"]
  }
}

extension PendingRestartText {
  init(after edit: PreparedEdit) {
    keys = (edit.pendingKeys ?? PendingKeys(of: edit)).all
    isOfEarlierChange = !edit.plan.steps.contains { keys.contains($0.change.key.description) }
  }
}
