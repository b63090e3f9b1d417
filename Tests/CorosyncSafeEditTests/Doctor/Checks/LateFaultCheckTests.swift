import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// The causes that `doctor` finds some time after a change that seemed to work.
struct LateFaultCheckTests {
  private func causes(_ machine: ExaminedMachine) -> [Cause.Kind] {
    let name = machine.report.hostName
    return Diagnosis(of: [machine.state], here: name).faults(on: [name]).map(\.kind)
  }

  @Test(arguments: [(9000, true), (1500, false), (0, false)])
  func `knet_mtu must fit the interface`(size: Int, isFault: Bool) {
    let file = TwinBench.old.replacing("token: 3000", with: "knet_mtu: \(size)")
    let machine = DoctorTests.state(3, file: Data(file.utf8))
    #expect(causes(machine).contains(.knetMTUTooHigh) == isFault)
  }

  @Test(arguments: [1, 2])
  func `only a node with a peer needs a socket`(count: Int) {
    let nodes = (1...count).map { "node {\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)\n}\n" }
    let file = Configuration(Document(Array("nodelist {\n\(nodes.joined())}\n".utf8)))
    var machine = DoctorTests.state(1)
    machine.boundPorts = []
    #expect(machine.diagnostics.unboundLinks(of: file).count == count - 1)
  }

  @Test(arguments: [("former", true), ("tres", false)])
  func `pmxcfs must run under the name of the node`(name: String, isFault: Bool) {
    var machine = DoctorTests.state(3)
    machine.proxmox = PmxcfsState(
      isMounted: true, localProcess: nil, file: machine.report.file, nodeName: name)
    #expect(causes(machine).contains(.pmxcfsNameOutdated) == isFault)
  }

  @Test(arguments: [true, false])
  func `a registered device that the file lacks is noted`(isRegistered: Bool) {
    var machine = DoctorTests.state(3)
    machine.hasIdleDevice = isRegistered
    #expect(causes(machine).contains(.deviceLeftOver) == isRegistered)
  }
}
