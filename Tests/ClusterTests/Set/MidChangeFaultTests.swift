import Glibc
import TestSupport
import Testing

/// Faults in the middle of a change of all nodes, which must end as they do in the simulation.
///
/// Each takes up to a minute, so `make test-all` tries one moment for each kind of fault.
@Suite(.serialized, .needsLab)
struct MidChangeFaultTests {
  private let lab: LabCluster
  private let folder: String

  init() throws {
    lab = try LabCluster(["--ssh"])
    folder = try lab.labFolder
  }

  @Test(arguments: TestRun.isThorough ? FaultSchedule.all : FaultSchedule.oneOfEachKind)
  func whoeverDiesAllHaveOneFile(_ schedule: FaultSchedule) throws {
    defer { lab.takeDown() }
    try holdBack(schedule.mark)
    let before = try lab.commonFile()
    let program = try lab.start(
      LabCluster.program + ["set", "totem.token", "5000", "--yes"], on: "uno")
    let isHeld = poll(within: .seconds(120)) { access("\(folder)/held", F_OK) == 0 ? true : nil }
    try #require(isHeld == true, "\(program.errorsSoFar)")
    sleep(1)
    try strike(schedule.fault, program)
    sleep(1)
    // A request can't pass a cable that is cut.
    if schedule.fault != .cutCable { try release() }
    let result = try program.wait(within: .seconds(300))
    sleep(UInt32(FaultSchedule.aftermath))
    try mend(schedule.fault)
    let recovery = try lab.edit("recover")
    #expect(recovery.status == 0 || recovery.status == 4, "\(recovery)")

    let file = try lab.commonFile()
    let version = try #require(file.firstMatch(of: /config_version: (\d+)/).flatMap { Int($0.1) })
    let content = FaultSchedule.Content(rawValue: version - 1)
    #expect(FaultSchedule.End(told(by: result), content) == schedule.end, "\(result)")
    if result.status == 4, [.killedAgent, .cutCable, .powerLoss].contains(schedule.fault) {
      #expect(result.output.contains("dos can't be reached, and will roll back"), "\(result)")
    }
    #expect(
      content == .new ? file.contains("token: 5000") : unversioned(file) == unversioned(before))
  }

  private func told(by result: CommandResult) -> FaultSchedule.Told {
    switch result.status {
    case nil: .nothing
    case 0: .verified
    case 4: .rolledBack
    case 5: .uncertain
    default: .notWritten
    }
  }

  /// Installs the program behind a script that holds back a request to the agent of dos.
  private func holdBack(_ mark: String) throws {
    let (program, path) = (try LabCluster.program[0], "\(folder)/bin/corosync-edit")
    let script = """
      #!/bin/bash
      [[ "$1 $HOSTNAME" = "agent dos" && ! -e \(folder)/held ]] || exec \(program) "$@"
      exec \(program) "$@" < <(
        exec 2>/dev/null
        while IFS= read -r line; do
          if [[ $line = *'\(mark)'* && ! -e \(folder)/held ]]; then
            echo $$ >\(folder)/held
            until [[ -e \(folder)/released ]]; do sleep 0.1; done
          fi
          printf '%s\\n' "$line"
        done)

      """
    try CommandFile.write(Array(script.utf8), to: path)
    try #require(chmod(path, 0o755) == 0)
  }

  private func release() throws { try CommandFile.write([], to: "\(folder)/released") }

  private func strike(_ fault: FaultSchedule.Fault, _ program: CommandProcess) throws {
    switch fault {
    case .killedProgram: program.kill()
    case .interruption: kill(program.id, SIGINT)
    case .killedAgent:
      let agent = try #require(pid_t(CommandFile.text("\(folder)/held").dropLast()))
      kill(agent, SIGKILL)
    case .killedDaemon: try lab.killDaemon("dos")
    case .readOnlyDisk: try remount("ro")
    case .cutCable: try lab.cut("dos", network: 0)
    case .powerLoss:
      // A machine without power does not close its connections.
      try lab.cut("dos", network: 0)
      try lab.crash("dos")
    }
  }

  private func remount(_ mode: String) throws {
    for path in ["/etc/corosync", "/var/lib"] {
      let result = try lab.run(["mount", "-o", "remount,bind,\(mode)", path], on: "dos")
      try #require(result.status == 0, "\(result)")
    }
  }

  /// Ends a fault, and waits until all nodes are members.
  private func mend(_ fault: FaultSchedule.Fault) throws {
    switch fault {
    case .killedProgram, .interruption, .killedAgent: break
    case .readOnlyDisk: try remount("rw")
    case .cutCable:
      try lab.mend("dos", network: 0)
      try release()
    case .killedDaemon: try startDaemon()
    case .powerLoss:
      try lab.mend("dos", network: 0)
      try lab.ssh("start", "dos")
      // The systemd unit of the package does this.
      let command = try LabCluster.program + ["guard"]
      try startDaemon { _ = try lab.run(["setsid", "--fork"] + command, on: "dos") }
    }
    try lab.waitForMembership()
    guard fault == .cutCable else { return }
    // The guard of dos learns only now what the others run.
    _ = try poll(within: .seconds(30)) { () -> Bool? in
      let versions = try ["uno", "dos"].map { try lab.value("totem.config_version", on: $0) }
      return versions[0] == versions[1] ? true : nil
    }
  }

  /// Starts the daemon of dos; if it exits over its version, the guard must bring it back.
  private func startDaemon(and more: () throws -> Void = {}) throws {
    try? lab.startDaemon("dos")
    try more()
    let stays = try poll(within: .seconds(60)) { () -> Bool? in
      guard let first = try lab.value("totem.config_version", on: "dos") else { return nil }
      guard try lab.value("runtime.members.1.status", on: "dos") == "joined" else { return nil }
      sleep(1)
      return try lab.value("totem.config_version", on: "dos") == first ? true : nil
    }
    #expect(stays == true)
  }
}
