import CorosyncConf

extension PreparedEdit {
  /// True if `pcs cluster sync` and one reload can make the change.
  ///
  /// pcs sends the file to the nodes by name, and fails for a name that it has no token for.
  package var suitsPcsSync: Bool {
    let isOneReload = steps.isEmpty && plan.restart == nil && !changesEncryptionOfMembers
    let knownNames = Set(live.nodes.compactMap(\.name?.value))
    return isOneReload
      && candidate.nodes.allSatisfy { node in
        node.name.map { knownNames.contains($0.value) } ?? false
      }
  }

  /// True if the change gives a `config_version` to a running cluster that has none.
  package var addsConfigVersion: Bool {
    state != nil && live.totem.configVersion == nil && candidate.totem.configVersion != nil
  }
}
