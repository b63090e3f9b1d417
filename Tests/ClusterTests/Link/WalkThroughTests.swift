import TestSupport
import Testing

/// Types the commands of the walk-throughs for Proxmox VE, and compares what they print.
@Suite(.needsLab, .needsPmxcfs)
struct WalkThroughTests {
  @Test func corosyncGetsANetworkOfItsOwn() throws { try follow("proxmox-network.md") }

  /// The script fails if a member leaves, or if a node does not learn the new address.
  @Test func aNodeGetsANewManagementAddress() throws { try follow("proxmox-address.md") }

  private func follow(_ name: String) throws {
    let guides = try CommandFolder()
    let shown = try Repository.text("Documentation/\(name)")
    let blank = shown.replacing(/(```console cluster\n.*\n)[^`]*/) { $0.1 }
    let page = try guides.write(name, blank)
    let result = try CommandProcess.run(
      [Repository.path("Tests/Lab/outputs")] + LabCluster.program + [guides.path, name],
      within: LabCluster.commandLimit)
    try #require(result.status == 0, "\(result)")
    let printed = try CommandFile.text(page)
    #expect(withoutTimes(printed) == withoutTimes(shown))
  }

  private func withoutTimes(_ page: String) -> String {
    page.replacing(/[\d.]+ ms|ok, \d+ s/, with: "")
  }
}
