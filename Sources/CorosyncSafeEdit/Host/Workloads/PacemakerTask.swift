import CorosyncConf
import CorosyncStore

/// A request to the Pacemaker of a machine.
enum PacemakerTask: Codable, Hashable, Sendable {
  /// Switch the maintenance mode of the cluster, in which resources stay as they are.
  case setMaintenance(Bool)
  /// Wait until Pacemaker has nothing left to do.
  case settle
  /// Remove the node with this name from the configuration and from all caches.
  ///
  /// crm_node does not wait for the controller, which misses every second request on a busy machine.
  case forget(String)
  /// Print the nodes in the cache of the controller, in lines such as `3 tres lost`.
  case listNodes

  /// The time limit of a request in seconds.
  private static let limit = 90

  private var words: [String] {
    switch self {
    case .setMaintenance(let isOn):
      ["crm_attribute", "-n", "maintenance-mode"] + (isOn ? ["-v", "true"] : ["-D"])
    case .settle: ["crm_resource", "--wait", "--timeout=\(Self.limit - 10)s"]
    case .forget(let name): ["crm_node", "--remove=\(name)", "--force"]
    case .listNodes: ["crm_node", "--list"]
    }
  }

  /// The command with which a user does the same.
  var command: ShellCommand { ShellCommand(words: words) }

  /// Carries the request out, and returns its output; throws ``NodeRefusal`` if it fails.
  func perform() throws -> [UInt8] {
    let result = try ExternalProgram(words[0], Array(words.dropFirst()), limit: Self.limit).run()
    guard result.isSuccess else {
      throw NodeRefusal(
        "\"\(command)\" failed" + (result.lastError.map { ": \(escaped($0))" } ?? ""))
    }
    return result.output
  }
}
