/// A cipher that is switched on or off while the hash and the key stay the same.
///
/// During a reload, libknet tries its second configuration only if the first one fails. Without a
/// cipher, an encrypted packet passes the check of the hash, and is then dropped as malformed.
/// Source: libknet's `crypto_authenticate_and_decrypt`.
enum CipherSwitchedAloneHazard: HazardRule {
  static let ids: [Hazard.ID] = ["cipher-switched-alone"]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let before = subject.old.totem.crypto
    let after = subject.new.totem.crypto
    let members = subject.cluster?.joined.count ?? subject.old.nodes.count
    guard (before.effectiveCipher == "none") != (after.effectiveCipher == "none"), members > 1,
      before.effectiveHash == after.effectiveHash, after.effectiveHash != "none",
      subject.old.keyPath == subject.new.keyPath, before.key?.value == after.key?.value
    else { return [] }
    return [
      hazard(
        "the cipher is switched on or off while the hash stays the same, so the nodes lose each "
          + "other during the reload",
        advice: "change crypto_hash too; you can change it back afterwards",
        at: (after.cipher ?? after.hash ?? after.secauth)?.range)
    ]
  }
}
