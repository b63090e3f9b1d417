import CorosyncConf
import SystemPackage

/// A reader of the file that each node's daemon uses on Proxmox VE.
struct ProxmoxCopyReader: Sendable {
  /// Returns the file at a path on some nodes, in their order; nil for a node that does not have
  /// it.
  var copies: @Sendable (FilePath, [Node], NodeReach) -> [Result<[UInt8]?, UnreachableNode>]

  /// Returns the reports of the nodes' machines, in their order; nil to ask for no reports.
  var reports: (@Sendable ([Node], NodeReach) -> [Result<MachineState, UnreachableNode>])?

  /// Reads over ssh, which root can use between all nodes of Proxmox VE.
  static let ssh = ProxmoxCopyReader(copies: copiesOverSSH) { nodes, reach in
    reach.reports(of: nodes.map { reach.destination(of: $0) })
  }

  private static func copiesOverSSH(
    at path: FilePath, of nodes: [Node], by reach: NodeReach
  ) -> [Result<[UInt8]?, UnreachableNode>] {
    let read: ShellCommand = "timeout 10 cat \(path) 2>/dev/null || [ ! -e \(path) ]"
    let script = AgentlessScript(text: read.description, limit: 10, tellsOfWait: false)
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
