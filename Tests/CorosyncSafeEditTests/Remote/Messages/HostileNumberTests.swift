import CorosyncConf
import CorosyncReport
import CorosyncStore
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Numbers in JSON on which Foundation's decoder would end the process.
struct HostileNumberTests {
  /// Long numbers whose exponent brings them back to the size of an integer, and broken ones.
  private let numbers: [String]

  init() {
    var random = SplitMix64(seed: SplitMix64.seed(default: 1))
    let known = "1" + String(repeating: "0", count: 200) + "e-183"
    numbers = [known] + (0..<TestRun.rounds(3000, few: 100)).map { _ in Self.number(&random) }
  }

  private static func number(_ random: inout SplitMix64) -> String {
    let longest = random.pick([45, 400])
    let count = Int.random(in: 0...longest, using: &random)
    let digits = String(repeating: random.pick(["0", "9"]), count: count)
    let size = Int.random(in: 0...21, using: &random)
    let ending = random.pick(["", ".", "e", "e+", "e999", "e-\(digits)"])
    let forms = [
      "1\(digits)e\(size - count)", "0.\(digits)1e\(size + count)",
      "-1\(digits).\(digits)E\(size - count)", "1\(digits)\(ending)",
    ]
    return random.pick(forms)
  }

  @Test func `the language server answers every request`() {
    var server = LanguageServer(layout: { _ in Layout() }, standard: { _ in .lint(Linter()) })
    for number in numbers {
      let utf8 = Array(#"{"method": "a\"\\", "id": \#(number)}"#.utf8)
      let utf16: [UInt8] = utf8.flatMap { [$0, 0] }
      for content in [utf8, utf16] {
        let answer = server.receive(
          Array("Content-Length: \(content.count)\r\n\r\n".utf8) + content)
        #expect(String(decoding: answer, as: UTF8.self).contains("error"), "\(number)")
      }
    }
  }

  @Test func `the channel has the number or no message`() {
    for number in numbers {
      guard let found = JSONLineChannel.decode([Int].self, from: Array("[\(number)]".utf8)),
        let expected = Double(number)
      else { continue }
      let error = abs(Double(found[0]) - expected)
      #expect(error <= abs(expected) / 1e12, "\(number)")
    }
  }

  @Test func `a record of a job is read or called damaged`() throws {
    let bench = try TwinBench(records: "2/join")
    let folder = JobFolder(in: try bench.store().journal.directory, clock: SystemClock())
    let stored = try CommandFile.text(bench.folder["state/job/record"])
    let places = stored.ranges(of: /":\d+/)
    try #require(!places.isEmpty)
    for (round, number) in numbers.enumerated() {
      var text = stored
      text.replaceSubrange(places[round % places.count], with: "\":\(number)")
      try bench.folder.write("state/job/record", text, mode: 0o600)
      do {
        let record = try folder.record()
        #expect(record != nil)
      } catch let objection as Objection {
        #expect(objection.message.contains("damaged"), "\(number)")
      }
    }
  }

  @Test func `digits in a string and the largest integer are read`() throws {
    let text = #"{"\"\#(numbers[0])": \#(UInt64.max)}"#
    let found = try JSONReader.decode([String: UInt64].self, from: text.utf8)
    #expect(found == ["\"\(numbers[0])": UInt64.max])
  }

  @Test func `only JSONReader uses the decoder of Foundation`() throws {
    let found = try CommandProcess.run(["grep", "-rlF", "JSONDecoder(", Repository.path("Sources")])
    #expect(found.lines == [Repository.path("Sources/CorosyncStore/Files/JSONReader.swift")])
  }
}
