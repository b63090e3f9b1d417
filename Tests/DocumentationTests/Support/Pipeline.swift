import Glibc
import TestSupport

/// A repository on a server with the branches `main` and `topic`, and a CI system that checks it.
struct Pipeline {
  /// The ways to check a repository, each with the files that this project ships for it.
  enum System: CaseIterable {
    case action, gitLab, hooks

    static var installed: [System] {
      allCases.filter { $0 != .hooks || access("/usr/bin/pre-commit", X_OK) == 0 }
    }
  }

  /// The path of the cluster's file in the repository.
  static let file = "clusters/one/corosync.conf"

  let folder: CommandFolder
  private let system: System

  /// Makes `main` with one commit that has the file, and checks out `topic`.
  init(_ system: System, content: String = goodFile) throws {
    self.system = system
    folder = try CommandFolder()
    try folder.write("first", content)
    try folder.write(".gitconfig", "[user]\nname = a\nemail = a@example.org\n")
    try require(
      """
      mkdir bin && ln -s \(try CommandProcess.path(ofProduct: "corosync-edit")) bin/
      git init -q -b main server && cd server && git config uploadpack.allowFilter true
      install -D -m 644 ../first \(Self.file) && git add . && git commit -qm first
      git checkout -qb topic
      """, in: ".")
    guard system == .hooks else { return }
    try require(
      """
      git init -q hooks && cd \(Repository.root)
      cp -r --parents .pre-commit-hooks.yaml pyproject.toml Makefile Packaging LICENSE \
        Package.swift Tests/Lab/install Sources/corosync-edit/CorosyncEditCommand.swift ~/hooks
      cd ~/hooks && git add . && git commit -qm hooks && git tag "$(Packaging/get_program.py --version)"
      sed "s#repo: .*#repo: $PWD#" \(Repository.path("Examples/ci/pre-commit-config.yaml")) >../hooks.yaml
      """, in: ".")
  }

  /// Runs commands in the server's repository, and commits their changes.
  func commit(_ script: String) throws {
    try require("\(script)\ngit add -A && git commit -qm next --allow-empty", in: "server")
  }

  /// Commits a change of the file by a script of sed(1).
  func edit(_ script: String) throws { try commit("sed -i '\(script)' \(Self.file)") }

  /// Clones `topic` into the folder `clone`, as the system does unless there are other options.
  func clone(_ options: String? = nil) throws {
    let options = options ?? (system == .action ? "--depth 1" : "")
    try require(
      """
      rm -rf clone && git clone -q -b topic \(options) "file://$PWD/server" clone
      """, in: ".")
  }

  /// Checks the request to merge `topic` into `main` in a new clone.
  func run() throws -> CommandResult {
    try clone()
    return try runInClone()
  }

  /// Checks the clone; `start` is the commit or branch with which the system compares it.
  func runInClone(since start: String? = nil) throws -> CommandResult {
    switch system {
    case .action:
      let inputs = "PROGRAM=corosync-edit PATHS=. OPTIONS= BASE=\(start ?? "main")"
      return try shell("\(inputs)\n\(Self.step("Lint"))")
    case .gitLab:
      let script = try Self.read(
        "Examples/ci/gitlab-ci.yml", #""\n".join(file["lint-corosync"]["script"])"#)
      let variable =
        start.map { "CI_COMMIT_BEFORE_SHA=\($0)" }
        ?? "CI_MERGE_REQUEST_TARGET_BRANCH_NAME=main "
        + "CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git -C ../server merge-base main topic)"
      return try shell("\(variable)\n\(script)")
    case .hooks:
      return try shell(
        "pre-commit run -c ../hooks.yaml --from-ref \(start ?? "origin/main") --to-ref HEAD corosync-edit-lint"
      )
    }
  }

  func shell(_ script: String, in place: String = "clone") throws -> CommandResult {
    let variables = ["HOME": folder.path, "PATH": "\(folder["bin"]):/usr/bin:/bin"]
    return try CommandProcess.run(
      ["/bin/bash", "-eo", "pipefail", "-c", "cd \(folder[place])\n\(script)"],
      environment: CommandProcess.plainEnvironment.merging(variables) { $1 }, within: .seconds(300))
  }

  /// Runs commands and returns the first line of their output; throws if they fail.
  @discardableResult func require(_ script: String, in place: String = "clone") throws -> String {
    let result = try shell(script, in: place)
    guard result.status == 0 else { throw CommandFailure("\(script): \(result)") }
    return result.lines.first ?? ""
  }

  /// The script of a step in action.yml.
  static func step(_ name: String) throws -> String {
    try read(
      "action.yml", "next(s['run'] for s in file['runs']['steps'] if s.get('name') == '\(name)')")
  }

  /// The value of an expression in Python about `file`, a YAML file of this project.
  static func read(_ name: String, _ expression: String) throws -> String {
    let reader = "import sys, yaml; file = yaml.safe_load(open(sys.argv[1])); print(\(expression))"
    let result = try CommandProcess.run(["/usr/bin/python3", "-c", reader, Repository.path(name)])
    guard result.status == 0 else { throw CommandFailure("\(name): \(result)") }
    return result.output
  }
}
