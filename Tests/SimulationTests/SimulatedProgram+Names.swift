import CorosyncConf
import CorosyncRuntime
import Synchronization

@testable import CorosyncSafeEdit

/// The host names of a machine, and the addresses that its daemon has made of them.
extension SimulatedProgram: LinkRuntime {
  var resolver: Resolver? {
    let hosts = world.state.withLock { $0.site?.machines[node].hosts } ?? [:]
    if hosts.isEmpty { return nil }
    return Resolver { name in [hosts[name].flatMap { IPAddress($0) }].compactMap(\.self) }
  }

  /// Of all that a daemon reads along with its file, only host names are checked.
  func host(beside file: String, node: @escaping @Sendable () -> NodeID?) -> HostReader? {
    resolver.map { resolver in
      HostReader(
        users: .system, resolver: resolver, uidgidFiles: { _ in [] }, keyFile: { _ in .bytes(256) },
        machine: { nil })
    }
  }

  func links(to peer: NodeID, within limit: Duration) throws(RuntimeError) -> [ClusterState.Link] {
    let other = Int(peer.rawValue) - 1
    return world.state.withLock { state in
      state.nodes.indices.contains(other) ? state.links(from: node, to: other) : []
    }
  }
}
