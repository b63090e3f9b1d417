import TestSupport
import Testing

/// The examples for Ansible, for CI and for the settings, in one repository.
@Suite(.slow, .serialized) struct ShippedExampleTests {
  private static let template = "ansible/roles/corosync/templates/corosync.conf.j2"

  private func pipeline(_ system: Pipeline.System) throws -> Pipeline {
    let pipeline = try Pipeline(system)
    try pipeline.commit(
      """
      git checkout -q main && rm -r clusters
      cp \(Repository.path("Examples/ci/lint-settings")) .corosync-edit
      cp -r \(Repository.path("Examples/ansible/cluster")) ansible
      """)
    try pipeline.require("git checkout -qB topic", in: "server")
    return pipeline
  }

  @Test(arguments: Pipeline.System.installed)
  func `the template can be edited with its fixed config_version`(_ system: Pipeline.System) throws
  {
    let pipeline = try pipeline(system)
    try pipeline.commit("sed -i 's/timestamp: on/timestamp: hires/' \(Self.template)")
    let accepted = try pipeline.run()
    #expect(accepted.status == 0, "\(accepted)")
    try pipeline.commit("sed -i '/ignore config-version-not-raised/d' \(Self.template)")
    let refused = try pipeline.run()
    #expect(
      refused.status == 1 && refused.output.contains("config-version-not-raised"), "\(refused)")
  }

  @Test func `the settings keep the layout of Proxmox VE`() throws {
    let pipeline = try pipeline(.action)
    try pipeline.commit("cp \(Repository.path("Tests/Data/Corpus/proxmox.conf")) corosync.conf")
    try pipeline.require("corosync-edit fmt --check .", in: "server")
    let withoutSettings = try pipeline.shell(
      "rm .corosync-edit; corosync-edit fmt --check .", in: "server")
    #expect(withoutSettings.status == 1, "\(withoutSettings)")
  }
}
