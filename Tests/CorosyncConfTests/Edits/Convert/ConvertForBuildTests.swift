import CorosyncConf
import Testing

/// Conversions, and new keys, for the builds of corosync 3.2.
struct ConvertForBuildTests {
  private static let settings = [
    "", "secauth: off\n", "crypto_hash: sha1\n", "crypto_cipher: none\ncrypto_hash: none\n",
    "secauth: on\ncrypto_cipher: none\n", "crypto_hash: none\ncrypto_hash: sha1\nsecauth: off\n",
  ]

  private func file(_ settings: String, for release: Release) -> Document {
    let text = """
      totem {\nversion: 2\ncluster_name: demo\n\(settings)}
      quorum {\nprovider: corosync_votequorum\n}
      nodelist {\nnode {\nname: uno\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n}

      """
    return Document(text, release: release)
  }

  @Test(arguments: settings, ["", "transport: knet\n", "transport: udpu\n"])
  func theResultForTheDefaultBuildEncryptsInEveryBuild(settings: String, transport: String) throws {
    let old = file(settings + transport, for: Release(3, 2, 0))
    #expect(try ConvertToKnet().conversion(of: DocumentIndex(old)).needsKey)
    let new = try ConvertToKnet().apply(to: old)
    for release in [Release(3, 2, 0), .debian12] {
      let result = Configuration(Document(new.bytes, release: release))
      #expect(RuleSet.daemonOnly.check(result).isEmpty, "\(new.text)")
      #expect(result.totem.crypto.effectiveCipher == "aes256", "\(new.text)")
    }
    #expect(try ConvertToKnet().conversion(of: DocumentIndex(new)).edits.isEmpty)
  }

  @Test(arguments: [Release.debian12, Release(3, 2, 0, build: .unencrypted), .newest])
  func otherBuildsStayWithoutEncryption(release: Release) throws {
    let new = try ConvertToKnet().apply(to: file("transport: udpu\nsecauth: off\n", for: release))
    #expect(!Configuration(new).totem.crypto.isOn)
  }

  @Test func theFileOfARunningKnetIsLeftToKeyRenew() throws {
    let index = DocumentIndex(file("", for: Release(3, 2, 0)))
    #expect(try ConvertToKnet(runsKnet: true).conversion(of: index).edits.isEmpty)
  }

  @Test(arguments: settings.dropLast(), [Release.debian12, Release(3, 2, 0)])
  func aNewKeyTurnsEncryptionOnInEveryBuild(settings: String, release: Release) throws {
    let new = try UseKeyFile("/key", insteadOf: nil).apply(to: file(settings, for: release))
    let crypto = Configuration(Document(new.bytes, release: .debian12)).totem.crypto
    #expect(crypto.effectiveCipher == "aes256" && crypto.effectiveHash != "none")
  }
}
