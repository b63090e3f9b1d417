/// A new value of `secauth` that has no effect, because `crypto_cipher` takes precedence.
///
/// Source: the daemon's `totem_get_crypto`.
enum SecauthOverriddenHazard: HazardRule {
  static let ids: [Hazard.ID] = [.secauthOverridden]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let (old, new) = (subject.old.totem.crypto, subject.new.totem.crypto)
    guard let secauth = new.secauth, secauth.value != old.secauth?.value, let cipher = new.cipher,
      ["on", "off"].contains(secauth.value), (secauth.value == "on") == (cipher.value == "none")
    else { return [] }
    let (effect, advice) =
      if cipher.value == "none" {
        ("is not encrypted", "to turn encryption on: corosync-edit key renew")
      } else {
        ("is encrypted", "set crypto_cipher and crypto_hash to none instead")
      }
    return [
      hazard(
        "\"crypto_cipher: \(redacted(cipher.value))\" overrides \"secauth: \(secauth.value)\", so "
          + "the traffic \(effect)",
        advice: advice, at: secauth.range)
    ]
  }
}
