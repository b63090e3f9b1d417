import TestSupport
import Testing

/// The scripts that build and run the tests, with stand-ins for Swift and for the test program.
struct RunnerTests {
  private static let one = "Target.Suite/one()"
  private static let two = "Target.Suite/`a/b`()"

  private let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  /// A record of Swift Testing's event stream.
  private static func event(
    _ kind: String, _ test: String, at second: Int = 0, _ text: String = ""
  ) -> String {
    """
    {"kind": "event", "payload": {"kind": "\(kind)", "testID": "\(test)/A.swift:1:1", \
    "instant": {"absolute": \(second)}, "messages": [{"text": "\(text)"}], \
    "issue": {"isKnown": false, "sourceLocation": {"fileID": "Target/A.swift", "line": 4}}}}

    """
  }

  private static func ran(_ test: String, seconds: Int = 1) -> String {
    event("testStarted", test) + event("testEnded", test, at: seconds)
  }

  /// Writes a test program that has two tests, and runs a script in their place.
  private func writeProgram(running script: String) throws {
    let list = try folder.write("list", "\(Self.one)\n\(Self.two)\n")
    try folder.makeFolder("release")
    try folder.write(
      "release/corosync-editPackageTests.xctest",
      """
      #!/bin/bash
      [[ $* != *--list-tests ]] || exec cat \(list)
      \(script)

      """, mode: 0o755)
  }

  private func run(
    _ events: String, status: Int = 0, level: String = "all", filter: String = ""
  ) throws -> CommandResult {
    try writeProgram(
      running: """
        cp \(try folder.write("events", events)) "${@: -1}"
        seq 900
        exit \(status)
        """)
    return try CommandProcess.run(
      [Repository.path("Tests/Scripts/run-tests"), level, folder.path, "--filter", filter])
  }

  @Test func `a run shows its progress and its slowest tests`() throws {
    let run = try run(Self.ran(Self.one) + Self.ran(Self.two, seconds: 7))
    #expect(run.status == 0)
    #expect(run.output.contains("[1/1] ok      Target.Suite ("), "\(run)")
    let summary = [
      "== slowest tests", "   7.0 s  \(Self.two)", "   1.0 s  \(Self.one)",
      "2 passed, 0 failed, 0 skipped",
    ]
    #expect(Array(run.lines.dropFirst(2)) == summary, "\(run)")
  }

  @Test func `a run ends with what failed, and the rest is in a log`() throws {
    let issue = Self.event("issueRecorded", Self.two, #"Expectation failed\n9 passed, 0 failed"#)
    let run = try run(Self.ran(Self.one) + issue + Self.ran(Self.two), status: 1)
    let log = folder["logs/Target.Suite.log"]
    let end = [
      "== failures", Self.two, "  Target/A.swift:4: Expectation failed", "  9 passed, 0 failed",
      "  log: \(log)", "1 passed, 1 failed, 0 skipped",
    ]
    #expect(run.status == 1 && run.lines.count < 12)
    #expect(Array(run.lines.suffix(end.count)) == end, "\(run)")
    #expect(try CommandFile.text(log).hasPrefix("1\n2\n"))
  }

  @Test func `a skipped test is reported with its reason`() throws {
    let skip = Self.event("testSkipped", Self.two, #"Test two skipped: \"needs root\""#)
    let run = try run(Self.ran(Self.one) + skip)
    #expect(run.output.hasSuffix("1  needs root\n\n1 passed, 0 failed, 1 skipped\n"), "\(run)")
  }

  @Test func `a run without pmxcfs says so`() throws {
    let reason = #"Test two skipped: \"\#(LabCluster.reasonWithoutPmxcfs)\""#
    let run = try run(Self.ran(Self.one) + Self.event("testSkipped", Self.two, reason))
    #expect(run.output.contains("No test has run on the real /etc/pve"), "\(run)")
  }

  @Test func `a suite that hangs fails at its deadline`() throws {
    try writeProgram(running: "exec sleep 600")
    let run = try CommandProcess.run([
      Repository.path("Tests/Scripts/run-tests"), "all", folder.path, "--deadline", "0.2",
    ])
    #expect(run.status == 1 && run.output.contains("killed at its deadline"), "\(run)")
  }

  @Test(arguments: [("", 0), (ran(one), 0), (ran(one) + "{", 1), (ran(one) + ran(two), 1)])
  func `a suite that crashes or leaves a test out fails`(events: String, status: Int) throws {
    let run = try run(events, status: status)
    #expect(run.status == 1 && run.output.contains("  899\n  900\n"), "\(run)")
  }

  @Test func `a filter or a sample that names no test is an error`() throws {
    let filtered = try run("", filter: "three")
    #expect(filtered.status == 1 && filtered.errors.contains("no test matches"), "\(filtered)")
    let sampled = try run("", level: "standard")
    #expect(sampled.status == 1 && sampled.errors.contains("there is no test"), "\(sampled)")
  }

  @Test func `a signal also ends a suite that is just starting`() throws {
    try writeProgram(running: "exec sleep 60")
    // Python runs this file first. The signal arrives before the runner knows of the process.
    try folder.write(
      "sitecustomize.py",
      """
      import signal, subprocess
      class Popen(subprocess.Popen):
          def __init__(self, *arguments, **options):
              super().__init__(*arguments, **options)
              if options.get("start_new_session"):
                  print(f"/proc/{self.pid}")
                  signal.raise_signal(signal.SIGTERM)
      subprocess.Popen = Popen

      """)
    let runner = Repository.path("Tests/Scripts/run-tests")
    let run = try CommandProcess.run([
      "env", "PYTHONPATH=\(folder.path)", runner, "all", folder.path,
    ])
    let suite = try #require(run.lines.last { $0.hasPrefix("/proc/") }, "\(run)")
    #expect(run.status == 143, "\(run)")
    #expect(try CommandProcess.run(["test", "-e", suite]).status == 1)
  }

  @Test func `a failed build says why`() throws {
    let error = "/x/A.swift:1:1: error: cannot find a in scope"
    let swift = try folder.write(
      "swift", "#!/bin/sh\necho '\(error)'\necho '[1/2] Compiling'\nexit 1\n", mode: 0o755)
    let build = try CommandProcess.run(
      [
        "env", "SWIFT=\(swift)", "TEST_LOGS=\(folder.path)",
        Repository.path("Tests/Scripts/build-tests"),
        "tests",
      ]
    )
    #expect(build.status == 1)
    #expect(Array(build.lines.dropFirst()) == [error, "the build failed"], "\(build)")
  }

  @Test(arguments: [
    ("CorosyncStore", "", "CorosyncStoreTests"), ("", "CorosyncConfTests", "CorosyncConfTests"),
    ("corosync-edit", "", "CommandTests LintCommandTests"),
    ("", "ReadmeTests/`make", "DocumentationTests"),
    ("", "ParserProperty|failed build says", "CorosyncConfTests DocumentationTests"),
  ])
  func `make quick builds only what it needs`(
    module: String, filter: String, targets: String
  ) throws {
    let chosen = try CommandProcess.run([
      Repository.path("Tests/Scripts/find-test-targets"), module, filter,
    ])
    #expect(chosen.lines == [targets], "\(chosen)")
  }
}
