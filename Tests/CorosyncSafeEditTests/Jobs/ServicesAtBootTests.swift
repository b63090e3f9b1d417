import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct ServicesAtBootTests {
  @Test(arguments: [
    (["corosync", "pacemaker"], true, "systemctl enable --now corosync pacemaker"),
    (["pacemaker"], true, "systemctl enable pacemaker && systemctl start corosync pacemaker"),
    (["pacemaker"], false, "systemctl enable --now corosync"),
    ([], true, "systemctl start corosync pacemaker"),
  ])
  func `a new node is enabled like the members`(
    enabled: [String], withPacemaker: Bool, command: String
  ) {
    let line = ServicesAtBoot.commandToStart(
      withPacemaker: withPacemaker, enabledOnMembers: enabled.map { SystemService($0) })
    #expect(line.description == command)
  }

  @Test(arguments: [("enabled", true), ("disabled", false)])
  func `an enabled Pacemaker starts a disabled corosync`(file: String, starts: Bool) {
    var machine = DoctorTests.state(3)
    machine.services?["corosync"]?.file = "disabled"
    machine.services?["pacemaker"] = .init(load: "loaded", active: "active", file: file)
    #expect(machine.diagnostics.startsCorosyncAtBoot == starts)
  }
}
