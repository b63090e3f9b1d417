/// The transport and the encryption in effect, on which all nodes of a cluster must agree.
package struct TrafficSettings: Sendable, Hashable {
  package let transport: Transport

  /// The cipher and the hash; each may be `none`.
  package let cipher: String
  package let hash: String
}

extension Configuration {
  /// The settings that the file's build of corosync uses; nil if that build refuses them.
  package var trafficSettings: TrafficSettings? {
    guard let transport = totem.transport else { return nil }
    let (cipher, hash) = (totem.crypto.effectiveCipher, totem.crypto.effectiveHash)
    let isRefused =
      if projection.release.isAlwaysEncrypted {
        cipher == "none" || hash == "none"
      } else {
        cipher != "none" && hash == "none"
      }
    return isRefused ? nil : TrafficSettings(transport: transport, cipher: cipher, hash: hash)
  }

  /// Returns the same file as a kind of build reads it.
  package func read(by build: Release.Build) -> Configuration {
    if document.release.build == build { return self }
    let release = document.release.with(build)
    return Configuration(document.withContent(document.bytes, release: release))
  }
}
