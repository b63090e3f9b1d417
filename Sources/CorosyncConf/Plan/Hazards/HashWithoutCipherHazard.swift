/// A change of the crypto settings that ends with a hash but no cipher, or whose rollback does.
///
/// Such a reload can cut nodes off until they restart. libknet does not clear its new crypto
/// instance, and only a cipher sets the size of the salt, so the discovery of the MTU works with
/// stale memory. Source: libknet's `crypto_init`.
enum HashWithoutCipherHazard: HazardRule {
  static let ids: [Hazard.ID] = [.hashWithoutCipher]

  static let advice = "make the change while corosync is stopped on all nodes, as --restart does"

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let before = subject.old.totem.crypto
    let after = subject.new.totem.crypto
    guard before.isHashOnly || after.isHashOnly, subject.old.totem.transport == .knet,
      subject.hasSeveralMembers, subject.changesCrypto
    else { return [] }
    let hasOwnHazard = !CipherSwitchedAloneHazard.hazards(of: subject).isEmpty
    if hasOwnHazard { return [] }
    let reload = after.isHashOnly ? "the reload" : "a rollback"
    return [
      hazard(
        "\(reload) would change the crypto settings and end with a hash but no cipher, which can "
          + "split the cluster until corosync restarts",
        advice: advice, at: (after.hash ?? after.cipher ?? after.secauth)?.range)
    ]
  }
}

extension Crypto {
  fileprivate var isHashOnly: Bool { effectiveHash != "none" && effectiveCipher == "none" }
}
