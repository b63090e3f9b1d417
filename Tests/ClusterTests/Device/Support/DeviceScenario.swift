import CorosyncConf
import TestSupport
import Testing

/// A series of events in a cluster with a device.
struct DeviceScenario: Sendable, CustomTestStringConvertible {
  enum Event: Sendable, CustomStringConvertible {
    /// The running nodes form these groups.
    ///
    /// Running nodes in none of them are killed, and stopped nodes in one of them are started.
    case groups([Set<Int>])
    /// Only these nodes reach the host of the device.
    case reach(Set<Int>)
    /// The server on that host is started or killed.
    case server(Bool)

    var description: String {
      switch self {
      case .groups(let groups):
        groups.map { $0.sorted().map(String.init).joined() }.joined(separator: "|")
      case .reach(let nodes): "reach \(nodes.sorted().map(String.init).joined())"
      case .server(let runs): "server \(runs ? "on" : "off")"
      }
    }
  }

  let nodes: Int
  let algorithm: String
  let tieBreaker: String
  var keepActive = true
  let events: [Event]

  init(
    _ nodes: Int, _ algorithm: String, tieBreaker: String = "lowest", keepActive: Bool = true,
    _ events: Event...
  ) {
    self.nodes = nodes
    self.algorithm = algorithm
    self.tieBreaker = tieBreaker
    self.keepActive = keepActive
    self.events = events
  }

  var testDescription: String {
    "\(nodes) \(algorithm) \(tieBreaker)\(keepActive ? "" : " (not kept)"): "
      + events.map(\.description).joined(separator: ", ")
  }
}
