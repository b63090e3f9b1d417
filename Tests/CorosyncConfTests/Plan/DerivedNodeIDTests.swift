import CorosyncConf
import Testing

/// Clusters with udpu whose nodeids corosync derives from the addresses.
struct DerivedNodeIDTests {
  private func configuration(totem: String = "", id: String = "") -> Configuration {
    var document = Document(
      """
      totem {
        version: 2
        transport: udpu
        \(totem)
      }
      nodelist {
        node {
          ring0_addr: uno
          \(id)
        }
      }

      """)
    document.nodeResolver = Resolver { _ in [.v4(0xC0A8_0001)] }
    return Configuration(document)
  }

  @Test(
    arguments: [("", 0xC0A8_0001), ("clear_node_high_bit: yes", 0x40A8_0001)] as [(String, UInt32)])
  func theIDIsTheResolvedAddress(totem: String, id: UInt32) {
    #expect(configuration(totem: totem).nodeIDs == [NodeID(rawValue: id)])
  }

  @Test(arguments: [(1, true), (0xC0A8_0001, false)])
  func onlyAnotherIDIsAHazard(id: Int, isHazard: Bool) {
    let plan = Plan(from: configuration(), to: configuration(id: "nodeid: \(id)"))
    #expect(plan.hazards.contains { $0.id == "node-id-changed" } == isHazard)
  }
}
