import TestSupport
import Testing

/// Refusals and hints speak of what the user has typed.
@Suite(.needsLab, .serialized, .lab("--ssh")) struct RefusalWordingTests {
  private let lab: LabCluster

  init() throws {
    lab = try LabCluster.ofSuite
    try lab.install()
  }

  @Test(arguments: ["link move 0", "link add"])
  func aNetworkWithoutAddressesIsOneError(command: String) throws {
    let said = try lab.require("corosync-edit \(command) --network 10.20.0.0/24 --yes", status: 1)
    let lines = [
      "error: uno, dos and tres have no address in 10.20.0.0/24, only in 10.10.0.0/24 and "
        + "10.10.1.0/24",
      "  hint: configure the interfaces first, or use --network 10.10.1.0/24",
    ]
    #expect(said.split(separator: "\n").map(String.init) == lines)
  }

  @Test func theHintForANewLinkRepeatsTheLogin() throws {
    try lab.require(
      "corosync-edit link add --network 10.10.1.0/24 --ssh dos=10.10.1.2 --dry-run",
      prints: "corosync-edit link set 1 --priority 2 --ssh dos=10.10.1.2\n")
  }

  @Test func withoutACipherTheKeyAndTheHashAreNotReloaded() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit set totem.crypto_cipher none --restart --yes")
    let advice = "corosync-edit set totem.crypto_cipher aes256 --restart"
    try lab.require("corosync-edit key renew --yes", status: 1, prints: advice)
    let newHash = "corosync-edit set totem.crypto_hash sha512 --yes"
    try lab.require(newHash, status: 1, prints: "add --restart")
    try lab.require("corosync-edit set totem.token 4000 --yes")
    try lab.requireKeepsToPlan("\(newHash) --restart")
    try lab.require("\(advice) --yes")
    try lab.require("corosync-edit key renew --yes")
  }
}
