import CorosyncConf
import TestSupport
import Testing

/// Properties of every conversion.
struct ConvertPropertyTests {
  private static let seed: UInt64 = 20_261_128

  /// Keys that a conversion changes, removes or moves; all others stay.
  private static let converted = [
    "totem.transport", "totem.secauth", "totem.crypto_cipher", "totem.crypto_hash", "totem.rrp_",
    "totem.link_mode", "totem.threads", "totem.vsftype", "totem.clear_node_high_bit",
    "totem.nodeid", "totem.interface.", "nodelist.", "quorum.provider", "quorum.two_node",
    "quorum.leaving_timeout", "service.", "aisexec.", "amf.", "compatibility",
  ]

  private func others(_ document: Document) -> [String] {
    Projection(document).entries.filter { entry in
      !Self.converted.contains { entry.key.description.hasPrefix($0) }
    }.map(\.description)
  }

  private func comments(_ document: Document) -> [String] {
    document.lines.filter { $0.kind == .comment }.map { document.text($0.content) }
  }

  @Test func everythingThatKnetReadsStays() throws {
    var generator = OldFileGenerator(seed: Self.seed)
    for number in 0..<TestRun.rounds(400) {
      let (text, names) = generator.next()
      let old = Document(Array(text.utf8), release: .debian12)
      let name: Comment = "seed \(Self.seed), file \(number)\n\(text)"
      let new = try ConvertToKnet(names: names).apply(to: old)
      #expect(new.isWellFormed && others(new) == others(old), name)
      let kept = comments(new)
      #expect(comments(old).allSatisfy(kept.contains), name)
      #expect(!text.contains("# to all") || kept.contains { $0.hasSuffix("# to all") }, name)
      let (before, after) = (Configuration(old), Configuration(new))
      let addresses = Set(after.nodes.flatMap { $0.addresses.values.map(\.value) })
      let wanted =
        before.nodes.flatMap { $0.addresses.values.map(\.value) }
        + before.interfaces.values.flatMap { $0.members.map(\.value) }
      #expect(addresses.isSuperset(of: wanted), name)
      #expect(Set(after.nodes.compactMap(\.id?.value)).count == after.nodes.count, name)
      #expect(after.nodes.allSatisfy { ($0.id?.value.rawValue ?? 70_000) < 65_536 }, name)
      let again = try ConvertToKnet().conversion(of: DocumentIndex(new))
      #expect(again.edits.isEmpty, name)
    }
  }

  @Test(.enabled(if: HiddenDaemon.isAvailable, "\(HiddenDaemon.reason)"))
  func theDaemonTakesThem() throws {
    var generator = OldFileGenerator(seed: Self.seed)
    let new = try (0..<TestRun.rounds(120)).map { _ in
      let (text, names) = generator.next()
      return try ConvertToKnet(names: names).apply(
        to: Document(Array(text.utf8), release: .debian12))
    }
    for (document, objection) in zip(new, try FileJudge.refusals(of: new.map { .init($0) })) {
      #expect(objection == nil, "\(String(decoding: document.bytes, as: UTF8.self))")
    }
  }

  /// Every file is converted or refused without a crash; overlapping edits would end the process.
  @Test func anyFileIsConvertedOrRefused() {
    var generator = ConfigurationGenerator(seed: Self.seed)
    var old = OldFileGenerator(seed: Self.seed)
    var mutator = ConfigurationMutator(seed: Self.seed)
    var count = 0
    for number in 0..<TestRun.rounds(1500) {
      let bytes = number % 2 == 0 ? generator.next() : Array(old.next().text.utf8)
      let document = Document(mutator.mutate(bytes), release: .debian12)
      let result = Result { () throws(EditError) in try ConvertToKnet().apply(to: document) }
      guard let new = try? result.get() else { continue }
      count += 1
      #expect(new.isWellFormed, "seed \(Self.seed), file \(number)")
      #expect(Configuration(new).totem.transport == .knet, "seed \(Self.seed), file \(number)")
    }
    #expect(count > TestRun.rounds(100))
  }
}

/// A conversion loses nothing about nodes, addresses, encryption and quorum, unless its report
/// names the line.
struct ConvertLossTests {
  private static let seed: UInt64 = 20_261_217

  /// A key with its value; the name is empty for an address, which may move to another key.
  private struct Written: Hashable {
    let name: String
    let value: String
  }

  private static let encryption: Set<String> = [
    "secauth", "crypto_cipher", "crypto_hash", "crypto_model", "key", "keyfile",
  ]

  /// The keys and values that must stay, with the numbers of their lines.
  private static func written(_ document: Document) -> [(line: Int, what: Written)] {
    document.lines.filter { $0.kind == .pair }.compactMap { line in
      let name = document.text(line.name)
      let value = document.text(line.value).prefix { $0 != "#" && $0 != " " }
      if IPAddress(String(value)) != nil {
        return (line.number, Written(name: "", value: String(value)))
      }
      let path = document.path(ofSection: line.section).map { document.text($0) }
      guard encryption.contains(name) || ["quorum", "nodelist"].contains(path.first) else {
        return nil
      }
      return (line.number, Written(name: name, value: document.text(line.value)))
    }
  }

  /// The keys and values that are gone without being named in the report, one for each occurrence.
  private static func losses(from old: Document, to new: Document, _ changes: [ConversionChange])
    -> [Written]
  {
    var left = Dictionary(grouping: written(new)) { $0.what }.mapValues(\.count)
    let named = Set(changes.compactMap(\.line))
    return written(old).filter { !named.contains($0.line) }.map(\.what).filter { what in
      guard let count = left[what], count > 0 else { return true }
      // A node list and the members of an interface may both name an address; one of them is
      // enough.
      if !what.name.isEmpty { left[what] = count - 1 }
      return false
    }
  }

  /// Expects that a conversion loses nothing; returns false if the file is refused.
  private static func check(_ text: String, names: [String: String], _ comment: Comment) -> Bool {
    let old = Document(Array(text.utf8), release: .debian12)
    let operation = ConvertToKnet(names: names)
    guard let new = try? operation.apply(to: old),
      let changes = try? operation.conversion(of: DocumentIndex(old)).changes
    else { return false }
    let lost = losses(from: old, to: new, changes)
    #expect(
      lost.isEmpty, "\(comment)\n\(text)\nbecomes\n\(String(decoding: new.bytes, as: UTF8.self))")
    return true
  }

  @Test func mistakesOfTheHandLoseNothing() {
    var generator = OldFileGenerator(seed: Self.seed)
    var mutator = LineMutator(seed: Self.seed)
    var converted = 0
    for number in 0..<TestRun.rounds(3000) {
      let (text, names) = generator.next()
      let comment: Comment = "seed \(Self.seed), file \(number)"
      if Self.check(mutator.mutate(text), names: names, comment) { converted += 1 }
      if Self.check(mutator.mutate(goodFile), names: [:], comment) { converted += 1 }
    }
    #expect(converted > TestRun.rounds(1500))
  }

  @Test(.enabled(if: Corpus.isAvailable, "\(Corpus.reason)"))
  func realFilesLoseNothing() throws {
    var converted = 0
    for entry in try Corpus.files.get() {
      let text = String(decoding: entry.bytes, as: UTF8.self)
      if Self.check(text, names: [:], "\(entry.name)") { converted += 1 }
    }
    #expect(converted > 60)
  }
}

/// Generates files for corosync 1 and 2 that have everything knet needs.
///
/// The same seed gives the same files.
struct OldFileGenerator {
  private var random: SplitMix64
  private var comments = 0

  init(seed: UInt64) { random = SplitMix64(seed: seed) }

  /// A file and names for its nodes by their addresses.
  mutating func next() -> (text: String, names: [String: String]) {
    let rings = random.number(1...3)
    let nodes = random.number(1...5)
    let hasList = random.chance(60)
    var sections = [totem(rings, members: hasList && random.chance(60) ? 0 : nodes)]
    if hasList { sections.append(nodelist(nodes, rings)) }
    if random.chance(60) { sections.append(quorum(nodes)) }
    sections += Self.leftovers.filter { _ in random.chance(30) }
    if random.chance(50) { sections.append(["logging {", "  to_syslog: yes", "}"]) }
    sections.shuffle(using: &random)
    if random.chance(30) { sections.insert(["compatibility: whitetank"], at: 0) }
    let lines = sections.joined(separator: random.chance(70) ? [""] : []).flatMap {
      random.chance(15) ? [comment(), $0] : [$0]
    }
    let end = random.chance(10) ? "\r\n" : "\n"
    let text = lines.joined(separator: end) + (random.chance(90) ? end : "")
    let names = (1...nodes).map { ("10.0.0.\($0)", "node\($0)") }
    return (text, rings > 1 ? Dictionary(uniqueKeysWithValues: names) : [:])
  }

  private static let leftovers = [
    ["service {", "  name: pacemaker", "  ver: 0", "}"], ["amf {", "  mode: disabled", "}"],
    ["aisexec {", "  user: root", "  group: root", "}"],
  ]

  private mutating func comment() -> String {
    comments += 1
    return "\(random.pick(["", "  ", "\t"]))# comment \(comments)"
  }

  private mutating func totem(_ rings: Int, members: Int) -> [String] {
    var keys = [
      "version: 2", random.pick(["secauth: on", "secauth: off", "secauth: yes", ""]),
      random.pick(["transport: udpu", "transport: udp", "transport: knet", ""]),
      random.pick(["rrp_mode: active", "rrp_mode: passive", "rrp_mode: none", ""]),
      random.pick(["threads: 0", "vsftype: none", "clear_node_high_bit: yes", "nodeid: 5", ""]),
      random.pick(["crypto_cipher: aes128", "crypto_hash: sha512", ""]),
      random.pick(["token: 5000", "config_version: 4", "rrp_problem_count_timeout: 2000", ""]),
    ].filter { !$0.isEmpty }
    keys.shuffle(using: &random)
    let interfaces = (0..<rings).map { interface($0, members) }
    let lines = keys.map { [$0] } + (random.chance(50) ? interfaces : interfaces.reversed())
    return ["totem {"] + lines.joined().map { "  \($0)" } + ["}"]
  }

  private mutating func interface(_ ring: Int, _ members: Int) -> [String] {
    let keys = [
      "ringnumber: \(ring)", random.chance(70) ? "bindnetaddr: 10.\(ring).0.0" : "",
      random.chance(50) ? "mcastaddr: 239.255.\(ring).1" : "",
      random.chance(50) ? "mcastport: \(5405 + 2 * ring)" : "", random.chance(30) ? "ttl: 1" : "",
      random.chance(10) ? "broadcast: yes # to all" : "",
    ].filter { !$0.isEmpty }
    var blocks = keys.map { [$0] }
    if members > 0 {
      blocks += (1...members).map { ["member {", "  memberaddr: 10.\(ring).0.\($0)", "}"] }
    }
    blocks.shuffle(using: &random)
    return ["interface {"] + blocks.joined().map { "  \($0)" } + ["}"]
  }

  private mutating func nodelist(_ nodes: Int, _ rings: Int) -> [String] {
    let list = (1...nodes).map { node -> [String] in
      var keys = (0..<rings).map { "ring\($0)_addr: 10.\($0).0.\(node)" }
      if random.chance(60) { keys.append("nodeid: \(random.chance(80) ? node : node + 100_000)") }
      keys.shuffle(using: &random)
      return ["node {"] + keys.map { "  \($0)" } + ["}"]
    }
    return ["nodelist {"] + list.joined().map { "  \($0)" } + ["}"]
  }

  private mutating func quorum(_ nodes: Int) -> [String] {
    let keys = [
      random.chance(60) ? "provider: corosync_votequorum" : "",
      random.chance(30) ? "expected_votes: \(nodes)" : "",
      random.chance(20) ? "leaving_timeout: 100" : "",
    ].filter { !$0.isEmpty }
    return ["quorum {"] + keys.map { "  \($0)" } + ["}"]
  }
}
