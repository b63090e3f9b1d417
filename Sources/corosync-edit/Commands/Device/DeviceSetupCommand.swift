import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct DeviceSetupCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "setup", abstract: "Set up a quorum device on all nodes.",
    discussion: """
      The host must run corosync-qnetd, every node must have corosync-qdevice, and root must be able \
      to log in to all of them with ssh. The command creates the certificates, changes the file and \
      starts the service on every node. If a step fails, all steps are rolled back. A device on \
      another host is replaced, even if that host is gone.

        corosync-edit qdevice setup qnetd.example.org
        corosync-edit qdevice setup 10.0.0.254 --algorithm lms --yes
      """)

  @Argument(help: "The address or name of the qnetd host. It must not be a node.")
  var host: String

  @Option(
    help: """
      The algorithm of corosync-qnetd: ffsplit or lms. Default: ffsplit for an even number of \
      nodes, lms for an odd one.
      """)
  var algorithm: DeviceAlgorithm?

  @OptionGroup var device: DeviceOptions
  @OptionGroup var job: JobOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func validate() throws { try StrayFileArgumentCheck.refuseConfiguration(among: [host]) }

  func run() throws {
    var settings = device.settings
    settings.algorithm = algorithm
    let target = try TargetFile(files, console)
    let reporter = try JobReporter(job, target)
    let prepared = try reporter.prepare(
      .setUpDevice(host: host, settings), asking: "Set up the device at \(redacted(host))?")
    let outcome = try reporter.run(prepared, refusesLate: false)
    // Programs read the fields of the change, too.
    let options = EditOptions(reach: nil, isDryRun: job.dryRun)
    let change =
      try outcome.change ?? target.editor(options).applyUnattended(EditRequest(.operations([])))
    let device: JSONObject = [
      "host": host, "votesOn": outcome.machines.map(\.name),
      "hasNewCertificates": prepared.makesCertificates,
    ]
    let json: JSONObject = job.dryRun ? [:] : ["device": device]
    try reporter.printer.show(outcome, adding: [change, json])
  }
}
