import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import FoundationEssentials
import TestSupport
import Testing

/// The samples of Documentation/libraries.md, compiled and run.
struct LibraryUseTests {
  private let bytes: [UInt8]
  private let printed = Printed()

  init() throws { bytes = Array(try Repository.text("Examples/corosync.conf").utf8) }

  private func print(_ words: Any...) {
    printed.lines.append(words.map { "\($0)" }.joined(separator: " "))
  }

  @Test func printsValuesAndAddresses() {
    let document = Document(bytes)
    print(document["totem.token"] ?? "the default")
    for node in Configuration(document).nodes {
      print(node.label, node.addresses[1]?.value ?? "not on link 1")
    }
    #expect(printed.lines == ["3000", "uno 10.10.1.1", "dos 10.10.1.2", "tres 10.10.1.3"])
  }

  @Test func changesAFileAtOnce() throws {
    var document = Document(bytes)
    let network = try LinkAddresses(network: IPNetwork(parsing: "10.30.0.0/24"))
    let addresses = try network.addresses(in: Configuration(document))
    if try document.change(SetKey("totem.token", to: "5000"), AddLink(2, addresses: addresses)) {
      print(document.text)
    }
    let result = Configuration(document)
    #expect(printed.lines == [document.text])
    #expect(result.nodes.map { $0.addresses[2]?.value } == ["10.30.0.1", "10.30.0.2", "10.30.0.3"])
    #expect(document["totem.token"] == "5000")
    let version = try #require(Configuration(Document(bytes)).totem.configVersion?.value)
    #expect(result.totem.configVersion?.value == version + 1)
  }

  @Test func printsFindings() {
    let bytes = Array("totem {\n  version: 2\n  tokne: 1\n}\n".utf8)
    let document = Document(bytes)
    for finding in RuleSet.standard.check(Configuration(document)) {
      print("\(document.position(of: finding.range.lowerBound)): \(finding.message)")
    }
    #expect(printed.lines.contains { $0.hasPrefix("3:3: key \"tokne\" is unknown") })
  }

  /// Compiled but never called; `LibraryLintTests` lints real folders.
  private func lintFolder() throws {
    enum ShortTokenRule: Rule {
      static let ids: [RuleID] = ["short-token"]
      static func check(_ subject: RuleSubject) -> [Diagnostic] {
        let token = subject.configuration.totem.token
        guard let token, token.value.rawValue < 5000 else { return [] }
        return [Diagnostic(ids[0], .warning, at: token.range, "we use a token of 5000 or more")]
      }
    }
    let result = try Linter(ownRules: [ShortTokenRule.self]).lint(paths: ["clusters"])
    if !result.isClean { print(result.findings.map(\.message), result.failures) }
  }

  /// Compiled but never called, because it changes the cluster of this machine.
  private func changeCluster() throws {
    let editor = try SafeEditor.live(command: "my-tool")
    let outcome = try editor.change(SetKey("totem.token", to: "5000"))
    switch outcome.result {
    case .unchanged, .verified: print("all nodes use this token")
    case .rolledBack(let reasons): print("the old file is back:", reasons)
    case .uncertain(let reasons): print("look at the cluster:", reasons)
    default: print("no running corosync uses the file")
    }
  }

  /// Compiled but never called, because it changes the cluster of this machine.
  private func runJobs() throws {
    let jobs = try JobRunner(command: "my-tool")
    let node = AddNode(name: "cuatro", id: nil, addresses: [0: "10.10.0.4"])
    for job in [ClusterJob.addNode(node), .renewKey] {
      let outcome = try jobs.run(job)
      print(outcome.summary, outcome.reasons)
      guard outcome.result == .done else { break }
    }
  }

  /// Compiled but never called, because it asks the cluster of this machine.
  private func examineCluster() throws {
    let report = try Doctor().examine()
    print(String(decoding: try JSONEncoder().encode(report.causes), as: UTF8.self))
    for problem in try SafeEditor.live(command: "my-tool").verify().problems {
      print(problem.kind, problem)
    }
  }

  @Test func thePageShowsTheSame() throws {
    let own = try Repository.text("Tests/DocumentationTests/Examples/LibraryUseTests.swift")
    let page = try Repository.text("Documentation/libraries.md")
    let blocks = page.components(between: "```swift\n", and: "```\n")
    let uses = blocks.filter { !$0.contains("\nimport ") }
    #expect(uses.count >= 5)
    for use in uses {
      let lines = use.split(separator: "\n")
      #expect(lines.count < 11)
      #expect(own.contains(lines.map { "    \($0)\n" }.joined()), "\(use)")
    }
  }
}

private final class Printed {
  var lines: [String] = []
}

extension String {
  /// The texts between each pair of marks.
  fileprivate func components(between start: String, and end: String) -> [Substring] {
    var found: [Substring] = []
    var rest = self[...]
    while let open = rest.firstRange(of: start),
      let close = rest[open.upperBound...].firstRange(of: end)
    {
      found.append(rest[open.upperBound..<close.lowerBound])
      rest = rest[close.upperBound...]
    }
    return found
  }
}
