import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import LintTestSupport

/// `explain` for keys and rules.
struct ExplainCommandTests {
  @Test func eachNameHasAnExampleOfItsOwn() throws {
    let bench = try LintBench()
    let high = try bench.run(["explain", "netmtu-too-high"])
    #expect(high.output.contains("netmtu: 70000") && !high.output.contains("netmtu: 100\n"))
    let open = try bench.run(["explain", "section-not-closed"])
    #expect(open.output.contains("A section that is never closed."))
    #expect(!open.output.contains("to be done"))
  }

  @Test func theCommandExplainsAndProposes() throws {
    let bench = try LintBench()
    #expect(try bench.run(["explain", "duplicate-node-id"]).status == 0)
    let key = try bench.run(["explain", "totem.token", "--format", "json"])
    #expect(key.status == 0 && key.output.contains("\"key\" : \"totem.token\""))
    let message = try bench.run(["explain", "Line", "too", "long"])
    #expect(message.output.contains("line-too-long"))
    let unknown = try bench.run(["explain", "tokne"])
    #expect(unknown.status == 1 && unknown.errors.contains("did you mean \"token\""))
    let list = try bench.run(["explain"])
    #expect(list.lines.count { !$0.hasPrefix(" ") } == LintRules.ids.count)
  }

  @Test(arguments: [("quorum", "quorum.provider"), ("version", "totem.version")])
  func `a check that is also a key is explained as both`(name: String, key: String) throws {
    let bench = try LintBench()
    let both = try bench.run(["explain", name])
    #expect(both.output.contains("--force \(name)") && both.output.contains(key), "\(both)")
    let check = try bench.run(["explain", "[\(name)]", "--format", "json"])
    #expect(check.output.contains("\"check\" : \"\(name)\""), "\(check)")
    let keys = try bench.run(["explain", name, "--format", "json"])
    #expect(keys.output.hasPrefix("[") && keys.output.contains("\"key\" : \"\(key)\""), "\(keys)")
  }

  @Test func `a check that is also a rule is explained as both`() throws {
    let result = try LintBench().run(["explain", "split-brain"])
    #expect(result.lines.count { $0.hasPrefix("split-brain: ") } == 2, "\(result)")
  }

  @Test func `names are accepted in brackets, and proposed for a typo`() throws {
    let bench = try LintBench()
    #expect(try bench.run(["explain", "[unknown-key]"]).output.hasPrefix("unknown-key: warning"))
    #expect(try bench.run(["explain", "key-not-red"]).errors.contains("\"key-not-read\""))
  }

  @Test(arguments: [
    [], ["votes-jump"], ["token"], ["duplicate-node-id"], ["Detected Hardware Unit Hang:"],
  ])
  func theOutputFitsEightyColumns(words: [String]) throws {
    let result = try LintBench().run(["explain"] + words)
    #expect(result.status == 0 && result.lines.allSatisfy { $0.count <= 80 }, "\(result)")
  }
}
