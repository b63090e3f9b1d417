import TestSupport
import Testing

/// Random answers at the questions of `edit`, while others change the file.
///
/// Each run of the editor saves one piece of work, which a text of its own shows. Afterwards the
/// live file or a saved copy must have that text, unless the user has removed a copy that had it.
@Suite struct SavedEditTests {
  /// Something that the user does in the editor.
  private struct Work {
    let script: String

    /// The text that a file has if it has the work.
    let evidence: String
  }

  private static let works = [
    Work(script: "1i # a remark", evidence: "# a remark\n"),
    Work(script: "s/token: .*/token: 4100/", evidence: "token: 4100\n"),
    Work(script: "s/^    version: 2/&\\n    join: 70/", evidence: "join: 70\n"),
    Work(script: "s/^    version: 2/&\\n    tokne: 9/", evidence: "tokne: 9\n"),
    Work(script: "/name: dos/{h;d};/nodeid: 2/G", evidence: "\t\tnodeid: 2\n\t\tname: dos\n"),
    Work(script: "s/^ *provider/\\tprovider/", evidence: "\n\tprovider"),
    Work(script: "s/^    crypto_cipher/\\n&/", evidence: "\n\n    crypto_cipher"),
  ]

  /// The changes of others: of a key that the user edits too, of other keys, and of the layout.
  ///
  /// None replaces work that has reached the live file.
  private static let changesOfOthers = [
    "s/token: 3000/token: 3500/", "s/cluster_name: .*/&x/", "s/^ *transport/ &/",
    "$a # by someone else",
  ]

  private static let answers = [
    "y", "y", "y", "", "n", "c", "c", "c", "d", "e", "f", "r", "s", "x",
  ]

  @Test(.slow, arguments: 1...TestRun.rounds(60, few: 6))
  func `what the user has saved is in the live file or in a copy`(seed: Int) throws {
    var session = try Session(seed: seed)
    for _ in 1...5 { try session.edit() }
  }

  private struct Session {
    private let bench: CommandBench
    private let editor: String
    private var random: SplitMix64
    private var unusedWorks: [Work]
    private var savedWorks: [Work] = []

    /// The texts of the copies by their folders, if the last answer was to remove one of them.
    private var copiesBeforeRemoval: [String: String] = [:]

    init(seed: Int) throws {
      bench = try CommandBench()
      random = SplitMix64(seed: UInt64(seed))
      unusedWorks = SavedEditTests.works.shuffled(using: &random)
      // The editor waits like a question, and takes the answer for a script of sed.
      let script = "#!/bin/sh\nprintf 'editor? [script] '\nread -r line\nsed -i \"$line\" \"$1\"\n"
      editor = try bench.folder.write("editor", script, mode: 0o755)
    }

    /// Runs `edit` to its end, and checks that nothing is lost.
    mutating func edit() throws {
      let options = Int.random(in: 0..<5, using: &random) == 0 ? ["--dry-run"] : []
      let terminal = try CommandTerminal(
        bench.words(["edit"] + options),
        environment: bench.environment.merging(["EDITOR": editor]) { $1 })
      var rounds = 0
      while let question = try terminal.nextQuestion() {
        rounds += 1
        try check(terminal)
        if Int.random(in: 0..<3, using: &random) == 0 { try changeAsSomeoneElse() }
        if question.hasSuffix("editor? [script] ") {
          try save(on: terminal)
        } else {
          let answer = rounds > 20 ? "n" : SavedEditTests.answers.randomElement(using: &random)
          try type(answer ?? "n", at: question, on: terminal)
        }
      }
      #expect(try terminal.end() != nil, "\(terminal.screen)")
      try check(terminal)
    }

    private mutating func save(on terminal: CommandTerminal) throws {
      let work = unusedWorks.popLast()
      if let work { savedWorks.append(work) }
      try terminal.type(work?.script ?? "")
    }

    private mutating func type(_ answer: String, at question: String, on terminal: CommandTerminal)
      throws
    {
      if answer == "r", question.contains("r to remove") { copiesBeforeRemoval = try copies() }
      try terminal.type(answer)
    }

    private mutating func changeAsSomeoneElse() throws {
      let script = try #require(SavedEditTests.changesOfOthers.randomElement(using: &random))
      try #require(try CommandProcess.run(["sed", "-i", script, bench.live]).status == 0)
    }

    /// The texts of the saved copies, by their folders.
    private func copies() throws -> [String: String] {
      let parent = "\(bench.state)/candidates"
      let texts = try CommandFile.names(in: parent).map { name in
        (name, try CommandFile.text("\(parent)/\(name)/corosync.conf"))
      }
      return Dictionary(uniqueKeysWithValues: texts)
    }

    private mutating func check(_ terminal: CommandTerminal) throws {
      let copies = try copies()
      // The editor may have got a new folder with the name of the removed one.
      let removed = copiesBeforeRemoval.filter { name, text in copies[name] != text }.values
      copiesBeforeRemoval = [:]
      try #require(removed.count <= 1, "\(terminal.screen)")
      let files = try [bench.text()] + copies.values
      func isKept(_ work: Work) -> Bool { files.contains { $0.contains(work.evidence) } }
      let lost = savedWorks.filter { work in
        !isKept(work) && !removed.contains { $0.contains(work.evidence) }
      }
      try #require(lost.isEmpty, "\(terminal.screen)")
      savedWorks = savedWorks.filter(isKept)
    }
  }
}
