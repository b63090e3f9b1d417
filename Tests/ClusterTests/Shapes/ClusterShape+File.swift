extension ClusterShape {
  /// The host names of the lab's machines.
  var hosts: [String] {
    Array(["uno", "dos", "tres", "cuatro", "cinco"].prefix(Int(self[.nodes]) ?? 1))
  }

  /// The numbers of the links, which use the lab's networks 0 and 1.
  var links: [String] { self[.links].split(separator: ",").map(String.init) }

  /// Returns a network of the lab in the shape's address family.
  func network(_ number: Int) -> String {
    self[.addresses] == "ipv6" ? "fd00:10:\(number)::/64" : "10.10.\(number).0/24"
  }

  /// The content of corosync.conf.
  var file: String {
    let logging = ["to_syslog: no", "to_logfile: yes", "logfile: /var/log/corosync/corosync.log"]
    let sections = [
      section("totem", totem), section("nodelist", hosts.indices.flatMap(node)),
      section("quorum", ["provider: corosync_votequorum"] + quorum), section("logging", logging),
      section("system", ["move_to_root_cgroup: no"]),
      self[.style] == "corosync-2" ? section("amf", ["mode: disabled"]) : [],
    ]
    return sections.joined().map { $0 + "\n" }.joined()
  }

  private func section(_ name: String, _ lines: [String]) -> [String] {
    ["\(name) {"] + lines.map { "  " + $0 } + ["}"]
  }

  private var totem: [String] {
    var lines = ["version: 2", "cluster_name: shape", "transport: \(self[.transport])"]
    if self[.version] == "present" { lines.append("config_version: 7") }
    if self[.addresses] == "ipv6" { lines.append("ip_version: ipv6") }
    switch self[.encryption] {
    case "cipher": lines += ["crypto_cipher: aes256", "crypto_hash: sha256"]
    case "secauth": lines.append("secauth: on")
    default: break
    }
    switch self[.style] {
    case "corosync-2":
      let network = network(0).prefix { $0 != "/" }
      lines += ["clear_node_high_bit: yes", "rrp_mode: none", "threads: 0"]
      // corosync 3 ignores ringnumber, so such a section is always that of link 0.
      let number = links[0] == "0" ? "ringnumber: 0" : "linknumber: \(links[0])"
      lines += section(
        "interface", [number, "bindnetaddr: \(network)", "mcastport: 5505", "ttl: 1"])
    case "tuned":
      lines += ["token: 5000", "token_retransmits_before_loss_const: 10", "consensus: 9000"]
      lines += ["join: 60", "max_messages: 20"]
    default: break
    }
    return lines
  }

  private var quorum: [String] {
    switch self[.votes] {
    case "expected": ["expected_votes: \(hosts.count)"]
    case "tie-breaker": ["auto_tie_breaker: 1", "wait_for_all: 1"]
    case "default" where hosts.count == 2: ["two_node: 1"]
    default: []
    }
  }

  private func node(_ index: Int) -> [String] {
    let host = hosts[index]
    var lines = links.enumerated().map { network, link in
      "ring\(link)_addr: \(address(of: index, in: network))"
    }
    let name = ["host": host, "qualified": "\(host).invalid", "other": "hb-\(host)"][self[.names]]
    if let name { lines.append("name: \(name)") }
    let id = ["from-1": index + 1, "scattered": 900 - 70 * index][self[.nodeIDs]]
    if let id { lines.append("nodeid: \(id)") }
    if self[.votes] == "weighted" { lines.append("quorum_votes: \(index == 0 ? 2 : 1)") }
    return section("node", lines)
  }

  private func address(of index: Int, in network: Int) -> String {
    switch self[.addresses] {
    case "ipv6": "fd00:10:\(network)::\(index + 1)"
    case "host-names": hosts[index] + (network == 0 ? "" : "-\(network)")
    default: "10.10.\(network).\(index + 1)"
    }
  }
}
