public import ArgumentParser
public import CorosyncConf
import CorosyncSafeEdit

/// The options for the nodes' addresses on a link.
struct AddressOptions: ParsableArguments {
  @Option(
    name: .customLong("addr"),
    help: ArgumentHelp(
      "The address of a node, by its name or nodeid; can be repeated. A host name is "
        + "replaced by its address.",
      valueName: "node=address"))
  var addresses: [String] = []

  @Option(
    help: ArgumentHelp(
      "The network in which to find the addresses of all nodes without --addr.",
      valueName: "address/bits"),
    transform: network(of:))
  var network: IPNetwork?

  @Option(
    help: ArgumentHelp(
      "The link to take host parts from. Default: the lowest one in a single network of this size.",
      valueName: "link"))
  var hostPartOf: LinkNumber?

  @Flag(help: "Write host names to the file, not their addresses.")
  var keepNames = false

  var isEmpty: Bool { addresses.isEmpty && network == nil }

  /// The networks whose sizes are known: the given one, or else those of this machine.
  var knownNetworks: [IPNetwork] { network.map { [$0] } ?? Invocation.machine.networks }

  /// The options as they are typed.
  var words: [String] {
    var words = addresses.flatMap { ["--addr", $0] }
    if let network { words += ["--network", "\(network)"] }
    if let hostPartOf { words += ["--host-part-of", "\(hostPartOf)"] }
    if keepNames { words.append("--keep-names") }
    return words
  }

  /// Returns the move of a link to the result of ``source(for:)``.
  func move(of link: LinkNumber, to source: LinkAddresses) -> MoveLink {
    MoveLink(link, to: source, allowsHostNames: keepNames, knownNetworks: knownNetworks)
  }

  func validate() throws {
    if hostPartOf != nil, network == nil {
      throw ValidationError("--host-part-of needs --network")
    }
    _ = try pairs()
  }

  /// Returns the addresses, and gives the frontEnd what the user must be told about them.
  ///
  /// Host names are looked up here, unless `--keep-names` is given. Nodes that can be reached are
  /// asked for their address in the network.
  func source(for frontEnd: inout ChangeFrontEnd) throws -> LinkAddresses {
    let target = frontEnd.target
    var given: [String: String] = [:]
    for (node, address) in try pairs() {
      given[node] = keepNames ? address : try HostNameLookup.address(of: address)
    }
    let wanted = LinkAddresses(given: given, network: network, hostPartLink: hostPartOf)
    guard let network else { return wanted }
    guard let reach = frontEnd.reach, target.cluster != nil else {
      frontEnd.additions.notes.append(
        "the other nodes were not asked for their addresses in \(network); if one has another, "
          + "give it with --addr NODE=ADDRESS")
      return wanted
    }
    let found = try AddressesInNetwork.find(network, target.editor(EditOptions(reach: reach)))
    let choice = AddressChoice(completing: wanted, with: found)
    let printer = AddressChoicePrinter(network: network, target: target)
    try printer.show(choice)
    frontEnd.additions.notes += printer.notes(onLackIn: found)
    frontEnd.causeOfObjections = printer.error(forLackIn: found, besides: wanted.given.keys)
    // An address can be missing because its node is offline, or has none in the network.
    let cause: CommandError? =
      if choice.unknownOffline.isEmpty {
        frontEnd.causeOfObjections
      } else {
        printer.error(forOffline: choice.unknownOffline)
      }
    if let cause { try replaceError(of: choice.source, by: cause, in: &frontEnd) }
    return choice.source
  }

  /// If the addresses will turn out to be incomplete, makes the frontEnd show the real cause.
  private func replaceError(
    of source: LinkAddresses, by cause: CommandError, in frontEnd: inout ChangeFrontEnd
  ) throws {
    let live = try frontEnd.target.configuration()
    // This trial provokes the same error that the operation will throw later.
    do throws(EditError) {
      _ = try source.addresses(in: live)
    } catch {
      frontEnd.clearerErrors[error] = cause
    }
  }

  private static func network(of text: String) throws -> IPNetwork {
    do {
      return try IPNetwork(withoutHostPart: text)
    } catch {
      throw ValidationError(error.description)
    }
  }

  private func pairs() throws -> [(String, String)] {
    var nodes: Set<String> = []
    return try addresses.map { text in
      guard let (node, address) = nameAndValue(text) else {
        throw ValidationError("--addr takes NODE=ADDRESS, not \"\(text)\"")
      }
      guard !address.contains(",") else {
        let options = text.split(separator: ",").flatMap { ["--addr", String($0)] }
        throw ValidationError(
          "--addr takes one address, so repeat it: \(ShellCommand(words: options))")
      }
      guard nodes.insert(node).inserted else {
        throw ValidationError("--addr gives node \"\(node)\" two addresses")
      }
      return (node, address)
    }
  }
}

extension LinkNumber: ExpressibleByArgument {}
