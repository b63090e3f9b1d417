import CorosyncConf
import Testing

struct SetLinkTests {
  private static func set(_ link: LinkNumber, priority: UInt8) -> SetLink {
    SetLink(link, settings: LinkSettings(priority: priority))
  }

  static let cases = [
    OperationCase(
      "new section", set(.lowest, priority: 3), SmallCluster.file(),
      SmallCluster.file(
        totem: "  interface {\n    linknumber: 0\n    knet_link_priority: 3\n  }\n")),
    OperationCase(
      "in place", set(.lowest, priority: 3),
      SmallCluster.file(totem: "  interface {\n    knet_link_priority:\t1 \n  }\n"),
      SmallCluster.file(totem: "  interface {\n    knet_link_priority:\t3 \n  }\n")),
    OperationCase(
      "the last of merged sections that has it", set(.lowest, priority: 3),
      SmallCluster.file(
        totem: "  interface {\n    knet_link_priority: 1\n  }\n  interface {\n    linknumber: 0\n"
          + "    knet_link_priority: 2\n  }\n  interface {\n    mcastport: 5400\n  }\n"),
      SmallCluster.file(
        totem: "  interface {\n    knet_link_priority: 1\n  }\n  interface {\n    linknumber: 0\n"
          + "    knet_link_priority: 3\n  }\n  interface {\n    mcastport: 5400\n  }\n")),
    OperationCase(
      "a number that comes last", set(.one, priority: 3),
      SmallCluster.file(
        links: [0, 1],
        totem: "  interface {\n    linknumber: 0\n    mcastport: 5400\n    linknumber: 1\n  }\n"),
      SmallCluster.file(
        links: [0, 1],
        totem: "  interface {\n    linknumber: 0\n    mcastport: 5400\n    linknumber: 1\n"
          + "    knet_link_priority: 3\n  }\n")),
    OperationCase(
      "several",
      SetLink(
        .lowest,
        settings: LinkSettings(
          pingInterval: Milliseconds(rawValue: 300), pingTimeout: Milliseconds(rawValue: 900),
          pingPrecision: 2048, pongCount: 2)),
      SmallCluster.file(totem: "  interface {\n    knet_ping_timeout: 800\n  }\n"),
      SmallCluster.file(
        totem: "  interface {\n    knet_ping_timeout: 900\n    knet_ping_interval: 300\n"
          + "    knet_ping_precision: 2048\n    knet_pong_count: 2\n  }\n")),
    OperationCase(
      "nothing", SetLink(.lowest, settings: LinkSettings()), SmallCluster.file(),
      SmallCluster.file()),
    OperationCase(
      "the same", set(.lowest, priority: 3),
      SmallCluster.file(totem: "  interface {\n    knet_link_priority: 3\n  }\n"),
      SmallCluster.file(totem: "  interface {\n    knet_link_priority: 3\n  }\n")),
    OperationCase(
      "the port of a link without nodes", SetLink(.lowest, settings: LinkSettings(port: 5410)),
      "totem {\n\ttransport: udp\n\tinterface {\n\t\tbindnetaddr: 10.0.0.0\n\t\tmcastport: 5405\n\t}\n}\n",
      "totem {\n\ttransport: udp\n\tinterface {\n\t\tbindnetaddr: 10.0.0.0\n\t\tmcastport: 5410\n\t}\n}\n"
    ),
  ]

  @Test(arguments: cases) func sets(_ sample: OperationCase) throws { try sample.expectResult() }

  static let refusals = [
    RefusalCase("no such link", set(.one, priority: 1), SmallCluster.file(), "no link 1"),
    RefusalCase(
      "a priority with udpu", set(.lowest, priority: 1),
      SmallCluster.file(totem: "  transport: udpu\n"), "requires the knet transport"),
    RefusalCase(
      "half of the ping timers",
      SetLink(.lowest, settings: LinkSettings(pingInterval: Milliseconds(rawValue: 500))),
      SmallCluster.file(), "must be set together"),
    RefusalCase(
      "a ping interval that is too short",
      SetLink(
        .lowest,
        settings: LinkSettings(
          pingInterval: Milliseconds(rawValue: 199), pingTimeout: Milliseconds(rawValue: 900))),
      SmallCluster.file(), "a knet_ping_interval of 199 ms is too short"),
    RefusalCase(
      "a ping timeout that is too short",
      SetLink(
        .lowest,
        settings: LinkSettings(
          pingInterval: Milliseconds(rawValue: 200), pingTimeout: Milliseconds(rawValue: 199))),
      SmallCluster.file(), "a knet_ping_timeout of 199 ms is too short"),
    RefusalCase(
      "an unwritable transport", SetLink(.lowest, settings: LinkSettings(transport: "udp {")),
      SmallCluster.file(), "is not a valid knet_transport"),
  ]

  @Test(arguments: refusals) func refuses(_ sample: RefusalCase) throws {
    try sample.expectRefusal()
  }
}

struct RemoveLinkTests {
  static let cases = [
    OperationCase(
      "addresses", RemoveLink(.one), SmallCluster.file(links: [0, 1]), SmallCluster.file()),
    OperationCase(
      "link 0", RemoveLink(.lowest), SmallCluster.file(links: [0, 1]),
      SmallCluster.file(links: [1])),
    OperationCase(
      "all its sections, and comments in them alone", RemoveLink(.lowest),
      SmallCluster.file(
        links: [0, 1],
        totem: """
            # the first link
            interface {
              # no number: link 0
              mcastport: 5400
            }

            interface {
              linknumber: 1
            }

            interface {
              linknumber: 0
              more {
                x: y
              }
            }
            token: 1000

          """),
      SmallCluster.file(
        links: [1],
        totem: """
            # the first link

            interface {
              linknumber: 1
            }

            token: 1000

          """)),
    OperationCase(
      "two in a row", RemoveLink(.one),
      SmallCluster.file(
        links: [0, 1],
        totem: "\n  interface {\n    linknumber: 1\n  }\n\n  interface {\n    linknumber: 1\n  }\n"),
      SmallCluster.file()),
    OperationCase(
      "lines that don't count, and in a second list", RemoveLink(.one),
      "nodelist {\n node {\n name: a\n ring1_addr: x\n ring1_addr: y\n ring0_addr: z\n }\n}\n"
        + "nodelist {\n node {\n ring1_addr: w\n }\n}",
      "nodelist {\n node {\n name: a\n ring0_addr: z\n }\n}\nnodelist {\n node {\n }\n}"),
    OperationCase(
      "CRLF, dotted, no final line end", RemoveLink(.one),
      "nodelist.node {\r\nring0_addr: z\r\nname: a\r\nring1_addr: x\r\n}\r\n\r\n"
        + "totem.interface {\r\nlinknumber: 1\r\n}",
      "nodelist.node {\r\nring0_addr: z\r\nname: a\r\n}\r\n"),
  ]

  @Test(arguments: cases) func removes(_ sample: OperationCase) throws {
    try sample.expectResult()
  }

  static let refusals = [
    RefusalCase(
      "no such link", RemoveLink(.two), SmallCluster.file(links: [0, 1]), "the file has links 0, 1"),
    RefusalCase(
      "the only one", RemoveLink(.lowest), SmallCluster.file(), "link 0 is the only link"),
    RefusalCase(
      "the only one of a node", RemoveLink(.one),
      SmallCluster.file(links: [0, 1]).replacing("    ring0_addr: 10.0.0.2\n", with: ""),
      "node due has no other link"),
    RefusalCase(
      "link 0 of a node without a name", RemoveLink(.lowest),
      SmallCluster.file(links: [0, 1], names: false),
      "without link 0 corosync identifies the local node"),
    RefusalCase(
      "link 0, which a stray key brings back", RemoveLink(.lowest),
      SmallCluster.file(
        links: [0, 1], totem: "  interface {\n    linknumber: 1\n    x.y: z\n  }\n"),
      "corosync treats the key \"x.y\" in an interface section as a setting of link 0"),
    RefusalCase(
      "an odd spelling", RemoveLink(.one),
      SmallCluster.file(links: [0, 1]).replacing(
        "ring1_addr: 10.0.1.2", with: "ring01_addr: 10.0.1.2"),
      "ring01_addr"),
  ]

  @Test(arguments: refusals) func refuses(_ sample: RefusalCase) throws {
    try sample.expectRefusal()
  }
}
