import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// The machines uno and dos, of which dos now has the address 10.0.0.32.
struct RenumberedNodesTests {
  private func file(dos entry: String) -> Configuration {
    let text = """
      totem {\nversion: 2\ncluster_name: demo\n}
      quorum {\nprovider: corosync_votequorum\n}
      nodelist {
      node {\nnodeid: 1\nname: uno\nring0_addr: 10.0.0.1\n}
      node {\nnodeid: 2\n\(entry)\n}
      }

      """
    return Configuration(Document(Array(text.utf8)))
  }

  private func survey(
    of file: Configuration, areMembers: Bool = true, pacemaker: PacemakerFacts? = nil
  ) -> Survey {
    func machine(_ id: UInt32, _ hostName: String, at address: String) -> SurveyedMachine {
      let isRunning = areMembers || hostName == "uno"
      let cluster = MachineState.CurrentCluster(
        name: "demo", node: id, version: nil, members: areMembers ? [1, 2] : [id],
        isQuorate: areMembers)
      var state = MachineState(
        hostName: hostName, addresses: [address], unplugged: [],
        path: "/etc/corosync/corosync.conf", file: Data(file.document.bytes), keyFile: nil,
        hasCorosync: true, isRunning: isRunning, cluster: isRunning ? cluster : nil, diskFault: nil,
        needsSudo: false)
      state.pacemaker = pacemaker
      var facts = RepairFacts()
      if isRunning { facts.running = RunningKeys(file: Data(file.document.bytes)) }
      var machine = SurveyedMachine(state, facts)
      machine.label = file.node(NodeID(rawValue: id))?.label ?? hostName
      machine.kinship = .own
      return machine
    }
    return Survey(
      machines: [machine(2, "dos", at: "10.0.0.32"), machine(1, "uno", at: "10.0.0.1")],
      unreachable: [])
  }

  @Test(arguments: [false, true])
  func `a resumed move leaves a node out only until it has joined`(hasJoined: Bool) {
    let old = file(dos: "name: dos\nring0_addr: 10.0.0.2")
    let new = file(dos: "name: dos\nring0_addr: 10.0.0.32")
    let move = RepairRecord.Move(
      former: Data(old.document.bytes), wanted: Data(new.document.bytes), absent: ["dos"])
    let nodes = RenumberedNodes(
      .file(new), over: old, resuming: move, in: survey(of: old, areMembers: hasJoined), here: "uno"
    )
    #expect(nodes.found.map(\.label) == (hasJoined ? ["uno", "dos"] : ["uno"]))
    #expect(nodes.unusable.isEmpty)
  }

  @Test(arguments: [
    ("", "dos-ring0", true, true), ("", "dos-ring0", false, false),
    ("name: dos", "dos-ring0", true, false), ("", "dos", true, false),
    ("", "10.0.0.2", true, false),
  ])
  func `an address does not replace the name by which Pacemaker knows a node`(
    name: String, oldAddress: String, hasPacemaker: Bool, isRefused: Bool
  ) throws {
    let old = file(dos: "\(name)\nring0_addr: \(oldAddress)")
    let wanted = WantedAddresses.file(file(dos: "\(name)\nring0_addr: 10.0.0.32"))
    let pacemaker = PacemakerFacts(isRunning: true, configuration: Array("<cib/>".utf8))
    let survey = survey(of: old, pacemaker: hasPacemaker ? pacemaker : nil)
    let nodes = RenumberedNodes(wanted, over: old, resuming: nil, in: survey, here: "uno")
    try #require(nodes.found.count == 2)
    let new = try RenumberedFile(wanted, over: old, for: nodes.found, in: survey, nil)
    let advice = "first make \"dos-ring0\" resolve to 10.0.0.32 on all nodes"
    #expect(nodes.objections(to: new).map(\.advice) == (isRefused ? [advice] : []))
  }
}
