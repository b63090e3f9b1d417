import CorosyncConf
import TestSupport
import Testing

/// The rules of the daemon's reader, with a file for each oddity.
struct SyntaxFixtureTests {
  @Test(arguments: SyntaxFixture.all)
  func linesAndProblemsAreThoseOfTheDaemon(_ fixture: SyntaxFixture) {
    let document = Document(fixture.bytes, release: fixture.release)
    #expect(document.shortLines == fixture.lines)
    #expect(document.shortProblems == fixture.problems)
    #expect(document.isWellFormed == fixture.problems.isEmpty)
  }

  @Test(.enabled(if: ParserJudge.isAvailable, "\(ParserJudge.reason)"))
  func theInstalledDaemonAgrees() throws {
    let judge = try ParserJudge()
    for fixture in SyntaxFixture.all where fixture.release == .debian12 {
      let document = Document(fixture.bytes, release: .debian12)
      let verdict = try judge.verdict(on: fixture.bytes)
      #expect(document.isJudgedRight(by: verdict), "\(fixture.name): \(verdict)")
    }
  }

  @Test(.enabled(if: ParserJudge.isAvailable, "\(ParserJudge.reason)"))
  func theInstalledDaemonAgreesOnRandomFiles() throws {
    let seed: UInt64 = 1
    var random = SplitMix64(seed: seed)
    let judge = try ParserJudge()
    for index in 0..<TestRun.rounds(400) {
      let bytes = SyntaxNoise.statements(&random)
      let document = Document(bytes, release: .debian12)
      let verdict = try judge.verdict(on: bytes)
      #expect(
        document.isJudgedRight(by: verdict),
        "seed \(seed), file \(index): \(verdict)\n\(visible(bytes))")
    }
  }
}

extension Document {
  /// True if the first problem is the one at which the daemon stops.
  ///
  /// If the daemon refuses the file for a reason outside of its reader, no problem may come
  /// earlier.
  fileprivate func isJudgedRight(by verdict: ParserJudge.Verdict) -> Bool {
    switch verdict {
    case .refused(let line, let text):
      if SyntaxProblem.Kind(rawValue: text) != nil {
        return problems.first?.daemonLine == line && problems.first?.kind.daemonMessage == text
      }
      return (problems.first?.daemonLine ?? .max) >= line
    case .accepted, .refusedLater: return problems.isEmpty
    case .died: return false
    }
  }
}

/// A file, the kinds of its lines, and the problems that the daemon's reader finds.
struct SyntaxFixture: Sendable, CustomTestStringConvertible {
  let name: String
  let bytes: [UInt8]

  /// The lines in short: `key=value`, `name {`, `}`, `#`, an empty text for a blank line, and `!`
  /// for anything else.
  let lines: [String]

  /// The problems as `LINE: TEXT`, with the line that the daemon prints.
  let problems: [String]

  let release: Release

  var testDescription: String { name }

  init(
    _ name: String, _ text: String, _ lines: [String], _ problems: [String] = [],
    release: Release = .debian12
  ) {
    self.name = name
    bytes = latin1(text)
    self.lines = lines
    self.problems = problems
    self.release = release
  }
}

extension Document {
  /// The lines in short, as in ``SyntaxFixture/lines``.
  var shortLines: [String] {
    lines.map { line in
      switch line.kind {
      case .blank: ""
      case .comment: "#"
      case .open: latin1(self[line.name]) + " {"
      case .pair: latin1(self[line.name]) + "=" + latin1(self[line.value])
      case .close: "}"
      case .invalid: "!"
      }
    }
  }

  /// The problems as in ``SyntaxFixture/problems``.
  var shortProblems: [String] { problems.map { "\($0.daemonLine): \($0.kind.daemonMessage)" } }
}

extension String {
  static func * (text: String, count: Int) -> String { String(repeating: text, count: count) }
}
