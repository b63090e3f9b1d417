import CorosyncConf
import Synchronization

@testable import CorosyncSafeEdit

/// The host names of a machine, and the addresses that its daemon has made of them.
extension SimulatedProgram {
  var resolver: Resolver? {
    guard let machine = world.state.withLock({ $0.site?.machines[node] }), !machine.hosts.isEmpty
    else { return nil }
    var resolver = Resolver(timed: { names, _ in
      Dictionary(uniqueKeysWithValues: names.map { ($0, machine.lookUp($0)) })
    })
    resolver.nameServers = { [Site.nameServerAddress] }
    return resolver
  }

  /// No simulated lookup makes a program wait.
  var impatientResolver: Resolver? { resolver }

  /// Of all that a daemon reads along with its file, only host names are checked.
  func host(beside file: String, node: @escaping @Sendable () -> NodeID?) -> HostReader? {
    if world.state.withLock({ $0.site == nil }), workloadFiles() == nil { return nil }
    var reader = HostReader(
      users: .system, resolver: resolver, uidgidFiles: { _ in [] },
      keyFile: { .init(path: $0, content: .bytes(256)) },
      machine: { nil }, isAnyAnswering: { [self] hosts in hosts.contains(where: answers(at:)) },
      workloadFiles: { [self] in workloadFiles() })
    guard world.state.withLock({ $0.site?.isDetailed == true }) else { return reader }
    reader.daemonStart = { [self] in
      let daemon = world.state.withLock { $0.nodes[self.node].corosync }
      return daemon.isRunning ? .seconds(daemon.diskTimeAtStart) : nil
    }
    reader.hasChangedSinceDaemonStart = { [self] in hasChangedSinceDaemonStart($0) }
    reader.deviceStatus = { [self] in try? deviceStatus() }
    return reader
  }

  /// True if a machine that is up and connected has an address or a name.
  private func answers(at host: String) -> Bool {
    world.state.withLock { state in
      state.site?.machine(at: host, from: node).map { !state.isDead($0) } ?? false
    }
  }
}

extension Site.Machine {
  /// Returns at once, with the time that the lookup would take.
  fileprivate func lookUp(_ name: String) -> HostLookup {
    let addresses = [hosts[name].flatMap { IPAddress($0) }].compactMap(\.self)
    guard namesInDNS.contains(name) else { return HostLookup(finding: addresses) }
    return switch nameServer {
    case .working: HostLookup(finding: addresses, after: .milliseconds(1))
    case .slow: HostLookup(finding: addresses, after: .seconds(5))
    case .dead: HostLookup(.noAnswer, after: .seconds(8))
    }
  }
}
