package import CorosyncConf
package import SystemPackage

/// A reader of the file that each node's daemon uses on Proxmox VE.
package struct ProxmoxCopyReader: Sendable {
  /// Returns the file at a path on some nodes, in their order; nil for a node that does not have
  /// it.
  package var copies: @Sendable (FilePath, [Node], NodeReach) -> [Result<[UInt8]?, UnreachableNode>]

  /// Returns the reports of the nodes' machines, in their order; nil to ask for no reports.
  package var reports: (@Sendable ([Node], NodeReach) -> [Result<MachineReport, UnreachableNode>])?

  package init(
    copies: @escaping @Sendable (FilePath, [Node], NodeReach) -> [Result<[UInt8]?, UnreachableNode>]
  ) {
    self.copies = copies
  }

  /// Reads over ssh, which root can use between all nodes of Proxmox VE.
  package static let ssh: ProxmoxCopyReader = {
    var reader = copiesOverSSH
    reader.reports = { nodes, reach in reach.reports(of: nodes.map { reach.destination(of: $0) }) }
    return reader
  }()

  private static let copiesOverSSH = ProxmoxCopyReader { path, nodes, reach in
    let read: ShellCommand = "timeout 10 cat \(path) 2>/dev/null || [ ! -e \(path) ]"
    let script = RemoteScript(text: read.description, limit: 10, tellsOfWait: false)
    let destinations = nodes.map { reach.destination(of: $0) }
    return stride(from: 0, to: destinations.count, by: NodeReach.atOnce).flatMap { start in
      let part = Array(destinations.dropFirst(start).prefix(NodeReach.atOnce))
      let copies = BackgroundResult.values(
        of: part.map { destination in
          let plan = reach.plan(for: destination, .optional)
          return (destination.label, BackgroundResult(onThread: true) { script.run(by: plan) })
        })
      return zip(part, copies).map { destination, copy in
        copy.map { $0.isEmpty ? nil : $0 }.mapError { UnreachableNode(destination, $0) }
      }
    }
  }
}
