import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct DeviceCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "qdevice", abstract: "Set up, change, remove or show the quorum device (QDevice).",
    discussion: """
      The device is corosync-qnetd on a host outside the cluster. corosync-qdevice casts its votes \
      on every node. "setup" does everything: it creates the certificates, changes the file, and \
      starts the service on every node. "add" does the same without creating certificates. "set" \
      and "remove" change only the section quorum.device, and print what you still have to do.

        corosync-edit qdevice setup qnetd.example.org
        corosync-edit qdevice set --tie-breaker highest --restart
        corosync-edit qdevice show
        corosync-edit qdevice remove --with-service
      """,
    subcommands: [
      DeviceSetupCommand.self, DeviceAddCommand.self, DeviceSetCommand.self,
      DeviceRemoveCommand.self,
      DeviceShowCommand.self,
    ])
}

struct DeviceAddCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "add",
    abstract: "Add a quorum device without new certificates; see also \"setup\".",
    discussion: """
      If every node has the package and the certificates, and reaches the host, corosync-qdevice \
      is started. Otherwise only the file changes, and the plan lists what is left to do. The algorithm ffsplit is for an even number of nodes, and \
      gives the device one vote. With lms the device gets the votes of all nodes but one, so the \
      last node can continue alone. two_node is removed.

        corosync-edit qdevice add qnetd.example.org --algorithm ffsplit
        corosync-edit qdevice add 10.0.0.254 --algorithm lms --tls off \\
          --tie-breaker 2
      """)

  @Argument(help: "The address or name of the qnetd host. It must not be a node.")
  var host: String

  @Option(help: "The algorithm of corosync-qnetd: ffsplit for an even number of nodes, else lms.")
  var algorithm: DeviceAlgorithm

  @OptionGroup var device: DeviceOptions
  @OptionGroup var options: AllChangeOptions

  func validate() throws { try StrayFileArgumentCheck.refuseConfiguration(among: [host]) }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    var settings = device.settings
    settings.host = host
    settings.hostAddresses = HostNameLookup.addresses(of: host)
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.action = "Add the device at \(redacted(host))"
    try frontEnd.run(.operations([AddDevice(host: host, algorithm: algorithm, settings)]))
  }
}

struct DeviceSetCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "set", abstract: "Change settings of the quorum device.",
    discussion: """
      A new algorithm also changes the votes of the device. You can change from ffsplit only if \
      the device still has 1 vote afterwards, since corosync-qdevice would exit. With more votes, \
      remove the device and add it with the new algorithm. Most settings take effect only when \
      corosync-qdevice is restarted. --restart does that, one node at a time where possible; a \
      new host, port, algorithm or tie breaker is refused without it.

        corosync-edit qdevice set --host 10.0.0.99 --restart
        corosync-edit qdevice set --tie-breaker highest --restart
        corosync-edit qdevice set --algorithm ffsplit --restart
      """)

  @Option(help: "The address or name of the qnetd host.")
  var host: String?

  @Option(help: "The algorithm of corosync-qnetd: ffsplit for an even number of nodes, else lms.")
  var algorithm: DeviceAlgorithm?

  @OptionGroup var device: DeviceOptions
  @OptionGroup var options: AllChangeOptions

  private var settings: DeviceSettings {
    var settings = device.settings
    settings.host = host
    settings.algorithm = algorithm
    return settings
  }

  func validate() throws {
    if settings.isEmpty {
      throw ValidationError("no setting was given: see \"qdevice set --help\"")
    }
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    var settings = settings
    settings.hostAddresses = host.map { HostNameLookup.addresses(of: $0) } ?? []
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.action = "Change the device"
    try frontEnd.run(.operations([SetDevice(settings)]))
  }
}

struct DeviceShowCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Show the quorum device: its settings, and whether it votes.",
    discussion: """
      The settings come from the file, with the defaults of corosync-qdevice(8). The state comes \
      from corosync and corosync-qdevice on this node. It shows if the device is registered, alive \
      and voting, the host to which it is connected, and the settings that differ from the file.

        corosync-edit qdevice show
      """)

  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let report = try DeviceReport.read(from: TargetFile(reading: input, console))
    try console.print(report.json, report.lines)
  }
}
