/// The commands of pcs that appear in advice.
package enum PcsCommand {
  /// Returns the command that gets a token from the pcsd of a node, which is reached by its name.
  package static func authenticate(_ node: String) -> ShellCommand { "pcs host auth \(node)" }

  /// Returns the same for nodes that pcs is to reach at these addresses from now on.
  package static func authenticate(_ nodes: [(name: String, address: String)]) -> ShellCommand {
    let words = nodes.flatMap { [$0.name, "addr=\($0.address)"] }
    return "pcs host auth \(words)"
  }
}
