import CorosyncConf

/// The check for a Proxmox VE cluster of one node whose host name has changed.
///
/// With no other node to consider, the machine can keep its new name.
enum RenamedOnlyNode {
  /// Returns nil if the machine is in another state.
  static func cause(on label: String, _ state: MachineState, names: [String: [String]]?) -> Cause? {
    guard let proxmox = state.diagnostics.value?.proxmox, proxmox.absence == nil,
      let file = proxmox.file.map(state.configuration(of:)), file.nodes.count == 1
    else { return nil }
    let name = state.shortHostName
    let host = RenamedHost(
      name, in: file, addresses: state.ipAddresses,
      lacksDirectory: proxmox.lacksOwnDirectory == true
    ) { text in names?[text]?.compactMap { IPAddress($0) } }
    guard let host else { return nil }
    let old = escaped(host.node.label)
    let renaming = Cure.renameOnlyNode(
      from: host.node.label, to: name,
      settings: state.isRunning ? nil : settings(of: host, named: name),
      on: CommandPlace(name: label, shell: state.shell))
    return Cause(
      kind: state.isRunning ? .hostNameDiffers : .nodeUnknown,
      message: "the host name is now \"\(escaped(name))\", but the cluster's only node is still "
        + "\"\(old)\", and any guests are in /etc/pve/nodes/\(old)",
      advice:
        "restore the host name; to keep it instead, take one of the other steps, and move the "
        + "guests' files to /etc/pve/nodes/\(escaped(name))",
      cure: .byHandOr(renaming))
  }

  private static func settings(of host: RenamedHost, named name: String) -> [String] {
    var settings = ["nodelist.node.0.name=\(name)"]
    for link in host.unresolvedLinks {
      let wasHostName =
        host.node.addresses[link]?.value.prefix { $0 != "." } == host.node.label[...]
      settings.append("nodelist.node.0.ring\(link)_addr=\(wasHostName ? name : "ADDRESS")")
    }
    return settings
  }
}
