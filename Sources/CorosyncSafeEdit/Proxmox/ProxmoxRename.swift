import CorosyncConf

/// The tasks on a node of Proxmox VE after it got another name in `corosync.conf`.
///
/// The daemons read the host name once, and pve-firewall drops the rules of guests and of a `host.fw`
/// that it no longer finds under that name. So no guest may run, and a reboot is the safest end.
///
/// The order matters. pmxcfs does not start unless the host name resolves, and ssh logins end with
/// it. After its restart `/etc/pve` is read-only for a while, which only `pvecm` waits for.
struct ProxmoxRename {
  private let old: String
  private let name: String

  /// Nil unless the old name is still the address of a link.
  private let nameInAddresses: NameInAddresses?

  /// The files of the cluster; nil on a machine that is not one of its nodes.
  private let files: WorkloadFileReader?

  /// The files with a node's own settings in its directory.
  private static let settingsFiles = ["config", "host.fw"]

  /// The daemons besides pmxcfs that are known to keep the host name.
  private static let daemons = [
    "pvedaemon", "pveproxy", "pvestatd", "pvescheduler", "pve-firewall", "pve-ha-crm", "pve-ha-lrm",
  ]

  /// True if the reboot of a node costs no other member its quorum; `file` is the one that runs.
  static func canReboot(_ node: NodeID, of file: Configuration, in state: ClusterState)
    -> Bool
  {
    state.joinedIDs.isSubset(of: [node]) || state.keepsQuorum(without: node, running: file)
  }

  init(from old: String, to name: String, in file: Configuration, files: WorkloadFileReader?) {
    nameInAddresses = NameInAddresses(old, in: file)
    self.old = old
    self.name = name
    self.files = files
  }

  /// Returns the tasks, one clause each; `hostNameTask` is nil if the machine has its new name.
  func tasks(hostNameTask: String?, canReboot: Bool) -> [String] {
    let guests =
      "shut down all of its guests until this list is done, or they lose their firewall rules"
    // The moves read first, so that the references include the files that these could not read.
    let moves = moves
    let ending = canReboot ? [reboot] : restarts
    return [guests, hosts, hostNameTask].compactMap(\.self) + references + moves + ending
  }

  /// True if only the new name has a directory in `/etc/pve/nodes`, as when a rename is undone.
  ///
  /// A node makes that directory when its services start.
  var hasNeverRunUnderOldName: Bool {
    let directories = files?.names(in: "/etc/pve/nodes") ?? []
    return directories.contains(name) && !directories.contains(old)
  }

  /// Returns the tasks for a machine that has kept the new name from earlier.
  ///
  /// Its owner may have begun to give it the old one, which is known only if it could be asked.
  func tasksForKeptName(isHostNameKnown: Bool) -> [String] {
    let check =
      if isHostNameKnown {
        "check that its /etc/hosts still has \(escaped(name)), or pmxcfs won't start the next time"
      } else {
        "check that its host name and /etc/hosts still have \(escaped(name)); if not, restore "
          + "both, and run: \(pmxcfsRestart)"
      }
    return [check] + references
  }

  private var references: [String] {
    guard let files else { return [] }
    return StaleReferenceFinder(in: files).tasks(
      afterRenaming: old, to: name, skippingHostsFile: true)
  }

  private var hosts: String {
    if let nameInAddresses {
      return "add \(escaped(name)) to its /etc/hosts, or pmxcfs won't start; "
        + nameInAddresses.reasonToKeep
    }
    return
      "replace \(escaped(old)) with \(escaped(name)) in its /etc/hosts, or pmxcfs won't start; "
      + "other nodes may have that line too"
  }

  private var moves: [String] {
    let (source, target) = ("/etc/pve/nodes/\(old)", "/etc/pve/nodes/\(name)")
    guard let files else {
      return [
        "move the files in qemu-server and lxc from \(escaped(source)) to \(escaped(target))",
        "copy \(list(Self.settingsFiles)) there too, if they exist",
      ]
    }
    var tasks: [String] = []
    let guests = ProxmoxGuest.all(of: old, in: files)
    if !guests.isEmpty { tasks.append("move its guests: \(guests.move(from: old, to: name))") }
    let settings = Self.settingsFiles.map { "\(source)/\($0)" }.filter(files.exists)
    if !settings.isEmpty {
      tasks.append(
        "copy its settings: \(command: "mkdir -p \(target) && cp \(settings) \(target)")")
    }
    return tasks
  }

  /// pveproxy runs `pvecm updatecerts` when it starts.
  private var reboot: String {
    "to reboot it if the name resolves, run: \(command: "getent hosts \(name) && reboot")"
  }

  private var pmxcfsRestart: ShellCommand {
    "getent hosts \(name) && systemctl restart pve-cluster"
  }

  private var restarts: [String] {
    let services: ShellCommand = "systemctl restart \(Self.daemons)"
    return [
      "to restart pmxcfs if the name resolves, run: \(pmxcfsRestart)",
      "renew its certificate and ssh_known_hosts: \(PvecmCommand.updatecerts)",
      "a reboot could cost the other nodes their quorum, so restart its services: \(services)",
    ]
  }
}
