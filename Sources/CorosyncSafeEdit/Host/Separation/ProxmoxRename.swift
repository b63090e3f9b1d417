import CorosyncConf

/// The tasks on a node of Proxmox VE after it got another name in `corosync.conf`.
///
/// The order matters. pmxcfs does not start unless the host name resolves, and ssh logins end with
/// it. After its restart `/etc/pve` is read-only for a while, which only `pvecm` waits for.
package struct ProxmoxRename {
  private let old: String
  private let name: String

  /// The files of the cluster; nil on a machine that is not one of its nodes.
  private let files: WorkloadFileReader?

  /// The files with a node's own settings in its directory.
  private static let settingsFiles = ["config", "host.fw"]

  /// Creates the tasks; `isOnCluster` is true if this machine has the cluster's `/etc/pve`.
  package init(from old: String, to name: String, isOnCluster: Bool) {
    self.init(from: old, to: name, in: isOnCluster ? WorkloadFileReader() : nil)
  }

  init(from old: String, to name: String, in files: WorkloadFileReader?) {
    self.old = old
    self.name = name
    self.files = files
  }

  /// Returns the tasks, one clause each; `hostNameTask` is nil if the machine has its new name.
  package func tasks(hostNameTask: String?) -> [String] {
    let hosts =
      "replace \(escaped(old)) with \(escaped(name)) in its /etc/hosts, or pmxcfs won't start; "
      + "other nodes may have that line too"
    // The moves read first, so that the references include the files that these could not read.
    let moves = moves
    let references = files.map {
      StaleReferenceFinder(in: $0).tasks(afterRenaming: old, to: name, skippingHostsFile: true)
    }
    return [hosts, hostNameTask].compactMap(\.self) + (references ?? []) + moves + restarts
  }

  private var moves: [String] {
    let (source, target) = ("/etc/pve/nodes/\(old)", "/etc/pve/nodes/\(name)")
    guard let files else {
      return [
        "move the files in qemu-server and lxc from \(escaped(source)) to \(escaped(target))"
      ]
    }
    var tasks: [String] = []
    let guests = ProxmoxGuest.all(of: old, in: files)
    if !guests.isEmpty { tasks.append("move its guests: \(guests.move(from: old, to: name))") }
    let settings = Self.settingsFiles.map { "\(source)/\($0)" }.filter(files.exists)
    if !settings.isEmpty {
      tasks.append(
        "move its settings: \(command: "mkdir -p \(target) && mv \(settings) \(target)")")
    }
    return tasks
  }

  private var restarts: [String] {
    let pmxcfs: ShellCommand = "getent hosts \(name) && systemctl restart pve-cluster"
    let services: ShellCommand = "systemctl restart pvedaemon pveproxy pvestatd pvescheduler"
    return [
      "to restart pmxcfs if the name resolves, run: \(pmxcfs)",
      "restart the services that run under the old name: \(services)",
      "renew its certificate and ssh_known_hosts: \(PvecmCommand.updatecerts)",
    ]
  }
}
