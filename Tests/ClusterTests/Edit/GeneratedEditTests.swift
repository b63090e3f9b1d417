import TestSupport
import Testing

extension JobTests {
  /// Edits from `Tests/Lab/edits`: each is refused, rolled back, or survives the next boot.
  @Suite struct GeneratedEditTests {
    private func run(_ arguments: [String]) throws -> CommandResult {
      try CommandProcess.run(
        [Repository.path("Tests/Lab/edits")] + LabCluster.program + arguments, within: .seconds(900)
      )
    }

    @Test func aSampleOfEditsDoesNoHarm() throws {
      let seed = SplitMix64.seed(default: 1)
      let result = try run(["--sample", "8", "--seed", "\(seed)"])
      #expect(result.status == 0, "\(result)")
      // A program that refused everything would do no harm either.
      #expect(result.lines.last?.contains("survived") == true, "\(result)")
    }

    @Test func theMachinesRefuseWhatTheyCannotRun() throws {
      let edits = [
        "totem.knet_mtu=9000", "totem.knet_compression_model=lzo2", "totem.crypto_model=openssl",
        "nodelist.dos.name=tres nodelist.tres.name=dos", "system.state_dir=/run/until-reboot",
      ]
      let result = try run(edits)
      #expect(result.lines.last == "\(edits.count) refused", "\(result)")
    }
  }
}
