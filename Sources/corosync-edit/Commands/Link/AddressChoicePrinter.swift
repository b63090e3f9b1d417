import CorosyncConf
import CorosyncSafeEdit

/// Tells the user where `--network` has not simply found one address on a node.
struct AddressChoicePrinter {
  let network: IPNetwork
  let target: TargetFile

  private var console: Console { target.console }

  /// Prints the notes; throws if a node needs `--addr`.
  func show(_ choice: AddressChoice) throws {
    try refuse(unreachable: choice.unknownMembers)
    try refuse(choice.ambiguities.filter { $0.chosen == nil })
    console.note(choice.ambiguities.compactMap(note))
    for (node, address) in choice.derived {
      console.note(
        "note: \(escaped(node)) is offline, so \(address) was derived from its present address")
    }
  }

  /// Names the machines without an address in the network, for a change that is made anyway.
  func notes(onLackIn found: AddressesInNetwork) -> [String] {
    found.lacking.isEmpty ? [] : ["no address in \(network) was found on \(names(found.lacking))"]
  }

  /// Returns the error for members without an address in the network; nil if there are none.
  ///
  /// It counts only if the change is refused, whose objections would be about made-up addresses.
  func error(forLackIn found: AddressesInNetwork, besides given: some Sequence<String>)
    -> CommandError?
  {
    let nodes = found.lackingMembers(besides: given)
    if nodes.isEmpty { return nil }
    let verb = nodes.count == 1 ? "has" : "have"
    var message = "\(names(nodes)) \(verb) no address in \(network)"
    let networks = found.networksOfLacking.map(\.description)
    if !networks.isEmpty { message += ", only in \(list(networks))" }
    let alternatives = found.alternatives.map { "--network \($0)" }
    var hints = ["configure the interfaces first, or choose another network"]
    if !alternatives.isEmpty {
      hints = ["configure the interfaces first, or use \(list(alternatives, "or"))"]
    }
    return CommandError(.refused, message, hints: hints)
  }

  private func note(on ambiguity: AddressChoice.Ambiguity) -> String? {
    guard let chosen = ambiguity.chosen, let other = ambiguity.others.first else { return nil }
    return "note: besides \(chosen), \(escaped(ambiguity.node)) has "
      + "\(list(ambiguity.others.map(\.description))); to choose another address, add "
      + "\(options(for: [ambiguity.node], address: "\(other)"))"
  }

  private func refuse(unreachable nodes: [UnreachableNode]) throws {
    if nodes.isEmpty { return }
    console.complain(nodes.map { Objection(unreachable: $0) }.lines)
    let labels = nodes.map(\.label)
    try refuse(
      because: "--network needs ssh to ask \(names(labels)) for an address in \(network)",
      hints: ["or give the addresses yourself: \(options(for: labels))"])
  }

  /// Returns the error for offline nodes without an address.
  ///
  /// It counts only if the edit fails, because a renumbering has other ways to find their addresses.
  func error(forOffline nodes: [String]) -> CommandError {
    CommandError(
      .refused,
      "\(names(nodes)) \(nodes.count == 1 ? "is" : "are") offline, and can't be asked for an "
        + "address in \(network)",
      hints: [
        "to find out why: \(here: "corosync-edit doctor")",
        "or give the addresses yourself: \(options(for: nodes))",
      ])
  }

  private func refuse(_ ambiguities: [AddressChoice.Ambiguity]) throws {
    if ambiguities.isEmpty { return }
    let clauses = ambiguities.map { ambiguity in
      let addresses =
        ambiguity.others.isEmpty
        ? "only temporary or floating addresses" : list(ambiguity.others.map(\.description))
      return "\(escaped(ambiguity.node)) has \(addresses)"
    }
    try refuse(
      because: "can't choose an address in \(network): \(clauses.joined(separator: "; "))",
      hints: ["add \(options(for: ambiguities.map(\.node)))"])
  }

  private func refuse(because reason: String, hints: [String]) throws -> Never {
    throw CommandError(.refused, reason, hints: hints)
  }

  private func names(_ nodes: [String]) -> String { list(nodes.map { escaped($0) }) }

  private func options(for nodes: [String], address: String = "ADDRESS") -> ShellCommand {
    ShellCommand(words: nodes.flatMap { ["--addr", "\($0.trimmingPrefix("nodeid "))=\(address)"] })
  }
}
