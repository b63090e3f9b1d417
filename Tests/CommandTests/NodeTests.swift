import TestSupport
import Testing

@Suite struct NodeTests {
  private static let third = """

    \tnode {
    \t\tname: tres
    \t\tnodeid: 3
    \t\tring0_addr: 10.0.0.3
    \t}

    """

  private static let three = CommandBench.content.replacing(
    "10.0.0.2\n\t}\n", with: "10.0.0.2\n\t}\n" + third)

  private static func raised(_ text: String) -> String {
    text.replacing("config_version: 7", with: "config_version: 8")
  }

  @Test func addsANodeAndSaysWhatIsLeft() throws {
    let bench = try CommandBench()
    let result = try bench.run("node", "add", "tres", "--addr", "10.0.0.3", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text() == Self.raised(Self.three))
    #expect(result.errors.contains("left to do on tres:\n"), "\(result)")
    #expect(result.errors.contains("copy \(bench.live) and /etc/corosync/authkey"), "\(result)")
    #expect(result.errors.contains("open UDP 5405"), "\(result)")
  }

  @Test func nodesAndTheDeviceGoInOneChange() throws {
    let device = "device {\nmodel: net\nnet {\nhost: 10.9.0.1\nalgorithm: lms\n}\n}\n"
    let bench = try CommandBench(
      Self.three.replacing("votequorum\n", with: "votequorum\n\(device)"))
    let words = try bench.words(["node", "remove", "tres", "--with-device", "--if-needed", "-y"])
    let result = try CommandProcess.run(words, environment: bench.environment)
    #expect(result.status == 0, "\(result)")
    // No cluster runs this file, so the services are left to the operator.
    #expect(result.errors.contains("systemctl disable --now corosync-qdevice"), "\(result)")
    let text = try bench.text()
    #expect(!text.contains(/tres|device/) && text.contains("two_node: 1"), "\(text)")
    #expect(try CommandProcess.run(words, environment: bench.environment).status == 0)
    #expect(try bench.history().count == 1)
    #expect(try bench.runBare("node", "remove", "dos", "--with-device", "--stop").status == 64)
  }

  @Test(arguments: [
    "remove dos --with-files", "remove dos --with-device", "add tres --addr 10.0.0.3 --with-key",
  ])
  func whatNoRollbackUndoesCannotWaitForConfirmation(command: String) throws {
    let words = "node \(command) --confirm-within 5m".split(separator: " ").map(String.init)
    let result = try CommandBench().runBare(arguments: words)
    #expect(result.status == 64, "\(result)")
    #expect(result.errors.contains("a rollback would not undo it"), "\(result)")
  }

  private static let one = CommandBench.content(
    """

    \tnode {
    \t\tname: dos
    \t\tnodeid: 2
    \t\tring0_addr: 10.0.0.2
    \t}

    """, "")

  @Test func theSecondNodeBringsTwoNodeAndTheThirdTakesIt() throws {
    let bench = try CommandBench(Self.one)
    let second = try bench.run("node", "add", "dos", "--addr", "10.0.0.2", "-y")
    #expect(second.status == 0, "\(second)")
    #expect(second.errors.contains("note: two_node is enabled"), "\(second)")
    // A file with only one node doesn't show that nodes are separated by a blank line.
    let two = Self.raised(CommandBench.content).replacing("\t}\n\n\tnode", with: "\t}\n\tnode")
      .replacing("corosync_votequorum\n", with: "corosync_votequorum\n    two_node: 1\n")
    #expect(try bench.text() == two)
    let third = try bench.run("node", "add", "tres", "--addr", "10.0.0.3", "-y")
    #expect(third.status == 0 && !third.errors.contains("note: two_node is"), "\(third)")
    #expect(try bench.run("get", "quorum.two_node").output == "0\n")
    let back = try bench.run("node", "remove", "tres", "-y")
    #expect(back.errors.contains("note: two_node will be enabled"), "\(back)")
    #expect(try bench.run("get", "quorum.two_node").output == "1\n")
    #expect(try bench.run("node", "remove", "dos", "-y").status == 0)
    #expect(try bench.run("get", "quorum.two_node").output == "0\n")
    #expect(try bench.run("node", "add", "dos", "--addr", "10.0.0.2", "-y").status == 0)
    #expect(try bench.run("get", "quorum.two_node").output == "1\n")
  }

  @Test func theFirewallIsToldWhatCarriesEachLink() throws {
    func content(links: Int, sctp: Int) -> String {
      let addresses = (0..<links).map { "ring\($0)_addr: 10.\($0).0." }
      return CommandBench.content(
        "token: 3000", "interface {\nlinknumber: \(sctp)\nknet_transport: sctp\n}"
      )
      .replacing("ring0_addr: 10.0.0.1", with: addresses.map { $0 + "1" }.joined(separator: "\n"))
      .replacing("ring0_addr: 10.0.0.2", with: addresses.map { $0 + "2" }.joined(separator: "\n"))
    }
    let one = try CommandBench(content(links: 1, sctp: 0))
      .run("node", "add", "tres", "--addr", "10.0.0.3", "--dry-run")
    #expect(one.errors.contains("  open SCTP 5405 between all nodes"), "\(one)")
    let three = try CommandBench(content(links: 3, sctp: 1)).run(
      "node", "add", "tres", "--addr", "10.0.0.3", "--addr", "1=10.1.0.3", "--addr", "2=10.2.0.3",
      "--dry-run")
    #expect(
      three.errors.contains("  open UDP 5405, 5407 and SCTP 5406 between all nodes"), "\(three)")
  }

  @Test func removesANodeByNameOrNumber() throws {
    for node in ["tres", "3"] {
      let bench = try CommandBench(Self.three)
      let result = try bench.run("node", "remove", node, "-y")
      #expect(result.status == 0, "\(result)")
      let votequorum = "provider: corosync_votequorum"
      let left = CommandBench.content(votequorum, "\(votequorum)\n    two_node: 1")
      #expect(try bench.text() == Self.raised(left))
      #expect(result.errors.contains("left to do, for tres:"), "\(result)")
      #expect(result.errors.contains("note: two_node will be enabled"), "\(result)")
    }
  }

  /// Templates that sort their sections look like the files of Proxmox VE.
  @Test func twoNodeIsSwitchedOnInASortedFileToo() throws {
    let nodes = (1...3).map {
      "node {\nname: n\($0)\nnodeid: \($0)\nquorum_votes: 1\nring0_addr: 10.0.0.\($0)\n}\n"
    }
    let bench = try CommandBench(
      "nodelist {\n\(nodes.joined())}\nquorum {\nprovider: corosync_votequorum\n}\n"
        + "totem {\ncluster_name: demo\nversion: 2\n}\n")
    let result = try bench.run("node", "remove", "n3", "-y")
    #expect(try bench.text().contains("two_node: 1"), "\(result)")
  }

  @Test func removesSeveralNodesInOneChange() throws {
    let bench = try CommandBench(Self.three)
    let result = try bench.run("node", "remove", "tres", "2", "-y")
    #expect(result.status == 0, "\(result)")
    let text = try bench.text()
    #expect(!text.contains("tres") && !text.contains("dos") && text.contains("uno"), "\(text)")
    for node in ["dos", "tres"] {
      #expect(result.errors.contains("left to do, for \(node):"), "\(result)")
    }
    #expect(try bench.run("node", "remove", "uno", "2", "-y").status == 1)
  }

  @Test func pacemakerIsToldTheNumberOfANodeWithoutAName() throws {
    let bench = try CommandBench(
      Self.three.split(separator: "\n", omittingEmptySubsequences: false)
        .filter { !$0.contains("name: uno") && !$0.contains("name: dos") && !$0.contains("tres") }
        .joined(separator: "\n"))
    let result = try bench.run("node", "remove", "3", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(result.errors.contains("with Pacemaker: crm_node --remove 3 --force"), "\(result)")
  }

  @Test func renamesANode() throws {
    let bench = try CommandBench()
    let result = try bench.run("node", "rename", "dos", "due", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text() == Self.raised(CommandBench.content("name: dos", "name: due")))
    #expect(result.errors.contains("hostnamectl set-hostname due"), "\(result)")
  }

  @Test func theNameThatANodeHasLeavesNothingToDo() throws {
    for node in ["dos", "2"] {
      let bench = try CommandBench()
      let result = try bench.run("node", "rename", node, "dos", "-y")
      #expect(result.status == 0 && result.output.contains("nothing to do"), "\(result)")
      #expect(
        !result.errors.contains("left to do") && !result.errors.contains("crm_node"),
        "advice to remove the old name would hit the node: \(result)")
    }
  }

  @Test func noKeyIsCopiedWhereNothingIsEncrypted() throws {
    let plain = CommandBench.content("    crypto_cipher: aes256\n    crypto_hash: sha256\n", "")
    let bench = try CommandBench(plain)
    let result = try bench.run("node", "add", "tres", "--addr", "10.0.0.3", "-y")
    #expect(result.errors.contains("  copy \(bench.live) from this node\n"), "\(result)")
    #expect(!result.errors.contains("authkey"), "\(result)")
  }

  @Test func aDryRunSaysWhatWouldBeLeft() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("node", "add", "tres", "--addr", "10.0.0.3", "--dry-run")
    #expect(result.status == 0, "\(result)")
    #expect(result.errors.contains("to do after the change on tres:"), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test func anotherFileLeavesNothingToDo() throws {
    let bench = try CommandBench()
    let result = try bench.run("node", "add", "tres", "--addr", "0=10.0.0.3", "-o", "-")
    #expect(result.status == 0, "\(result)")
    #expect(result.output == Self.raised(Self.three))
    #expect(!result.errors.contains("to do"), "\(result)")
  }

  @Test(
    arguments: [
      (["add", "tres"], 64, "--addr"),
      (["add", "tres", "--addr", "x=10.0.0.3"], 64, "LINK=ADDRESS"),
      (["add", "tres", "--addr", "10.0.0.3", "--addr", "0=10.0.0.4"], 64, "two addresses"),
      (["add", "tres", "--addr", "10.0.0.3,10.1.0.3"], 64, "--addr takes one address"),
      (["add", "dos", "--addr", "10.0.0.3"], 1, "another node is already named dos"),
      (["add", "tres", "--addr", "10.0.0.2"], 1, "is the address of node dos"),
      (["add", "tres", "--addr", "10.0.0.3", "--addr", "1=10.1.0.3"], 1, "have no link 1"),
      (["add", "tres", "--addr", "10.0.0.3", "--nodeid", "2"], 1, "node dos already has nodeid 2"),
      (["add", "tres", "--addr", "10.0.0.3", "--nodeid", "0"], 1, "0 is not a valid nodeid"),
      (["add", "tres", "--addr", "10.0.0.3", "--nodeid", "-1"], 64, "--nodeid"),
      (["remove", "quien"], 1, "no node has the name or nodeid \"quien\"; the nodes are uno, dos"),
      (["rename", "dos", "uno"], 1, "another node is already named uno"),
      (["rename", "dos", "a b"], 1, "is not a valid host name"),
    ] as [([String], Int32, String)])
  func tellsWhatIsWrong(_ arguments: [String], _ status: Int32, _ reason: String) throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try CommandProcess.run(try bench.words(["node"] + arguments + ["-y"]))
    #expect(result.status == status, "\(result)")
    #expect(result.errors.contains(reason), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test func theOnlyNodeThatDecidesTiesIsMissed() throws {
    let content = Self.three.replacing(
      "    provider: corosync_votequorum\n",
      with: "    provider: corosync_votequorum\n    wait_for_all: 1\n    auto_tie_breaker: 1\n"
        + "    auto_tie_breaker_node: 3\n")
    let bench = try CommandBench(content)
    let result = try bench.run("node", "remove", "tres", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(result.errors.contains("warning: no node has nodeid \"3\""), "\(result)")
  }

  @Test func listsNodes() throws {
    let bench = try CommandBench(
      Self.three.replacing("nodeid: 3", with: "nodeid: 3\n\t\tquorum_votes: 2"))
    let result = try bench.run("node", "list")
    #expect(result.status == 0, "\(result)")
    #expect(
      result.lines.dropLast() == [
        "nodeid  name  votes  addresses", "     1  uno       1  0=10.0.0.1",
        "     2  dos       1  0=10.0.0.2", "     3  tres      2  0=10.0.0.3",
      ])
    #expect(result.lines.last?.hasPrefix("states: unknown: ") == true)
  }

  /// A list with eight links and long names still fits 80 columns.
  @Test func listsManyLinksWithin80Columns() throws {
    var content = CommandBench.content.replacing("name: dos", with: "name: dos.example.org")
    for number in 1...2 {
      let more = (1...7).map { "\t\tring\($0)_addr: 192.168.10\($0).10\(number)\n" }.joined()
      content = content.replacing("10.0.0.\(number)\n", with: "10.0.0.\(number)\n\(more)")
    }
    let bench = try CommandBench(content)
    let nodes = try bench.run("node", "list").lines.dropLast()
    #expect(nodes.allSatisfy { $0.count <= 80 }, "\(nodes)")
    #expect(nodes.joined().contains("7=192.168.107.102"))
    let links = try bench.run("link", "list").lines.dropLast()
    #expect(links.count == 1 + 8 * 3 && links.allSatisfy { $0.count <= 80 }, "\(links)")
  }
}
