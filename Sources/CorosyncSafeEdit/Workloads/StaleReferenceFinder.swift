import CorosyncConf
import CorosyncStore

/// Finds what else has the old name or address of a node, in the files of this machine.
///
/// The results are tasks for the user, one clause each. Nothing is changed.
struct StaleReferenceFinder {
  /// A file in which another program may refer to nodes.
  private struct Place {
    let subject: String
    let path: String
  }

  private static let hostsFile = "/etc/hosts"
  private static let pmxcfsMembers = "/etc/pve/.members"
  private static let fabrics = "/etc/pve/sdn/fabrics.cfg"
  private static let pcsHosts = "/var/lib/pcsd/known-hosts"

  private let files: WorkloadFileReader

  init(in files: WorkloadFileReader) { self.files = files }

  /// Returns the tasks after a rename; ``ProxmoxRename`` has those that only Proxmox VE needs.
  ///
  /// `file` is the configuration, from before or after the rename.
  func tasks(afterRenaming old: String, to name: String, in file: Configuration) -> [String] {
    guard let address = NameInAddresses(old, in: file) else {
      return tasks(afterRenaming: old, to: name, skippingHostsFile: false)
    }
    let hosts = "add \(escaped(name)) to \(Self.hostsFile) or DNS, but \(address.reasonToKeep)"
    return [hosts] + tasks(afterRenaming: old, to: name, skippingHostsFile: true)
  }

  /// Returns a task for each file that has the old name of a node.
  func tasks(afterRenaming old: String, to name: String, skippingHostsFile: Bool) -> [String] {
    let oldWithoutDomain = old.prefix { $0 != "." }
    func isOld(_ word: Substring) -> Bool {
      // The forms are `NAME`, `NAME:PRIORITY`, `NAME.DOMAIN`, and Ceph's `mon.NAME`.
      word.split(separator: ":").contains { part in
        // The new name may be the old one with another domain.
        if part == name { return false }
        let isOldHost = part.prefix { $0 != "." } == oldWithoutDomain
        return isOldHost || part.hasSuffix(".\(old)")
      }
    }
    func hasOldName(_ place: Place) -> Bool {
      if skippingHostsFile, place.path == Self.hostsFile { return false }
      let words = words(in: place.path)
      // A node of a fabric has the id `FABRIC_NODE`.
      if place.path == Self.fabrics { return words.contains { $0.hasSuffix("_\(old)") } }
      return words.contains(where: isOld)
    }
    let known = places
    let ofProxmox = ProxmoxConfigurationFiles(in: files)
    let others = Set(ofProxmox.paths).subtracting(known.map(\.path)).sorted()
      .filter { ofProxmox.nodes(in: $0).contains(where: isOld) }
      .map { Place(subject: "the lists of nodes", path: $0) }
    var tasks = (known.filter(hasOldName) + others).map { place in
      "replace \(escaped(old)) in \(place.subject): \(escaped(place.path))"
    }
    if words(in: Self.pcsHosts).contains(where: isOld) {
      tasks.append("authenticate the new name with pcsd: \(PcsCommand.authenticate(name))")
    }
    return tasks + unreadableFiles
  }

  /// Returns the tasks for the addresses from which a change has moved links away.
  ///
  /// The `replaced` nodes are other machines now, which have not moved.
  func tasks(afterChanging old: Configuration, to new: Configuration, except replaced: Set<NodeID>)
    -> [String]
  {
    let stillUsed = Set(new.nodes.flatMap(\.addresses.texts))
    return old.links(movedIn: new).flatMap { link -> [String] in
      let abandoned = old.addresses(on: link).filter { _, address in !stillUsed.contains(address) }
      let moved = new.addresses(on: link).filter { node, _ in
        abandoned[node] != nil && !replaced.contains(node)
      }
      return moved.isEmpty ? [] : tasks(afterMoving: link, of: old, to: moved)
    }.uniqued()
  }

  /// Returns the tasks after the nodes of `old` got these addresses on a link.
  func tasks(
    afterMoving link: LinkNumber, of old: Configuration, to addresses: [NodeID: String]
  ) -> [String] {
    let moves = old.nodes.compactMap { node -> Move? in
      guard let from = node.addresses[link].flatMap({ old.address(of: $0.value, .system) }),
        let text = node.id.flatMap({ addresses[$0.value] }),
        let to = old.address(of: text, .system), from != to
      else { return nil }
      return Move(node: node.label, from: from, to: to)
    }
    func staleMoves(in path: String) -> [Move] {
      let words = words(in: path)
      return moves.filter { words.contains(where: $0.isOutdated) }
    }
    // The nodes whose old address is also the one at which Proxmox VE manages them.
    let managed = staleMoves(in: Self.pmxcfsMembers).map { escaped($0.node) }
    let outdated = places.filter { place in
      if !staleMoves(in: place.path).isEmpty { return true }
      // On Proxmox VE, the address of a node may be only in its own hosts file.
      return place.path == Self.hostsFile && !managed.isEmpty
    }
    var tasks = outdated.map { "update \($0.subject): \(escaped($0.path))" }
    if !managed.isEmpty { tasks += ManagementAddressMove.tasks(on: list(managed)) }
    let hosts = staleMoves(in: Self.pcsHosts).map { (name: $0.node, address: "\($0.to)") }
    if !hosts.isEmpty {
      tasks.append("give pcsd the new addresses: \(PcsCommand.authenticate(hosts))")
    }
    return tasks + unreadableFiles
  }

  private struct Move {
    let node: String
    let from: IPAddress
    let to: IPAddress

    /// Returns true for the old address, and for a network that has only the old one.
    func isOutdated(_ word: Substring) -> Bool {
      if let network = IPNetwork(word) { return network.contains(from) && !network.contains(to) }
      // Ceph writes `v2:10.0.0.1:3300/0`.
      return ([word] + word.split(separator: ":")).contains { IPAddress($0) == from }
    }
  }

  private var firewallFiles: [String] {
    var paths = ["/etc/pve/firewall/cluster.fw"]
    for node in files.names(in: "/etc/pve/nodes") { paths.append("/etc/pve/nodes/\(node)/host.fw") }
    for zone in files.names(in: "/etc/firewalld/zones") where zone.hasSuffix(".xml") {
      paths.append("/etc/firewalld/zones/\(zone)")
    }
    return paths + [
      "/etc/nftables.conf", "/etc/sysconfig/nftables.conf", "/etc/sysconfig/iptables",
      "/etc/iptables/rules.v4", "/etc/iptables/rules.v6", "/etc/ufw/user.rules",
      "/etc/ufw/user6.rules",
    ]
  }

  private var places: [Place] {
    let firewall = firewallFiles
    // On Proxmox VE, /etc/ceph/ceph.conf is a link into /etc/pve. If pmxcfs hangs, a read through
    // that link would hang too, because only paths in /etc/pve get a time limit.
    let isShared = files.exists("/etc/pve/ceph.conf") || PmxcfsProbe.hangs(at: Pmxcfs().root)
    let ceph = isShared ? "/etc/pve/ceph.conf" : "/etc/ceph/ceph.conf"
    return [
      Place(subject: "the hosts file of each node", path: Self.hostsFile),
      Place(subject: "the HA rules", path: "/etc/pve/ha/rules.cfg"),
      Place(subject: "the HA groups", path: "/etc/pve/ha/groups.cfg"),
      Place(subject: "the replication jobs", path: "/etc/pve/replication.cfg"),
      Place(subject: "the backup jobs", path: "/etc/pve/jobs.cfg"),
      Place(subject: "the older backup jobs", path: "/etc/pve/vzdump.cron"),
      Place(subject: "the PCI mappings", path: "/etc/pve/mapping/pci.cfg"),
      Place(subject: "the USB mappings", path: "/etc/pve/mapping/usb.cfg"),
      Place(subject: "the directory mappings", path: "/etc/pve/mapping/directory.cfg"),
      Place(subject: "the SDN zones, and apply them", path: "/etc/pve/sdn/zones.cfg"),
      Place(subject: "the SDN controllers, and apply them", path: "/etc/pve/sdn/controllers.cfg"),
      Place(subject: "the SDN fabrics, and apply them", path: Self.fabrics),
      Place(subject: "the storage configuration", path: "/etc/pve/storage.cfg"),
      Place(subject: "the datacenter options", path: "/etc/pve/datacenter.cfg"),
      Place(subject: "the Ceph configuration", path: ceph),
    ] + firewall.map { Place(subject: "the firewall rules", path: $0) }
  }

  /// Returns the names, addresses and networks in a file, without comments.
  private func words(in path: String) -> [Substring] {
    files.lines(of: path).flatMap { line in
      line.prefix { $0 != "#" }.split { !Self.isOfWord($0) }
    }
  }

  private static func isOfWord(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || ".:/-_".contains(character)
  }

  private var unreadableFiles: [String] { files.failures.map { "check by hand: \($0)" } }
}
