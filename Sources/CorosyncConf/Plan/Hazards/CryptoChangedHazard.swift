/// A change of the encryption, the authentication or the encryption key.
///
/// The daemons apply it at the reload, but a node that is offline, refuses the reload or lacks the key
/// is cut off. Source: the daemon's `totemknet_crypto_set` and its reconfiguration phases.
enum CryptoChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.cryptoChanged]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let before = subject.old.totem.crypto
    let after = subject.new.totem.crypto
    guard before.isOn, after.isOn else { return [] }
    let changesAlgorithm =
      before.effectiveCipher != after.effectiveCipher || before.effectiveHash != after.effectiveHash
    let changesModel = (before.model?.value ?? "nss") != (after.model?.value ?? "nss")
    let changesKey =
      before.keyFile?.value != after.keyFile?.value || before.key?.value != after.key?.value
    guard changesAlgorithm || changesModel || changesKey else { return [] }
    return [
      hazard(
        "the encryption settings change, so a node that is offline or has a different key is cut "
          + "off from the cluster",
        advice: "make sure that all nodes are online and have the same key file, then force the "
          + "change",
        at: (after.cipher ?? after.hash ?? after.secauth)?.range)
    ]
  }
}
