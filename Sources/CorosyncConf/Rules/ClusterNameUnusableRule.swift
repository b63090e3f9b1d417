enum ClusterNameUnusableRule: Rule {
  static let ids: [RuleID] = ["cluster-name-unusable"]
  static let explanation = RuleExplanation(
    finds: "A cluster_name that is empty, is longer than 32 bytes, or contains characters other "
      + "than letters, digits, \"-\" and \"_\".",
    why: "corosync accepts it, but DLM and GFS2 use the name and refuse such names, and a quorum "
      + "device requires a name. A new name needs a restart of all nodes, and GFS2 stores it on disk.",
    example: ExampleBuilder.with { $0.setTotem("cluster_name", "my cluster") },
    fix: "Choose another name before the cluster is in use.",
    source: "mkfs.gfs2(8); dlm lockspace.c DLM_LOCKSPACE_LEN; corosync-qdevice(8)")

  private static let limit = 32

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let name = subject.totem.clusterName, let fault = fault(of: name.value),
      !isToldByOthers(name.value)
    else { return [] }
    return oneFinding(at: name.range, "cluster name \"\(redacted(name.value))\" \(fault)")
  }

  /// Returns true if the rules about comments, quotation marks or cut values report the name.
  private static func isToldByOthers(_ name: String) -> Bool {
    name.contains("#") || name.contains("\"") || name.utf8.last == 0xA0
  }

  private static func fault(of name: String) -> String? {
    if name.isEmpty { return "is empty" }
    if name.utf8.count > limit {
      return
        "has \(counted(name.utf8.count, "byte")), but cluster file systems and lock managers "
        + "accept at most \(limit)"
    }
    let isPlain = name.utf8.allSatisfy { $0.isAlphanumeric || "-_".utf8.contains($0) }
    if isPlain { return nil }
    return
      "contains characters other than letters, digits, \"-\" and \"_\", which cluster file systems "
      + "and lock managers refuse"
  }
}
