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
    _ = try Self.pairs(addresses)
    try StrayFileArgumentCheck.refuseConfiguration(among: [name])
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    var addresses: [LinkNumber: String] = [:]
    for (link, address) in try Self.pairs(self.addresses) {
      addresses[link] = keepNames ? address : try HostNameLookup.address(of: address)
    }
    // The running cluster also remembers nodes that the file no longer has.
    let seen = try target.clusterState()?.members.map(\.id) ?? []
    let addition = AddNode(
      name: name, id: nodeid.map { NodeID(rawValue: $0) }, addresses: addresses, votes: votes,
      formerIDs: Set(seen), allowsHostNames: keepNames
    ).knowing(NetworkInterface.networks())
    if ifNeeded.isGiven, try isDone(addition, in: target) {
      return try ChangeRunner(target, change).run(.operations([EditIfNeeded(addition)]))
    }
    if change.output == nil, let proxmox = ProxmoxNodeAdvice(target) {
      try target.requireWorkingPmxcfs(by: change.nodes.reach(for: console), change.overridden)
      throw proxmox.refusalToAdd(addition)
    }
    let steps = ManualNodeSteps(target)
    if start {
      var reporter = try JobReporter(change, target)
      reporter.additions.afterwards = steps.afterJoining(name)
      try reporter.perform(.addNode(addition), asking: "Add \(redacted(name))?")
      if !change.dryRun { console.note(leftToDo: steps.afterJoining(name)) }
      return
    }
    if target.cluster != nil { try refuseKnown(addition, in: target.configuration()) }
    var runner = ChangeRunner(target, change)
    let sender = try fileSender(for: addition, runner)
    let report = try sender?.report.get()
    if sender != nil {
      runner.additions.changes = [
        "\(escaped(name)): install the file\(withKey ? " and the key" : "")"
      ]
    }
    if report?.pacemaker != nil {
      runner.additions.notes = [PacemakerFacts.announcement(for: name)]
    }
    runner.additions.afterwards = steps.afterAdding(
      addition, report, hasFile: sender != nil, getsKey: withKey)
    try runner.run(.operations([addition]))
    let isGiven = change.dryRun ? nil : sender.map(sendFiles)
    runner.note(
      leftToDo: steps.afterAdding(
        addition, report, hasFile: isGiven ?? false, getsKey: withKey && isGiven != false))
    if isGiven == false { throw ExitStatus.refused.code }
  }

  /// Returns nil if the new machine gets no files, because all nodes share one or it can't be reached.
  private func fileSender(for node: AddNode, _ runner: ChangeRunner) throws -> NewcomerFileSender? {
    guard let reach = change.reachOutside(runner.target) else { return nil }
    let sender = try runner.explainingErrors(
      of: NewcomerFileSender(node, withKey: withKey, runner.editor, by: reach),
      runner.target.path)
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
    return try !start || target.clusterState()?.joinedIDs.contains(live.nodeID(of: name)) == true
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
      let sign = text.firstIndex(of: "=")
      guard let link = sign.map({ LinkNumber(argument: String(text[..<$0])) }) ?? .lowest else {
        throw ValidationError("--addr takes LINK=ADDRESS, not \"\(text)\"")
      }
      guard links.insert(link).inserted else {
        throw ValidationError("--addr gives two addresses for link \(link)")
      }
      let address = sign.map { String(text[text.index(after: $0)...]) } ?? text
      guard !address.contains(",") else {
        throw ValidationError(
          "--addr takes one address, not \"\(address)\"; give it again for each link, as in --addr "
            + "1=ADDRESS")
      }
      return (link, address)
    }
  }
}
