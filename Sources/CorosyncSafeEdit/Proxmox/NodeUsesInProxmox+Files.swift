import CorosyncConf

extension NodeUsesInProxmox {
  /// Returns the uses that Proxmox VE has for nodes, by their names; empty on other machines.
  static func all(in files: WorkloadFileReader, _ ha: ProxmoxHAState) -> [String:
    NodeUsesInProxmox]
  {
    guard files.exists("/etc/pve/corosync.conf") else { return [:] }
    var uses: [String: NodeUsesInProxmox] = [:]
    func note(_ node: some StringProtocol, _ change: (inout NodeUsesInProxmox) -> Void) {
      change(&uses[String(node), default: NodeUsesInProxmox()])
    }
    for (job, node) in values(of: ["source", "target"], in: "/etc/pve/replication.cfg", files) {
      note(node) { $0.replicationJobs.append(job) }
    }
    for (resource, node) in ha.nodesOfResources.sorted(by: <) {
      note(node) { $0.haResources.append(resource) }
    }
    for path in ["/etc/pve/ha/rules.cfg", "/etc/pve/ha/groups.cfg"] {
      for (rule, nodes) in values(of: ["nodes"], in: path, files) {
        // A node can have a priority behind a colon.
        for node in nodes.split(separator: ",") {
          note(node.prefix { $0 != ":" }) { $0.haRules.append(rule) }
        }
      }
    }
    for line in files.lines(of: "/etc/pve/ceph.conf") where line.hasPrefix("[mon.") {
      note(line.dropFirst(5).prefix { $0 != "]" }) { $0.hasCephMonitor = true }
    }
    for line in files.lines(of: "/etc/pve/priv/authorized_keys") {
      guard let comment = line.split(separator: " ").last, comment.hasPrefix("root@") else {
        continue
      }
      note(comment.dropFirst(5)) { $0.hasSSHKey = true }
    }
    return uses
  }

  /// Returns the values of keys in a file of sections, which begin with `TYPE: ID`.
  private static func values(
    of keys: Set<Substring>, in path: String, _ files: WorkloadFileReader
  ) -> [(section: String, value: Substring)] {
    var section = ""
    return files.lines(of: path).compactMap { line in
      let words = line.split(whereSeparator: \.isWhitespace)
      guard words.count == 2 else { return nil }
      if words[0].hasSuffix(":") { section = String(words[1]) }
      return keys.contains(words[0]) ? (section, words[1]) : nil
    }
  }
}
