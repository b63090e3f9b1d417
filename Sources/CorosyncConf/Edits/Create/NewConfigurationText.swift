/// The file of a new cluster, with its comments.
struct NewConfigurationText {
  let configuration: NewConfiguration

  var text: String {
    [head, totem, nodelist, quorum, logging].joined(separator: "\n\n") + "\n"
  }

  private var linkCount: Int { configuration.nodes.first?.addresses.count ?? 0 }

  private var head: String {
    """
    # Cluster "\(configuration.clusterName)". See corosync.conf(5) and votequorum(5).
    # This file must be identical on all nodes.
    """
  }

  private var totem: String {
    """
    totem {
    \t# The version of the file format, always 2.
    \tversion: 2

    \t# Must be unique on the network, and can't be changed at runtime.
    \tcluster_name: \(configuration.clusterName)
    \(configVersion)
    \t# knet is the only transport that supports encryption and multiple links.
    \ttransport: knet

    \t# All nodes need the same /etc/corosync/authkey, readable only by root.
    \tcrypto_cipher: aes256
    \tcrypto_hash: sha256
    \(timers)\(links)}
    """
  }

  private var configVersion: String {
    guard configuration.hasConfigVersion else { return "" }
    return "\n\t# Increment this with every change.\n\tconfig_version: 1\n"
  }

  private var timers: String {
    guard let guide = configuration.profile?.guide else { return "" }
    let values = [("token", guide.token.upperBound)] + guide.others.map { ($0.key, $0.value) }
    return "\n\t# As recommended by \(guide.name).\n" + values.map { "\t\($0): \($1)\n" }.joined()
  }

  private var links: String {
    guard linkCount > 1 || !configuration.links.isEmpty else { return "" }
    let mode = """

      \t# Traffic uses the working link with the highest priority. If priorities are
      \t# equal, the lowest link number wins.
      \tlink_mode: passive

      """
    return (linkCount > 1 ? mode : "") + configuration.links.map(interface).joined()
  }

  private func interface(_ link: NewLink) -> String {
    var keys = ["linknumber: \(link.number)"]
    if let priority = link.priority { keys.append("knet_link_priority: \(priority)") }
    if let port = link.port { keys.append("mcastport: \(port)") }
    return "\n\tinterface {\n" + keys.map { "\t\t\($0)\n" }.joined() + "\t}\n"
  }

  private var nodelist: String {
    let nodes = configuration.nodes.map(node).joined(separator: "\n")
    return """
      # Each node needs its host name ("uname -n"), a nodeid that no other node has
      # ever used, and an address on every link.
      nodelist {
      \(nodes)}
      """
  }

  private func node(_ node: NewNode) -> String {
    var keys = ["name: \(node.name)"]
    if let id = node.id { keys.append("nodeid: \(id)") }
    keys += node.addresses.enumerated().map { "ring\($0)_addr: \($1)" }
    return "\tnode {\n" + keys.map { "\t\t\($0)\n" }.joined() + "\t}\n"
  }

  private var quorum: String {
    let count = configuration.nodes.count
    var options = ""
    let comment: String
    switch count {
    case 1:
      comment =
        "# A single node is always quorate. A second node needs two_node or a quorum device."
    case 2 where configuration.profile == .proxmox:
      comment =
        "# Neither node is quorate on its own. Add a QDevice: corosync-edit qdevice setup HOST"
    case 2:
      comment = """
        # With two_node, either node stays quorate alone, so fencing is required. It also
        # enables wait_for_all: at startup, each node waits until it has seen the other.
        """
      options = "\ttwo_node: 1\n"
    default:
      comment = "# Quorum requires a majority of all votes."
      if count.isMultiple(of: 2) {
        options =
          "\n\t# In an even split, the partition with the lowest nodeid stays "
          + "quorate.\n\tauto_tie_breaker: 1\n"
      }
    }
    return """
      \(comment)
      quorum {
      \tprovider: corosync_votequorum
      \(options)}
      """
  }

  private var logging: String {
    let file = configuration.logDirectory.map { "to_logfile: yes\n\tlogfile: \($0)/corosync.log" }
    return """
      logging {
      \tto_stderr: no
      \t\(file ?? "to_logfile: no")
      \tto_syslog: yes
      \tdebug: off
      \ttimestamp: on
      }
      """
  }
}
