import CorosyncConf

/// The check of Proxmox VE's cluster file system, and of the file that it gives to this node.
enum ProxmoxCheck: MachineCheck {
  static let subject = "/etc/pve"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let diagnostics = machine.diagnostics, let proxmox = diagnostics.proxmox else {
      return .skipped
    }
    let isService = diagnostics.manager == .systemd
    let start: ShellCommand =
      isService ? "systemctl start pve-cluster" : diagnostics.manager.start("pmxcfs")
    if proxmox.isDead ?? false {
      let restart: ShellCommand =
        if isService {
          "systemctl restart pve-cluster"
        } else {
          "kill -KILL $(cat /run/pve-cluster.pid); umount -l /etc/pve && \(start)"
        }
      return .problem(
        .pmxcfsDead, "pmxcfs gives no answer, and nothing can use /etc/pve", commands: [restart])
    }
    if !proxmox.isMounted {
      return .problem(
        .pmxcfsStopped, "pmxcfs does not run, and /etc/pve is empty", commands: [start])
    }
    if let process = proxmox.localProcess {
      return .problem(
        .pmxcfsLocal, "pmxcfs runs for this node alone, as \"pmxcfs -l\" starts it for a repair",
        commands: [InitSystem.ending(process), start])
    }
    // Without quorum the files in /etc/pve are old, and can't be changed.
    if diagnostics.daemon?.quorum?.isQuorate == false { return .skipped }
    guard let file = proxmox.file else { return .sound }
    let unreadable = Configuration(Document(Array(file))).linesUnreadableForProxmox.prefix(1).map {
      Cause(kind: .sharedFileUnreadable, message: $0, commands: ["corosync-edit edit"])
    }
    // If corosync does not run, its file is compared with those of the members instead.
    guard machine.isMember, machine.state.fileFault == nil, file != machine.state.file else {
      return .found(unreadable)
    }
    let outdated = Cause(
      kind: .copyOutdated,
      message: "\(machine.own) /etc/corosync/corosync.conf is not the file in /etc/pve",
      advice: "\"corosync-edit verify\" on the node says which to keep, and how")
    return .found(unreadable + [outdated])
  }
}
