import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct LinkCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "link", abstract: "List, add, remove, move or change the links between the nodes.",
    discussion: """
      A link is one path between all nodes; corosync with knet has up to eight, 0 to 7.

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

struct LinkListCommand: ResultCommand, LookingCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "List the links with their addresses, and which one carries the traffic.")

  @OptionGroup var input: InputOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let report = LinkListReport(try Inspection(input.files, console).view())
    try output.print(report.json, console.fitted(report.lines))
  }
}

struct LinkAddCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "add", abstract: "Add a link.",
    discussion: """
      Every node gets an address on it: one given for it, or one in the network, with the host part \
      that it has on another link. Every node that is reached says whether it has its address.

        corosync-edit link add 1 --network 10.20.20.0/24
        corosync-edit link add 1 --network fd00:20::/64 --host-part-of 2
        corosync-edit link add 1 --addr uno=10.20.20.1 --addr dos=10.20.20.2 \\
          --priority 20
      """)

  @Argument(
    help: "The number of the link, 0 to 7.", completion: .list((0...7).map { "\($0)" }))
  var link: LinkNumber

  @OptionGroup var addresses: AddressOptions
  @OptionGroup var settings: LinkSettingsOptions
  @OptionGroup var options: ChangingOptions

  func validate() throws {
    if addresses.isEmpty {
      throw ValidationError("give addresses, with --addr NODE=ADDRESS or with --network")
    }
    if (settings.pingInterval == nil) != (settings.pingTimeout == nil) {
      throw ValidationError(
        "--ping-interval and --ping-timeout belong together: corosync would compute the other from the token"
      )
    }
  }

  func run() throws {
    let workspace = try Workspace(files)
    let (source, notes) = try addresses.source(workspace, change.nodes, console)
    let (link, settings, keepNames) = (link, settings.settings, addresses.keepNames)
    let addition = DeferredEdit("add link \(link)") { index throws(EditError) in
      try settings.checkPings()
      return try AddLink(
        link, addresses: source.addresses(in: Configuration(index.document)), settings: settings,
        allowsHostNames: keepNames
      ).edits(in: index)
    }
    var runner = ChangeRunner(workspace, change, output)
    runner.beforehand = notes
    try runner.run(.operations([addition]))
  }
}

struct LinkRemoveCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove a link from all nodes, with its settings.")

  @Argument(help: "The number of the link.")
  var link: LinkNumber

  @OptionGroup var options: ChangingOptions

  func run() throws {
    try ChangeRunner(Workspace(files), change, output).run(.operations([RemoveLink(link)]))
  }
}

struct LinkSetCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "set", abstract: "Change settings of a link.",
    discussion: """
      Settings that are not given stay. Priority and ping timers change on a running link; for \
      another port or transport the link is removed and added again, in steps that are proved one \
      by one, as "link move" does.

        corosync-edit link set 1 --priority 20
        corosync-edit link set 1 --ping-interval 500 --ping-timeout 2000
      """)

  @Argument(help: "The number of the link.")
  var link: LinkNumber

  @OptionGroup var settings: LinkSettingsOptions
  @OptionGroup var options: ChangingOptions

  func validate() throws {
    if settings.settings.isEmpty {
      throw ValidationError("give a setting, such as --priority 20")
    }
  }

  func run() throws {
    try ChangeRunner(Workspace(files), change, output)
      .run(.operations([SetLink(link, settings: settings.settings)]), inSteps: true)
  }
}

struct LinkSettingsOptions: ParsableArguments {
  @Option(help: "The UDP port (mcastport).")
  var port: UInt16?

  @Option(help: "In passive mode the link with the highest number is used first, 0 to 255.")
  var priority: UInt8?

  @Option(help: "What carries the packets of the link: udp or sctp.")
  var transport: String?

  @Option(help: ArgumentHelp("The time between two pings.", valueName: "ms"))
  var pingInterval: UInt32?

  @Option(
    help: ArgumentHelp("How long without an answer until the link is down.", valueName: "ms"))
  var pingTimeout: UInt32?

  @Option(help: ArgumentHelp("How many samples the latency is made of.", valueName: "count"))
  var pingPrecision: UInt32?

  @Option(help: ArgumentHelp("How many answers until the link is up.", valueName: "count"))
  var pongCount: UInt32?

  var settings: LinkSettings {
    LinkSettings(
      port: port, priority: priority, transport: transport,
      pingInterval: pingInterval.map { Milliseconds(rawValue: $0) },
      pingTimeout: pingTimeout.map { Milliseconds(rawValue: $0) },
      pingPrecision: pingPrecision, pongCount: pongCount)
  }
}

struct LinkMoveCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "move", abstract: "Give a link other addresses, without losing a node.",
    discussion: """
      A reload refuses that in one step. So the link is removed and added again, while another one \
      carries the cluster: one that stays, or else one that is added for the time of the change. \
      Each step is loaded and proved on every node before the next. If the program stops in the \
      middle the same command goes on, and "corosync-edit recover --back" returns to the \
      beginning.

        corosync-edit link move 0 --network 10.20.20.0/24
        corosync-edit link move 0 --addr uno=10.20.20.1 --addr dos=10.20.20.2
        corosync-edit link move 0 --swap 1
      """)

  @Argument(help: "The number of the link.")
  var link: LinkNumber

  @Option(help: ArgumentHelp("Exchange addresses with this link.", valueName: "link"))
  var swap: LinkNumber?

  @OptionGroup var addresses: AddressOptions
  @OptionGroup var options: ChangingOptions

  func validate() throws {
    switch (swap, addresses.isEmpty) {
    case (nil, true):
      throw ValidationError("give the new addresses: --network, --addr NODE=ADDRESS or --swap LINK")
    case (.some, false):
      throw ValidationError("--swap excludes other addresses")
    case (link, _): throw ValidationError("a link can't be exchanged with itself")
    default: break
    }
  }

  func run() throws {
    let workspace = try Workspace(files)
    var runner = ChangeRunner(workspace, change, output)
    let (link, keepNames) = (link, addresses.keepNames)
    let operation: DeferredEdit
    if let swap {
      operation = Self.exchange(link, swap)
    } else {
      let (source, notes) = try addresses.source(workspace, change.nodes, console)
      operation = DeferredEdit("move link \(link)") { index throws(EditError) in
        try ReaddressLink(
          link, addresses: source.addresses(in: Configuration(index.document)),
          allowsHostNames: keepNames
        ).edits(in: index)
      }
      runner.beforehand = notes
    }
    try runner.run(.operations([operation]), inSteps: true)
  }

  /// Exchanges the addresses of two links; their settings stay with the numbers.
  private static func exchange(_ first: LinkNumber, _ second: LinkNumber) -> DeferredEdit {
    DeferredEdit("exchange the addresses of links \(first) and \(second)") {
      index throws(EditError) in
      var edits: [SourceEdit] = []
      for (link, other) in [(first, second), (second, first)] {
        var addresses: [NodeID: String] = [:]
        for node in Configuration(index.document).nodes {
          if let id = node.id?.value { addresses[id] = node.addresses[other]?.value }
        }
        // Each of the two changes is wrong alone, but both together are right.
        edits += try ReaddressLink(
          link, addresses: addresses, allowsSharedAddresses: true, allowsHostNames: true
        ).edits(in: index)
      }
      return edits
    }
  }
}
