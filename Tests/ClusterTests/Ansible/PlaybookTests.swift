import TestSupport
import Testing

extension JobTests {
  /// The Ansible module, run on a cluster.
  struct PlaybookTests {
    private let cluster: LabCluster
    private let ansible: AnsibleController
    private var folder: CommandFolder { ansible.folder }

    private static let templatePlaybook = """
      - hosts: clusters
        gather_facts: false
        tasks:
          - corosync_edit.cluster.config:
              content: "{{ lookup('ansible.builtin.template', 'corosync.conf.j2') }}"
              ssh: "{{ ssh | default({}) }}"

      """

    init() throws {
      cluster = try LabCluster(["--ssh"])
      ansible = try AnsibleController(for: cluster)
      try folder.write(
        "inventory.yml",
        """
        clusters:
          hosts:
            one: {ansible_host: 10.10.0.1}
          vars:
            token: 5432
            corosync_keys: {totem.netmtu: 1400, logging.debug: off, totem.token: null}

        """)
    }

    /// Runs a playbook, expects that it reports a change or none, and returns its output.
    @discardableResult
    private func play(
      _ playbook: String, _ options: String..., changes: Bool, status: Int32 = 0,
      sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> String {
      let output = try ansible.play(playbook, options, status: status)
      #expect(
        output.contains("changed=\(changes ? 1 : 0) "), "\(output)", sourceLocation: sourceLocation)
      return output
    }

    @Test func `a cluster follows a template and single keys, and is changed only once`() throws {
      defer { cluster.takeDown() }
      try followTemplate()
      try followKeysWithRestart()
    }

    /// The short token alone would be refused beside the long ping timers.
    @Test func `keys are set and removed in one change`() throws {
      defer { cluster.takeDown() }
      let link = "totem.interface.0"
      try cluster.require(
        "corosync-edit set --yes totem.token=30000 \(link).knet_ping_interval=1000 "
          + "\(link).knet_ping_timeout=15000")
      let playbook = try folder.write(
        "keys.yml",
        """
        - hosts: clusters
          gather_facts: false
          tasks:
            - corosync_edit.cluster.config:
                settings:
                  totem.token: 3000
                  \(link).knet_ping_interval: null
                  \(link).knet_ping_timeout: null

        """)
      try play(playbook, changes: true)
      let file = try cluster.commonFile()
      #expect(file.contains("token: 3000\n") && !file.contains("knet_ping"), "\(file)")
      try play(playbook, changes: false)
    }

    @Test func `the module reports what blocks a change, also in check mode`() throws {
      defer { cluster.takeDown() }
      // The added node has no machine.
      let playbook = try folder.write(
        "template.yml", Self.templatePlaybook + "        force: [no-node-can-fail]\n")
      try #require(
        try cluster.edit(
          "node", "add", "cuatro", "--addr=10.10.0.4", "-o", folder["corosync.conf.j2"]
        ).status == 0)
      let closedPort = #"--extra-vars={"ssh": {"tres": "10.10.0.3:2"}}"#
      for mode in ["--check", "--diff"] {
        let refusal = try play(playbook, mode, closedPort, changes: false, status: 2)
        #expect(refusal.contains("tres: ssh failed") && !refusal.contains("totem {"), "\(refusal)")
        #expect(refusal.contains("ssh: {tres: 'HOST'}") && !refusal.contains("--ssh"), "\(refusal)")
      }
      let file = "/etc/corosync/corosync.conf"
      _ = try cluster.run(["sed", "-i", "1i # by hand", file], on: "tres")
      #expect(
        try play(playbook, "--check", changes: false, status: 2).contains(
          "tres has a different file"))
      _ = try cluster.run(["sed", "-i", "1d", file], on: "tres")

      try expectCheckModeToAskForAddresses(playbook)

      let command = "to do on cuatro: install corosync"
      #expect(try play(playbook, "--check", changes: true).contains(command))
      let added = try play(playbook, "-v", changes: true)
      #expect(
        added.contains(command) && added.contains(/"tasks": \[\{[^}]*"on cuatro"/), "\(added)")
      #expect(try play(playbook, "-v", changes: false).contains(#""not_joined": ["cuatro"]"#))
      let blocked = try play(
        Repository.path("Examples/ansible/corosync.yml"), changes: false, status: 2)
      #expect(blocked.contains("force: [members]") && blocked.contains("doctor"), "\(blocked)")
    }

    private func expectCheckModeToAskForAddresses(_ playbook: String) throws {
      let template = try CommandFile.text(folder["corosync.conf.j2"])
      let link = try cluster.edit(
        "link", "add", "1", "--network=10.10.1.0/24", "--addr=dos=10.10.1.77", "-o", "-")
      try folder.write("corosync.conf.j2", link.output)
      let refusal = try play(playbook, "--check", changes: false, status: 2)
      #expect(refusal.contains("10.10.1.77"), "\(refusal)")
      try folder.write("corosync.conf.j2", template)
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
