import CorosyncConf

/// What did not work before a repair, and does now.
struct RepairGains {
  /// The labels of the machines that have become members of a quorate partition.
  private let members: [String]

  /// The labels of the other machines whose corosync has started, or has loaded the chosen file.
  private let daemons: [String]

  /// The labels of the remaining machines that have got the chosen file, or another key file.
  private let files: [String]
  private let keys: [String]

  /// True if no partition had quorum before.
  private let isQuorumNew: Bool

  init(from before: Survey, to after: Survey, towards file: Configuration) {
    // Nothing is known about a machine that was read only once.
    let pairs = after.machines.compactMap { now in before[now.label].map { (old: $0, now: now) } }
    func gained(besides known: [String] = [], _ holds: (SurveyedMachine) -> Bool) -> [String] {
      pairs.filter { holds($0.now) && !holds($0.old) }.map(\.now.label)
        .filter { !known.contains($0) }
    }
    members = gained { $0.isQuorate }
    daemons = gained(besides: members) { $0.runs(file) }
    let working = members + daemons
    files = gained(besides: working) { $0.state.bytes == file.document.bytes }
    keys = pairs.filter { old, now in
      guard let key = now.key(for: file), !working.contains(now.label) else { return false }
      return key.checksum != old.key(for: file)?.checksum
    }.map(\.now.label)
    isQuorumNew = !before.machines.contains(where: \.isQuorate)
  }

  /// The gains, one clause each.
  var descriptions: [String] {
    [
      members.clause(having: isQuorumNew ? "regained quorum" : "joined the cluster"),
      daemons.clause(having: "loaded the configuration"),
      files.clause(having: "received corosync.conf"), keys.clause(having: "received the authkey"),
    ].compactMap(\.self)
  }
}
