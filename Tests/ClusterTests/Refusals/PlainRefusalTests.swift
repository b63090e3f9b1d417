import TestSupport
import Testing

/// Changes that would cost a member at its next boot, somebody's change, or the secrecy of the key.
@Suite(.needsLab, .serialized) struct PlainRefusalTests {
  private static let check = "address-not-persistent"

  /// Lets the nodes' next boot apply their addresses on a network.
  private func configure(network: Int, in lab: LabCluster) throws {
    try lab.requireOnEachNode(
      #"mkdir -p /etc/network; printf 'auto net\#(network)\niface net\#(network) inet static\n"#
        + #" address 10.10.\#(network).%s/24\n' $k >>/etc/network/interfaces"#)
  }

  @Test func theOnlyLinkDoesNotMoveToAddressesThatWereSetByHand() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try configure(network: 0, in: lab)
    let move = "link move 0 --network 10.10.1.0/24"
    try lab.requireRefusalOnBothRoutes(of: move, by: Self.check)
    try lab.requireRestores(afterForcing: Self.check, move, weakens: true)
    try configure(network: 1, in: lab)
    try lab.require("corosync-edit \(move) --dry-run")
  }

  @Test func theLastLinkThatComesBackIsNotRemoved() throws {
    let lab = try LabCluster.withSSH(["--links", "2", "--networks", "3"])
    defer { lab.takeDown() }
    try configure(network: 0, in: lab)
    try lab.require("corosync-edit link remove 1 --dry-run")
    try lab.requireRefusalOnBothRoutes(of: "link remove 0", by: Self.check)
    try lab.requireRestores(afterForcing: Self.check, "link remove 0", weakens: true)

    // A cluster that has the fault already can still be changed.
    try lab.require("corosync-edit link remove 0 --yes --force \(Self.check)")
    try lab.require("corosync-edit link move 1 --network 10.10.2.0/24 --dry-run")
  }

  @Test func aCopyWithoutAVersionUndoesNoChanges() throws {
    let file = try LabCluster.configuration().replacing(/(?m)^\s*config_version:.*\n/, with: "")
    let lab = try LabCluster.withSSH(file: file)
    defer { lab.takeDown() }
    try lab.require(
      "sed 's/timestamp: hires/timestamp: on/' /etc/corosync/corosync.conf >\(LabCluster.candidate)"
    )
    let applying = "apply \(LabCluster.candidate)"
    try lab.require("corosync-edit \(applying) --dry-run")
    try lab.require("corosync-edit link add --network 10.10.1.0/24 --yes", on: "dos")
    try lab.require("corosync-edit set totem.token 10000 --yes", on: "dos")
    try lab.require("corosync-edit \(applying) --yes", status: 1, prints: "--force base")
    #expect(try lab.commonFile().contains("token: 10000"))
    try lab.require("corosync-edit \(applying) --owned --dry-run")
    try lab.requireRestores(afterForcing: "base", applying)
  }

  @Test func csync2GivesNoNewKeyToARemovedHost() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let group = "group ha { host uno dos tres cuatro; include /etc/corosync/authkey; }"
    try lab.require("mkdir -p /etc/csync2; echo '\(group)' >/etc/csync2/csync2.cfg", on: "dos")
    let key = try lab.require("cksum /etc/corosync/authkey")
    try lab.requireRefusal(of: "key renew", by: "csync2-copies-key")
    #expect(try lab.require("cksum /etc/corosync/authkey") == key)
    try lab.require("corosync-edit key renew --yes --force csync2-copies-key", prints: "cuatro")
    #expect(try lab.require("cksum /etc/corosync/authkey") != key)
  }
}
