import Glibc
import TestSupport
import Testing

/// A way to connect three nodes with two links; node K has 10.40.0.K and 10.41.0.K by default.
private struct NetworkLayout {
  let name: String

  /// The commands for each node, which can use the ``functions``.
  let script: String

  /// What precedes the number of a node in its address on link 1.
  var secondPrefix = "10.41.0."
  var scriptOfSwitch = "true"

  init(_ name: String, _ script: String, second: String? = nil, switch wiring: String? = nil) {
    self.name = name
    self.script = script
    secondPrefix = second ?? secondPrefix
    scriptOfSwitch = wiring ?? scriptOfSwitch
  }

  /// The first argument of each is the second byte of the link's addresses.
  static let functions = """
    plain() { ip address add 10.$1.0.$k/24 dev $2; }
    child() { ip link add link $2 name child$1 up type macvlan mode bridge; plain $1 child$1; }
    bridged() {
      ip link add vmbr$1 up type bridge forward_delay 0; ip link set $2 master vmbr$1
      ip link add fwpr$1p0 up master vmbr$1 type veth peer name fwln$1i0
      ip address flush dev $2; plain $1 vmbr$1
    }
    routed() {
      ip address add 10.$1.0.$k/32 dev lo
      for j in 1 2 3; do [ $j = $k ] || ip route add 10.$1.0.$j via 10.10.$(($2)).$j; done
    }
    mesh() {
      for j in 1 2 3; do [ $j != $k ] || continue
        nic=net$(((j + k + $2) % 3))
        ip address add 10.$1.0.$k/32 dev $nic; ip route add 10.$1.0.$j dev $nic
      done
    }

    """

  private static let oneSwitch =
    "for node in uno dos tres; do ip link set $node-2 master net1; done"
  private static let oneSubnet = "plain 40 net1; ip address add 10.40.0.1$k/24 dev net2"

  static let all = [
    Self("a VLAN on a bridge with guests", "bridged 40 net1; child 41 vmbr40"),
    Self("two NICs", "plain 40 net1; plain 41 net2"),
    Self("an alias", "plain 40 net1; ip address add 10.41.0.$k/24 dev net1 label net1:1"),
    Self("two bridges with guests", "bridged 40 net1; bridged 41 net2"),
    Self("VLANs on one NIC", "child 40 net1; child 41 net1"),
    Self("VLANs on two NICs", "child 40 net1; child 41 net2"),
    Self("two NICs in one subnet", oneSubnet, second: "10.40.0.1", switch: oneSwitch),
    Self(
      "one subnet with policy routing",
      """
      \(oneSubnet); ip route add 10.40.0.0/24 dev net2 table 7; ip rule add from 10.40.0.1$k table 7
      echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
      """, second: "10.40.0.1", switch: oneSwitch),
    Self("loopback addresses routed over one NIC", "routed 40 1; routed 41 1"),
    Self("loopback addresses routed over two NICs", "routed 40 1; routed 41 2"),
    Self("one route over the NIC of link 0", "plain 40 net1; routed 41 'j + k == 5 ? 1 : 2'"),
    Self("both links on one full mesh", "mesh 40 0; mesh 41 0"),
    Self("two full meshes on different cables", "mesh 40 0; mesh 41 1"),
  ]
}

/// The warning about shared NICs, judged by what knet does when a cable is cut.
@Suite(.needsLab, .serialized) struct CableTests {
  @Test(arguments: TestRun.sample(Array(NetworkLayout.all.indices), every: 1))
  func thePlanWarnsIfAndOnlyIfOneCableCutsANodeOff(index: Int) throws {
    let layout = NetworkLayout.all[index]
    let file = try LabCluster.configuration().replacing("10.10.0.", with: "10.40.0.")
    let lab = try LabCluster.withSSH(["--networks", "3", "--no-start"], file: file)
    defer { lab.takeDown() }
    try lab.requireOnSwitch(layout.scriptOfSwitch)
    try lab.requireOnEachNode(NetworkLayout.functions + layout.script)
    for node in ClusterTests.nodes { try lab.startDaemon(node) }
    try lab.waitForMembership()

    let addresses = zip(1..., ClusterTests.nodes).map { "--addr \($1)=\(layout.secondPrefix)\($0)" }
    let plan = try lab.require("corosync-edit link add --yes \(addresses.joined(separator: " "))")
    let hasWarned = plan.contains(/warning: [^:]*dos[^:]*: .* fail together/)
    let hasFatalCable = try [1, 2, 0].contains { try losesPeer(withoutNetwork: $0, in: lab) }
    #expect(hasWarned == hasFatalCable, "\(layout.name): \(plan)")
  }

  /// Unplugs a NIC of dos, and plugs it in again unless dos has lost a peer.
  private func losesPeer(withoutNetwork network: Int, in lab: LabCluster) throws -> Bool {
    func losses() throws -> Int {
      try lab.log(of: "dos").count { $0.contains("has no active links") }
    }
    let before = try losses()
    try lab.cut("dos", network: network)
    // knet gives a link up after less than three seconds.
    sleep(5)
    if try losses() > before { return true }
    try lab.mend("dos", network: network)
    try lab.requireOnEachNode("while corosync-cfgtool -s | grep -q disconnected; do sleep 1; done")
    return false
  }
}
