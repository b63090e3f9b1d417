import TestSupport
import Testing

extension JobTests {
  /// Edits from `Tests/Lab/edits`: each is refused, rolled back, or survives the next events.
  @Suite struct GeneratedEditTests {
    private func run(_ arguments: [String]) throws -> CommandResult {
      try CommandProcess.run(
        [Repository.path("Tests/Lab/edits")] + LabCluster.program + arguments, within: .seconds(900)
      )
    }

    @Test func aSampleOfEditsDoesNoHarm() throws {
      let seed = SplitMix64.seed(default: 1)
      let result = try run(["--sample", "8", "--seed", "\(seed)", "--restart", "--labs", "2"])
      #expect(result.status == 0, "\(result)")
      // A program that refused everything would do no harm either.
      #expect(result.lines.last?.contains("survived") == true, "\(result)")
    }

    @Test func noEditMakesTheNextEventCostMore() throws {
      let ping = "totem.interface.knet_ping"
      let result = try run([
        "quorum.expected_votes=4", "nodelist.dos.quorum_votes=0",
        "on=two-links \(ping)_interval=1000 \(ping)_timeout=10000",
        "on=device quorum.device.net.algorithm=fsplit",
        "on=device quorum.device.net.force_ip_version=6",
        "on=tie-breaker quorum.auto_tie_breaker_node=highest",
      ])
      #expect(result.lines.last == "5 refused, 1 survived", "\(result)")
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
