import CorosyncConf

/// A group of csync2 that copies `corosync.conf` or the authkey between hosts, as crmsh sets it up.
struct Csync2Group: Codable, Sendable, Hashable {
  /// The configuration file of csync2 on SUSE, and on Debian.
  private static let paths = ["/etc/csync2/csync2.cfg", "/etc/csync2.cfg"]

  /// The path of the configuration file that has the group.
  let path: String

  /// The host names, without the interface that may follow them.
  let hosts: [String]

  /// The file with the key by which the hosts know each other; nil if the group names none.
  let keyFile: String?
  let copiesAuthkey: Bool

  /// Returns the groups of a machine that copy the file at `path`, or the authkey that it names.
  ///
  /// Groups of other clusters are left out: csync2 ignores a group that does not list the machine.
  /// One that lists another node counts, because the machine may be new or have a new name.
  static func all(
    copying path: String, _ file: Configuration?, on hostName: String, in files: WorkloadFileReader
  )
    -> [Csync2Group]
  {
    let authkey = file?.namedKeyPath() ?? Configuration.usualKeyPath
    let nodes = file?.nodes.flatMap(\.possibleHostNames) ?? []
    let own = Set(([hostName] + nodes).map(ComparableHost.init))
    // One path may be a link to the other.
    return paths.uniqued(on: files.bytes(of:)).flatMap { settings in
      Csync2Section.groups(at: settings, on: hostName, in: files).compactMap {
        section -> Csync2Group? in
        if own.isDisjoint(with: section.hosts.map(ComparableHost.init)) { return nil }
        guard section.copies(path) || section.copies(authkey) else { return nil }
        return Csync2Group(
          path: settings, hosts: section.hosts, keyFile: section.keyFile,
          copiesAuthkey: section.copies(authkey))
      }
    }
  }

  /// Returns the problem that the group has these hosts, which are not nodes.
  func problem(withStrangers hosts: [String]) -> String {
    let file = copiesAuthkey ? "the authkey" : "corosync.conf"
    return "csync2 copies \(file) to \(list(hosts.map { escaped($0) })), which "
      + (hosts.count == 1 ? "is not a node" : "are not nodes")
  }

  /// Returns the advice to add hosts to the group.
  func advice(toAdd hosts: [String]) -> String {
    "add \(Self.lines(of: hosts)) to \(escaped(path)) on every node"
  }

  /// Returns the advice to take hosts out of the group.
  func advice(toRemove hosts: [String]) -> String {
    "remove \(Self.lines(of: hosts)) from \(escaped(path)) on every node"
  }

  /// Returns the advice to give a host of the group another name.
  func advice(toReplace host: String, with name: String) -> String {
    "replace \(Self.lines(of: [host])) with \(Self.lines(of: [name])) in \(escaped(path)) on "
      + "every node"
  }

  private static func lines(of hosts: [String]) -> String {
    list(hosts.map { "\"host \(escaped($0));\"" })
  }
}
