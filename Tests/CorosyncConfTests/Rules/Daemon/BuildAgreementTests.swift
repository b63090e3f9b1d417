import CorosyncConf
import TestSupport
import Testing

@testable import ConfTestSupport

/// Compares the rules with `corosync -t` of the builds of corosync 3.2.0.
@Suite(.enabled(if: HiddenDaemon.isAvailable, "\(HiddenDaemon.reason)")) struct BuildAgreementTests
{
  @Test(.enabled(if: NewerCorosync.standard.folder != nil, "\(NewerCorosync.standard.reason)"))
  func theRulesRefuseWhatTheDefaultBuildRefuses() throws { try compare(with: .standard) }

  @Test(.enabled(if: NewerCorosync.udpu.folder != nil, "\(NewerCorosync.udpu.reason)"))
  func theRulesRefuseWhatTheBuildWithBothOptionsRefuses() throws { try compare(with: .udpu) }

  private func compare(with build: NewerCorosync) throws {
    let release = try #require(Release(build.version))
    let files = Self.combinations.map { Array($0.utf8) } + Corpus.entries.map(\.bytes)
    let outcomes = try DaemonJudge.test(files, withCorosyncIn: try #require(build.folder))
    let rules = RuleSet(RuleSet.daemonOnly.rules.filter { $0.stage != .start })
    for (file, outcome) in zip(files, outcomes) {
      let document = Document(file, release: release)
      let configuration = Configuration(document, projection: Projection(document, users: .system))
      let findings = rules.check(configuration, options: DaemonJudge.options)
      #expect(
        findings.isEmpty == outcome.isAccepted,
        "\(outcome.output)\n\(findings.map(\.rule))\n\(escapedLines(file))")
    }
    print("\(release): \(outcomes.count(where: \.isAccepted)) of \(files.count) files accepted")
  }

  /// A file for each combination of the four keys, and two in which a later line overrides `none`.
  private static var combinations: [String] {
    let keys = [
      ("secauth", ["on", "off", "yes"]),
      ("crypto_cipher", ["none", "aes128", "aes192", "aes256", "3des"]),
      ("crypto_hash", ["none", "md5", "sha1", "sha256", "sha384", "sha512"]),
      ("transport", ["knet", "udp", "udpu"]),
    ]
    var settings = [""]
    for (key, values) in keys {
      settings += settings.flatMap { lines in values.map { "\(lines)\(key): \($0)\n" } }
    }
    settings += [
      "secauth: on\ncrypto_cipher: none\ncrypto_cipher: aes256\n",
      "secauth: on\ncrypto_hash: none\ncrypto_hash: sha256\n",
    ]
    return settings.map { lines in
      """
      totem {\nversion: 2\ncluster_name: demo\n\(lines)}
      nodelist {\nnode {\nname: uno\nnodeid: 1\nring0_addr: 10.10.0.1\n}\n}

      """
    }
  }
}
