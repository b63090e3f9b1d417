import TestSupport
import Testing

/// The first command on nodes that have the program, but no directory that a package would make.
@Suite(.needsLab, .serialized, .lab("--nodes", "2", "--ssh")) struct FirstUseTests {
  private let lab: LabCluster

  init() throws {
    lab = try LabCluster.ofSuite
    try lab.install()
    for node in ["uno", "dos"] { try lab.require("rm -rf /var/lib/corosync-edit", on: node) }
  }

  @Test(arguments: [
    "set totem.token 4000 --dry-run", "set totem.token 4000 --yes",
    "link move 0 --network 10.10.1.0/24 --dry-run", "key renew --yes", "restart --yes",
    "doctor --fix --yes", "recover", "verify", "history",
  ])
  func aCommandMakesWhatItNeeds(command: String) throws {
    let result = try lab.edit(command.split(separator: " ").map(String.init))
    #expect(result.status == 0, "\(result)")
  }
}
