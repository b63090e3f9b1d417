import CorosyncConf
import TestSupport
import Testing

/// A change of any key in any file leaves the rest of the file as it is.
struct SetKeyPropertyTests {
  private static let seed: UInt64 = 7
  private static let release = Release.debian12

  /// Keys that identify a section, and keys of which every line counts.
  private static let otherKeys = ["linknumber", "subsys", "name", "uid", "gid", "memberaddr"]

  /// A generated file, and one of its keys or a new key of one of its sections.
  private struct Sample {
    let document: Document
    let path: ConfigurationPath
    let isNew: Bool
    let name: String
  }

  private func forEachSample(_ body: (Sample, inout SplitMix64) throws -> Void) throws {
    var random = SplitMix64(seed: Self.seed)
    var generator = ConfigurationGenerator(seed: Self.seed)
    var count = 0
    for file in 0..<TestRun.rounds(320) {
      let document = Document(generator.next(), release: Self.release)
      for isNew in [false, true] {
        guard let path = path(in: document, isNew: isNew, &random) else { continue }
        count += 1
        let name = "seed \(Self.seed), file \(file), \(path)\n\(visible(document.bytes))"
        try body(Sample(document: document, path: path, isNew: isNew, name: name), &random)
      }
    }
    #expect(count > TestRun.rounds(500))
  }

  /// The path of a random key, or of a new key in a random section, with positions as selectors.
  private func path(
    in document: Document, isNew: Bool, _ random: inout SplitMix64
  ) -> ConfigurationPath? {
    let index = DocumentIndex(document)
    let lines = document.lines.filter { $0.kind == .pair && $0.section > 0 }
    let line = random.pick(lines)
    var section = line.section
    var components: [ConfigurationPath.Component] = []
    while document.sections[section].parent != nil {
      let names = document.path(ofSection: section).map { document.text($0) }
      let all = index.sections(names.joined(separator: "."))
      let place = all.firstIndex(of: section) ?? 0
      components.insert(.init(names[names.count - 1], .position(place)), at: 0)
      section = document.sections[section].parent ?? 0
    }
    let name = isNew ? "new_key" : document.text(line.name)
    guard isNew || !Self.otherKeys.contains(name) else { return nil }
    return ConfigurationPath(components)?.appending(name)
  }

  private func value(_ random: inout SplitMix64) -> String {
    random.pick(["1", "7000", "a b", "x: y", "# z", "}", "", "caf\u{E9}", "10.0.0.1", "::1"])
  }

  @Test func everyOtherLineStaysAndTheValueIsReadBack() throws {
    try forEachSample { sample, random in
      let value = value(&random)
      let after = try SetKey(sample.path, to: value).apply(to: sample.document)
      #expect(
        Self.lineDifference(sample.document, after, isNew: sample.isNew) == nil, "\(sample.name)")
      let line = DocumentIndex(after).pair(sample.path)
      let written = try #require(line, "\(sample.name)")
      #expect(after[written.value].elementsEqual(value.utf8), "\(sample.name)")
      #expect(after.isWellFormed == sample.document.isWellFormed, "\(sample.name)")
    }
  }

  @Test func settingTwiceIsSettingOnce() throws {
    try forEachSample { sample, random in
      let set = SetKey(sample.path, to: value(&random))
      let once = try set.apply(to: sample.document)
      #expect(try set.edits(in: DocumentIndex(once)).isEmpty, "\(sample.name)")
    }
  }

  @Test func removingANewKeyGivesTheFileBack() throws {
    try forEachSample { sample, random in
      guard sample.isNew else { return }
      let with = try SetKey(sample.path, to: value(&random)).apply(to: sample.document)
      let without = try UnsetKey(sample.path).apply(to: with)
      #expect(without.bytes == sample.document.bytes, "\(sample.name)")
    }
  }

  /// In the daemon's map only the entry of the key changes.
  @Test func theMapDiffersOnlyInTheKey() throws {
    try forEachSample { sample, _ in
      let before = Projection(sample.document)
      let value = "7"
      let after = try SetKey(sample.path, to: value).apply(to: sample.document)
      let line = try #require(DocumentIndex(after).pair(sample.path))
      let old = Set(before.entries.map { "\($0)" })
      let changed = Projection(after).entries.filter { !old.contains("\($0)") }
      // An equal value, or one that the daemon refuses, changes nothing.
      #expect(changed.count <= 1, "\(sample.name)")
      for entry in changed {
        #expect(entry.origin.range == line.value, "\(sample.name)")
      }
      let new = Set(Projection(after).entries.map(\.key))
      let gone = before.entries.filter { !new.contains($0.key) }
      #expect(gone.count <= 1, "\(sample.name)")
    }
  }

  /// A description of differences beyond one changed or new line; nil if there are none.
  private static func lineDifference(
    _ before: Document, _ after: Document, isNew: Bool
  ) -> String? {
    let old = before.lines.map { Array(before[$0.range]) }
    var new = after.lines.map { Array(after[$0.range]) }
    if !isNew {
      guard old.count == new.count else { return "number of lines" }
      return zip(old, new).count { $0 != $1 } > 1 ? "more than one line" : nil
    }
    guard let inserted = zip(old + [[]], new).enumerated().first(where: { $1.0 != $1.1 }) else {
      return "nothing new"
    }
    new.remove(at: inserted.offset)
    return new == old ? nil : "another line than the new one"
  }
}

/// Values and names that are refused, because the daemon would not read them back.
struct WritabilityTests {
  private static let file = "a {\nk: 1\n}\n"

  @Test(arguments: ["k", "new"])
  func valuesThatWouldNotBeReadBackAreRefused(_ key: String) throws {
    let path = try ConfigurationPath(parsing: "a.\(key)")
    let values = [
      "1\n2", "\n", "a{b", "{", " 1", "1 ", "\t1", "1\t", " ", "1\r", "1\0", "\0", "1\u{E0}",
      "1\u{A0}", "\u{160}", String(repeating: "v", count: 508),
    ]
    for value in values {
      let error = #expect(throws: EditError.self) {
        try SetKey(path, to: value).applied(to: Self.file)
      }
      guard case .unwritableValue(value, _) = error else {
        Issue.record("\(visible(value.utf8)): \(String(describing: error))")
        continue
      }
    }
  }

  @Test(arguments: ["", " ", "a b", "n{", "n:", "n}", "#n", "n\n", "caf\u{E9}", "n\0", "\"n\""])
  func namesThatWouldNotBeReadBackAreRefused(_ name: String) throws {
    let key = try #require(ConfigurationPath([.init("a"), .init(name)]))
    let section = try #require(ConfigurationPath([.init(name), .init("k")]))
    for path in [key, section] {
      let error = #expect(throws: EditError.self) {
        try SetKey(path, to: "1").applied(to: Self.file)
      }
      guard case .unwritableName(name, _) = error else {
        Issue.record("\(path): \(String(describing: error))")
        continue
      }
    }
  }

  /// The daemon's limit of 510 bytes includes the `\r` of a line that ends in `\r\n`.
  @Test(arguments: [("\n", 507), ("\r\n", 506)])
  func linesAreFilledUpToTheLimit(_ lineEnd: String, _ longest: Int) throws {
    let old = "a {\(lineEnd)k: 1\(lineEnd)}\(lineEnd)"
    for name in ["a.k", "a.n"] {
      let path = try ConfigurationPath(parsing: name)
      let fitting = SetKey(path, to: String(repeating: "v", count: longest))
      let after = try fitting.applied(to: old)
      #expect(Document(latin1(after)).isWellFormed)
      let tooLong = SetKey(path, to: String(repeating: "v", count: longest + 1))
      #expect(throws: EditError.self) { try tooLong.applied(to: old) }
    }
  }

  @Test(arguments: [("\n", 507), ("\r\n", 506)])
  func linesOfNewSectionsAreFilledUpToTheLimit(_ lineEnd: String, _ longest: Int) throws {
    let path = try ConfigurationPath(parsing: "b.k")
    // The line is indented by one tab.
    let fitting = SetKey(path, to: String(repeating: "v", count: longest - 1))
    #expect(Document(latin1(try fitting.applied(to: "a {\(lineEnd)}\(lineEnd)"))).isWellFormed)
    let tooLong = SetKey(path, to: String(repeating: "v", count: longest))
    #expect(throws: EditError.self) { try tooLong.applied(to: "a {\(lineEnd)}\(lineEnd)") }
  }

  @Test func theBlankAfterAColonCounts() throws {
    let path = try ConfigurationPath(parsing: "a.k")
    let fitting = SetKey(path, to: String(repeating: "v", count: 507))
    #expect(Document(latin1(try fitting.applied(to: "a {\nk:\n}\n"))).isWellFormed)
    let tooLong = SetKey(path, to: String(repeating: "v", count: 508))
    #expect(throws: EditError.self) { try tooLong.applied(to: "a {\nk:\n}\n") }
  }

  @Test func namesThatMakeThePathTooLongAreRefused() throws {
    for name in ["a.", ""] {
      let longest = 254 - (name.isEmpty ? 1 : name.utf8.count)
      let fitting = try ConfigurationPath(parsing: name + String(repeating: "k", count: longest))
      let after = try SetKey(fitting, to: "1").applied(to: Self.file)
      #expect(Document(latin1(after)).isWellFormed)
      let tooLong = try ConfigurationPath(
        parsing: name + String(repeating: "k", count: longest + 1))
      #expect(throws: EditError.self) { try SetKey(tooLong, to: "1").applied(to: Self.file) }
    }
  }

  @Test func selectorsOfNewSectionsAreCheckedToo() throws {
    let path = try #require(
      ConfigurationPath([
        .init("totem"), .init("interface", .value(key: "linknumber", value: "1\n}")), .init("ttl"),
      ]))
    #expect(throws: EditError.self) { try SetKey(path, to: "1").applied(to: "totem {\n}\n") }
  }
}
