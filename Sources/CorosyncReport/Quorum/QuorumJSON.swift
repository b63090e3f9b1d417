package import CorosyncConf

// The JSON of `quorum simulate`.
extension JSONObject {
  package init(_ verdict: QuorumVerdict, _ names: NodeAndRoleLabels) {
    self = [
      "nodes": verdict.nodes.map { names.name($0) }, "quorate": verdict.isQuorate,
      // All nodes or none, unless a device votes only for some of them.
      "quorateNodes": verdict.quorate.map { names.name($0) }, "votes": verdict.votes,
      "expectedVotes": verdict.expectedVotes, "needed": verdict.quorum,
      "deviceVotes": verdict.hasDeviceVotes, "waitsForAll": verdict.waitsForAll,
    ]
  }

  package init(_ survey: QuorumSurvey, _ warnings: [String], file: String) {
    let names = NodeAndRoleLabels(survey.settings)
    let roles = survey.roles.map { role -> JSONObject in
      [
        "nodes": role.nodes.map { names.name($0.id) }, "votes": role.votes,
        "breaksTies": role.breaksTies,
      ]
    }
    let splits = survey.splits.map { split -> JSONObject in
      [
        "groups": split.verdicts.map { JSONObject($0, names) }, "splitBrain": split.isSplitBrain,
      ]
    }
    let results: JSONObject = [
      "file": file, "complete": survey.isComplete, "roles": roles, "votes": survey.whole.votes,
      "expectedVotes": survey.whole.expectedVotes, "needed": survey.whole.quorum,
      "options": survey.settings.optionsInEffect, "device": survey.settings.deviceJSON,
      "survivedAtOnce": survey.survivedAtOnce, "survivedInARow": survey.survivedInARow,
      "neededToStart": survey.neededToStart,
      "failures": survey.failures.map { JSONObject($0, names) },
      "smallestLosses": survey.smallestLosses.map { JSONObject($0, names) }, "splits": splits,
      "warnings": warnings,
    ]
    self = results.adding(JSONObject(startingFrom: survey.live))
  }

  /// Describes the state from which failures were simulated; nil stands for the file alone.
  package init(startingFrom live: LiveQuorum?) {
    self = ["live": live != nil, "outages": live?.outages ?? []]
  }

  /// Describes a failure of several nodes at once; the listed nodes are one example of all
  /// equivalent failures.
  private init(_ failure: QuorumSurvey.Failure, _ names: NodeAndRoleLabels) {
    self = [
      "nodes": failure.nodes.map { names.name($0) }, "count": failure.nodes.count,
      "device": failure.isDeviceLost, "survived": failure.isSurvived,
      "votes": failure.verdict?.votes, "needed": failure.verdict?.quorum,
    ]
  }
}
