import CorosyncConf
import CorosyncSafeEdit

extension EditAdvice {
  /// The advice with the options and commands to type.
  var forCommandLine: String {
    switch self {
    case .giveAddress(let node): "specify its address with \(Self.addressOption(node))"
    case .giveAllAddresses: "specify every node's address with --addr NAME=ADDRESS"
    case .giveMissingAddress(let node):
      "specify one for every node, such as \(Self.addressOption(node))"
    case .giveDistinctAddress: "specify the address of one of them with --addr NAME=ADDRESS"
    case .giveAddressesOnLinks(let links):
      "add " + links.map { "--addr \($0)=ADDRESS" }.joined(separator: " ")
    case .setIPVersion(let value):
      "allow both families first; on a running cluster: "
        + "\(here: "corosync-edit set totem.ip_version \(value) --restart")"
    case .acceptExistingLink: "to treat that as success, add --if-needed"
    case .moveLink(let link): "to change its addresses: \(here: "corosync-edit link move \(link)")"
    case .addNode: "to add a node, use \"corosync-edit node add\""
    case .nameAllNodes(let path):
      "set the name of every node to its host name first: "
        + "\(here: "corosync-edit set \(path) HOST")"
    case .addDevice: "set one up with \"corosync-edit qdevice setup\""
    case .changeDevice: "change its settings with \"qdevice set\", or remove it first"
    case .replaceDevice: "remove it, and add one with \"qdevice add\""
    case .removeDevice: "remove it first with \"qdevice remove\""
    case .omitNodes: "omit --node"
    case .listMulticastNodes:
      "specify the nodes, each with --node NAME=ADDRESS,... and its address on every ring"
    case .pairRingAddresses: "specify the nodes, each with --node NAME=ADDRESS,ADDRESS"
    case .giveName: "specify it with --name ADDRESS=NAME"
    case .editNodesInstead: "use \"corosync-edit node\" to name and add nodes"
    }
  }

  private static func addressOption(_ node: String) -> ShellCommand {
    "--addr \(node + "=ADDRESS")"
  }
}
