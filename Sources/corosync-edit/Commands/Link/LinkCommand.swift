import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct LinkCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "link",
    abstract: "List, add, remove or change links, or move one to another network.",
    discussion: """
      A link (formerly "ring") is one network path between all nodes. knet supports up to eight \
      redundant links, 0 to 7.

        corosync-edit link list
        corosync-edit link add 1 --network 10.20.20.0/24
        corosync-edit link set 1 --priority 20
        corosync-edit link move 0 --network 10.20.30.0/24
        corosync-edit link remove 1
      """,
    subcommands: [
      LinkListCommand.self, LinkAddCommand.self, LinkRemoveCommand.self, LinkSetCommand.self,
      LinkMoveCommand.self,
    ])
}

struct LinkListCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "List the links with their addresses, and which one carries the traffic.",
    discussion: """
        corosync-edit link list
      """)

  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let report = LinkListReport(try TargetFile(reading: input, console).view())
    try console.print(report.json, console.fitted(report.lines))
  }
}

struct LinkAddCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "add", abstract: "Add a link.",
    discussion: """
      Every node gets an address on the link. Give the addresses with --addr, or give the network \
      with --network; each node is then asked for its address in that network. A node that can't \
      be asked keeps the host part of its address on another link.

        corosync-edit link add --network 10.20.20.0/24
        corosync-edit link add 1 --network fd00:20::/64 --host-part-of 2
        corosync-edit link add 1 --addr uno=10.20.20.1 --addr dos=10.20.20.2 \\
          --priority 20
      """)

  @Argument(
    help: "The link number, 0 to 7. Default: the lowest free one.",
    completion: .list((0...7).map { "\($0)" }))
  var link: LinkNumber?

  @OptionGroup var addresses: AddressOptions
  @OptionGroup var settings: LinkSettingsOptions
  @OptionGroup var ifNeeded: IfNeededOption
  @OptionGroup var options: AllChangeOptions

  func validate() throws {
    if addresses.isEmpty {
      throw ValidationError("give addresses, with --addr NODE=ADDRESS or with --network")
    }
    let hasPingInterval = settings.pingInterval != nil
    let hasPingTimeout = settings.pingTimeout != nil
    if hasPingInterval != hasPingTimeout {
      throw ValidationError(
        "--ping-interval and --ping-timeout must be given together: "
          + "corosync would compute the other from the token"
      )
    }
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    var frontEnd = ChangeFrontEnd(target, change)
    let source = try addresses.source(for: &frontEnd)
    let file = files.file
    let isRunning = target.cluster != nil
    let addition = LazyEditOperation.addLink(
      link, addresses: source, settings: settings.settings, allowsHostNames: addresses.keepNames,
      knownNetworks: addresses.knownNetworks, ifNeeded: ifNeeded.isGiven,
      advice: { $0.advice(for: file, isRunning: isRunning) })
    frontEnd.findCauseOfRefusal = { edit, editor in
      editor.move(insteadOfAddition: edit) { addresses.move(of: $0, to: source) }
        .map { refusal(advisingToMove: $0.link) }
    }
    try frontEnd.run(.operations([addition]))
  }

  private func refusal(advisingToMove dead: LinkNumber) -> CommandError {
    let command: ShellCommand = "corosync-edit link move \("\(dead)") \(addresses.words)"
    return CommandError(
      .refused,
      "the nodes don't reach each other on link \(dead), their only one, so they can't load "
        + "another; nothing was written",
      hints: ["move that link to the new addresses instead: \(here: command)"])
  }
}

struct LinkRemoveCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove a link from all nodes, with its settings.",
    discussion: """
        corosync-edit link remove 1
      """)

  @Argument(help: "The link number.")
  var link: LinkNumber

  @OptionGroup var ifNeeded: IfNeededOption
  @OptionGroup var options: AllChangeOptions

  func run() throws {
    try ChangeFrontEnd(TargetFile(files, console, for: change), change)
      .run(.operations([RemoveLink(link).repeatable(if: ifNeeded.isGiven)]))
  }
}

struct LinkSetCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "set", abstract: "Change settings of a link.",
    discussion: """
      Settings that you don't give stay as they are. The priority and the ping timers change while \
      the link runs. For a new port or transport, the link is removed and added again, as with \
      "link move". Each step is verified before the next one.

        corosync-edit link set 1 --priority 20
        corosync-edit link set 1 --ping-interval 500 --ping-timeout 2000
      """)

  @Argument(help: "The link number.")
  var link: LinkNumber

  @OptionGroup var settings: LinkSettingsOptions
  @OptionGroup var options: AllChangeOptions

  func validate() throws {
    if settings.settings.isEmpty {
      throw ValidationError("give a setting, such as --priority 20")
    }
  }

  func run() throws {
    var frontEnd = ChangeFrontEnd(try TargetFile(files, console, for: change), change)
    frontEnd.action = "Change link \(link)"
    try frontEnd.run(.operations([SetLink(link, settings: settings.settings)]), inSteps: true)
  }
}

struct LinkSettingsOptions: ParsableArguments {
  @Option(help: "The UDP port (mcastport).")
  var port: UInt16?

  @Option(help: "The priority, 0 to 255. Passive mode uses the link with the highest one first.")
  var priority: UInt8?

  @Option(help: "The knet transport of the link: udp or sctp.")
  var transport: String?

  @Option(help: ArgumentHelp("The interval between pings, at least 200.", valueName: "ms"))
  var pingInterval: Milliseconds?

  @Option(
    help: ArgumentHelp(
      "The link is marked down after this time without a pong, at least 200.", valueName: "ms"))
  var pingTimeout: Milliseconds?

  @Option(help: ArgumentHelp("The number of samples in the average latency.", valueName: "count"))
  var pingPrecision: UInt32?

  @Option(
    help: ArgumentHelp("The link is marked up after this number of pongs.", valueName: "count"))
  var pongCount: UInt32?

  var settings: LinkSettings {
    LinkSettings(
      port: port, priority: priority, transport: transport,
      pingInterval: pingInterval, pingTimeout: pingTimeout, pingPrecision: pingPrecision,
      pongCount: pongCount)
  }
}

struct LinkMoveCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "move", abstract: "Move a link to new addresses, without downtime.",
    discussion: """
      A running corosync refuses a new address for a link. So the link is removed and added again, \
      while another one carries the traffic; if there is none, temporary links are added. Nodes \
      that have dropped out because they have their new address already are restarted with it.

        corosync-edit link move 0 --network 10.20.20.0/24
        corosync-edit link move 0 --addr uno=10.20.20.1 --addr dos=10.20.20.2
        corosync-edit link move 0 --swap 1
      """)

  @Argument(help: "The link number.")
  var link: LinkNumber

  @Option(help: ArgumentHelp("Swap addresses with this link.", valueName: "link"))
  var swap: LinkNumber?

  @OptionGroup var addresses: AddressOptions
  @OptionGroup var options: AllChangeOptions

  func validate() throws {
    if swap == nil, addresses.isEmpty {
      throw ValidationError("give the new addresses: --network, --addr NODE=ADDRESS or --swap LINK")
    }
    if swap != nil, !addresses.isEmpty {
      throw ValidationError("--swap can't be combined with --addr or --network")
    }
    if swap == link { throw ValidationError("a link can't be swapped with itself") }
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    var frontEnd = ChangeFrontEnd(target, change)
    if let swap {
      frontEnd.action = "Swap links \(link) and \(swap)"
      try frontEnd.run(.operations([LazyEditOperation.swapLinks(link, swap)]), inSteps: true)
      return
    }
    let source = try addresses.source(for: &frontEnd)
    try frontEnd.run(.operations([addresses.move(of: link, to: source)]), inSteps: true)
  }
}
