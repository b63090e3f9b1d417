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
    #expect(
      plain.map(\.advice) == [
        "override this, then on every node: rm -r /etc/corosync/qdevice/net/nssdb; then on one: "
          + "corosync-qdevice-net-certutil -Q -n heath q n1 n2"
      ])
    let proxmox = Self.hazards(Self.file("heath"), RuleOptions(profile: .proxmox))
    #expect(
      proxmox.map(\.advice) == [
        "override this, then run: pvecm qdevice remove; pvecm qdevice setup q"
      ])
  }

  @Test func aNameWithABlankStaysOneWord() {
    let advice = Self.hazards(Self.file("my cluster")).map(\.advice)
    #expect(advice.first?.hasSuffix("-Q -n 'my cluster' q n1 n2") == true, "\(advice)")
  }

  @Test func withoutACertificateNothingIsLost() {
    #expect(Self.hazards(Self.file("grove")).isEmpty)
    #expect(Self.hazards(Self.file("heath", tls: "off")).isEmpty)
    #expect(Self.hazards(Self.file("heath", model: "disk")).isEmpty)
  }
}
