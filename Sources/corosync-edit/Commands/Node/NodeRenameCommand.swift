import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct NodeRenameCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "rename", abstract: "Rename a node.",
    discussion: """
      corosync finds its own node in the list by the host name of the machine, or by its address \
      on link 0. The name is refused if a machine would no longer find its node, or would find \
      another one.

      The change is refused while Pacemaker runs on a node. The error lists the steps that keep \
      its resources running.
      """)

  @Argument(help: "The node's name or nodeid.")
  var node: String

  @Argument(help: "The new name: the machine's host name.")
  var name: String

  @OptionGroup var options: AllChangeOptions

  func run() throws {
    try StrayFileArgumentCheck.refuseConfiguration(among: [name])
    let target = try TargetFile(files, console, for: change)
    let machine = try LocalNodeIdentity(target)
    let node = node
    let name = name
    let renaming = LazyEditOperation { index throws(EditError) in
      let configuration = Configuration(index.document)
      let id = try configuration.nodeID(of: node)
      try machine?.requireFound(id, as: name, configuration.node(id)?.addresses[.lowest]?.value)
      return try RenameNode(id, to: name).edits(in: index)
    }
    let steps = ManualNodeSteps(target)
    let id = steps.id(of: node)
    let old = steps.label(of: node)
    var hostName = machine?.hostName
    if id != machine?.node {
      hostName = change.output == nil ? steps.hostName(of: id, by: change.nodes) : nil
    }
    var runner = ChangeRunner(target, change)
    runner.additions.afterwards = steps.afterRenaming(old, to: name, hostName: hostName)
    try runner.run(.operations([renaming]))
    runner.note(leftToDo: steps.afterRenaming(old, to: name, hostName: hostName))
  }
}
