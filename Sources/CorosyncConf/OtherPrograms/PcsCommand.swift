/// The commands of pcs that appear in advice.
package enum PcsCommand {
  /// The command that copies this node's file to all nodes through pcsd, without a reload.
  package static let sync: ShellCommand = "pcs cluster sync"

  /// The command that stops the cluster services of a machine, and deletes its CIB and keys.
  ///
  /// It would destroy a member too, so print it only with the ssh command that leads elsewhere.
  package static let destroy: ShellCommand = "pcs cluster destroy"

  /// Returns the command that gets a token from the pcsd of a node, which is reached by its name.
  package static func authenticate(_ node: String) -> ShellCommand { "pcs host auth \(node)" }

  /// Returns the same for nodes that pcs is to reach at these addresses from now on.
  package static func authenticate(_ nodes: [(name: String, address: String)]) -> ShellCommand {
    let words = nodes.flatMap { [$0.name, "addr=\($0.address)"] }
    return "pcs host auth \(words)"
  }
}
