import TestSupport
import Testing

@testable import ConfTestSupport
@testable import CorosyncConf

struct ConfigurationDifferenceTests {
  /// The differences as `NAME: OLD > NEW`.
  private func difference(_ old: String, _ new: String) -> [String] {
    ConfigurationDifference(from: configuration(old), to: configuration(new)).changes.map {
      "\($0.name): \(text($0.old)) > \(text($0.new))"
    }
  }

  private func text(_ value: CmapValue?) -> String {
    switch value {
    case nil: "-"
    case .string(let bytes): latin1(bytes)
    case .uint32(let number): String(number)
    case .uint64(let number): String(number)
    case .some(let value): "\(value)"
    }
  }

  @Test(arguments: [
    ("totem {\ntoken: 1\n}\n", "# c\n\ntotem{\r\n  token :1\r\n}"),
    ("totem {\ntoken: 1\njoin: 2\n}\n", "totem {\njoin: 2\n}\ntotem {\ntoken: 9\ntoken: 01\n}\n"),
    ("a.b {\nc: 1\n}\n", "a {\nb {\nc: 1\n}\n}\n"),
    (
      "totem {\ninterface {\nmcastport: 1\n}\ninterface {\nlinknumber: 1\nttl: 2\n}\n}\n",
      "totem {\ninterface {\nttl: 2\nlinknumber: 1\n}\ninterface {\nlinknumber: 0\nmcastport: 1\n}\n}\n"
    ),
    (
      "nodelist {\nnode {\nnodeid: 1\nname: a\n}\nnode {\nnodeid: 2\nname: b\n}\n}\n",
      "nodelist {\nnode {\nname: b\nnodeid: 2\n}\nnode {\nnodeid: 1\nname: a\n}\n}\n"
    ),
    (
      "nodelist {\nnode {\nname: a\nx: 1\n}\nnode {\nname: b\n}\n}\n",
      "nodelist {\nnode {\nname: b\n}\nnode {\nname: a\nx: 1\n}\n}\n"
    ),
  ]) func orderAndLayoutAreNoDifference(_ old: String, _ new: String) {
    #expect(difference(old, new).isEmpty)
    #expect(difference(new, old).isEmpty)
  }

  @Test func changedNewAndMissingKeysAreFound() {
    #expect(
      difference("totem {\ntoken: 1\njoin: 2\n}\n", "totem {\ntoken: 3\nhold: 4\n}\n")
        == ["totem.hold: - > 4", "totem.join: 2 > -", "totem.token: 1 > 3"])
  }

  @Test func nodesAreNamedByTheirID() {
    let old = "nodelist {\nnode {\nnodeid: 1\nname: a\n}\nnode {\nnodeid: 2\nname: b\n}\n}\n"
    let new = "nodelist {\nnode {\nnodeid: 2\nname: c\n}\nnode {\nnodeid: 3\n}\n}\n"
    #expect(
      difference(old, new) == [
        "nodelist.node[nodeid=1].name: a > -", "nodelist.node[nodeid=1].nodeid: 1 > -",
        "nodelist.node[nodeid=2].name: b > c", "nodelist.node[nodeid=3].nodeid: - > 3",
      ])
  }

  @Test func aSecondNodeOfOneIDIsADifference() {
    let old = "nodelist {\nnode {\nnodeid: 1\n}\n}\n"
    let new = "nodelist {\nnode {\nnodeid: 1\n}\nnode {\nnodeid: 1\n}\n}\n"
    #expect(difference(old, new) == ["nodelist.node[1].nodeid: - > 1"])
  }

  @Test func hostileNamesAreEscaped() {
    let new = "nodelist {\nnode {\nname: a\u{1B}[2J\nx: 1\n}\n}\n"
    #expect(difference("", new).first == "nodelist.node[name=a\\x1B[2J].name: - > a\u{1B}[2J")
  }

  @Test func aFileDoesNotDifferFromItself() {
    let seed: UInt64 = 8
    var generator = ConfigurationGenerator(seed: seed)
    var mutator = ConfigurationMutator(seed: seed)
    for index in 0..<TestRun.rounds(200) {
      let bytes = index % 2 == 0 ? generator.next() : mutator.mutate(generator.next())
      let configuration = Configuration(Document(bytes))
      let difference = ConfigurationDifference(from: configuration, to: configuration)
      #expect(difference.isEmpty, "seed \(seed), file \(index)")
      let gone = ConfigurationDifference(from: configuration, to: Configuration(Document([])))
      let names = Set(configuration.projection.unresolvedAccess.map(\.key))
      #expect(
        gone.changes.count == configuration.projection.entries.count + names.count,
        "seed \(seed), file \(index)")
    }
  }
}

/// Each added or removed node or link is one difference.
struct DifferenceItemTests {
  private static let file = PlanFile().with {
    $0.nodes = (1...3).map {
      "name: n\($0)\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)\nring1_addr: 10.1.0.\($0)"
    }
  }

  private static let fourth =
    "name: n4\nnodeid: 4\nring0_addr: 10.0.0.4\nring1_addr: 10.1.0.4\nquorum_votes: 2"

  /// The differences as `KIND: KEY COUNT`.
  private func items(_ old: PlanFile, _ new: PlanFile) -> [String] {
    ConfigurationDifference(from: old.configuration, to: new.configuration).items.map {
      "\(word(for: $0.kind)): \($0.changes.count)"
    }
  }

  private func word(for kind: ConfigurationDifference.Kind) -> String {
    switch kind {
    case .nodeAdded(let node): "+ \(node.label)"
    case .nodeRemoved(let node): "- \(node.label)"
    case .nodeRenumbered(let old, let new):
      "\(old.id?.value.description ?? "") > \(new.id?.value.description ?? "")"
    case .linkAdded(let link, let nodes): "+ link \(link) of \(nodes.count)"
    case .linkRemoved(let link, let nodes): "- link \(link) of \(nodes.count)"
    case .key: "key"
    }
  }

  @Test func aNodeComesAndGoes() {
    let new = Self.file.with { $0.nodes.insert(Self.fourth, at: 0) }
    #expect(items(Self.file, new) == ["+ n4: 5"])
    #expect(items(new, Self.file) == ["- n4: 5"])
  }

  @Test func aLinkComesAndGoesWithItsSettings() {
    let new = Self.file.with { file in
      file.nodes = file.nodes.enumerated().map { "\($1)\nring2_addr: 10.2.0.\($0 + 1)" }
      file.totem += "\ninterface {\nlinknumber: 2\nknet_link_priority: 9\n}"
    }
    #expect(items(Self.file, new) == ["+ link 2 of 3: 4"])
    #expect(items(new, Self.file) == ["- link 2 of 3: 4"])
  }

  @Test func aLinkThatGetsAnotherNumberGoesAndComes() {
    let new = Self.file.with { file in
      file.nodes = file.nodes.map { $0.replacing("ring1", with: "ring5") }
    }
    #expect(items(Self.file, new) == ["- link 1 of 3: 3", "+ link 5 of 3: 3"])
  }

  @Test func aNodeAndALinkAtOnceAreTwo() {
    let new = Self.file.with { file in
      file.nodes = (file.nodes + [Self.fourth]).map { $0 + "\nring2_addr: 10.2.0.1" }
      file.totem += "\ntoken: 5000"
    }
    #expect(items(Self.file, new) == ["+ n4: 6", "+ link 2 of 3: 3", "key: 1"])
  }

  @Test func anAddressOfALinkThatStaysIsAKey() {
    let new = Self.file.with { file in
      file.nodes[0] = file.nodes[0].replacing("\nring1_addr: 10.1.0.1", with: "")
    }
    #expect(items(Self.file, new) == ["key: 1"])
  }

  @Test func anotherIdIsOneDifference() {
    let new = Self.file.with { file in
      file.nodes[1] = file.nodes[1].replacing("nodeid: 2", with: "nodeid: 9")
    }
    #expect(items(Self.file, new) == ["2 > 9: 8"])
  }

  @Test func nothingIsLostAndNothingCountsTwice() {
    let new = Self.file.with { file in
      file.nodes = [Self.fourth] + file.nodes.dropFirst().map { $0 + "\nring2_addr: 10.2.0.1" }
      file.rest = "quorum {\nprovider: corosync_votequorum\n}"
    }
    let difference = ConfigurationDifference(from: Self.file.configuration, to: new.configuration)
    #expect(
      difference.items.flatMap(\.changes).map(\.name).sorted() == difference.changes.map(\.name))
  }
}
