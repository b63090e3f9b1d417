import TestSupport
import Testing

/// Ansible with the collection, built and installed as its page says, and with ssh access to a lab.
struct AnsibleController {
  let folder: CommandFolder

  /// `sshOptions` come before those of Ansible.
  init(for cluster: LabCluster, sshOptions: String = "") throws {
    folder = try CommandFolder()
    try cluster.install()
    let words = cluster.prefix("dos").map { "'\($0)'" }.joined(separator: " ")
    try folder.write("ssh", "#!/bin/sh\nexec \(words) ssh \(sshOptions) \"$@\"\n", mode: 0o755)
    let source = Repository.path("Packaging/ansible")
    try run(["ansible-galaxy", "collection", "build", source, "--output-path", folder.path])
    try run(["sh", "-c", "ansible-galaxy collection install ~/corosync_edit-cluster-*.tar.gz"])
  }

  /// Runs a playbook on `inventory.yml`, and returns its output followed by its warnings.
  func play(_ playbook: String, _ options: [String] = [], status: Int32 = 0) throws -> String {
    try run(
      ["ansible-playbook", "-i", folder["inventory.yml"], playbook] + options, status: status)
  }

  @discardableResult
  private func run(_ words: [String], status: Int32 = 0) throws -> String {
    let variables = [
      "ANSIBLE_PIPELINING": "True", "ANSIBLE_SSH_ARGS": "-o ControlMaster=no",
      "ANSIBLE_SSH_EXECUTABLE": folder["ssh"], "ANSIBLE_REMOTE_USER": "root",
      "ANSIBLE_PYTHON_INTERPRETER": "/usr/bin/python3", "ANSIBLE_NOCOLOR": "1",
      "ANSIBLE_HOME": folder["ansible"], "HOME": folder.path,
    ]
    let result = try CommandProcess.run(
      words, environment: CommandProcess.plainEnvironment.merging(variables) { $1 },
      within: .seconds(300))
    try #require(result.status == status, "\(result)")
    // Ansible wraps its warnings.
    return result.output + result.errors.replacing(/\s+/, with: " ")
  }
}
