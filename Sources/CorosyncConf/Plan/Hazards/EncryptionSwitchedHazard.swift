/// Encryption and authentication switched on or off.
///
/// The daemons apply it at the reload. Until all of them have reloaded, packets are sent
/// unencrypted or are not understood. Source: the daemon's `totemknet_crypto_set` and its
/// reconfiguration phases.
enum EncryptionSwitchedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.encryptionSwitchedOn, .encryptionSwitchedOff]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let before = subject.old.totem.crypto
    let after = subject.new.totem.crypto
    guard before.isOn != after.isOn else { return [] }
    let range = (after.cipher ?? after.hash ?? after.secauth)?.range
    if after.isOn {
      return [
        Hazard(
          .encryptionSwitchedOn, .accepted,
          "encryption is enabled, so a node that is offline or lacks the key is cut off from the "
            + "cluster",
          advice: "make sure that all nodes are online and have the same key file, then force the "
            + "change",
          at: range)
      ]
    }
    return [
      Hazard(
        .encryptionSwitchedOff, .accepted,
        "encryption is disabled, so anyone on the network can read and forge cluster traffic, and "
          + "a node that is offline is cut off from the cluster",
        advice: "keep crypto_cipher and crypto_hash", at: range)
    ]
  }
}
