import TestSupport
import Testing

/// Changes after which Pacemaker would run resources twice, or lose them.
@Suite(.needsLab, .enabled(if: LabCluster.pacemakerObstacle == nil, "needs Pacemaker"), .serialized)
struct PacemakerRefusalTests {
  private static let check = "two-node-without-fencing"
  private static let cib = "/var/lib/pacemaker/cib/cib.xml"

  private func disableFencing(in lab: LabCluster) throws {
    try lab.require(
      "crm_attribute -n stonith-enabled -v false && "
        + "until grep -q stonith-enabled \(Self.cib); do sleep 0.2; done")
  }

  private func hasTwoNode(_ lab: LabCluster) throws -> Bool {
    try lab.commonFile(of: ["uno", "dos"]).contains("two_node: 1")
  }

  @Test func withoutFencingTheRemovalOfANodeLeavesTwoNodeOff() throws {
    let lab = try LabCluster.withSSH(["--pacemaker"])
    defer { lab.takeDown() }
    let removal = "corosync-edit node remove tres"
    try lab.require("\(removal) --stop --dry-run", prints: "two_node will be enabled")
    try disableFencing(in: lab)
    try lab.require("\(removal) --stop --with-files --yes", prints: "two_node stays off")
    #expect(try !hasTwoNode(lab))

    let enabling = "quorum set two_node=1"
    try lab.requireRefusalOnBothRoutes(of: enabling, by: Self.check)
    try lab.requireRestores(afterForcing: Self.check, enabling, weakens: true)

    let said = try lab.requireRefusal(of: enabling, by: Self.check)
    let advice = try #require(said.firstMatch(of: /run: (crm_attribute.*)/), "\(said)").1
    try lab.require(
      "\(advice) && until grep -q 'stonith-enabled.*true' \(Self.cib); do sleep 0.2; done")
    try lab.require("corosync-edit \(enabling) --yes")
    #expect(try hasTwoNode(lab))
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func withoutFencingTheRemovalOfTheDeviceLeavesTwoNodeOff() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--pacemaker", "--qnetd"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
    try disableFencing(in: lab)
    try lab.requireRefusal(of: "qdevice remove --two-node", by: Self.check)
    try lab.require("corosync-edit qdevice remove --yes", prints: "two_node stays off")
    #expect(try !hasTwoNode(lab))
  }

  @Test func withoutFencingASecondNodeThatIsNotThereGetsANote() throws {
    let lab = try LabCluster.withSSH(["--nodes", "1", "--pacemaker"])
    defer { lab.takeDown() }
    try disableFencing(in: lab)
    try lab.require(
      "corosync-edit node add dos --addr 10.10.0.2 --yes", prints: "has fencing disabled")
    try lab.require("grep 'two_node: 1' /etc/corosync/corosync.conf")
  }

  @Test func aNewNameIsRefusedWithGFS2AndReachesTheCIB() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--pacemaker"])
    defer { lab.takeDown() }
    let resource = """
      <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
      <meta_attributes id="meta"><nvpair id="role" name="target-role" value="Stopped"/>
      </meta_attributes><instance_attributes id="parameters">
      <nvpair id="type" name="fstype" value="gfs2"/><nvpair id="disk" name="device" value="/dev/a"/>
      <nvpair id="place" name="directory" value="/srv/a"/></instance_attributes></primitive>
      """
    try lab.require(
      "cibadmin -C -o resources -X '\(resource)' && crm_resource --wait && "
        + "until grep -q gfs2 \(Self.cib); do sleep 0.2; done")
    let rename = "set totem.cluster_name office --restart"
    try lab.requireRefusal(of: rename, by: "cluster-name-on-disk")

    let query = "crm_attribute -q -G -n cluster-name"
    let former = try lab.require(query)
    try lab.require("corosync-edit \(rename) --yes --force cluster-name-on-disk")
    for node in ["uno", "dos"] { #expect(try lab.require(query, on: node) == "office\n") }

    // A restore needs no override, and a restart of its own corrects the name too.
    try lab.require("corosync-edit restore last --yes", prints: "-n cluster-name -v \(former)")
    try lab.require("corosync-edit restart --if-needed --yes")
    #expect(try lab.require(query) == former)
  }

  @Test func aMachineWithANewerCIBIsNotAdded() throws {
    let lab = try LabCluster.withSSH(["--pacemaker"])
    defer { lab.takeDown() }
    try lab.require("cp /etc/corosync/corosync.conf \(LabCluster.candidate)")
    try lab.require("corosync-edit node remove tres --stop --yes")
    let adding = "apply \(LabCluster.candidate) --owned"
    try lab.require("corosync-edit \(adding) --dry-run", prints: "if tres has a CIB of its own")

    try lab.require(#"sed -i '/<cib /s/ epoch="[0-9]*"/ epoch="300"/' \#(Self.cib)"#, on: "tres")
    let said = try lab.requireRefusal(of: adding, by: "foreign-cib")
    try lab.requireRestores(afterForcing: "foreign-cib", adding)
    try lab.require(
      "corosync-edit node add tres --addr 10.10.0.3 --dry-run", prints: "will be renamed there")

    let advice = try #require(said.firstMatch(of: /run on tres: (.*)/), "\(said)").1
    try lab.require(String(advice), on: "tres")
    try lab.require("corosync-edit \(adding) --yes")
  }
}
