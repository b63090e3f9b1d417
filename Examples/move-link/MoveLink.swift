import ArgumentParser
import CorosyncConf

/// Prints the steps that move a link of a running cluster to another network, and their effect.
///
/// The host part of each address stays: `move-link corosync.conf 0 10.20.20.0/24`.
@main
struct MoveLink: ParsableCommand {
  @Argument var file: String
  @Argument(transform: { LinkNumber(rawValue: UInt8($0) ?? .max) }) var link: LinkNumber
  @Argument var network: String

  func run() throws {
    guard let network = IPNetwork(network) else {
      throw ValidationError("\"\(network)\" is not a network such as 10.20.20.0/24")
    }
    let old = try Configuration(Document(contentsOfFile: file))
    let addresses = try LinkAddresses(network: network, hostPartLink: link).addresses(in: old)
    let moved = try ReaddressLink(link, addresses: addresses).apply(to: old.document)
    let new = Configuration(moved)
    for line in PlanText(Plan(from: old, to: new), from: old, to: new).changes { print(line) }
    for (number, step) in try Migration(from: old, to: new).steps.enumerated() {
      print("step \(number + 1): \(step.title)")
    }
  }
}
