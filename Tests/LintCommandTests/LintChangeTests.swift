import TestSupport
import Testing

@testable import LintTestSupport

/// The script `lint-change`, in a copy of the example for Ansible.
@Suite(
  .slow, .serialized,
  .enabled(if: Repository.succeeds("which", "ansible-playbook"), "Ansible is not installed"))
struct LintChangeTests {
  private static let lintChange = "./lint-change main -i inventory.yml"

  /// The variables with which any attempt to reach a node fails.
  private static let unreachable = "ansible_connection: ssh\nansible_ssh_executable: /bin/false\n"

  private let bench: LintBench

  init() throws {
    bench = try LintBench()
    try require(#"cp -r "$2"/. ."#)
    try bench.write("group_vars/all.yml", Self.unreachable)
    try bench.git("init", "-q")
  }

  private func shell(_ script: String) throws -> CommandResult {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    return try CommandProcess.run(
      [
        "sh", "-ec", "cd \"$0\"; export HOME=$0 PATH=${1%/*}:$PATH; \(script)", bench.folder.path,
        program, Repository.path("Examples/ansible/cluster"),
      ], within: .seconds(300))
  }

  private func require(_ script: String) throws {
    let result = try shell(script)
    try #require(result.status == 0, "\(result)")
  }

  private func commit(_ edit: String) throws {
    try require(edit)
    try bench.git("add", "-A")
    try bench.git("commit", "-qm", "change")
  }

  private func lint(after edit: String) throws -> CommandResult {
    try bench.git("checkout", "-qB", "topic", "main")
    try commit(edit)
    return try shell(Self.lintChange)
  }

  @Test(.verySlow)
  func `the change of an inventory is judged by what Ansible renders`() throws {
    try bench.write("host_vars/dos.yml", "corosync_addresses: [10.10.0.2]\n")
    try commit("sed -i 's/nodeid: .*/nodeid: {{ loop.index }}/' roles/*/templates/*")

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

  @Test(.verySlow) func `a variable of one host fails`() throws {
    try commit(#"sed -i 's/aes256/{{ cipher | default("aes256") }}/' roles/*/templates/*"#)
    let result = try lint(after: "mkdir host_vars; echo 'cipher: aes128' >host_vars/tres.yml")
    let finding = /demo.tres.corosync.conf:.*\[copies-differ\]/
    #expect(result.status == 1 && result.output.contains(finding), "\(result)")
  }

  @Test func `a base that renders nothing fails`() throws {
    try commit("sed -i s/^corosync:/spare:/ inventory.yml")
    let result = try lint(after: "sed -i s/^spare:/corosync:/ inventory.yml")
    #expect(result.status == 2 && result.errors.contains("renders no file"), "\(result)")
    try require("corosync-edit lint .corosync-rendered/head")
  }

  @Test(.verySlow) func `each revision reads the facts that the guide saves`() throws {
    try commit("sed -i '1i # {{ hostvars.dos.ansible_hostname }}' roles/*/templates/*")
    let missing = try shell(Self.lintChange)
    #expect(missing.status == 2 && missing.errors.contains("corosync-facts"), "\(missing)")

    let blocks = try Repository.text("Documentation/ansible.md").split(separator: "```\n")
    let recipe = try #require(blocks.first(where: { $0.hasPrefix("ANSIBLE_CACHE_PLUGIN=") }))
    try bench.write("group_vars/all.yml", "ansible_connection: local\n")
    try require("export ANSIBLE_REMOTE_TMP=$HOME/.ansible/tmp; \(recipe)")
    try bench.write("group_vars/all.yml", Self.unreachable)
    try require("! grep -r ansible_env corosync-facts")
    try commit("touch -d 2020-01-01 corosync-facts/*; \(Self.lintChange)")

    let changed = try lint(after: #"sed -i -E 's/hostname\\?": \\?"/&zwei-/' corosync-facts/*"#)
    #expect(changed.status == 0, "\(changed)")
    try require("grep -r zwei- .corosync-rendered/head && ! grep -r zwei- .corosync-rendered/base")
  }
}
