enum TrafficUnprotectedRule: Rule {
  static let ids: [RuleID] = ["traffic-unprotected"]
  static let explanation = RuleExplanation(
    finds: "A cluster of several nodes with knet that is neither encrypted nor authenticated, "
      + "which is the default.",
    why: "Any host that can send packets to the nodes can join or disrupt the cluster. The next "
      + "version does not start if the file says \"none\" or \"off\". If the keys are not set, "
      + "that version encrypts, and an upgraded node can't join the others.",
    example: ExampleBuilder.with { $0.removeCrypto() },
    fix: "Generate an authkey with corosync-keygen, copy it to all nodes, and set crypto_cipher: "
      + "aes256 and crypto_hash: sha256.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard subject.transport == .knet, !crypto.isOn else { return [] }
    // Other rules report a key that is not used, and a cipher or hash that is unknown.
    let hasKeySettings = crypto.keyFile != nil || crypto.key != nil || crypto.model != nil
    if hasKeySettings || isRefused(subject) { return [] }
    guard subject.configuration.taskBeforeUpgrade != nil else { return [] }
    let written = crypto.cipher ?? crypto.hash ?? crypto.secauth
    let effect =
      written != nil ? "which the next corosync refuses" : "and the next corosync can't join it"
    return oneFinding(
      at: written?.range ?? subject.place(ofSection: "totem"),
      "traffic is unprotected, \(effect); copy one authkey to all nodes, set "
        + "\"crypto_cipher: aes256\", \"crypto_hash: sha256\"")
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
