import TestSupport
import Testing

/// Types the commands of Documentation/proxmox-network.md, and compares what they print.
@Suite(.needsLab, .enabled(if: LabCluster.pmxcfsObstacle == nil, "needs pmxcfs"))
struct WalkThroughTests {
  @Test func corosyncGetsANetworkOfItsOwn() throws {
    let guides = try CommandFolder()
    let shown = try Repository.text("Documentation/proxmox-network.md")
    let blank = shown.replacing(/(```console cluster\n.*\n)[^`]*/) { $0.1 }
    let page = try guides.write("proxmox-network.md", blank)
    let result = try CommandProcess.run(
      [Repository.path("Tests/Lab/outputs")] + LabCluster.program + [guides.path, "proxmox"],
      within: LabCluster.commandLimit)
    try #require(result.status == 0, "\(result)")
    let printed = try CommandFile.text(page)
    #expect(printed.replacing(/[\d.]+ ms/, with: "") == shown.replacing(/[\d.]+ ms/, with: ""))
  }
}
