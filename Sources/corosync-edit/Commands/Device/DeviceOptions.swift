public import ArgumentParser
public import CorosyncConf

/// The settings of a device that `add` and `set` share.
struct DeviceOptions: ParsableArguments {
  @Option(help: ArgumentHelp("The TCP port of corosync-qnetd. Default: 5403.", valueName: "number"))
  var port: UInt16?

  @Option(help: "Whether the connection is encrypted: on, off or required. Default: on.")
  var tls: DeviceEncryption?

  @Option(
    help: ArgumentHelp(
      "Which of two equal parts gets the votes: lowest, highest or a nodeid. Default: lowest.",
      valueName: "which"))
  var tieBreaker: DeviceTieBreaker?

  @Option(
    help: ArgumentHelp(
      "The votes of the device. Default: what the algorithm needs.", valueName: "number"))
  var votes: UInt32?

  @Option(
    help: ArgumentHelp(
      "How often corosync-qdevice must report to corosync. Default: 10000.", valueName: "ms"))
  var deviceTimeout: UInt32?

  @Option(
    help: ArgumentHelp(
      "The limit while a membership is synchronised. Default: 30000.", valueName: "ms"))
  var syncTimeout: UInt32?

  @Option(
    help: ArgumentHelp(
      "How long a connection to corosync-qnetd may take. Default: 0.8 of the device's timeout.",
      valueName: "ms"))
  var connectTimeout: UInt32?

  @Option(
    help: ArgumentHelp(
      "In a tie, prefer the part that was quorate before: on or off. Default: on.",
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
    settings.timeout = deviceTimeout.map { Milliseconds(rawValue: $0) }
    settings.syncTimeout = syncTimeout.map { Milliseconds(rawValue: $0) }
    settings.connectTimeout = connectTimeout.map { Milliseconds(rawValue: $0) }
    settings.keepsActivePartition = keepActive.map { $0 == .on }
    settings.heuristics = heuristics.settings
    return settings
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
      "A command that must succeed on a healthy node, by its path; may be given several times.",
      discussion: """
        Such as --exec ping='/bin/ping -q -c 1 10.0.0.254'. No shell reads it: of quotation marks \
        only the double ones count.
        """,
      valueName: "name=command"),
    transform: { try Self.command($0) })
  var exec: [DeviceHeuristics.Command] = []

  @Option(
    help: ArgumentHelp(
      """
      When the commands run: on, off, or sync for changes of the membership alone. Default: sync \
      if commands are given and the file does not say, else off.
      """,
      valueName: "mode"))
  var heuristics: DeviceHeuristics.Mode?

  @Option(
    help: ArgumentHelp(
      "The time between two runs. Default: 3 times the device's timeout.", valueName: "ms"))
  var heuristicsInterval: UInt32?

  @Option(
    help: ArgumentHelp(
      "How long the commands may take. Default: half of the device's timeout.", valueName: "ms"))
  var heuristicsTimeout: UInt32?

  @Option(
    help: ArgumentHelp(
      "The limit while a membership is synchronised. Default: half of its timeout.",
      valueName: "ms"))
  var heuristicsSyncTimeout: UInt32?

  func validate() throws {
    var names: Set<String> = []
    for command in exec where !names.insert(command.name).inserted {
      throw ValidationError("--exec gives two commands for the name \"\(command.name)\"")
    }
  }

  var settings: DeviceHeuristics {
    var settings = DeviceHeuristics()
    settings.mode = heuristics
    settings.interval = heuristicsInterval.map { Milliseconds(rawValue: $0) }
    settings.timeout = heuristicsTimeout.map { Milliseconds(rawValue: $0) }
    settings.syncTimeout = heuristicsSyncTimeout.map { Milliseconds(rawValue: $0) }
    settings.commands = exec
    return settings
  }

  private static func command(_ text: String) throws -> DeviceHeuristics.Command {
    guard let (name, line) = nameAndValue(text) else {
      throw ValidationError("--exec takes NAME=COMMAND, not \"\(text)\"")
    }
    return DeviceHeuristics.Command(name, line)
  }
}
