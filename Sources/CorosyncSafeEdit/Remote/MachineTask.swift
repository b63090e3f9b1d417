import CorosyncStore
import FoundationEssentials
import SystemPackage

/// A request that any machine can carry out, even if it is not a node.
enum MachineTask: Codable, Hashable, Sendable {
  /// Return the state of a service.
  case look(ServiceControl)
  /// Start or stop a service, or enable it for the start of the machine.
  case service(ServiceControl, ServiceControl.Action)
  /// Do a step of a renewal of the encryption key.
  case key(KeyTask)
  /// Do a step of joining a cluster; refused on a connection to a node of the cluster.
  case entry(EntryTask)
  /// Run a script, and return its output.
  case run(MachineScript)

  /// Carries out the request on this machine; throws the reason if it can't.
  func perform() throws -> NodeAnswer {
    switch self {
    case .look(let service): return .service(try service.state())
    case .service(let service, let action): try service.perform(action)
    case .key(let task): try task.perform()
    case .entry: throw NodeRefusal("its corosync is in a cluster")
    case .run(let script): return .output(Data(try script.run()))
    }
    return .done(doubts: [])
  }
}
