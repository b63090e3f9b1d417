import TestSupport
import Testing

/// The action, the hooks and pip get the program from a release.
@Suite(.slow, .serialized, .enabled(if: DebianTools.areHere, "\(DebianTools.need)"))
struct DownloadTests {
  private let release: ServedRelease

  init() throws { release = try ServedRelease() }

  /// A clone with a dangerous change, on a machine without the program.
  private func makePipeline(_ system: Pipeline.System) throws -> Pipeline {
    let pipeline = try Pipeline(system)
    try pipeline.edit("s/config_version: 1/config_version: 2/; s/10.0.0.2/10.9.0.2/")
    try pipeline.clone()
    try pipeline.require("rm bin/corosync-edit; ln -s \(release.folder["served"]) .", in: ".")
    return pipeline
  }

  private func run(_ script: String, in pipeline: Pipeline) throws -> CommandResult {
    try pipeline.shell("export COROSYNC_EDIT_RELEASES=\(release.address)\n\(script)")
  }

  private func runAction(after script: String = "", in pipeline: Pipeline) throws -> CommandResult {
    try pipeline.clone()
    let steps = try Pipeline.step("Get the program") + Pipeline.step("Lint")
    let inputs = "GITHUB_ACTION_PATH=\(Repository.root) PATHS=. BASE=main"
    return try run("rm -rf ~/.cache; \(inputs)\n\(script)\n\(steps)", in: pipeline)
  }

  private func expect(
    _ result: CommandResult, says text: String, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let says = (result.output + result.errors).contains(text)
    #expect(result.status == 1 && says, "\(result)", sourceLocation: sourceLocation)
  }

  @Test func `the action takes only a release with the right digests`() throws {
    let pipeline = try makePipeline(.action)
    let pin = "export COROSYNC_EDIT_SHA256=$(sha256sum ~/served/*/SHA256SUMS | cut -c -64)"
    expect(try runAction(in: pipeline), says: "link-address-changed")
    expect(try runAction(after: pin, in: pipeline), says: "link-address-changed")

    let refusals = [
      ("echo | tee -a ~/served/*/*.whl", ".whl is refused"),
      ("\(pin); (cd ~/served/*; sha256sum *.whl >SHA256SUMS)", "SHA256SUMS is refused"),
      ("sed -i d ~/served/*/SHA256SUMS", "or its digest"),
      ("\(pin); rm ~/served/*/SHA256SUMS", "a digest is given, but there is no release"),
      ("COROSYNC_EDIT_RELEASES=file:///dev/null", "can't download SHA256SUMS"),
      ("COROSYNC_EDIT_RELEASES=nothing", "must be an address"),
    ]
    for (script, refusal) in refusals {
      expect(try runAction(after: script, in: pipeline), says: refusal)
      try pipeline.require("test ! -e ~/.cache/corosync-edit/corosync-edit")
    }
  }

  @Test(.enabled(if: Pipeline.System.installed.contains(.hooks), "pre-commit is not installed"))
  func `the hooks download once, or build if there is no release`() throws {
    let pipeline = try makePipeline(.hooks)
    let lint = "pre-commit run -c ../hooks.yaml -s origin/main -o HEAD corosync-edit-lint"
    expect(try run(lint, in: pipeline), says: "link-address-changed")
    let pinned = try run("COROSYNC_EDIT_SHA256=00 \(lint)", in: pipeline)
    #expect(pinned.status != 0 && !pinned.output.contains("link-address-changed"), "\(pinned)")
    expect(try run("rm ~/served/*/SHA256SUMS; \(lint)", in: pipeline), says: "link-address-changed")

    try pipeline.folder.write(
      "bin/swift",
      """
      #!/bin/sh
      [ "$1" = build ] || exec echo Swift version 6.3.1
      install -D \(release.folder["start"]) .build-static/release/corosync-edit

      """, mode: 0o755)
    let releaseForOtherCPU = "(cd ~/served/*; mv *.whl other.whl; sha256sum *.whl >SHA256SUMS)"
    for preparation in ["true", releaseForOtherCPU] {
      let built = try run("\(preparation); pre-commit clean; \(lint)", in: pipeline)
      expect(built, says: "building takes minutes")
      expect(built, says: "link-address-changed")
    }
  }

  @Test(
    .verySlow,
    .enabled(if: Pipeline.System.installed.contains(.hooks), "pre-commit is not installed"))
  func `the hooks with a wheel need no release`() throws {
    let pipeline = try makePipeline(.hooks)
    let script = """
      rm ~/served/*/SHA256SUMS
      echo "      - id: corosync-edit-lint-wheel" >>../hooks.yaml
      echo "        additional_dependencies: [$(ls ~/served/*/*.whl)]" >>../hooks.yaml
      PIP_NO_INDEX=1 pre-commit run -c ../hooks.yaml -s origin/main -o HEAD corosync-edit-lint-wheel
      """
    expect(try run(script, in: pipeline), says: "link-address-changed")
  }

  @Test(.verySlow)
  func `pip downloads the release, or builds the program, or says what is missing`() throws {
    let pipeline = try makePipeline(.hooks)
    let install = "~/venv/bin/pip install --no-index --force-reinstall git+file://$HOME/hooks"
    let lint = "~/venv/bin/corosync-edit lint --base origin/main ."
    expect(
      try run("python3 -m venv ~/venv\n\(install)\n\(lint)", in: pipeline),
      says: "link-address-changed")

    try pipeline.require("rm ~/served/*/SHA256SUMS ~/venv/bin/corosync-edit")
    try pipeline.folder.write("bin/swift", "#!/bin/sh\necho Swift version 5.10\n", mode: 0o755)
    expect(try run(install, in: pipeline), says: "Not found in PATH: Swift 6.3 or later")

    try pipeline.folder.write(
      "bin/swift",
      """
      #!/bin/sh
      [ "$1" = build ] || exec echo Swift version 6.3.1
      install -D \(release.folder["start"]) .build/release/corosync-edit
      cd .build && mkdir -p checkouts && cd checkouts
      mkdir -p swift-argument-parser swift-subprocess swift-system

      """, mode: 0o755)
    try pipeline.folder.write("bin/swiftc", "#!/bin/sh\n", mode: 0o755)
    expect(try run("\(install)\n\(lint)", in: pipeline), says: "link-address-changed")
  }
}
