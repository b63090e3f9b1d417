/// A cipher that is switched off while a hash stays on, or on with the same hash and key.
///
/// With libknet 1.25 the nodes lose each other during such a reload: in about one of three attempts
/// when it is switched off, and they don't find each other again. When it is switched on, a node
/// that still has no cipher finds the hash of an encrypted packet valid, and so does not try its
/// new configuration. Source: libknet's `crypto_authenticate_and_decrypt`.
///
/// Changing the hash too is no way out: ``HashWithoutCipherHazard`` finds that.
enum CipherSwitchedAloneHazard: HazardRule {
  static let ids: [Hazard.ID] = [.cipherSwitchedAlone]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let before = subject.old.totem.crypto
    let after = subject.new.totem.crypto
    let isOff = after.effectiveCipher == "none"
    guard subject.hasSeveralMembers, before.effectiveHash != "none", after.effectiveHash != "none",
      isOff != (before.effectiveCipher == "none")
    else { return [] }
    let keepsAuthentication =
      before.effectiveHash == after.effectiveHash && subject.old.keyPath == subject.new.keyPath
      && before.key?.value == after.key?.value
    guard isOff || keepsAuthentication else { return [] }
    return [
      hazard(
        "the cipher is switched \(isOff ? "off" : "on") while a hash stays in use, which can split "
          + "the cluster during the reload",
        advice: HashWithoutCipherHazard.advice,
        at: (after.cipher ?? after.hash ?? after.secauth)?.range)
    ]
  }
}
