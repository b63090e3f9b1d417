import CorosyncConf

/// A machine with Proxmox VE whose host name has changed, while its file has the former one.
struct RenamedHost {
  /// The machine's node in the file.
  let node: Node

  /// The links on which the node has a host name that no longer resolves.
  let unresolvedLinks: [LinkNumber]

  /// Returns nil unless a node of another name is known to be this machine.
  ///
  /// A removed node lacks its name in the file too, and must not take a former peer for itself.
  ///
  /// - Parameters:
  ///   - name: The host name, without its domain.
  ///   - file: The shared file.
  ///   - addresses: The addresses of the machine.
  ///   - lacksDirectory: True if `/etc/pve/nodes` lacks `name`, so that no member had that name.
  ///   - resolve: Returns the addresses of a host name; nil if it can't be looked up.
  init?(
    _ name: String, in file: Configuration, addresses: [IPAddress], lacksDirectory: Bool,
    resolve: (String) -> [IPAddress]?
  ) {
    if file.nodes.contains(where: { $0.label == name }) { return nil }
    for node in file.nodes where node.name != nil {
      let links = node.addresses.map { link, text in
        (number: link, addresses: IPAddress(text.value).map { [$0] } ?? resolve(text.value))
      }
      let unresolved = links.filter { $0.addresses == [] }.map(\.number)
      let hasAddress = links.flatMap { $0.addresses ?? [] }.contains(where: addresses.contains)
      let isOnlyCandidate =
        file.nodes.count == 1 && lacksDirectory && unresolved.count == links.count
      if hasAddress || isOnlyCandidate {
        self.node = node
        unresolvedLinks = unresolved
        return
      }
    }
    return nil
  }
}
