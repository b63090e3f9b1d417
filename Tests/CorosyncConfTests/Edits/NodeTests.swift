import CorosyncConf
import Testing

struct AddNodeTests {
  private static func tre(id: UInt32? = nil, votes: UInt32? = nil) -> AddNode {
    AddNode(
      name: "tre", id: id.map { NodeID(rawValue: $0) }, addresses: [.lowest: "10.0.0.3"],
      votes: votes)
  }

  static let cases = [
    OperationCase("like its neighbours", tre(), SmallCluster.file(), SmallCluster.file(nodes: 3)),
    OperationCase(
      "on all links",
      AddNode(name: "tre", id: nil, addresses: [.one: "10.0.1.3", .lowest: "10.0.0.3"]),
      SmallCluster.file(links: [0, 1]), SmallCluster.file(nodes: 3, links: [0, 1])),
    OperationCase(
      "above the highest id", tre(), SmallCluster.file().replacing("nodeid: 2", with: "nodeid: 7"),
      SmallCluster.file(nodes: 3).replacing("nodeid: 3", with: "nodeid: 8")
        .replacing("nodeid: 2", with: "nodeid: 7")),
    OperationCase(
      "a lower id on request", tre(id: 1),
      SmallCluster.file().replacing("nodeid: 1", with: "nodeid: 9"),
      SmallCluster.file(nodes: 3).replacing("nodeid: 1", with: "nodeid: 9")
        .replacing("nodeid: 3", with: "nodeid: 1")),
    OperationCase(
      "two_node and expected_votes", tre(votes: 2),
      SmallCluster.file(quorum: "  expected_votes:  2\n  two_node: 1 \n  wait_for_all: 1\n"),
      SmallCluster.file(
        nodes: 3, quorum: "  expected_votes:  4\n  two_node: 0 \n  wait_for_all: 1\n"
      )
      .replacing("10.0.0.3\n", with: "10.0.0.3\n    quorum_votes: 2\n")),
    OperationCase(
      "two_node from a single node",
      AddNode(name: "due", id: nil, addresses: [.lowest: "10.0.0.2"]),
      SmallCluster.file(nodes: 1, quorum: "  two_node: 1\n"),
      SmallCluster.file(quorum: "  two_node: 1\n")),
    OperationCase(
      "a second node with a tie breaker",
      AddNode(name: "due", id: nil, addresses: [.lowest: "10.0.0.2"]),
      SmallCluster.file(nodes: 1, quorum: "  auto_tie_breaker: 1\n"),
      SmallCluster.file(quorum: "  auto_tie_breaker: 1\n")),
    OperationCase(
      "the layout of Proxmox", tre(),
      """
      nodelist {
        node {
          name: uno
          nodeid: 1
          quorum_votes: 1
          ring0_addr: 10.0.0.1
        }

        # the second
        node {
          name: due
          nodeid: 2
          quorum_votes: 1
          ring0_addr: 10.0.0.2
        }

        # end of the list
      }
      """,
      """
      nodelist {
        node {
          name: uno
          nodeid: 1
          quorum_votes: 1
          ring0_addr: 10.0.0.1
        }

        # the second
        node {
          name: due
          nodeid: 2
          quorum_votes: 1
          ring0_addr: 10.0.0.2
        }

        node {
          name: tre
          nodeid: 3
          quorum_votes: 1
          ring0_addr: 10.0.0.3
        }

        # end of the list
      }
      """),
    OperationCase(
      "tabs, CRLF, alignment, another order, keys of others",
      tre(votes: 3),
      "nodelist\t{\r\n\tnode\t{\r\n\t\tring0_addr:  10.0.0.2\r\n\t\tnodeid:      4\r\n"
        + "\t\tname:        due\r\n\t\tsite:        a\r\n\t}\r\n}",
      "nodelist\t{\r\n\tnode\t{\r\n\t\tring0_addr:  10.0.0.2\r\n\t\tnodeid:      4\r\n"
        + "\t\tname:        due\r\n\t\tsite:        a\r\n\t}\r\n"
        + "\tnode\t{\r\n\t\tring0_addr:  10.0.0.3\r\n\t\tnodeid:      5\r\n"
        + "\t\tname:        tre\r\n\t\tquorum_votes: 3\r\n\t}\r\n}"),
    OperationCase(
      "dotted, at the end of the file", tre(),
      "nodelist.node {\nname:uno\nnodeid:1\nring0_addr:10.0.0.1\n}\n\n"
        + "nodelist.node {\nname:due\nnodeid:2\nring0_addr:10.0.0.2\n}",
      "nodelist.node {\nname:uno\nnodeid:1\nring0_addr:10.0.0.1\n}\n\n"
        + "nodelist.node {\nname:due\nnodeid:2\nring0_addr:10.0.0.2\n}\n\n"
        + "nodelist.node {\nname:tre\nnodeid:3\nring0_addr:10.0.0.3\n}\n"),
    OperationCase(
      "into the list that is the longer one", tre(),
      "nodelist {\n node {\n  name: uno\n  nodeid: 1\n  ring0_addr: 10.0.0.1\n }\n node {\n"
        + "  nodeid: 2\n  ring0_addr: 10.0.0.2\n }\n}\nnodelist {\n node {\n  site: x\n }\n}\n",
      "nodelist {\n node {\n  name: uno\n  nodeid: 1\n  ring0_addr: 10.0.0.1\n }\n node {\n"
        + "  nodeid: 2\n  ring0_addr: 10.0.0.2\n }\n node {\n  nodeid: 3\n"
        + "  ring0_addr: 10.0.0.3\n  name: tre\n }\n}\nnodelist {\n node {\n  site: x\n }\n}\n"),
  ]

  @Test(arguments: cases) func adds(_ sample: OperationCase) throws { try sample.expectResult() }

  private static func named(_ name: String, _ address: String = "10.0.0.3") -> AddNode {
    AddNode(name: name, id: nil, addresses: [.lowest: address])
  }

  static let refusals = [
    RefusalCase("id 0", tre(id: 0), SmallCluster.file(), "0 is not a valid nodeid"),
    RefusalCase("id 65536", tre(id: 65536), SmallCluster.file(), "from 1 to 65535"),
    RefusalCase(
      "id in use", tre(id: 2), SmallCluster.file(),
      "node due already has nodeid 2; use a free one, such as 3"),
    RefusalCase(
      "no id left", tre(), SmallCluster.file().replacing("nodeid: 2", with: "nodeid: 65535"),
      "the highest possible nodeid, 65535, has already been used"),
    RefusalCase(
      "name in use", named("due"), SmallCluster.file(), "another node is already named due"),
    RefusalCase(
      "name in other letters", named("DUE"), SmallCluster.file(), "another node is already"),
    RefusalCase(
      "name that is an address", named("due-a"),
      SmallCluster.file().replacing("10.0.0.2", with: "due-a"), "is the address of node due"),
    RefusalCase("no name", named(""), SmallCluster.file(), "is not a valid host name"),
    RefusalCase("a brace", named("tre {"), SmallCluster.file(), "is not a valid host name"),
    RefusalCase("an address", named("10.0.0.3"), SmallCluster.file(), "is not a valid host name"),
    RefusalCase(
      "no address", AddNode(name: "tre", id: nil, addresses: [:]), SmallCluster.file(),
      "node tre would have no address on link 0"),
    RefusalCase(
      "a link missing", tre(), SmallCluster.file(links: [0, 1]),
      "no address on link 1, and corosync requires the same links on all nodes"),
    RefusalCase(
      "a link more",
      AddNode(name: "tre", id: nil, addresses: [.lowest: "10.0.0.3", .one: "10.0.1.3"]),
      SmallCluster.file(), "the other nodes have no link 1"),
    RefusalCase(
      "another family", named("tre", "fd00::3"), SmallCluster.file(), "use one address family"),
    RefusalCase(
      "address in use", named("tre", "10.0.0.2"), SmallCluster.file(), "the address of node due"),
    RefusalCase(
      "one address twice",
      AddNode(name: "tre", id: nil, addresses: [.lowest: "10.0.0.3", .one: "10.0.0.3"]),
      SmallCluster.file(links: [0, 1]), "is also its address on link"),
    RefusalCase("host name", named("tre", "tre"), SmallCluster.file(), "is a host name"),
    RefusalCase("loopback", named("tre", "127.0.0.1"), SmallCluster.file(nodes: 1), "a loopback"),
    RefusalCase("nodes without ids", named("tre"), SmallCluster.file(ids: false), "has no nodeid"),
    RefusalCase("no node list", named("tre"), "totem {\n}\n", "no nodelist"),
    RefusalCase(
      "a section in the last node", named("tre"),
      SmallCluster.file().replacing("10.0.0.2\n", with: "10.0.0.2\n    more {\n    }\n"),
      "counts as another node"),
  ]

  @Test(arguments: refusals) func refuses(_ sample: RefusalCase) throws {
    try sample.expectRefusal()
  }
}

struct RemoveNodeTests {
  private static func remove(_ id: UInt32) -> RemoveNode { RemoveNode(NodeID(rawValue: id)) }

  static let cases = [
    OperationCase("the last", remove(3), SmallCluster.file(nodes: 3), SmallCluster.file()),
    OperationCase(
      "with its blank line and not with comments around it", remove(2),
      "nodelist {\n\n node {\n nodeid: 1\n ring0_addr: a\n }\n\n # two\n node {\n nodeid: 2\n # in it\n }\n\n"
        + " node {\n nodeid: 3\n }\n}\n",
      "nodelist {\n\n node {\n nodeid: 1\n ring0_addr: a\n }\n\n # two\n\n node {\n nodeid: 3\n }\n}\n"
    ),
    OperationCase(
      "with its comment where each has one", remove(2),
      "nodelist {\n # A\n node {\n nodeid: 1\n }\n # B\n # old\n node {\n nodeid: 2\n }\n"
        + " # C\n node {\n nodeid: 3\n }\n}\n",
      "nodelist {\n # A\n node {\n nodeid: 1\n }\n # C\n node {\n nodeid: 3\n }\n}\n"),
    OperationCase(
      "the first of those with blank lines between them", remove(1),
      "nodelist {\n node {\n nodeid: 1\n }\n\n node {\n nodeid: 2\n name: b\n }\n}\n",
      "nodelist {\n node {\n nodeid: 2\n name: b\n }\n}\n"),
    OperationCase(
      "the last of those with blank lines between them", remove(2),
      "nodelist {\r\n node {\r\n nodeid: 1\r\n }\r\n\r\n node {\r\n nodeid: 2\r\n }\r\n}",
      "nodelist {\r\n node {\r\n nodeid: 1\r\n }\r\n}"),
    OperationCase(
      "votes, and two_node for the two that are left", remove(3),
      SmallCluster.file(nodes: 3, quorum: "  expected_votes: 5\n  two_node: 0\n")
        .replacing("nodeid: 3\n", with: "nodeid: 3\n    quorum_votes: 3\n"),
      SmallCluster.file(quorum: "  expected_votes: 2\n  two_node: 1\n")),
    OperationCase(
      "two_node with one node", remove(2), SmallCluster.file(quorum: "  two_node: 1\n"),
      SmallCluster.file(nodes: 1, quorum: "  two_node: 0\n")),
    OperationCase(
      "from the list of those that decide ties", remove(3),
      SmallCluster.file(
        nodes: 4, quorum: "  auto_tie_breaker: 1\n  auto_tie_breaker_node:\t3  1 2\n"),
      SmallCluster.file(nodes: 4, quorum: "  auto_tie_breaker: 1\n  auto_tie_breaker_node:\t1 2\n")
        .replacing(
          "  node {\n    name: tre\n    nodeid: 3\n    ring0_addr: 10.0.0.3\n  }\n", with: "")),
    OperationCase(
      "the only one that decides ties", remove(3),
      SmallCluster.file(nodes: 3, quorum: "  auto_tie_breaker: 1\n  auto_tie_breaker_node: 3\n"),
      SmallCluster.file(nodes: 2, quorum: "  auto_tie_breaker: 1\n  auto_tie_breaker_node: 3\n")),
    OperationCase(
      "in both lists", remove(1),
      "nodelist {\n node {\n nodeid: 1\n }\n node {\n nodeid: 2\n name: b\n }\n}\n"
        + "nodelist {\n node {\n site: x\n }\n}\n",
      "nodelist {\n node {\n nodeid: 2\n name: b\n }\n}\nnodelist {\n}\n"),
    OperationCase(
      "dotted", remove(2), "nodelist.node {\nnodeid: 1\n}\n\nnodelist.node {\nnodeid: 2\n}\n",
      "nodelist.node {\nnodeid: 1\n}\n"),
  ]

  @Test(arguments: cases) func removes(_ sample: OperationCase) throws {
    try sample.expectResult()
  }

  static let refusals = [
    RefusalCase("no such node", remove(9), SmallCluster.file(), "the nodes have 1, 2"),
    RefusalCase("the only one", remove(1), SmallCluster.file(nodes: 1), "it is the last node"),
    RefusalCase(
      "two nodes", remove(1), SmallCluster.file().replacing("nodeid: 2", with: "nodeid: 1"),
      "several nodes have nodeid 1"),
    RefusalCase(
      "a list that would be ignored", remove(1),
      "nodelist {\n node {\n nodeid: 1\n name: a\n }\n node {\n nodeid: 2\n ring1_addr: b\n }\n}\n",
      "node 2 would be listed first"),
  ]

  @Test(arguments: refusals) func refuses(_ sample: RefusalCase) throws {
    try sample.expectRefusal()
  }
}

struct RenameNodeTests {
  private static func rename(_ id: UInt32, _ name: String) -> RenameNode {
    RenameNode(NodeID(rawValue: id), to: name)
  }

  static let cases = [
    OperationCase(
      "in place", rename(2, "dos"), SmallCluster.file(),
      SmallCluster.file().replacing("due", with: "dos")),
    OperationCase(
      "spacing and the line that counts", rename(1, "dos.example.org"),
      "nodelist {\r\n node {\r\n name: a\r\n nodeid: 1\r\n name\t:  b \r\n }\r\n}",
      "nodelist {\r\n node {\r\n name: a\r\n nodeid: 1\r\n name\t:  dos.example.org \r\n }\r\n}"),
    OperationCase(
      "a first name", rename(2, "due"), SmallCluster.file(names: false),
      SmallCluster.file(names: false).replacing(
        "    nodeid: 2", with: "    name: due\n    nodeid: 2")),
    OperationCase("the same", rename(2, "due"), SmallCluster.file(), SmallCluster.file()),
    OperationCase(
      "other letters", rename(2, "Due"), SmallCluster.file(),
      SmallCluster.file().replacing("due", with: "Due")),
  ]

  @Test(arguments: cases) func renames(_ sample: OperationCase) throws {
    try sample.expectResult()
  }

  static let refusals = [
    RefusalCase("no such node", rename(9, "x"), SmallCluster.file(), "the nodes have 1, 2"),
    RefusalCase(
      "in use", rename(2, "uno"), SmallCluster.file(), "another node is already named uno"),
    RefusalCase("no name", rename(2, ""), SmallCluster.file(), "is not a valid host name"),
    RefusalCase("two lines", rename(2, "a\nb"), SmallCluster.file(), "is not a valid host name"),
  ]

  @Test(arguments: refusals) func refuses(_ sample: RefusalCase) throws {
    try sample.expectRefusal()
  }
}
