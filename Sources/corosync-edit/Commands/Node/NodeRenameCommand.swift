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

        corosync-edit node rename tres drei
      """)

  @Argument(help: "The node's name or nodeid.")
  var node: String

  @Argument(help: "The new name: the machine's host name.")
  var name: String

  @OptionGroup var options: AllChangeOptions

  func run() throws {
    try StrayFileArgumentCheck.refuseConfiguration(among: [name])
    let target = try TargetFile(files, console, for: change)
    let node = node
    let name = name
    let renaming = LazyEditOperation { index throws(EditError) in
      try RenameNode(Configuration(index.document).nodeID(of: node), to: name).edits(in: index)
    }
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.action =
      "Rename \(redacted(try target.configuration().label(of: node))) to \(redacted(name))"
    try frontEnd.run(.operations([renaming]))
  }
}
