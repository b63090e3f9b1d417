import TestSupport
import Testing

/// Host names that do not mean the same on every node.
@Suite(.needsLab, .serialized) struct HostNameTests {
  @Test(arguments: [("uno-1", "127.0.1.1"), ("dos-1", "10.10.1.77")])
  func aNameWithAWrongAddressOnAnotherNodeIsRefused(name: String, address: String) throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    let script = "sed 's/.* \(name)$/\(address) \(name)/' /etc/hosts >/run/hosts"
    _ = try lab.run(["sh", "-c", "\(script) && mount --bind /run/hosts /etc/hosts"], on: "uno")
    let before = try lab.files(of: ["uno", "dos"])
    let names = ["--addr", "uno=uno-1", "--addr", "dos=dos-1", "--keep-names"]
    let result = try lab.edit(["link", "move", "0", "--yes"] + names, on: "dos")
    #expect(result.errors.contains("uno: \"\(name)\" resolves to \(address)"), "\(result)")
    #expect(try lab.files(of: ["uno", "dos"]) == before)
    #expect(try lab.edit("recover", on: "dos").output.contains("no interrupted change found"))
  }
}
