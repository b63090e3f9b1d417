import CorosyncConf
import Testing

/// Hazards that depend on the machine.
struct HostHazardTests {
  private static let file = PlanFile().with { $0.totem += "\nsecauth: on" }

  private func hazards(
    _ host: HostFacts, from old: PlanFile = file, to new: PlanFile = file
  ) -> [String] {
    let subject = HazardSubject(from: old.configuration, to: new.configuration, host: host)
    let plan = Plan(subject)
    #expect(plan.isReloadRefused == !plan.hazards.isEmpty)
    return plan.hazards.map(\.id.rawValue)
  }

  @Test(arguments: [
    (HostFacts.KeyFile.Content.bytes(128), [String]()), (.bytes(4096), []),
    (.bytes(127), ["key-file-unusable"]), (.unreadable("No such file"), ["key-file-unusable"]),
  ]) func aKeyFileMustBeThereAndLongEnough(
    _ content: HostFacts.KeyFile.Content, _ expected: [String]
  ) {
    let host = HostFacts(keyFile: HostFacts.KeyFile(path: "/k", content: content))
    #expect(hazards(host) == expected)
    #expect(hazards(host, from: PlanFile(), to: PlanFile()).isEmpty)
  }

  /// The messages about missing addresses if link 1 is added to node 1, this machine, and node 2.
  private func newAddressHazards(_ one: String, _ two: String, own: [String]) -> [String] {
    let new = PlanFile().with {
      $0.nodes[0] += "\nring1_addr: \(one)"
      $0.nodes[1] += "\nring1_addr: \(two)"
    }
    let host = HostFacts(
      machine: HostFacts.Machine(
        node: NodeID(rawValue: 1), addresses: own.compactMap { IPAddress($0) }))
    let subject = HazardSubject(
      from: PlanFile().configuration, to: new.configuration, host: host, options: Self.options)
    return Plan(subject).hazards.filter { $0.id == "address-not-here" }
      .map { "\($0.message); \($0.advice)" }
  }

  @Test func anAddressHasToBeOnTheMachineOfItsNode() throws {
    let own = ["127.0.0.1", "10.0.0.1", "10.1.0.1", "fe80::1"]
    #expect(newAddressHazards("10.1.0.1", "10.1.0.2", own: own).isEmpty)
    #expect(newAddressHazards("10.9.0.1", "10.9.0.2", own: []).isEmpty, "nobody could look")
    #expect(newAddressHazards("dos", "10.1.0.2", own: own + ["10.0.0.2"]).isEmpty, "a name")
    let missing = try #require(newAddressHazards("10.9.0.1", "10.9.0.2", own: own).first)
    #expect(missing.contains("\"10.9.0.1\", which is not one of its addresses"))
    #expect(missing.contains("have 10.0.0.1 and 10.1.0.1; use 10.1.0.1, or"), "\(missing)")
    #expect(newAddressHazards("other", "10.1.0.2", own: own).count == 1, "a name of another host")
    let swapped = newAddressHazards("10.1.0.2", "10.1.0.1", own: own)
    #expect(
      swapped.count == 2 && swapped.last?.contains("which is an address of node 'uno'") == true)
  }

  /// Without an id in the file the daemon can derive the running node's id from its address.
  @Test func aNodeThatOnlyGetsANumberKeepsItsAddress() {
    let old = PlanFile().with { $0.nodes = ["ring0_addr: 10.0.0.1", "ring0_addr: 10.0.0.2"] }
    let machine = HostFacts.Machine(
      node: NodeID(rawValue: 0x0A00_0001), addresses: [IPAddress.v4(0x0A00_0001)])
    let subject = HazardSubject(
      from: old.configuration, to: PlanFile().configuration, host: HostFacts(machine: machine),
      options: Self.options)
    #expect(!Plan(subject).hazards.contains { $0.id == "address-not-here" })
  }

  @Test func eachFaultOfUidgidFilesIsRefused() {
    let faults = ["line 1 of uidgid.d/a: x", "line 2 of uidgid.d/b: y"]
    #expect(
      hazards(HostFacts(uidgidFaults: faults)) == ["uidgid-file-invalid", "uidgid-file-invalid"])
  }

  /// A lookup of host names in which dos is 10.0.0.2, and every other name is 10.0.0.77.
  private static let options = RuleOptions(
    resolver: Resolver { name in
      [IPAddress(name == "dos" ? "10.0.0.2" : "10.0.0.77")].compactMap(\.self)
    })

  private func addressHazards(_ old: String, _ new: String, running: String? = nil) -> [String] {
    let files = [old, new].map { address in
      PlanFile().with { $0.nodes[1] = "name: dos\nnodeid: 2\nring0_addr: \(address)" }
    }
    let cluster = SeenCluster(joined: [1, 2], addresses: running.map { [2: $0] } ?? [:])
    let subject = HazardSubject(
      from: files[0].configuration, to: files[1].configuration, cluster: cluster.state,
      options: Self.options)
    return Plan(subject).hazards.map(\.id.rawValue)
  }

  @Test func namesAreLookedUp() {
    #expect(addressHazards("10.0.0.2", "dos").isEmpty)
    #expect(addressHazards("dos", "10.0.0.2").isEmpty)
    #expect(addressHazards("10.0.0.2", "other") == ["link-address-changed"])
    #expect(addressHazards("dos", "other") == ["link-address-changed"])
  }

  @Test func aNameThatMovedIsHeldAgainstTheRunningLink() {
    #expect(addressHazards("dos", "dos").isEmpty)
    #expect(addressHazards("dos", "dos", running: "10.0.0.2").isEmpty)
    #expect(addressHazards("dos", "dos", running: "10.0.0.9") == ["link-address-changed"])
    #expect(addressHazards("10.0.0.9", "dos", running: "10.0.0.2").isEmpty)
  }
}
