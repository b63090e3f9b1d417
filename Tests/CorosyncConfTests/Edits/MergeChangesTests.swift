import CorosyncConf
import TestSupport
import Testing

@Suite struct MergeChangesTests {
  /// A text that is replaced by another one, as in an editor.
  struct Change: Sendable {
    let old: String
    let new: String

    init(_ old: String, _ new: String) { (self.old, self.new) = (old, new) }
  }

  struct Row: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let theirs: [Change]
    let mine: [Change]

    /// The changes that the merged file has in addition to theirs.
    let merged: [Change]

    init(_ name: String, theirs: [Change], mine: [Change], merged: [Change]? = nil) {
      testDescription = name
      (self.theirs, self.mine, self.merged) = (theirs, mine, merged ?? mine)
    }
  }

  private static let base = """
    # Ours.
    totem {
      version: 2
      config_version: 7
      token: 3000
      # Slow switches.
      join: 60
      interface {
        linknumber: 0
        mcastport: 5405
      }
    }

    nodelist {
      node {
        name: uno
        nodeid: 1
        ring0_addr: 10.0.0.1
      }

      node {
        name: due
        nodeid: 2
        ring0_addr: 10.0.0.2
      }
    }

    """

  private static func text(_ changes: [Change], of text: String = base) throws -> String {
    try changes.reduce(text) { text, change in
      try #require(text.contains(change.old), "\(change.old)")
      return text.replacing(change.old, with: change.new, maxReplacements: 1)
    }
  }

  private static func merge(
    _ mine: [Change], _ choices: [String: MergeChanges.Side] = [:]
  ) throws -> MergeChanges {
    let choices = try choices.map { (try ConfigurationPath(parsing: $0.key), $0.value) }
    return MergeChanges(
      from: Document(Array(base.utf8), release: .debian12),
      to: Document(Array(try text(mine).utf8), release: .debian12),
      choices: Dictionary(uniqueKeysWithValues: choices))
  }

  private static let theirToken = [
    Change("config_version: 7", "config_version: 8"), Change("token: 3000", "token:  4000"),
  ]
  private static let third = """
      node {
        name: tre
        nodeid: 3
        ring0_addr: 10.0.0.3
      }

    """

  static let rows: [Row] = [
    Row(
      "two keys of one section", theirs: theirToken, mine: [Change("join: 60", "join: 70")]),
    Row(
      "the same change on both sides", theirs: theirToken,
      mine: [Change("token: 3000", "token: 4000"), Change("join: 60", "join: 70")],
      merged: [Change("join: 60", "join: 70")]),
    Row(
      "versions of both", theirs: theirToken,
      mine: [Change("config_version: 7", "config_version: 9"), Change("join: 60", "join: 70")],
      merged: [Change("join: 60", "join: 70")]),
    Row(
      "a new key and one less", theirs: theirToken,
      mine: [Change("join: 60", "consensus: 9000")],
      merged: [
        Change(
          "  # Slow switches.\n  join: 60\n", "  consensus: 9000\n  # Slow switches.\n")
      ]),
    Row(
      "a comment that says why", theirs: theirToken,
      mine: [
        Change("  # Slow switches.\n  join: 60", "  # The new switches are fast.\n  join: 50")
      ]),
    Row(
      "a comment above a section and one at the end", theirs: theirToken,
      mine: [
        Change("nodelist {", "# In one room.\nnodelist {"),
        Change("  }\n}\n\n", "  }\n  # end\n}\n\n"),
      ]),
    Row(
      "a new node", theirs: theirToken,
      mine: [Change("ring0_addr: 10.0.0.2\n  }\n", "ring0_addr: 10.0.0.2\n  }\n\n" + third)]),
    Row(
      "a node less, and another one changed",
      theirs: [Change("ring0_addr: 10.0.0.2", "ring0_addr: 10.0.9.2")],
      mine: [
        Change("  node {\n    name: uno\n    nodeid: 1\n    ring0_addr: 10.0.0.1\n  }\n\n", "")
      ]),
    Row(
      "a node with another name and another address",
      theirs: [Change("ring0_addr: 10.0.0.2", "ring0_addr: 10.0.9.2")],
      mine: [Change("name: due", "name: dos")]),
    Row(
      "a new section with a comment", theirs: theirToken,
      mine: [Change("nodelist {", "# Logs.\nlogging {\n  to_syslog: yes\n}\n\nnodelist {")],
      merged: [
        Change(
          "10.0.0.2\n  }\n}\n",
          "10.0.0.2\n  }\n}\n\n# Logs.\nlogging {\n  to_syslog: yes\n}\n")
      ]),
  ]

  @Test(arguments: rows)
  func bothChangesAreInTheFile(row: Row) throws {
    let theirs = try Self.text(row.theirs)
    let merged = try Self.merge(row.mine).applied(to: theirs)
    #expect(try merged == Self.text(row.merged, of: theirs))
  }

  @Test func whereOneSideChangedNothingTheOtherCounts() throws {
    let mine = [Change("  token: 3000\n", "\ttoken:5000   \n")]
    #expect(try Self.merge(mine).applied(to: Self.base) == Self.text(mine))
    let theirs = try Self.text(Self.theirToken)
    #expect(try Self.merge([]).applied(to: theirs) == theirs)
  }

  /// The change in the file, mine, the path of their conflict, and its message.
  @Test(arguments: [
    (
      Change("token: 3000", "token: 4000"), Change("token: 3000", "token: 5000"), "totem.token",
      #""totem.token" is "4000" in the file and "5000" in yours"#
    ),
    (
      Change("  token: 3000\n", ""), Change("token: 3000", "token: 5000"), "totem.token",
      #""totem.token" is removed in the file and "5000" in yours"#
    ),
    (
      Change("ring0_addr: 10.0.0.2", "ring0_addr: 10.0.9.2"),
      Change("  node {\n    name: due\n    nodeid: 2\n    ring0_addr: 10.0.0.2\n  }\n", ""),
      "nodelist.node[nodeid=2]",
      #""nodelist.node[nodeid=2]" is changed in the file and removed in yours"#
    ),
    (
      Change("  interface {\n    linknumber: 0\n    mcastport: 5405\n  }\n", ""),
      Change("mcastport: 5405", "mcastport: 5407"), "totem.interface[linknumber=0]",
      #""totem.interface[linknumber=0]" is removed in the file and changed in yours"#
    ),
  ])
  func whatBothChangedDifferentlyIsAsked(
    theirs: Change, mine: Change, path: String, message: String
  ) throws {
    let file = try Self.text([theirs, Change("join: 60", "join: 80")])
    let error = #expect(throws: EditError.self) { try Self.merge([mine]).applied(to: file) }
    guard case .conflicts(let conflicts)? = error else {
      Issue.record("\(String(describing: error))")
      return
    }
    #expect(conflicts.map(\.description) == [message])
    #expect(conflicts.map(\.path) == [try ConfigurationPath(parsing: path)])
    #expect(try Self.merge([mine], [path: .theirs]).applied(to: file) == file)
    let own = try Self.merge([mine], [path: .mine]).applied(to: file)
    let expected = try Self.text([mine, Change("join: 60", "join: 80")])
    #expect(Self.values(own) == Self.values(expected))
  }

  @Test func noSecretIsShown() throws {
    let base = Self.base.replacing("join: 60", with: "key: former")
    let merge = MergeChanges(
      from: Document(Array(base.utf8)),
      to: Document(Array(base.replacing("former", with: "hidden").utf8)))
    let error = #expect(throws: EditError.self) {
      try merge.applied(to: base.replacing("former", with: "covert"))
    }
    let text = "\(String(describing: error?.description))"
    #expect(text.contains("totem.key"))
    #expect(!text.contains("hidden") && !text.contains("covert"), "\(text)")
  }

  @Test func aFileThatCannotBeReadIsNotMerged() throws {
    let broken = Self.base.replacing("token: 3000", with: "token 3000")
    let error = #expect(throws: EditError.self) {
      try Self.merge([Change("join: 60", "join: 70")]).applied(to: broken)
    }
    #expect(error?.description.contains("can't parse") == true)
  }

  private static func values(_ text: String) -> Set<String> {
    let configuration = Configuration(Document(Array(text.utf8)))
    return Set(configuration.projection.entries.map(\.description))
  }
}

/// Merging in either order gives files with the same meaning.
@Suite struct MergePropertyTests {
  private static let seed: UInt64 = 11

  /// Keys that identify a section: with another value it is another section.
  private static let identities = [
    "nodeid", "name", "ring0_addr", "linknumber", "subsys", "memberaddr", "uid", "gid",
    "config_version",
  ]

  private static func changed(_ document: Document, _ random: inout SplitMix64) throws -> Document {
    // If a key has several lines, the daemon does not always use the last one.
    let pairs = Dictionary(
      grouping: document.lines.filter { $0.kind == .pair },
      by: { "\($0.section) \(document.text($0.name))" })
    let lines = document.lines.filter {
      let name = document.text($0.name)
      return $0.kind == .pair && !identities.contains(name)
        && pairs["\($0.section) \(name)"]?.count == 1
    }
    guard !lines.isEmpty else { return document }
    let chosen = Set((0..<random.number(1...3)).map { _ in random.pick(lines) })
    let edits = chosen.map { line in
      random.chance(30)
        ? SourceEdit.remove(line.range)
        : SourceEdit(range: line.value, replacement: " \(random.number(1...3))".utf8)
    }
    return Document(try edits.apply(to: document.bytes), release: document.release)
  }

  /// The paths of the conflicts, or the daemon's map of the merged file if there are none.
  private static func outcome(
    from base: Document, to mine: Document, in theirs: Document
  ) throws -> Set<String>? {
    do throws(EditError) {
      let merged = try MergeChanges(from: base, to: mine).apply(to: theirs)
      return Set(Configuration(merged).projection.entries.map(\.description))
    } catch {
      guard case .conflicts(let conflicts) = error else { return nil }
      return Set(conflicts.map(\.path.description))
    }
  }

  @Test func theOrderOfTwoChangesDoesNotMatter() throws {
    var random = SplitMix64(seed: Self.seed)
    var generator = ConfigurationGenerator(seed: Self.seed)
    var merged = 0
    for number in 0..<TestRun.rounds(400) {
      let base = Document(generator.next(), release: .debian12)
      guard base.isWellFormed else { continue }
      let first = try Self.changed(base, &random)
      let second = try Self.changed(base, &random)
      guard first.isWellFormed, second.isWellFormed else { continue }
      let one = try Self.outcome(from: base, to: first, in: second)
      #expect(one != nil, "seed \(Self.seed), file \(number)\n\(visible(base.bytes))")
      #expect(
        try one == Self.outcome(from: base, to: second, in: first),
        """
        seed \(Self.seed), file \(number)
        \(visible(base.bytes))
        \(visible(first.bytes))
        \(visible(second.bytes))
        """)
      merged += 1
    }
    #expect(merged > TestRun.rounds(100))
  }
}
