import TestSupport
import Testing

/// The asynchronous calls of the library that need real machines.
@Suite(.needsLab, .serialized) struct AsyncCallTests {
  private static let nodes = ["uno", "dos"]
  private let lab: LabCluster

  init() throws { lab = try LabCluster.withSSH(["--nodes", "2"]) }

  private func call(_ name: String) throws -> [String] {
    let script = #"PATH=$0/bin:$PATH exec "$@""#
    let program = try CommandProcess.path(ofProduct: "async-call")
    let result = try lab.run(
      ["sh", "-c", script, try lab.labFolder, program, name], within: .seconds(300))
    try #require(result.status == 0, "\(result)")
    return result.lines
  }

  /// The hashes of the nodes' keys, without duplicates.
  private func keys() throws -> Set<String> {
    Set(try Self.nodes.map { try lab.run(["sha256sum", "/etc/corosync/authkey"], on: $0).output })
  }

  @Test func aWaitingChangeIsConfirmed() throws {
    let set = try lab.edit("set", "totem.token", "4000", "--yes", "--confirm-within", "5m")
    try #require(set.status == 0, "\(set)")
    #expect(try call("confirm") == ["confirmed"])
    #expect(try call("confirm") == ["nothing waits"])
    #expect(try lab.commonFile(of: Self.nodes).contains("token: 4000"))
  }

  @Test func aJobIsRunAndAKilledOneIsResumed() throws {
    let first = try keys()
    #expect(try call("renew-key") == ["done"])
    let second = try keys()
    #expect(second.count == 1 && second != first)

    let killed = try lab.pause(.keyRenew, at: "step 3")
    killed.kill()
    _ = try killed.wait()
    #expect(try call("resume") == ["done"])
    #expect(try call("resume") == ["no job"])
    let third = try keys()
    #expect(third.count == 1 && third != second)
  }

  @Test func aLostKeyIsFoundAndRepaired() throws {
    let before = try keys()
    try lab.stopDaemon("dos")
    _ = try lab.run(["rm", "/etc/corosync/authkey"], on: "dos")
    #expect(try call("examine").contains("dos"))
    #expect(try call("repair") == ["repaired"])
    #expect(try call("examine") == [])
    #expect(try keys() == before)
  }
}
