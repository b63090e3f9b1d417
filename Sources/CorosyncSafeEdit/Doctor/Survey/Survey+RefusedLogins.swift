import CorosyncConf

extension Survey {
  /// Returns this survey without the advice to copy a key to Proxmox VE nodes that may lack quorum.
  func explainingRefusedLogins() -> Survey {
    guard machines.contains(where: { $0.facts.proxmox != nil }) else { return self }
    let quorate = Set(quoratePartitions.flatMap(\.unreachedMembers))
    var survey = self
    survey.unreachable = unreachable.map { node in
      guard let target = node.refusedLogin, !quorate.contains(node.label) else { return node }
      let user = target.user ?? "root"
      guard user == "root" else { return node }
      return UnreachableNode(
        label: node.label, reason: node.reason, advice: nil,
        remedy: "if your key has a passphrase, load it with ssh-add; otherwise, root's "
          + "authorized_keys is in /etc/pve, which is read-only without quorum; "
          + "use \"link move\" or \"doctor --fix\" on a terminal, where they ask for the password",
        showsLife: node.showsLife)
    }
    return survey
  }
}
