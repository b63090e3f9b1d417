enum TrafficUnprotectedRule: Rule {
  static let ids: [RuleID] = ["traffic-unprotected"]
  static let explanation = RuleExplanation(
    finds: "A cluster of several nodes with knet that is neither encrypted nor authenticated, "
      + "which is the default.",
    why: "Any host that can send packets to the nodes can join or disrupt the cluster. The default "
      + "build of corosync 3.2 does not start if the file says \"none\" or \"off\". If the keys are "
      + "not set, that build encrypts, and an upgraded node can't join the others.",
    example: ExampleBuilder.with { $0.removeCrypto() },
    fix: "On a running cluster, run \"corosync-edit key renew\". For a new one, set crypto_cipher: "
      + "aes256 and crypto_hash: sha256, and copy one authkey (corosync-keygen) to all nodes.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard subject.transport == .knet, !crypto.isOn else { return [] }
    // Other rules report a key that is not used, and a cipher or hash that is unknown.
    let hasKeySettings = crypto.keyFile != nil || crypto.key != nil || crypto.model != nil
    if hasKeySettings || isRefused(subject) { return [] }
    guard subject.configuration.taskBeforeUpgrade != nil else { return [] }
    let written = crypto.cipher ?? crypto.hash ?? crypto.secauth
    let effect = written != nil ? "which corosync 3.2 refuses" : "and corosync 3.2 can't join it"
    return oneFinding(
      at: written?.range ?? subject.place(ofSection: "totem"),
      "traffic is unprotected, \(effect) by default; \(UpgradeTask.renewKey.instruction)")
  }

  /// Returns true if the file asks for a cipher or hash that the daemon does not know, which
  /// another rule reports.
  private static func isRefused(_ subject: RuleSubject) -> Bool {
    subject.projection.problems.contains { problem in
      ["totem.crypto_cipher", "totem.crypto_hash"].contains {
        problem.key.elementsEqual($0.utf8)
      }
    }
  }
}
