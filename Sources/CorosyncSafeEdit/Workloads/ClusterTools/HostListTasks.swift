import CorosyncConf
import CorosyncStore

/// Finds what has to change in the host lists of csync2 and crmsh when the nodelist changes.
///
/// The results are tasks for the user, one clause each. Only the files of this machine are read.
struct HostListTasks {
  private let groups: [Csync2Group]
  private let crmsh: CrmshHosts?
  private let members: Set<ComparableHost>
  private let unreadableFiles: [String]

  /// Reads the lists for the cluster whose configuration is at `path`.
  init(for file: Configuration, at path: String, in files: WorkloadFileReader) {
    groups = Csync2Group.all(copying: path, file, on: hostName(), in: files)
    crmsh = CrmshHosts(in: files)
    members = Set(file.nodes.flatMap(\.possibleHostNames).map(ComparableHost.init))
    unreadableFiles = files.failures.map { "check by hand: \($0)" }
  }

  /// Returns the tasks for a new machine, which may take the place of a listed one.
  func afterAdding(_ name: String) -> [String] {
    let host = ComparableHost(name)
    let ofCsync2 = groups.flatMap { group in
      let isListed = group.hosts.map(ComparableHost.init).contains(host)
      let files = [group.path, group.keyFile].compactMap(\.self).map { escaped($0) }
      let setup =
        "install csync2 on \(escaped(name)), copy \(list(files)) to it, and run there: "
        + "\(CrmshCommand.enableCsync2)"
      return isListed ? [setup] : [group.advice(toAdd: [name]), setup]
    }
    let ofCrmsh = tasksOfCrmsh { logins in
      if logins.contains(where: { ComparableHost($0.host) == host }) { return logins }
      let member = logins.first { members.contains(ComparableHost($0.host)) }
      return logins + [CrmshHosts.Login(user: member?.user ?? "root", host: name)]
    }
    return ofCsync2 + ofCrmsh + unreadableFiles
  }

  /// Returns the tasks for nodes that have left the cluster.
  func afterRemoving(_ nodes: [Node]) -> [String] {
    let removed = Set(nodes.flatMap(\.possibleHostNames).map(ComparableHost.init))
    func isRemoved(_ host: String) -> Bool { removed.contains(ComparableHost(host)) }
    let unnamed = nodes.filter(\.possibleHostNames.isEmpty).map(\.mention)
    let ofCsync2 = groups.flatMap { group in
      let hosts = group.hosts.filter(isRemoved)
      var tasks = hosts.isEmpty ? [] : [group.advice(toRemove: hosts)]
      tasks += unnamed.map { "remove the host of \($0) from \(escaped(group.path)) on every node" }
      let risk = group.copiesAuthkey ? ", or csync2 sends every new authkey there" : ""
      return tasks.map { $0 + risk }
    }
    let ofCrmsh = tasksOfCrmsh { logins in logins.filter { !isRemoved($0.host) } }
    return ofCsync2 + ofCrmsh + unreadableFiles
  }

  /// Returns the tasks for a machine that has got another host name.
  func afterRenaming(_ old: String, to name: String) -> [String] {
    func isOld(_ host: String) -> Bool {
      host != name && ComparableHost(host) == ComparableHost(old)
    }
    let ofCsync2 = groups.compactMap { group in
      group.hosts.first(where: isOld).map { group.advice(toReplace: $0, with: name) }
    }
    let ofCrmsh = tasksOfCrmsh { logins in
      logins.map { isOld($0.host) ? CrmshHosts.Login(user: $0.user, host: name) : $0 }
    }
    return ofCsync2 + ofCrmsh + unreadableFiles
  }

  /// Returns the task that gives crmsh the changed list; empty if the list stays as it is.
  private func tasksOfCrmsh(_ change: ([CrmshHosts.Login]) -> [CrmshHosts.Login]) -> [String] {
    guard let logins = crmsh?.logins else {
      // Another user or node may have a list.
      let check = "with crmsh, check its list on every node: \(CrmshCommand.showHosts)"
      return groups.isEmpty ? [] : [check]
    }
    let changed = change(logins)
    if changed == logins { return [] }
    let command = CrmshCommand.setHosts(changed.map(\.description))
    return ["update crmsh's list, on every node: \(here: command)"]
  }
}
