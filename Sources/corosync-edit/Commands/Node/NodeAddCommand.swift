import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct NodeAddCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "add", abstract: "Add a node.",
    discussion: """
      The node needs an address on every link. With --start, the command waits until the node has \
      joined, and rolls everything back if it does not. Without --start, the machine only gets the \
      file, and the output says what is left to do.

        corosync-edit node add cuatro --addr 10.10.0.4 --start
        corosync-edit node add cuatro --addr 0=10.10.0.4 --addr 1=10.20.20.4 \\
          --nodeid 9
      """)

  @Argument(help: "The host name of the new node, as \"uname -n\" prints it there.")
  var name: String

  @Option(
    name: .customLong("addr"),
    help: ArgumentHelp(
      "The node's address on a link; can be repeated. For link 0 you can leave out "
        + "the number. A host name is replaced by its address.",
      valueName: "link=address"))
  var addresses: [String]

  @Option(
    help: ArgumentHelp("The nodeid. Default: one more than the highest.", valueName: "number"))
  var nodeid: UInt32?

  @Option(help: ArgumentHelp("The node's votes. Default: 1.", valueName: "number"))
  var votes: UInt32?

  @Flag(
    help: """
      Also copy the authkey to the new machine, with its owner and mode. An existing, different authkey is \
      not overwritten.
      """)
  var withKey = false

  @Flag(help: "Copy the file and key, start corosync there, and wait until the node joins.")
  var start = false

  @Flag(help: "Write host names to the file, not their addresses.")
  var keepNames = false

  @OptionGroup var ifNeeded: IfNeededOption
  @OptionGroup var options: AllChangeOptions

  func validate() throws {
    if addresses.isEmpty { throw ValidationError("give the node's address with --addr") }
    if start { try change.refuseForJob() }
    if withKey { try change.refuseConfirmation(besides: "--with-key") }
    _ = try Self.pairs(addresses)
    try StrayFileArgumentCheck.refuseConfiguration(among: [name])
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    let addition = try addition(to: target)
    if ifNeeded.isGiven, try isDone(addition, in: target) {
      // This reports that there is nothing to do.
      try ChangeFrontEnd(target, change).run(.operations([EditIfNeeded(addition)]))
      return
    }
    // On Proxmox VE, nodes join with pvecm; only a copy for --output can get the node here.
    if change.output == nil, let proxmox = ProxmoxNodeAdvice.read(from: target) {
      try target.requireWorkingPmxcfs(by: change.nodes.reach(for: console), change.overridden)
      throw proxmox.refusalToAdd(addition)
    }
    if start {
      try JobReporter(change, target).perform(.addNode(addition), asking: "\(action)?")
    } else {
      try addWithoutStarting(addition, in: target)
    }
  }

  /// Returns the operation that the arguments describe.
  private func addition(to target: TargetFile) throws -> AddNode {
    var addresses: [LinkNumber: String] = [:]
    for (link, address) in try Self.pairs(self.addresses) {
      addresses[link] = keepNames ? address : try HostNameLookup.address(of: address)
    }
    // The running cluster also remembers nodes that the file no longer has.
    let seen = try target.clusterState()?.members.map(\.id) ?? []
    return AddNode(
      name: name, id: nodeid.map { NodeID(rawValue: $0) }, addresses: addresses, votes: votes,
      formerIDs: Set(seen), allowsHostNames: keepNames
    ).knowing(Invocation.machine.networks)
  }

  private var action: String { "Add \(redacted(name))" }

  /// Changes the file, and sends it to the new machine if that can be reached.
  private func addWithoutStarting(_ addition: AddNode, in target: TargetFile) throws {
    let live = try target.configuration()
    if target.cluster != nil { try refuseKnown(addition, in: live) }
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.action = action
    guard let sender = try fileSender(for: addition, frontEnd) else {
      try frontEnd.run(.operations([addition]))
      return
    }
    let report = try sender.report.get()
    guard change.confirmWithin == nil else {
      frontEnd.work.newcomer = WorkOfCaller.Newcomer(report, getsFile: false, getsKey: false)
      frontEnd.additions.notes = [
        "\(escaped(name)) gets no file, because a rollback would not remove it; copy the file "
          + "after you confirm"
      ]
      try frontEnd.run(.operations([addition]))
      return
    }
    let sendsKey = withKey && live.keyPath != nil
    frontEnd.work.newcomer = WorkOfCaller.Newcomer(report, getsFile: true, getsKey: withKey)
    frontEnd.additions.changes = [
      "\(escaped(name)): install the file\(sendsKey ? " and the key" : "")"
    ]
    let hasOrHadPacemaker = report.pacemaker != nil
    if hasOrHadPacemaker { frontEnd.additions.notes = [PacemakerFacts.announcement(for: name)] }
    frontEnd.printsTasks = false
    let outcome = try frontEnd.run(.operations([addition]))
    if change.dryRun { return }
    if sendFiles(with: sender) { return frontEnd.note(leftToDo: outcome.tasksLeft) }

    frontEnd.work.newcomer = WorkOfCaller.Newcomer(report, getsFile: false, getsKey: false)
    frontEnd.note(leftToDo: frontEnd.editor.tasksLeft(after: outcome, besides: frontEnd.work))
    throw ExitStatus.refused.code
  }

  /// Returns the sender of the new machine's files; nil if all nodes share one file, if the change
  /// is not for a running cluster, or if the machine can't be reached.
  private func fileSender(for node: AddNode, _ frontEnd: ChangeFrontEnd) throws
    -> NewcomerFileSender?
  {
    guard let reach = change.reachOutside(frontEnd.target) else { return nil }
    let sender = try frontEnd.explainingErrors(
      of: NewcomerFileSender.connect(to: node, withKey: withKey, frontEnd.editor, by: reach))
    guard case .failure(let failure) = sender.report else { return sender }
    console.note(
      "note: \(escaped(node.name)) \(failure.problem), so it gets no file: \(escaped(failure.reason))"
    )
    return nil
  }

  /// Returns false, and shows the error, if the machine did not get its files.
  private func sendFiles(with sender: NewcomerFileSender) -> Bool {
    do {
      try sender.send()
      return true
    } catch {
      console.complain("error: the new machine did not get the file: \(error)")
      return false
    }
  }

  /// True if the file has the node, and the node is a member if it was to be started.
  private func isDone(_ node: AddNode, in target: TargetFile) throws -> Bool {
    let live = try target.configuration()
    guard node.isMade(in: live.index) else { return false }
    guard start else { return true }
    guard let state = try target.clusterState() else { return false }
    return state.joinedIDs.contains(try live.nodeID(of: name))
  }

  /// Refuses the name or the address of another node, whose machine would be mistaken for the new
  /// one.
  private func refuseKnown(_ new: AddNode, in live: Configuration) throws {
    if live.nodes.contains(where: { $0.name?.value == name }) {
      throw CommandError(.refused, "\(new.refusalAsKnown)")
    }
    let addresses = new.addresses.values.sorted()
    for node in live.nodes {
      guard let address = addresses.first(where: node.addresses.texts.contains) else { continue }
      throw CommandError(
        .refused,
        "\"\(escaped(address))\" is the address of \(node.mention)",
        hints: ["give each node its own address"])
    }
  }

  /// Returns the links and addresses that `--addr` gives.
  static func pairs(_ addresses: [String]) throws -> [(LinkNumber, String)] {
    var links: Set<LinkNumber> = []
    return try addresses.map { text in
      let (link, address) = try linkAndAddress(in: text)
      guard links.insert(link).inserted else {
        throw ValidationError("--addr gives two addresses for link \(link)")
      }
      guard !address.contains(",") else {
        throw ValidationError(
          "--addr takes one address, not \"\(address)\"; give it again for each link, as in --addr "
            + "1=ADDRESS")
      }
      return (link, address)
    }
  }

  /// Splits `LINK=ADDRESS`; an address alone is for link 0.
  private static func linkAndAddress(in text: String) throws -> (LinkNumber, String) {
    guard let sign = text.firstIndex(of: "=") else { return (.lowest, text) }
    guard let link = LinkNumber(argument: String(text[..<sign])) else {
      throw ValidationError("--addr takes LINK=ADDRESS, not \"\(text)\"")
    }
    return (link, String(text[text.index(after: sign)...]))
  }
}
