import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

/// The samples of Documentation/libraries.md and of the reference, compiled and run.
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

  @Test func listsLinksWithTheirPriorities() {
    let document = Document(bytes)
    print(document["totem.token"] ?? "the default")
    let cluster = Configuration(document)
    for link in cluster.links {
      print("link \(link): port \(cluster.port(of: link)), priority \(cluster.priority(of: link))")
      for node in cluster.nodes { print(node.label, node.addresses[link]?.value ?? "-") }
    }
    #expect(printed.lines.count == 9 && printed.lines[2] == "uno 10.10.0.1")
    #expect(printed.lines[5].wholeMatch(of: /link 1: port 5406, priority \d+/) != nil)
  }

  @Test func createsAFile() throws {
    let nodes = [
      NewNode(name: "uno", addresses: ["10.10.0.1", "10.10.1.1"]),
      NewNode(name: "dos", addresses: ["10.10.0.2", "10.10.1.2"]),
    ]
    print(Document(try NewConfiguration(clusterName: "demo", nodes: nodes).bytes).text)
    #expect(printed.lines.first?.contains("ring1_addr: 10.10.1.2") == true)
  }

  @Test func checksANewFileAgainstTheOldOne() {
    let old = Configuration(Document(bytes))
    let new = Configuration(Document(old.document.text.replacing("nodeid: 3", with: "nodeid: 4")))
    for finding in RuleSet.standard.check(new, replacing: old) { print(finding.rule) }
    for hazard in Plan(from: old, to: new).hazards { print(hazard.id, hazard.message) }
    #expect(printed.lines.first == "config-version-not-raised")
    #expect(printed.lines.contains { $0.hasPrefix("node-id-changed ") }, "\(printed.lines)")
  }

  @Test func comparesTwoFiles() {
    let old = Configuration(Document(bytes))
    let text = old.document.text.replacing("token: 3000", with: "token: 5000")
    let new = Configuration(Document(text))
    for change in ConfigurationDifference(from: old, to: new).changes { print(change) }
    #expect(printed.lines == ["totem.token: 3000 -> 5000"])
  }

  @Test func aPrintedDifferenceHasNoSecret() {
    let old = Configuration(Document("totem {\n  key: Zq8Xw3Kp9Lm2Vb7R\n}\n"))
    let new = Configuration(Document("totem {\n  key: Ab3Cd5Ef7Gh9Jk2L\n}\n"))
    let text = "\(ConfigurationDifference(from: old, to: new).changes)"
    #expect(text.contains("totem.key") && !text.contains("Zq8X") && !text.contains("Ab3C"))
  }

  @Test func addsALinkAndSaves() throws {
    let folder = try CommandFolder()
    let path = try folder.write(
      "corosync.conf", String(decoding: bytes, as: UTF8.self), mode: 0o600)
    let file = try ConfigurationFile(path: FilePath(path))
    let snapshot = try file.read()
    var document = Document(snapshot.bytes)
    let network = try LinkAddresses(network: IPNetwork(parsing: "10.30.0.0/24"))
    let addresses = try network.addresses(in: Configuration(document))
    if try document.change(SetKey("totem.token", to: "5000"), AddLink(2, addresses: addresses)) {
      let problems = try file.replace(with: document.bytes, over: snapshot)
      for problem in problems { print("written, but:", problem) }
    }
    #expect(try CommandFile.text(folder["corosync.conf"]).contains("ring2_addr: 10.30.0.3"))
    #expect(try file.read().status.permissions == 0o600 && printed.lines == [])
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

  @Test func predictsARefusal() throws {
    let old = Document(bytes)
    var new = old
    try new.change(SetKey("nodelist.node[name=dos].ring0_addr", to: "10.30.0.2"))
    let plan = Plan(from: Configuration(old), to: Configuration(new))
    if plan.isRefused { print(plan.hazards.map(\.id.rawValue)) }
    #expect(printed.lines == [#"["link-address-changed"]"#])
  }

  @Test func explainsAMessage() {
    if case .messages(let messages) = Explanation("Retransmit List: 1a 1b") {
      for message in messages { print(message.meaning, message.advice) }
    }
    #expect(printed.lines.count == 1)
  }

  @Test func drawsACluster() {
    let picture = Drawing(Configuration(Document(bytes)))
    print(picture.text(width: 80))
    #expect(printed.lines.first?.contains("10.10.1.3") == true)
  }

  @Test func replacesAFile() throws {
    let folder = try CommandFolder()
    try folder.write("corosync.conf", "totem {\n}\n")
    let path = FilePath(folder["corosync.conf"])
    let file = try ConfigurationFile(path: path)
    let snapshot = try file.read()
    let new = Array("# checked\n".utf8) + snapshot.bytes
    let problems = try file.replace(with: new, over: snapshot)
    for problem in problems { print("written, but:", problem) }
    #expect(printed.lines == [])
    #expect(try CommandFile.text(folder["corosync.conf"]) == "# checked\ntotem {\n}\n")
  }

  /// Compiled but never called; `LibraryLintTests` lints real folders.
  private func printFindingsOfFolder() throws {
    let result = try Linter().lint(paths: ["clusters"])
    for finding in result.findings {
      print("\(finding.file):\(finding.span.start.line): \(finding.message)")
    }
    print(result.failures)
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
    let outcome = try editor.apply(SetKey("totem.token", to: "5000"), allowing: .steps)
    print(outcome.isSuccess ? "the token is set" : outcome.description)
    if outcome.needsRecovery { print("to finish or roll back the change: corosync-edit recover") }
  }

  /// Compiled but never called, because it changes the cluster of this machine.
  private func apply(_ bytes: [UInt8]) async throws {
    let editor = try await SafeEditor.liveAsync(command: "my-tool")
    let request = EditRequest(owned: bytes, command: "my-tool", user: 0)
    let outcome = try await editor.applyAsync(request, allowing: [.steps, .restart])
    print(outcome)
    if outcome.needsRecovery { print("to finish or roll back the change: corosync-edit recover") }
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

  /// Compiled but never called, because it asks the cluster of this machine.
  private func printLinks() throws {
    let editor = try SafeEditor.live(command: "my-tool")
    guard let cluster = editor.cluster else { return print("no running corosync was found") }
    for link in try cluster.state(within: .seconds(5)).links {
      print("node \(link.peer), link \(link.number):", link.isConnected ? "connected" : "down")
    }
  }

  /// Compiled but never called, because it asks the corosync of this machine.
  private func askDaemon() throws {
    let daemon = CorosyncDaemon()
    let quorum = try daemon.quorum(within: .seconds(5))
    print(quorum.isQuorate, quorum.totalVotes, "of", quorum.expectedVotes)
    for link in try daemon.nodeStatus(of: 2, within: .seconds(5)).links {
      print("link", link.number, link.isConnected ? "is connected" : "is down")
    }
  }

  @Test func thePageShowsTheSame() throws {
    try expectSamples(of: Page("Documentation/libraries.md"))
  }

  @Test(arguments: ["Conf", "Report", "Runtime", "SafeEdit", "Store"])
  func `the reference starts with an article that shows the same`(_ module: String) throws {
    let folder = "Sources/Corosync\(module)/Documentation.docc"
    let start = try Page("\(folder)/Corosync\(module).md")
    let topic = try #require(start.lines.first { $0.hasPrefix("- ") })
    let article = try #require(topic.wholeMatch(of: /- <doc:(\w+)>/)).1
    try expectSamples(of: Page("\(folder)/\(article).md"))
  }

  /// Checks that a page has samples, and that this file has each one that is no whole program.
  private func expectSamples(of page: Page) throws {
    let own = try Repository.text("Tests/DocumentationTests/Examples/LibraryUseTests.swift")
    let samples = page.blocks("swift").map(\.lines).filter { lines in
      !lines.contains { $0.hasPrefix("import ") }
    }
    #expect(!samples.isEmpty, "\(page)")
    for lines in samples {
      #expect(lines.count < 11)
      #expect(own.contains(lines.map { "    \($0)\n" }.joined()), "\(page): \(lines)")
    }
  }
}

private enum SamplesWithOwnOutput {
  /// Compiled but never called, because it changes the cluster of this machine.
  static func confirmLater() throws {
    var options = EditOptions()
    options.confirmWithin = 120
    let editor = try SafeEditor.live(command: "my-tool", options: options)
    let outcome = try editor.apply(SetKey("totem.token", to: "5000"))
    print(outcome)
    guard outcome.awaitsConfirmation else { return }
    print("Keep the change?")
    let entry = try editor.decide(readLine() == "y" ? .confirmed : .back)
    if entry == nil { print("too late: the change no longer waits") }
  }

  /// Compiled but never called, because it changes the cluster of this machine.
  static func askAndChangeCluster() throws {
    let observer = AskingObserver { plan in
      print("\(plan)\n\nContinue?")
      return readLine() == "y"
    }
    let editor = try SafeEditor.live(command: "my-tool", observer: observer)
    let outcome = try editor.apply(SetKey("totem.token", to: "5000"), allowing: .steps)
    print(outcome.isSuccess ? "the token is set" : outcome.description)
    if outcome.needsRecovery { print("to finish or roll back the change: corosync-edit recover") }
  }
}

private final class Printed {
  var lines: [String] = []
}
