import TestSupport
import Testing

@testable import LintTestSupport

/// `lint --base` on rendered files.
struct BaseDirectoryTests {
  private static let old = goodFile.replacing("  config_version: 1\n", with: "")
  private static let moved = old.replacing("10.0.0.2", with: "10.0.0.9")

  @Test(arguments: ["new", "new/a", "new/a/corosync.conf", "."])
  func `a file is compared with the one at its path`(path: String) throws {
    let bench = try LintBench()
    try bench.write("old/a/corosync.conf", Self.old)
    try bench.write("new/a/corosync.conf", Self.moved)
    let result = try bench.lint("--base", "old", path)
    #expect(result.output.contains("[link-address-changed]"), "\(result)")
    #expect(result.errors.hasSuffix("in 1 of 1 file\n"), "\(result)")
  }

  @Test func `a renamed file is followed, and a new one is counted`() throws {
    let bench = try LintBench()
    try bench.write("old/corosync.conf", Self.old)
    try bench.write("new/a/corosync.conf", Self.moved)
    try bench.write(
      "new/b/corosync.conf",
      Self.old.replacing("example", with: "b").replacing("10.0.", with: "10.5."))
    let result = try bench.lint("--base", "old", "new")
    #expect(
      result.errors.contains("in 1 of 2 files; 1 file has no version in the base"), "\(result)")
    #expect(try bench.lint("--base", "new", "new/a").status == 64)
  }

  /// The example for Ansible, with nodes that are numbered by their position.
  @Test(
    .slow,
    .enabled(if: Repository.succeeds("which", "ansible-playbook"), "Ansible is not installed"))
  func `the change of an inventory is judged by what Ansible renders`() throws {
    let bench = try LintBench()
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    func shell(_ script: String) throws -> CommandResult {
      try CommandProcess.run(
        [
          "sh", "-ec", "cd \"$0\"; export HOME=$0 PATH=${1%/*}:$PATH; \(script)", bench.folder.path,
          program, Repository.path("Examples/ansible/cluster"),
        ], within: .seconds(300))
    }
    func lint(after edit: String) throws -> CommandResult {
      try bench.git("checkout", "-qB", "topic", "main")
      try #require(try shell(edit).status == 0)
      try bench.git("commit", "-qam", "change")
      return try shell("./lint-change main -i inventory.yml")
    }
    let setup =
      #"cp -r "$2"/. .; sed -i 's/nodeid: .*/nodeid: {{ loop.index }}/' roles/*/templates/*"#
    try #require(try shell(setup).status == 0)
    try bench.write("host_vars/dos.yml", "corosync_addresses: [10.10.0.2]\n")
    // Any attempt to reach a node fails.
    try bench.write(
      "group_vars/all.yml", "ansible_connection: ssh\nansible_ssh_executable: /bin/false\n")
    try bench.git("init", "-q")
    try bench.git("add", "-A")
    try bench.git("commit", "-qm", "start")

    let removed = try lint(after: "sed -i /dos:/,+2d inventory.yml")
    #expect(
      removed.status == 1 && removed.output.contains("'tres' changes from 3 to 2"),
      "\(removed)")
    #expect(!removed.output.contains("--in-steps"), "\(removed)")
    let moved = try lint(after: "sed -i s/0.2/0.9/ host_vars/dos.yml")
    #expect(moved.status == 1 && moved.output.contains("[link-address-changed]"), "\(moved)")
    let tuned = try lint(after: "sed -i s/5000/6000/ inventory.yml")
    #expect(tuned.status == 0 && tuned.errors == "nothing found in 1 file\n", "\(tuned)")
  }
}
