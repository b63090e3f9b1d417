import CorosyncConf
import CorosyncStore
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// No way between two working files takes a link down; ``HeartbeatModel`` is the judge.
struct PingTimerPropertyTests {
  /// A file that the daemons load, after a pause.
  private struct Load {
    var pause = Duration.zero
    let settings: HeartbeatModel.Settings

    init(file: Document) { settings = .init(of: PingTimerPropertyTests.link, in: file) }
  }

  /// The link that all generated files have.
  private static let link = 1

  private static func file(
    nodes: Int, links: [Int] = [0, 1], token: Int, interface: [String] = [],
    cipher: String = "aes256"
  ) -> Document {
    let totem = [
      "version: 2", "token: \(token)", "crypto_cipher: \(cipher)", "crypto_hash: sha256",
    ]
    let section =
      interface.isEmpty ? [] : ["interface {", "linknumber: \(link)"] + interface + ["}"]
    let nodeLines = (1...nodes).flatMap { id -> [String] in
      let addresses = links.map { "ring\($0)_addr: 10.\($0).0.\(id)" }
      return ["node {", "name: n\(id)", "nodeid: \(id)"] + addresses + ["}"]
    }
    let parts = [["totem {"], totem, section, ["}", "nodelist {"], nodeLines, ["}", ""]]
    return Document(parts.joined().joined(separator: "\n"))
  }

  /// Returns a file with which the link stays up.
  private static func workingFile(
    nodes: Int, links: [Int], cipher: String, _ random: inout SplitMix64
  ) -> Document {
    while true {
      var interface: [String] = []
      if random.chance(20) { interface.append("knet_pong_count: \(random.number(1...6))") }
      if random.chance(25) { interface.append("knet_ping_interval: \(random.number(100...5000))") }
      if random.chance(25) { interface.append("knet_ping_timeout: \(random.number(400...20000))") }
      let token = random.pick([1000, 3000, 5000, 30000, random.number(800...40000)])
      let file = file(
        nodes: nodes, links: links, token: token, interface: interface, cipher: cipher)
      if !canGoDown(from: file, through: [], &random) { return file }
    }
  }

  /// True if the link goes down with any of several timings, on old or on new daemons.
  private static func canGoDown(
    from start: Document, through loads: [Load], _ random: inout SplitMix64
  ) -> Bool {
    let first = Load(file: start).settings
    return (0..<20).contains { phase in
      var model = HeartbeatModel(
        startedWith: first, derivesFromOldToken: phase.isMultiple(of: 2), phase: phase)
      model.run(forMilliseconds: random.number(0...20000))
      for load in loads {
        model.run(forMilliseconds: Int(load.pause / .milliseconds(1)))
        // The verification reloads again if the timers are still those of the previous token.
        for _ in 1...2 {
          model.reload(load.settings)
          model.run(forMilliseconds: random.pick([0, random.number(0...3000)]))
        }
      }
      model.run(forMilliseconds: 25000)
      return model.wentDown
    }
  }

  private static func series(from old: Document, to new: Document) throws -> ChangeSeries.Plan {
    let steps = try Migration(from: Configuration(old), to: Configuration(new)).steps
    return ChangeSeries.Plan(
      purpose: "a test", titles: steps.map(\.title), contents: [old.bytes] + steps.map(\.bytes),
      user: 0, login: nil)
  }

  /// Returns the loads of a step; `isRolledBack` adds those of its rollback.
  private static func loads(
    ofStep number: Int, in series: ChangeSeries.Plan, isUndone: Bool = false,
    isRolledBack: Bool = false
  ) throws -> [Load] {
    let step = SeriesStep(number: number, of: series.titles, isUndone: isUndone)
    let old = Configuration(Document(series.contents[isUndone ? number : number - 1]))
    let new = Configuration(Document(series.contents[isUndone ? number - 1 : number]))
    var files = isRolledBack ? [new.document, old.document] : [new.document]
    if ShortTimers(from: old, to: new, confirmWithin: nil) != nil {
      let short = try files.map {
        try $0.applying(ShortTimers(insteadOf: Configuration($0)).beginning)
      }
      files = short + files.suffix(1)
    }
    var loads = files.map { Load(file: $0) }
    loads[0].pause = series.pause(before: step)
    return loads
  }

  /// Returns all steps, and the ways back from each: after its rollback, and after its success.
  private static func ways(through series: ChangeSeries.Plan) throws -> [[Load]] {
    var ways: [[Load]] = []
    var forward: [Load] = []
    var back: [Load] = []
    for number in 1...series.titles.count {
      ways.append(try forward + loads(ofStep: number, in: series, isRolledBack: true) + back)
      forward += try loads(ofStep: number, in: series)
      back = try loads(ofStep: number, in: series, isUndone: true) + back
      ways.append(forward + back)
    }
    return ways + [forward]
  }

  @Test func noStepAndNoRollbackTakesTheLinkDown() throws {
    let seed = SplitMix64.seed(default: 1)
    var random = SplitMix64(seed: seed)
    for _ in 0..<TestRun.rounds(1000, few: 30) {
      let nodes = random.pick([2, 2, 3, 4, 12])
      let old = Self.workingFile(nodes: nodes, links: [0, 1], cipher: "aes256", &random)
      let new = Self.workingFile(
        nodes: nodes, links: random.chance(15) ? [1] : [0, 1],
        cipher: random.chance(25) ? "aes128" : "aes256", &random)
      let series = try Self.series(from: old, to: new)
      #expect(series.contents.last == new.bytes)
      for way in try Self.ways(through: series) {
        let goesDown = Self.canGoDown(from: old, through: way, &random)
        try #require(!goesDown, "seed \(seed): \(series.titles)\n\(old.text)\n\(new.text)")
      }
    }
  }

  @Test(arguments: [(1000, 30000), (30000, 1000), (30000, 3000)])
  func oneReloadWouldTakeItDown(old: Int, new: Int) {
    var random = SplitMix64(seed: 1)
    let start = Self.file(nodes: 2, token: old)
    let reload = Load(file: Self.file(nodes: 2, token: new))
    let goesDown = (1...5).contains { _ in Self.canGoDown(from: start, through: [reload], &random) }
    #expect(goesDown)
  }

  @Test(arguments: [(1000, 30000), (30000, 1000)])
  func stepsWithoutTheirPauseWouldTakeItDown(old: Int, new: Int) throws {
    var random = SplitMix64(seed: 1)
    let start = Self.file(nodes: 2, token: old)
    let series = try Self.series(from: start, to: Self.file(nodes: 2, token: new))
    let hurried = series.contents.dropFirst().map { Load(file: Document($0)) }
    let goesDown = (1...20).contains { _ in Self.canGoDown(from: start, through: hurried, &random) }
    #expect(goesDown)
  }

  @Test(arguments: [2, 3, 4, 16]) func smallChangesTakeOneReload(nodes: Int) throws {
    let old = Self.file(nodes: nodes, token: 3000)
    let new = Self.file(nodes: nodes, token: 5000)
    #expect(try Self.series(from: old, to: new).titles.count == 1)
    #expect(try Self.series(from: new, to: old).titles.count == 1)
  }

  /// Without link 0, the token timeout loses the part that comes from `token_coefficient`.
  @Test func aMoveOfLink0InALargeClusterKeepsTheOtherLinkUp() throws {
    var random = SplitMix64(seed: 1)
    let old = Self.file(nodes: 12, token: 3000)
    let series = try Self.series(
      from: old, to: Document(old.text.replacing("10.0.0.", with: "10.9.0.")))
    for way in try Self.ways(through: series) {
      let goesDown = Self.canGoDown(from: old, through: way, &random)
      #expect(!goesDown, "\(series.titles)")
    }
  }
}
