import CorosyncConf
import CorosyncStore

/// A request to the Pacemaker of a machine.
enum PacemakerTask: Codable, Hashable, Sendable {
  /// Switch the maintenance mode of the cluster, in which resources stay as they are.
  case setMaintenance(Bool)
  /// Wait until Pacemaker has nothing left to do.
  case settle
  /// Remove the node with this name from the configuration and from all caches.
  case forget(String)

  /// The time limit of a request in seconds.
  private static let limit = 90

  private var words: [String] {
    switch self {
    case .setMaintenance(let isOn):
      ["crm_attribute", "-n", "maintenance-mode"] + (isOn ? ["-v", "true"] : ["-D"])
    case .settle: ["crm_resource", "--wait", "--timeout=\(Self.limit - 10)s"]
    case .forget(let name): ["crm_node", "--remove=\(name)", "--force"]
    }
  }

  /// The command with which a user does the same.
  var command: ShellCommand { ShellCommand(words: words) }

  /// Carries the request out; throws ``NodeRefusal`` if it fails.
  func perform() throws {
    try runCommand()
    guard case .forget(let name) = self else { return }
    // crm_node does not wait for the controllers, which sometimes keep the node in their caches.
    for _ in 1...5 {
      SystemClock().sleep(for: .seconds(1))
      let lines = ExternalProgram("crm_node", ["--list"]).successfulRun()?.text.split(
        separator: "\n")
      if lines?.contains(where: { $0.contains(" \(name) ") }) == false { return }
      try runCommand()
    }
    throw NodeRefusal("\"crm_node --list\" still shows \(escaped(name))")
  }

  private func runCommand() throws {
    let result = try ExternalProgram(words[0], Array(words.dropFirst()), limit: Self.limit).run()
    guard result.isSuccess else {
      throw NodeRefusal(
        "\"\(command)\" failed" + (result.lastError.map { ": \(escaped($0))" } ?? ""))
    }
  }
}
