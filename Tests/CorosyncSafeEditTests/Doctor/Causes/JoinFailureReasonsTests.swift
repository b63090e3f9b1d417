import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// The reasons why a node does not join, found in the reports of the machines.
struct JoinFailureReasonsTests {
  /// The report of the node tres, whose corosync has stopped; the arguments change parts of it.
  private static func tres(
    file: String? = TwinBench.old, hostName: String = "tres", addresses: [String] = ["10.0.0.3"],
    unplugged: [String] = [], key: String? = "a", isRunning: Bool = false,
    cluster: MachineState.CurrentCluster? = nil
  ) -> MachineState {
    MachineState(
      hostName: hostName, addresses: ["127.0.0.1"] + addresses, unplugged: unplugged,
      path: "/etc/corosync/corosync.conf", file: file.map { Data($0.utf8) },
      keyFile: KeyFileReport(
        path: "/etc/corosync/authkey", checksum: key, size: key == nil ? 0 : 256,
        permissions: 0o400, fault: key == nil ? "No such file or directory" : nil),
      hasCorosync: true, isRunning: isRunning, cluster: cluster, diskFault: nil, needsSudo: false)
  }

  /// The report of the node uno, a member of the cluster that runs this version.
  private static func uno(version: UInt64 = 7) -> MachineState {
    tres(
      file: TwinBench.content(token: 3000, version: version), hostName: "uno",
      addresses: ["10.0.0.1"], isRunning: true,
      cluster: MachineState.CurrentCluster(
        name: "demo", node: 1, version: version, members: [1, 2], isQuorate: true))
  }

  struct Case: CustomTestStringConvertible {
    let machine: MachineState
    var version: UInt64 = 7
    let problem: String
    let commands: [ShellCommand]

    var testDescription: String { problem }
  }

  private static let repair: ShellCommand = "corosync-edit doctor --fix"

  static let cases = [
    Case(machine: tres(), problem: "corosync is not running", commands: [repair]),
    Case(
      machine: tres(), version: 8,
      problem: "corosync.conf has config_version 7, but the cluster runs config_version 8",
      commands: [repair]),
    Case(
      machine: tres(file: nil), problem: "/etc/corosync/corosync.conf is missing",
      commands: ["\(repair) --from uno"]),
    Case(
      machine: tres(key: nil),
      problem: "the key file /etc/corosync/authkey can't be read: No such file or directory",
      commands: [repair]),
    Case(
      machine: tres(key: "b"),
      problem: "the key file /etc/corosync/authkey differs from that of the cluster",
      commands: [repair]),
    Case(
      machine: tres(hostName: "vier", addresses: ["10.9.0.3"]),
      problem: "no node in this machine's file matches the host name \"vier\" or a local address",
      commands: []),
    Case(
      machine: tres(addresses: ["10.9.0.3"]),
      problem: "no interface has 10.0.0.3, the address of link 0", commands: []),
    Case(
      machine: tres(
        unplugged: ["10.0.0.3"], isRunning: true,
        cluster: MachineState.CurrentCluster(name: "demo", node: 3, version: 7, members: [3])
      ),
      problem: "the interface with 10.0.0.3, the address of link 0, is down or has no carrier",
      commands: []),
    Case(
      machine: tres(
        isRunning: true,
        cluster: MachineState.CurrentCluster(name: "demo", node: 3, version: 7, members: [3])
      ),
      problem: "corosync is running, but reaches no other node", commands: []),
  ]

  @Test(arguments: cases) func theReasonIsNamedWithWhatToType(_ row: Case) throws {
    let name = row.machine.hostName
    let diagnosis = Diagnosis(of: [Self.uno(version: row.version), row.machine], here: name)
    let check = try #require(JoinFailureReasons(of: name, in: diagnosis))
    #expect(check.problems == [row.problem])
    #expect(check.commands == row.commands)
  }
}
