public import ArgumentParser
public import CorosyncConf

/// The settings of a device that `add` and `set` share.
struct DeviceOptions: ParsableArguments {
  @Option(help: ArgumentHelp("The TCP port of corosync-qnetd. Default: 5403.", valueName: "number"))
  var port: UInt16?

  @Option(
    help: "Encryption of the connection: on, off or required. Default: on, with certificates.")
  var tls: DeviceEncryption?

  @Option(
    help: ArgumentHelp(
      "In a tie, the partition with this node wins: lowest, highest or a nodeid. Default: lowest.",
      valueName: "which"))
  var tieBreaker: DeviceTieBreaker?

  @Option(
    help: ArgumentHelp(
      "The votes of the device. Default: the number that the algorithm needs.", valueName: "number")
  )
  var votes: UInt32?

  @Option(
    help: ArgumentHelp(
      "The time in which corosync-qdevice must report to corosync. Default: 10000.", valueName: "ms"
    ))
  var deviceTimeout: Milliseconds?

  @Option(
    help: ArgumentHelp(
      "Replaces --device-timeout while nodes join or leave. Default: 30000.", valueName: "ms"))
  var syncTimeout: Milliseconds?

  @Option(
    help: ArgumentHelp(
      "The timeout for connecting to corosync-qnetd, 1000 to 120000. Default: 0.8 of the device's timeout.",
      valueName: "ms"))
  var connectTimeout: Milliseconds?

  @Option(
    help: ArgumentHelp(
      "In a tie, prefer the partition that was quorate before: on or off. Default: on.",
      valueName: "on|off"))
  var keepActive: OnOff?

  @OptionGroup var heuristics: HeuristicsOptions

  enum OnOff: String, ExpressibleByArgument, CaseIterable {
    case on, off
  }

  /// The given settings, without host and algorithm.
  var settings: DeviceSettings {
    var settings = DeviceSettings()
    settings.port = port
    settings.encryption = tls
    settings.tieBreaker = tieBreaker
    settings.votes = votes
    settings.timeout = deviceTimeout
    settings.syncTimeout = syncTimeout
    settings.connectTimeout = connectTimeout
    settings.keepsActivePartition = keepActive.map { $0 == .on }
    settings.heuristics = heuristics.settings
    return settings
  }
}

extension Milliseconds: ExpressibleByArgument {
  /// Reads a number of milliseconds, or a duration with its unit.
  public init?(argument: String) {
    guard let value = UInt32(argument) ?? Milliseconds(withUnit: argument)?.rawValue else {
      return nil
    }
    self.init(rawValue: value)
  }
}

extension DeviceAlgorithm: ExpressibleByArgument {}
extension DeviceEncryption: ExpressibleByArgument {}
extension DeviceHeuristics.Mode: ExpressibleByArgument {}

extension DeviceTieBreaker: ExpressibleByArgument {
  public init?(argument: String) { self.init(argument) }
}

/// The commands that test if a node is healthy, and when they run.
struct HeuristicsOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "A command, with its path, that must succeed on a healthy node; can be repeated.",
      discussion: """
        Example: --exec ping='/bin/ping -q -c 1 10.0.0.254'. The command runs without a shell. \
        Only double quotes group words in it.
        """,
      valueName: "name=command"),
    transform: { text in
      guard let (name, line) = nameAndValue(text) else {
        throw ValidationError("--exec takes NAME=COMMAND, not \"\(text)\"")
      }
      return DeviceHeuristics.Command(name, line)
    })
  var exec: [DeviceHeuristics.Command] = []

  @Option(
    help: ArgumentHelp(
      """
      The mode of the heuristics: on, off, or sync, which runs the commands only when nodes join \
      or leave. Default: sync if you give commands and the file has no mode, otherwise off.
      """,
      valueName: "mode"))
  var heuristics: DeviceHeuristics.Mode?

  @Option(
    help: ArgumentHelp(
      "The interval between runs, 1000 to 3600000. Default: 3 times the device's timeout.",
      valueName: "ms"))
  var heuristicsInterval: Milliseconds?

  @Option(
    help: ArgumentHelp(
      "The timeout of the commands, 1000 to 120000. Default: half of the device's timeout.",
      valueName: "ms"))
  var heuristicsTimeout: Milliseconds?

  @Option(
    help: ArgumentHelp(
      "The timeout of the commands while nodes join or leave. Default: half of --sync-timeout.",
      valueName: "ms"))
  var heuristicsSyncTimeout: Milliseconds?

  func validate() throws {
    var names: Set<String> = []
    for command in exec where !names.insert(command.name).inserted {
      throw ValidationError("--exec gives two commands for the name \"\(command.name)\"")
    }
  }

  var settings: DeviceHeuristics {
    var settings = DeviceHeuristics()
    settings.mode = heuristics
    settings.interval = heuristicsInterval
    settings.timeout = heuristicsTimeout
    settings.syncTimeout = heuristicsSyncTimeout
    settings.commands = exec
    return settings
  }
}
