import CorosyncConf
import FoundationEssentials
import SystemPackage

/// A reader of the file that each node's daemon uses on Proxmox VE.
struct ProxmoxCopyReader: Sendable {
  /// Returns the file at a path on some nodes, in their order; nil for a node that does not have
  /// it.
  var copies: @Sendable (FilePath, [Node], NodeReach) -> [Result<[UInt8]?, UnreachableNode>]

  /// Returns the reports of the nodes' machines, in their order; nil to ask for no reports.
  var reports: (@Sendable ([Node], NodeReach) -> [Result<MachineState, UnreachableNode>])?

  /// Starts agents that the other reads share; returns the nodes that ssh can't reach.
  var logIn: @Sendable ([Node], NodeReach) -> [UnreachableNode] = { _, _ in [] }

  /// Asks the agents that run already, and logs in on the other nodes, as root can on Proxmox VE.
  static let ssh = ProxmoxCopyReader { path, nodes, reach in
    let reports = reach.keptMachines(among: nodes.map(\.label)).mapValues(\.report)
    let copies = reports.filter { $1.path == path.string && $1.fileFault == nil }
      .mapValues { $0.file.map { Array($0) } }
    return results(for: nodes, knowing: copies) { copiesOverSSH(at: path, of: $0, by: reach) }
  } reports: { nodes, reach in
    let reports = reach.keptMachines(among: nodes.map(\.label)).mapValues(\.report)
    return results(for: nodes, knowing: reports) { others in
      reach.reports(of: others.map { reach.destination(of: $0).ofMember })
    }
  } logIn: { nodes, reach in
    reach.connectAndKeep(to: nodes).valuesAndErrors().errors.filter { !$0.isReached }
  }

  /// Returns a result for each node: its `known` value, or else the one that `read` gets.
  private static func results<Value>(
    for nodes: [Node], knowing known: [String: Value],
    read: ([Node]) -> [Result<Value, UnreachableNode>]
  ) -> [Result<Value, UnreachableNode>] {
    var others = read(nodes.filter { known[$0.label] == nil })[...]
    return nodes.map { node in known[node.label].map { .success($0) } ?? others.removeFirst() }
  }

  /// This needs only `cat`, and so works where the agent can't run, or `/etc/pve` hangs.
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
