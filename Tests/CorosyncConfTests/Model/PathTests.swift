import CorosyncConf
import TestSupport
import Testing

struct PathTests {
  private typealias Component = ConfigurationPath.Component

  @Test(
    arguments: [
      ("totem", [Component("totem")]),
      ("totem.token", [Component("totem"), Component("token")]),
      (
        "nodelist.node[name=uno].ring0_addr",
        [
          Component("nodelist"), Component("node", .value(key: "name", value: "uno")),
          Component("ring0_addr"),
        ]
      ),
      (
        "nodelist.node[name=\"a.b\"]",
        [Component("nodelist"), Component("node", .value(key: "name", value: "a.b"))]
      ),
      (
        "nodelist.node[name=\"]\"].x",
        [
          Component("nodelist"), Component("node", .value(key: "name", value: "]")), Component("x"),
        ]
      ),
      ("a[k=].b", [Component("a", .value(key: "k", value: "")), Component("b")]),
      ("a[k==].b", [Component("a", .value(key: "k", value: "=")), Component("b")]),
      ("a[12]", [Component("a", .position(12))]),
      (
        "nodelist.node.0.nodeid",
        [Component("nodelist"), Component("node", .position(0)), Component("nodeid")]
      ),
      (
        "totem.interface.1.mcastport",
        [
          Component("totem"), Component("interface", .value(key: "linknumber", value: "1")),
          Component("mcastport"),
        ]
      ),
      ("nodelist.node.x", [Component("nodelist"), Component("node"), Component("x")]),
      ("nodelist.node.-1", [Component("nodelist"), Component("node"), Component("-1")]),
      ("quorum.device.0", [Component("quorum"), Component("device"), Component("0")]),
      (
        "x.nodelist.node.0",
        [Component("x"), Component("nodelist"), Component("node"), Component("0")]
      ),
    ] as [(String, [ConfigurationPath.Component])])
  func textsAreReadAsPaths(_ text: String, _ components: [ConfigurationPath.Component]) throws {
    #expect(try ConfigurationPath(parsing: text).components == components)
  }

  @Test(arguments: [
    ("", "a name is missing"),
    (".", "a name is missing"),
    ("totem.", "a name is missing"),
    (".totem", "a name is missing"),
    ("totem..token", "a name is missing"),
    ("[1]", "a name is missing"),
    ("a[1", "\"]\" is missing"),
    ("a[name=uno", "\"]\" is missing"),
    ("a[name=\"uno]", "the closing quote is missing"),
    ("a[name=\"uno\"x]", "\"]\" is missing"),
    ("a[]", "a selector is a number or key=value, but \"\" was given"),
    ("a[x]", "a selector is a number or key=value, but \"x\" was given"),
    ("a[-1]", "a selector is a number or key=value, but \"-1\" was given"),
    (
      "a[99999999999999999999]",
      "a selector is a number or key=value, but \"99999999999999999999\" was given"
    ),
    ("a[=x]", "the key before \"=\" is missing"),
    ("a[1]b", "unexpected \"b\""),
    ("a]", "unexpected \"]\""),
  ])
  func otherTextsAreRefused(_ text: String, _ reason: String) {
    let error = #expect(throws: ConfigurationPathError.self) {
      try ConfigurationPath(parsing: text)
    }
    #expect(error?.reason == reason)
    #expect(error?.text == text)
  }

  @Test(arguments: [
    "totem.token", "nodelist.node[name=uno].ring0_addr", "totem.interface[linknumber=1]",
    "nodelist.node[2].name", "a[k=\"x.y\"].b", "a[k=\"]\"]", "a[k=\"[\"]", "a[k=]",
  ])
  func descriptionsAreTheTextThatWasRead(_ text: String) throws {
    #expect(try ConfigurationPath(parsing: text).description == text)
  }

  @Test(arguments: [
    "", "uno", "a b", "10.0.0.1", "]", "\"", "\"\"", "a\"b", "\"quoted\"", "\"]", "=", "[\"].",
    "fd00::1", "caf\u{E9}",
  ])
  func everyValueCanStandInASelector(_ value: String) throws {
    let path = try #require(
      ConfigurationPath([Component("s", .value(key: "name", value: value)), Component("key")]))
    #expect(try ConfigurationPath(parsing: path.description) == path)
  }

  @Test func pathsKnowTheirParts() throws {
    let path = try ConfigurationPath(parsing: "nodelist.node[0].name")
    #expect(path.names == "nodelist.node.name")
    #expect(path.last == Component("name"))
    #expect(path.parent?.description == "nodelist.node[0]")
    #expect(try ConfigurationPath(parsing: "totem").parent == nil)
    #expect(try #require(path.parent).appending("nodeid").description == "nodelist.node[0].nodeid")
    #expect(ConfigurationPath([]) == nil)
    #expect(ConfigurationPath.configVersion.description == "totem.config_version")
    #expect(ConfigurationPath.totemVersion.description == "totem.version")
  }
}

/// The line that a path selects.
struct PathIndexTests {
  private static let file = """
    totem {
      version: 2
      token: 1
      token: 2
      interface {
        mcastport: 5405
      }
      interface {
        linknumber: 1
        mcastport: 5406
      }
      interface {
        linknumber: 01
        mcastport: 5407
      }
      interface {
        linknumber: x
        mcastport: 5408
      }
      interface {
        linknumber: y
        mcastport: 5409
      }
    }
    totem.interface {
      linknumber: 2
      mcastport: 5410
    }
    totem {
      token: 3
      join: 60
    }
    nodelist {
      node {
        name: uno
        ring0_addr: 10.0.0.1
      }
      node {
        name: dos
        ring0_addr: 10.0.0.2
      }
    }
    logging {
      debug: off
      debug: on
      logger_subsys {
        subsys: A
        subsys: QUORUM
        debug: on
        debug: off
      }
    }
    logging.logger_subsys {
      subsys: TOTEM
      debug: trace
      debug: off
    }
    other.logger_subsys {
      debug: first
      debug: second
    }
    compatibility: none
    """

  private let index = DocumentIndex(Document(latin1(file)))

  private func value(_ path: String) throws -> String? {
    try index.pair(ConfigurationPath(parsing: path)).map { latin1(index.document[$0.value]) }
  }

  @Test(arguments: [
    ("totem.version", "2"), ("totem.token", "3"), ("totem.join", "60"), ("totem[0].token", "2"),
    ("totem[1].token", "3"), ("totem[0].join", nil), ("totem[2].token", nil),
    ("totem.interface[linknumber=0].mcastport", "5405"),
    ("totem.interface.0.mcastport", "5405"),
    ("totem.interface.1.mcastport", "5407"),
    ("totem.interface[0].mcastport", "5405"), ("totem.interface[1].mcastport", "5406"),
    ("totem.interface.2.mcastport", "5410"), ("totem.interface[linknumber=3].mcastport", nil),
    ("totem.interface[linknumber=x].mcastport", "5408"),
    ("totem.interface[linknumber=z].mcastport", nil),
    ("totem.interface[mcastport=5406].linknumber", "1"),
    ("nodelist.node[name=dos].ring0_addr", "10.0.0.2"),
    ("nodelist.node[0].ring0_addr", "10.0.0.1"), ("nodelist.node.1.name", "dos"),
    ("nodelist.node[name=tres].ring0_addr", nil), ("nodelist.node[2].name", nil),
    ("nodelist[0].node[1].name", "dos"), ("nodelist[1].node[1].name", nil),
    ("logging.debug", "on"),
    ("logging.logger_subsys[subsys=QUORUM].debug", "on"),
    ("logging.logger_subsys[subsys=A].debug", nil),
    ("logging.logger_subsys[subsys=TOTEM].debug", "trace"),
    ("other.logger_subsys.debug", "second"),
    ("compatibility", "none"), ("nothing", nil), ("totem", nil), ("version", nil),
    ("totem.token[0]", nil), ("nodelist[linknumber=0].node.name", nil),
  ])
  func thePairThatCountsIsFound(_ path: String, _ expected: String?) throws {
    #expect(try value(path) == expected)
  }

  @Test(arguments: [
    ("totem", 2), ("totem.interface", 6), ("totem.interface[linknumber=1]", 2),
    ("totem.interface[linknumber=0]", 1), ("nodelist.node", 2), ("nodelist.node[name=uno]", 1),
    ("logging.logger_subsys", 2), ("quorum", 0),
  ])
  func allSectionsOfAPathAreFound(_ path: String, _ count: Int) throws {
    #expect(try index.sections(ConfigurationPath(parsing: path)).count == count)
  }

  @Test func theTopLevelIsTheSectionWithoutAPath() {
    #expect(index.sections(nil) == [0])
    #expect(index.pairs[0].count == 1)
  }

  @Test func allLinesOfAKeyAreFound() throws {
    let lines = try index.pairs(ConfigurationPath(parsing: "totem.token"))
    #expect(lines.map { latin1(index.document[$0.value]) } == ["1", "2", "3"])
  }

  @Test func deepNestsHaveNoPathsButDoNoHarm() {
    let index = DocumentIndex(Document(latin1(String(repeating: "ab {\n", count: 50_000))))
    #expect(index.sections("ab.ab.ab").count == 1)
    #expect(index.children.count == 50_001)
  }

  @Test(arguments: [
    ("totem.token", "totem.token=3"),
    ("nodelist.node.name", "nodelist.node[name=uno].name=uno nodelist.node[name=dos].name=dos"),
    (
      "logging",
      "logging.debug=on logging.logger_subsys[subsys=QUORUM].subsys=QUORUM "
        + "logging.logger_subsys[subsys=QUORUM].debug=on"
    ),
    ("other", ""), ("nothing", ""),
  ])
  func theValuesOfAPathAreThoseThatCount(_ path: String, _ expected: String) throws {
    let values = index.values(at: try ConfigurationPath(parsing: path))
    #expect(values.map { "\($0.path)=\(latin1($0.value))" }.joined(separator: " ") == expected)
  }

  @Test func valuesOfDeepAndWideFilesAreRead() throws {
    let deep = DocumentIndex(Document(latin1(String(repeating: "abc {\nk: 1\n", count: 50_000))))
    #expect(deep.values(at: try ConfigurationPath(parsing: "abc")).count == 63)
    let keys = (0..<20_000).map { "k\($0): 1\n" }.joined()
    let wide = DocumentIndex(Document(latin1("abc {\n\(keys)}\n")))
    #expect(wide.values(at: try ConfigurationPath(parsing: "abc")).count == 20_000)
    let nodes = String(repeating: "node {\nx: 1\n}\n", count: 20_000)
    let list = DocumentIndex(Document(latin1("nodelist {\n\(nodes)}\n")))
    let values = list.values(at: try ConfigurationPath(parsing: "nodelist"))
    #expect(values.last?.path.description == "nodelist.node[19999].x")
  }
}
