import Glibc
import TestSupport
import Testing

/// The action, the GitLab job and the hooks, run on real histories of git.
@Suite(.slow, .serialized) struct CITests {
  private static let raise = "s/config_version: 1/config_version: 2/"
  private static let move = "s/10.0.0.2/10.9.0.2/"
  private static let accept = "/10.9.0.2/i # corosync-edit: ignore link-address-changed new rack"
  private static let tune = "s/^  version: 2/&\\n  token: 5000/"

  /// The systems for the tests of special histories; the first test always tries each.
  private static let systems = TestRun.inputs(Pipeline.System.installed, every: 3)

  private func expect(
    _ result: CommandResult, finds text: String?, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    #expect(result.status == (text == nil ? 0 : 1), "\(result)", sourceLocation: sourceLocation)
    guard let text else { return }
    #expect(result.output.contains(text), "\(result)", sourceLocation: sourceLocation)
  }

  @Test(arguments: Pipeline.System.installed)
  func `a new address is red until a comment accepts it`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(system)
    try pipeline.edit("\(Self.raise); \(Self.move)")
    let red = try pipeline.run()
    expect(red, finds: "corosync-edit apply \(Pipeline.file) --in-steps")
    #expect(red.output.contains(system == .action ? "line=18," : "corosync.conf:18:"), "\(red)")
    if system == .gitLab {
      try pipeline.require("grep -q link-address-changed code-quality.json")
      try pipeline.require("grep -q link-address-changed junit.xml")
    }
    try pipeline.edit(Self.accept)
    expect(try pipeline.run(), finds: nil)
  }

  @Test(arguments: systems)
  func `another nodeid or port is red`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(system)
    try pipeline.edit("\(Self.raise); s/nodeid: 3/nodeid: 9/")
    try pipeline.edit("s/^  version: 2/&\\n  interface {\\nlinknumber: 0\\nmcastport: 6000\\n}/")
    let result = try pipeline.run()
    expect(result, finds: "node-id-changed")
    expect(result, finds: "link-port-changed")
  }

  @Test(arguments: Pipeline.System.installed)
  func `a file is found by its content`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(system)
    try pipeline.commit("sed s/aes256/aes265/ \(Pipeline.file) >ha_corosync.v2.erb")
    expect(try pipeline.run(), finds: "unknown-word")
  }

  @Test(arguments: systems)
  func `a push is compared with the commit before it`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(system)
    let before = try pipeline.require("git rev-parse HEAD", in: "server")
    try pipeline.edit("\(Self.raise); \(Self.move)")
    try pipeline.commit("echo >README")
    try pipeline.clone()
    expect(try pipeline.runInClone(since: before), finds: "link-address-changed")
    if system == .hooks { return }
    expect(try pipeline.runInClone(since: String(repeating: "0", count: 40)), finds: nil)
  }

  @Test(arguments: systems)
  func `later changes of main are not blamed on the branch`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(system)
    try pipeline.edit("s/config_version: 1/config_version: 5/; \(Self.tune)")
    try pipeline.commit("git checkout -q main")
    try pipeline.edit("\(Self.raise); \(Self.move)")
    expect(try pipeline.run(), finds: nil)
    try pipeline.edit("s/config_version: 2/config_version: 5/")
    expect(try pipeline.run(), finds: "config_version 5 is not higher than 5")
  }

  @Test(arguments: systems)
  func `a moved folder is followed`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(
      system, content: goodFile.replacing("_version: 1", with: "_version: 7"))
    try pipeline.commit("git mv clusters/one clusters/berlin")
    expect(try pipeline.run(), finds: nil)
    try pipeline.commit("sed -i 's/_version: 7/_version: 3/' clusters/berlin/corosync.conf")
    expect(try pipeline.run(), finds: "config_version 3 is not higher than 7")
    // Another cluster takes the place of a removed one.
    try pipeline.commit("sed -i 's/example/other/; s/10.0.0/10.5.0/' clusters/berlin/corosync.conf")
    expect(try pipeline.run(), finds: nil)
  }

  @Test(arguments: systems)
  func `a file that never had a version needs none`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(
      system, content: goodFile.replacing("  config_version: 1\n", with: ""))
    try pipeline.edit(Self.tune)
    expect(try pipeline.run(), finds: nil)
  }

  @Test(arguments: systems)
  func `a new layout needs no version, and a forgotten one is repaired`(_ system: Pipeline.System)
    throws
  {
    let pipeline = try Pipeline(system)
    try pipeline.commit("corosync-edit fmt \(Pipeline.file) && ! git diff --quiet")
    expect(try pipeline.run(), finds: nil)
    try pipeline.edit("s/^.version: 2/&\\n\\ttoken: 5000/")
    expect(try pipeline.run(), finds: "config-version-not-raised")
    // The command in the guide leaves other findings alone, although they have a fix.
    let spans = try Repository.text("Documentation/ci.md").split(separator: "`")
    let advice = String(try #require(spans.first(where: { $0.hasSuffix("--fix --unsafe .") })))
    try pipeline.edit("s/^.version: 2/&\\n\\trrp_mode: passive/")
    try pipeline.commit(advice.replacing("origin/main", with: "main"))
    try pipeline.require("grep -q rrp_mode \(Pipeline.file)", in: "server")
    try pipeline.edit("/rrp_mode/d")
    expect(try pipeline.run(), finds: nil)
  }

  @Test(arguments: [Pipeline.System.action, .gitLab])
  func `the commit before a forced push is fetched`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(system)
    try pipeline.commit("echo >README")
    let before = try pipeline.require("git rev-parse HEAD; git reset -q --hard HEAD~", in: "server")
    try pipeline.edit("\(Self.raise); \(Self.move)")
    try pipeline.clone("")
    expect(try pipeline.runInClone(since: before), finds: "link-address-changed")
  }

  @Test func `symbolic links and a folder with the name of the base hide no change`() throws {
    let pipeline = try Pipeline(.action)
    let lint = { try pipeline.shell("corosync-edit lint --base main .", in: "server") }
    try pipeline.edit("\(Self.raise); \(Self.move)")
    try pipeline.commit(
      "mkdir main; mv \(Pipeline.file) main; ln -s ../../main/corosync.conf clusters/one")
    expect(try lint(), finds: "link-address-changed")
    try pipeline.commit(
      "git checkout -q main --; cd clusters/one; mv corosync.conf v1; ln -s v1 corosync.conf")
    try pipeline.require(
      "sed '\(Self.move)' v1 >v2; ln -sf v2 corosync.conf", in: "server/clusters/one")
    expect(try lint(), finds: "link-address-changed")
  }

  /// Types the command at the end of an error.
  private func follow(_ result: CommandResult, in pipeline: Pipeline) throws {
    let advice = (result.output + result.errors).firstMatch(of: /; run: (git .*)/)
    #expect(result.status != 0, "\(result)")
    try pipeline.require(String(try #require(advice, "\(result)").1))
  }

  /// The pipelines fetch the history themselves, and pre-commit needs it before it starts a hook.
  @Test func `a shallow clone says what to fetch`() throws {
    let pipeline = try Pipeline(.gitLab)
    try pipeline.edit("\(Self.raise); \(Self.move)")
    try pipeline.clone("--depth 1")
    let byID = "corosync-edit lint --base $(git -C ../server rev-parse main) ."
    try follow(try pipeline.shell(byID), in: pipeline)
    expect(try pipeline.shell(byID), finds: "link-address-changed")
    // This clone has both branches, but not their merge base.
    try pipeline.clone("--depth 1 --no-single-branch")
    let lint = "corosync-edit lint --base origin/main ."
    try follow(try pipeline.shell(lint), in: pipeline)
    expect(try pipeline.shell(lint), finds: "link-address-changed")
  }

  @Test(arguments: systems)
  func `a partial clone without its server says what to fetch`(_ system: Pipeline.System) throws {
    let pipeline = try Pipeline(system)
    let before = try pipeline.require("git rev-parse HEAD", in: "server")
    try pipeline.edit("\(Self.raise); \(Self.move)")
    try pipeline.clone("--filter blob:none")
    try pipeline.require("mv server away", in: ".")
    let failure = try pipeline.runInClone(since: before)
    try pipeline.require("mv away server", in: ".")
    try follow(failure, in: pipeline)
    try pipeline.require("mv server away", in: ".")
    expect(try pipeline.runInClone(since: before), finds: "link-address-changed")
  }

  @Test func `ranges mean what they mean to git diff`() throws {
    let pipeline = try Pipeline(.action)
    try pipeline.commit("echo >README")
    try pipeline.commit("git checkout -q main")
    try pipeline.edit("\(Self.raise); \(Self.move)")
    try pipeline.clone("")
    let lint = { try pipeline.shell("corosync-edit lint --base \($0 as String) .") }
    for base in ["origin/main", "origin/main...", "origin/main...topic"] {
      expect(try lint(base), finds: nil)
    }
    for base in ["origin/main..", "origin/main..topic"] {
      expect(try lint(base), finds: "link-address-changed")
    }
    #expect(try lint("main").errors.contains("use \"origin/main\""))
    try follow(try lint("topic...origin/main"), in: pipeline)
    expect(try lint("topic...origin/main"), finds: "link-address-changed")
  }

  @Test(.enabled(if: Pipeline.System.installed.contains(.hooks), "pre-commit is not installed"))
  func `both hooks run before a commit`() throws {
    let pipeline = try Pipeline(.hooks)
    try pipeline.clone()
    try pipeline.require(
      "cp ../hooks.yaml .pre-commit-config.yaml && git add .pre-commit-config.yaml && pre-commit install"
    )
    let all = try pipeline.shell("pre-commit run --all-files")
    #expect(all.output.contains(/format corosync.conf\.+Failed/), "\(all)")
    #expect(all.output.contains(/lint corosync.conf\.+Passed/), "\(all)")
    try pipeline.require("git commit -qam layout")
    let refused = try pipeline.shell(
      "sed -i '\(Self.move)' \(Pipeline.file); git commit -qam move 2>&1")
    expect(refused, finds: "link-address-changed")
  }

  @Test func `the action tells changed sources apart`() throws {
    let pipeline = try Pipeline(.action)
    let step =
      "GITHUB_ACTION_PATH=. GITHUB_OUTPUT=output\n\(try Pipeline.step("Tell the sources apart"))"
    try pipeline.require(
      "mkdir Sources; touch Package.swift Sources/b\n\(step)\necho c >Sources/b\n\(step)", in: ".")
    let digests = try CommandFile.text(pipeline.folder["output"]).split(separator: "\n")
      .filter { $0.hasPrefix("digest=") }
    #expect(digests.count == 2 && digests[0] != digests[1])
    #expect(digests.allSatisfy { $0.wholeMatch(of: /digest=[0-9a-f]{64}/) != nil })
  }

  private static let validator = Repository.path(".build-tools/bin/check-jsonschema")

  @Test(
    .enabled(if: access(validator, X_OK) == 0, ".ci/check-scripts installs check-jsonschema"),
    arguments: [
      ("github-workflows", "Examples/ci/github-workflow.yml"),
      ("gitlab-ci", "Examples/ci/gitlab-ci.yml"), ("github-actions", "action.yml"),
    ])
  func `the file has its service's form`(_ schema: String, _ file: String) throws {
    let result = try CommandProcess.run([
      Self.validator, "--builtin-schema", "vendor.\(schema)", Repository.path(file),
    ])
    #expect(result.status == 0, "\(result)")
  }

  @Test(.enabled(if: Pipeline.System.installed.contains(.hooks), "pre-commit is not installed"))
  func `the fmt hook changes only what a check of the directory lists`() throws {
    let pipeline = try Pipeline(.hooks)
    try pipeline.commit(
      """
      for folder in old .hidden role; do mkdir $folder; cp \(Pipeline.file) $folder; done
      echo 'exclude: old' >.corosync-edit
      sed -i 's/example/{{ name }}/' role/corosync.conf
      """)
    let hook = "pre-commit run -c ../hooks.yaml --all-files corosync-edit-fmt"
    #expect(
      try pipeline.shell("corosync-edit fmt --check .", in: "server").lines == [Pipeline.file])
    let changed = try pipeline.shell("\(hook) >&2 || git diff --name-only", in: "server")
    #expect(changed.lines == [Pipeline.file], "\(changed)")
    try pipeline.require(hook, in: "server")
  }
}
