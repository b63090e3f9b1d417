import TestSupport
import Testing

extension JobTests {
  /// The Ansible module, built and installed as its page says, and run on a cluster.
  struct PlaybookTests {
    private let cluster: LabCluster
    private let folder: CommandFolder

    private static let templatePlaybook = """
      - hosts: clusters
        gather_facts: false
        tasks:
          - corosync_edit.cluster.config:
              content: "{{ lookup('ansible.builtin.template', 'corosync.conf.j2') }}"

      """

    init() throws {
      cluster = try LabCluster(["--ssh"])
      folder = try CommandFolder()
      try cluster.install()
      let words = cluster.prefix("dos").map { "'\($0)'" }.joined(separator: " ")
      let ssh = try folder.write("ssh", "#!/bin/sh\nexec \(words) ssh \"$@\"\n", mode: 0o755)
      try folder.write(
        "inventory.yml",
        """
        clusters:
          hosts:
            one: {ansible_host: 10.10.0.1, ansible_ssh_executable: \(ssh), ansible_user: root}
          vars:
            ansible_python_interpreter: /usr/bin/python3
            token: 5432
            corosync_keys: {totem.netmtu: 1400, logging.debug: off, totem.token: null}

        """)
      let source = Repository.path("Packaging/ansible")
      try ansible("ansible-galaxy", "collection", "build", source, "--output-path", folder.path)
      try ansible("sh", "-c", "ansible-galaxy collection install ~/corosync_edit-cluster-*.tar.gz")
    }

    @discardableResult
    private func ansible(_ words: String..., more: [String] = [], status: Int32 = 0) throws
      -> String
    {
      let variables = [
        "ANSIBLE_PIPELINING": "True", "ANSIBLE_SSH_ARGS": "-o ControlMaster=no",
        "ANSIBLE_NOCOLOR": "1", "ANSIBLE_HOME": folder["ansible"], "HOME": folder.path,
      ]
      let result = try CommandProcess.run(
        words + more, environment: CommandProcess.plainEnvironment.merging(variables) { $1 },
        within: .seconds(300))
      try #require(result.status == status, "\(result)")
      return result.output
    }

    /// Runs a playbook, expects that it reports a change or none, and returns its output.
    @discardableResult
    private func play(
      _ playbook: String, _ options: String..., changes: Bool, status: Int32 = 0,
      sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> String {
      let output = try ansible(
        "ansible-playbook", "-i", folder["inventory.yml"], playbook, more: options, status: status)
      #expect(
        output.contains("changed=\(changes ? 1 : 0) "), "\(output)", sourceLocation: sourceLocation)
      return output
    }

    @Test func `a cluster follows a template and single keys, and is changed only once`() throws {
      defer { cluster.takeDown() }
      try followTemplate()
      try followKeysWithRestart()
    }

    private func followTemplate() throws {
      let before = try cluster.commonFile()
      let template = before.replacing(/config_version: \d+/, with: "token: {{ token }}")
      try folder.write("corosync.conf.j2", template)
      let playbook = try folder.write("template.yml", Self.templatePlaybook)
      let check = try play(playbook, "--check", "--diff", changes: true)
      #expect(check.contains(/\n\+ \d+:\s+token: 5432\n/), "\(check)")
      #expect(try cluster.commonFile() == before)
      try play(playbook, changes: true)
      let (after, reloads) = (try cluster.commonFile(), try cluster.reloads(of: "tres"))
      #expect(after.contains("token: 5432\n") && reloads > 0)
      try play(playbook, changes: false)
      try play(playbook, "--check", changes: false)
      let refusal = try play(playbook, "-e", "token=abc", changes: false, status: 2)
      #expect(refusal.contains("value-out-of-range"), "\(refusal)")
      #expect(try cluster.commonFile() == after && cluster.reloads(of: "tres") == reloads)
    }

    private func followKeysWithRestart() throws {
      let playbook = Repository.path("Examples/ansible/corosync.yml")
      let (waiting, restart) = ("restart needed on ", "--extra-vars=corosync_restart=true")
      #expect(try play(playbook, "--check", changes: true).contains(waiting))
      #expect(try play(playbook, changes: true).contains(waiting))
      let (file, reloads) = (try cluster.commonFile(), try cluster.reloads(of: "tres"))
      #expect(file.contains("debug: off\n") && !file.contains("token: 5432"))
      #expect(try play(playbook, changes: false).contains(waiting))
      try play(playbook, restart, "--check", changes: true)
      #expect(try cluster.reloads(of: "tres") == reloads)
      #expect(try cluster.value("totem.netmtu", on: "tres") == nil)

      #expect(try !play(playbook, restart, changes: true).contains(waiting))
      for node in ClusterTests.nodes {
        #expect(try cluster.value("totem.netmtu", on: node) == "1400")
      }
      let joins = try cluster.joinCounts(on: "uno")
      try play(playbook, restart, changes: false)
      try play(playbook, restart, "--check", changes: false)
      #expect(try cluster.commonFile() == file && cluster.reloads(of: "tres") == 0)
      #expect(try cluster.joinCounts(on: "uno") == joins)
    }
  }
}
