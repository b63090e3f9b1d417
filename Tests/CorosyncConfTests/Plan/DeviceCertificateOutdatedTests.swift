import CorosyncConf
import Testing

/// A cluster with a quorum device that gets another name.
struct DeviceCertificateOutdatedTests {
  private static func file(_ name: String, tls: String = "on", model: String = "net") -> PlanFile {
    quorumFile(2, device: ["model: \(model)", "votes: 1"], net: ["tls: \(tls)"]).with {
      $0.totem += "\ncluster_name: \(name)"
    }
  }

  private static func hazards(_ new: PlanFile, _ options: RuleOptions = RuleOptions()) -> [Hazard] {
    HazardRuleSet.standard.hazards(
      of: HazardSubject(
        from: file("grove").configuration, to: new.configuration, options: options))
  }

  @Test func theLossIsToldWithWhatToDoAfterIt() {
    let plain = Self.hazards(Self.file("heath"))
    #expect(plain.map(\.id) == ["device-certificate-outdated"])
    #expect(
      plain.map(\.message) == [
        "the quorum device will fail at its next start: its certificate is for the old cluster "
          + "name \"grove\""
      ])
  }

  @Test(arguments: [nil, Profile.proxmox]) func theAdviceIsOurOwnSetup(profile: Profile?) {
    let advice = Self.hazards(Self.file("heath"), RuleOptions(profile: profile)).map(\.advice)
    #expect(advice.first?.contains("stop corosync-qdevice on each; then override") == true)
    #expect(advice.first?.hasSuffix("new name, run: corosync-edit qdevice setup q") == true)
  }

  @Test func withoutACertificateNothingIsLost() {
    #expect(Self.hazards(Self.file("grove")).isEmpty)
    #expect(Self.hazards(Self.file("heath", tls: "off")).isEmpty)
    #expect(Self.hazards(Self.file("heath", model: "disk")).map(\.id) == ["device-model"])
  }
}
