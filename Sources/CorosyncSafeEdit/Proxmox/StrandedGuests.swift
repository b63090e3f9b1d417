import CorosyncConf

/// The guests in the directory of a node that the cluster does not have any more.
package struct StrandedGuests: Codable, Hashable, Sendable {
  let node: String
  let guests: [ProxmoxGuest]

  /// Returns the guests of all directories in `/etc/pve/nodes` that belong to no node of a file.
  static func all(besides file: Configuration, in files: WorkloadFileReader) -> [StrandedGuests] {
    // A node without a name has its host name there, which the file does not show.
    guard file.nodes.allSatisfy({ $0.name != nil }) else { return [] }
    let listed = Set(file.nodes.map(\.label))
    return files.names(in: "/etc/pve/nodes").filter { !listed.contains($0) }.compactMap { node in
      let guests = ProxmoxGuest.all(of: node, in: files)
      return guests.isEmpty ? nil : StrandedGuests(node: node, guests: guests)
    }
  }

  package var message: String {
    "\(escaped(node)) is no node of the cluster, but /etc/pve still lists \(guests.names) there"
  }

  /// Returns the way to give the guests to a node, as one clause that ends with the command.
  package func takeover(by heir: String) -> String {
    let (subject, object) = guests.count == 1 ? ("it doesn't", "it") : ("they don't", "them")
    return "only if \(subject) run on \(escaped(node)) any more, take \(object) over: "
      + "\(here: guests.move(from: node, to: heir))"
  }
}
