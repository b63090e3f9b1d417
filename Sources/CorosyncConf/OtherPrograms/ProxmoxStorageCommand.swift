/// The commands for the storage and replication of Proxmox VE that appear in advice.
package enum ProxmoxStorageCommand {
  /// Returns the command that leaves a storage to these nodes; it looks at no guest.
  ///
  /// Without nodes it disables the storage, because an empty list would mean all nodes.
  package static func restrict(_ storage: String, to nodes: [String]) -> ShellCommand {
    if nodes.isEmpty { return disable(storage) }
    return "pvesm set \(storage) --nodes \(nodes.joined(separator: ","))"
  }

  package static func disable(_ storage: String) -> ShellCommand {
    "pvesm set \(storage) --disable 1"
  }

  /// Returns the command that marks a replication job, which then disappears at its next run.
  static func deleteReplication(_ job: String) -> ShellCommand { "pvesr delete \(job)" }
}
