import CorosyncConf

/// A link that has to move, because machines or host names have new addresses.
struct LinkMove {
  let link: LinkNumber

  /// The labels of the nodes that are no longer where the cluster expects them.
  let labels: [String]

  /// What is wrong, as one clause.
  var problem: String

  /// The new addresses as the command takes them, in the first network if there is a choice.
  let addresses: LinkAddresses

  /// The networks between which the user has to choose, if there are several.
  var networks: [IPNetwork] = []

  /// The new addresses of the machines that were found.
  let targets: [NodeID: IPAddress]

  /// True if the host names in the file resolve to the new addresses on all machines.
  var followsNames = false

  /// True if the file has host names for the moved nodes, which still resolve to the old addresses.
  var hasStaleNames = false

  /// The machines whose daemons still run the old addresses, if their files differ only in these.
  var outdatedDaemons: [String] = []

  /// True if the move only brings an edit into effect that somebody has made by hand.
  var followsEdit: Bool { !outdatedDaemons.isEmpty }

  /// The command, without the options that it needs besides the addresses.
  var command: ShellCommand {
    let command: ShellCommand = "corosync-edit link move \(link)"
    if let network = addresses.network {
      return command.appending(["--network", networks.count > 1 ? "NETWORK" : "\(network)"])
    }
    let pairs = addresses.given.map { "\($0.key)=\($0.value)" }.sorted()
    return command.appending(pairs.flatMap { ["--addr", $0] })
  }

  /// Returns a file with the new addresses.
  func result(in file: Configuration) -> Configuration {
    file.replacingAddresses { node, link, _ in
      guard link == self.link, let node else { return nil }
      return targets[node]?.description
    }
  }
}
