import CorosyncConf
import Testing

struct ProxmoxCommandTests {
  @Test(
    arguments: [
      ([0], "--link0 10.0.0.3"), ([1], "--link1 10.0.1.3"), ([], "--link0 10.0.0.3"),
      ([1, 0], "--link0 10.0.0.3 --link1 10.0.1.3"), ([0, 5], "--link0 10.0.0.3 --link5 ADDRESS"),
    ] as [([UInt8], String)])
  func aJoinNamesExactlyTheLinksOfTheCluster(links: [UInt8], options: String) {
    let command = PvecmCommand.add(
      through: "192.0.2.1", links: links.map { LinkNumber(rawValue: $0) },
      addresses: [.lowest: "10.0.0.3", LinkNumber(rawValue: 1): "10.0.1.3"], votes: 1)
    #expect(command.description == "pvecm add 192.0.2.1 \(options)")
  }

  @Test func noAddressIsMadeUp() {
    let command = PvecmCommand.add(through: nil, links: [.lowest], addresses: [:], votes: 2)
    #expect(command == "pvecm add MEMBER_MANAGEMENT_IP --votes 2 --link0 ADDRESS")
  }

  @Test(arguments: [
    ("farm-1", "farm-1"), ("abcdefghijklmno", "abcdefghijklmno"), ("abcdefghijklmnop", "NAME"),
    ("my_farm", "NAME"), ("farm-", "NAME"),
  ])
  func aNewClusterGetsItsLinksAndAnAcceptedName(name: String, printed: String) throws {
    var link = NewLink(.lowest)
    link.priority = 20
    let nodes = [
      NewNode(name: "uno", addresses: ["10.0.0.1", "10.0.1.1"]),
      NewNode(name: "dos", addresses: ["10.0.0.2", "10.0.1.2"]),
    ]
    let steps = PvecmCommand.create(
      try NewConfiguration(clusterName: name, nodes: nodes, links: [link]))
    #expect(
      steps.map { "\($0.node): \($0.command)" } == [
        "uno: pvecm create \(printed) --nodeid 1 --link0 10.0.0.1,priority=20 --link1 10.0.1.1",
        "dos: pvecm add MEMBER_MANAGEMENT_IP --nodeid 2 --link0 10.0.0.2 --link1 10.0.1.2",
      ])
  }

  @Test(arguments: [
    ("disarm-ha freeze", "crm-command arm-ha"), ("stop pve-ha-lrm", "then pve-ha-crm"),
    ("then pve-ha-crm", "systemctl start pve-ha-crm pve-ha-lrm"),
  ])
  func haIsStoppedInOrderAndStartedAgain(earlier: String, later: String) throws {
    let advice = ProxmoxHACommand.wayToDisarm
    let end = try #require(advice.firstRange(of: earlier)).upperBound
    #expect(advice[end...].contains(later))
  }

  @Test(arguments: [([], "--disable 1"), (["uno", "dos"], "--nodes uno,dos")])
  func aStorageNeverGetsAnEmptyListOfNodes(nodes: [String], options: String) {
    #expect(
      ProxmoxStorageCommand.restrict("nfs", to: nodes).description == "pvesm set nfs \(options)")
  }
}
