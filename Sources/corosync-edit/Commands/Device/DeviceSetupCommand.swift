import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct DeviceSetupCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "setup", abstract: "Set up a quorum device on all nodes.",
    discussion: """
      The host must run corosync-qnetd, and every node must have corosync-qdevice. If something is \
      missing, the command says so and changes nothing. Root of this node must be able to log in \
      to all of these machines with ssh. Then the certificates are made, the device is added to \
      the file, and corosync-qdevice is started on every node. The command ends when the device \
      votes on every node. If a step fails, all steps are undone.

      Type the same command again if it was interrupted, or if you have changed cluster_name.

        corosync-edit qdevice setup qnetd.example.org
        corosync-edit qdevice setup 10.0.0.254 --algorithm lms --yes
      """)

  @Argument(help: "The host with corosync-qnetd: its address or name. It must not be a node.")
  var host: String

  @Option(
    help: """
      The algorithm of corosync-qnetd: ffsplit or lms. Default: ffsplit for an even number of \
      nodes, lms for an odd one.
      """)
  var algorithm: DeviceAlgorithm?

  @OptionGroup var device: DeviceOptions
  @OptionGroup var options: ChangingOptions

  func validate() throws {
    try MisplacedFile.refuseConfiguration(among: [host])
    try change.requireWholeCluster(for: "qdevice setup")
  }

  func run() throws {
    outliveTerminal()
    var settings = device.settings
    settings.host = host
    settings.hostAddresses = HostNames.addresses(of: host)
    settings.algorithm = algorithm
    try DeviceSetup(try Workspace(files), change, output, host: host, settings).run()
  }
}

extension ChangeOptions {
  /// Refuses options that would keep a command from changing all nodes.
  func requireWholeCluster(for command: String) throws {
    let unfit = [
      (output != nil, "--output"), (noReload, "--no-reload"), (nodes.here, "--here"),
      (inSteps, "--in-steps"), (oneStepAtATime, "--one-step-at-a-time"),
      (confirmWithin != nil, "--confirm-within"),
    ].first { $0.0 }
    if let unfit {
      throw ValidationError("\(command) changes all nodes at once, and takes no \(unfit.1)")
    }
  }
}

/// Sets up a quorum device, or completes an interrupted setup; undoes its steps if one fails.
struct DeviceSetup {
  private let workspace: Workspace
  private let change: ChangeOptions
  private let output: OutputOptions
  private let host: String
  private let settings: DeviceSettings
  private let configuration: Configuration

  private var console: Console { output.console }
  private var path: String { workspace.path }

  /// Prepares the setup; settings that are nil get their defaults.
  init(
    _ workspace: Workspace, _ change: ChangeOptions, _ output: OutputOptions, host: String,
    _ settings: DeviceSettings
  ) throws {
    (self.workspace, self.change, self.output) = (workspace, change, output)
    (self.host, self.settings) = (host, settings)
    configuration = try workspace.configuration()
  }

  // MARK: The change of the file

  /// ffsplit for an even number of nodes; lms for an odd one, which gains nothing from ffsplit.
  private var defaultAlgorithm: DeviceAlgorithm {
    configuration.nodes.count.isMultiple(of: 2) ? .ffsplit : .lms
  }

  /// Returns the operations that add the device; if it exists, they change only the given settings.
  private func operations() throws -> [any EditOperation] {
    guard let device = configuration.quorum.device else {
      let algorithm = settings.algorithm ?? defaultAlgorithm
      return [AddDevice(host: host, algorithm: algorithm, settings)]
    }
    guard device.net.host?.value == host else {
      let other = device.net.host.map { "\"\(redacted($0.value))\"" } ?? "no host"
      throw Failure(
        .refused,
        "the cluster has a quorum device already, with \(other); remove it first: "
          + "\(here: "corosync-edit qdevice remove --with-service")")
    }
    var asked = settings
    asked.host = nil
    asked.hostAddresses = []
    return asked.isEmpty ? [] : [SetDevice(asked)]
  }

  /// The note on the algorithm for an odd number of nodes, if the user has chosen none.
  private var remarks: [String] {
    let count = configuration.nodes.count
    guard settings.algorithm == nil, configuration.quorum.device == nil, defaultAlgorithm == .lms
    else { return [] }
    return [
      "note: \(count) nodes are an odd number, so algorithm lms is used: the last node goes on with the "
        + "device, but without the device no node may fail"
    ]
  }

  // MARK: The steps

  func run() throws {
    guard workspace.cluster != nil, let state = try workspace.clusterState() else {
      throw Failure(.daemon, workspace.reasonForNoCluster ?? "no running corosync was found")
    }
    if let node = configuration.nodes(awayFrom: state).first {
      throw Failure(
        .refused,
        "\(escaped(node.label)) is away, and the device needs all nodes; to find out why: "
          + "\([node].doctorCommand)")
    }
    let operations = try operations()
    _ = try DeviceChecks(workspace: workspace, output: output).require(
      settings, isNew: configuration.quorum.device == nil, getsCertificates: true, change)
    let signals = StopSignals(workspace, console, finalLines: ["nothing was changed"])
    let request = EditRequest(.operations(operations))
    // Objections to the new file are shown before any other machine is contacted.
    let preview = try outcome(of: request, isDryRun: true, signals)
    var machines = try machines(local: state.localNode)
    let port = settings.port ?? configuration.quorum.device?.net.port.flatMap { UInt16($0.value) }
    let objections = machines.objections(to: host, port: port ?? 5403)
    if !objections.isEmpty { throw try refusal(objections) }
    let certificates = DeviceCertificates(
      of: machines.nodes, signedBy: machines.host,
      for: configuration.totem.clusterName?.value ?? "")
    let needsCertificates = usesCertificates && !certificates.areThere()
    try ask(preview, machines, needsCertificates: needsCertificates)

    var undoing = UndoneSteps()
    var hasRestarted = false
    // Undoing runs in reverse order, so this comes last: services that ran before are restarted
    // after their old certificates are back.
    undoing.add { [machines] in hasRestarted ? machines.restartFormer().map(\.description) : [] }
    do {
      signals.willWrite()
      if needsCertificates {
        undoing.add { certificates.takeBack().map(\.description) }
        try certificates.make()
        console.note("certificates made, and signed on \(redacted(host))")
        try signals.check()
      }
      let outcome = try outcome(of: request, isDryRun: false, signals)
      if let entry = outcome.entry { undoing.add { takeBack(entry) } }
      guard outcome.result.exitStatus == .done else { throw Ended(outcome) }
      try signals.check()
      undoing.add { [machines] in machines.takeBack().map(\.description) }
      let isNew = needsCertificates || outcome.result != .unchanged
      hasRestarted = isNew
      try machines.start(anew: isNew)
      console.note("corosync-qdevice started on \(names(machines))")
      try signals.check()
      try machines.awaitVotes(within: change.proof.limit)
      certificates.keep()
      try finish(outcome, machines, hasNewCertificates: needsCertificates)
    } catch {
      throw try takeBack(undoing, because: error)
    }
  }

  private var usesCertificates: Bool {
    if let encryption = settings.encryption { return encryption != .off }
    return !["off", "no", "0"].contains(configuration.quorum.device?.net.tls?.value.lowercased())
  }

  private func names(_ machines: DeviceMachines) -> String {
    list(machines.nodes.map { escaped($0.label) })
  }

  /// Connects to all machines; throws if one can't be reached.
  private func machines(local: NodeID) throws -> DeviceMachines {
    guard let reach = change.nodes.reach(for: console) else {
      throw Failure(.refused, "a quorum device needs all nodes, and COROSYNC_EDIT_HERE is set")
    }
    let editor = workspace.editor(EditOptions(), console: console)
    var (nodes, missing) = editor.machines(of: configuration.nodes, from: local, by: reach)
    // This node comes first, because it makes the certificates that the others get.
    nodes = nodes.filter(\.isHere) + nodes.filter { !$0.isHere }
    do throws(UnreachableNode) {
      let host = try PlainHost(host, by: reach)
      if missing.isEmpty { return DeviceMachines(nodes: nodes, host: host) }
    } catch {
      missing.append(error)
    }
    throw try refusal(
      missing.map { node in
        Objection(
          message: "\(escaped(node.label)) \(node.problem): \(escaped(node.reason))",
          advice: node.advice ?? "")
      })
  }

  private func refusal(_ objections: [Objection]) throws -> Failure {
    try output.printFailure(path, objections.map(\.description))
    console.complain(objections.flatMap(\.lines))
    return Failure(.refused, "the quorum device can't be set up yet; nothing was changed")
  }

  private func outcome(
    of request: EditRequest, isDryRun: Bool, _ signals: StopSignals?
  ) throws -> EditOutcome {
    var options = EditOptions()
    options.forced = Set(change.overridden.force)
    options.isDryRun = isDryRun
    options.proofLimit = change.proof.limit
    options.reach = change.nodes.reach(for: console)
    let editor = workspace.editor(options, console: console, isKnown: true, signals: signals)
    do throws(SafeEditError) {
      return try editor.run(request)
    } catch {
      try ChangeRunner(workspace, change, output).show(error, path)
      throw error.exitStatus.code
    }
  }

  /// Shows the planned steps and asks for confirmation; throws if the setup must not go on.
  private func ask(
    _ preview: EditOutcome, _ machines: DeviceMachines, needsCertificates: Bool
  ) throws {
    let text = EditText(edit: preview.edit, path: path)
    let lines =
      text.difference
      + PlanText(preview.edit.plan, from: preview.edit.live, to: preview.edit.candidate).votes
      + [
        needsCertificates
          ? "certificates: new ones on \(names(machines)), signed on \(redacted(host))" : nil,
        "service: corosync-qdevice is enabled and started on \(names(machines))",
      ].compactMap(\.self)
    if change.dryRun {
      if output.format == .json {
        try console.output(json: JSONObject(preview))
      } else {
        console.output(lines)
      }
      console.note(text.warnings + remarks)
      if output.format == .text { console.output("dry run: nothing was changed") }
      throw ExitStatus.done.code
    }
    try Job(workspace, output)
      .ask("Set it up?", after: lines + text.warnings + remarks, isConfirmed: change.yes)
  }

  private func finish(
    _ outcome: EditOutcome, _ machines: DeviceMachines, hasNewCertificates: Bool
  ) throws {
    if output.format == .json {
      let device: JSONObject = [
        "host": host, "hasNewCertificates": hasNewCertificates,
        "votesOn": machines.nodes.map(\.label),
      ]
      return try console.output(json: JSONObject(outcome).adding(["device": device]))
    }
    console.note(outcome.warnings.map { "warning: \($0)" })
    console.output("done: the device at \(redacted(host)) votes on \(names(machines))")
  }

  // MARK: The way back

  /// An error for a change of the file that did not succeed.
  private struct Ended: Error {
    let outcome: EditOutcome

    init(_ outcome: EditOutcome) { self.outcome = outcome }
  }

  /// Puts the content from before the change back; returns the reasons if that fails.
  private func takeBack(_ entry: EntryID) -> [String] {
    let request = EditRequest(.restore(entry))
    let result = try? outcome(of: request, isDryRun: false, nil).result
    if result == .verified || result == .unchanged { return [] }
    return [
      "the device is still in the file; \"\(here: "corosync-edit qdevice remove")\" takes it out"
    ]
  }

  /// Undoes all steps, and prints what failed; returns the error to throw.
  private func takeBack(_ undoing: UndoneSteps, because error: any Error) throws -> any Error {
    let reasons: [String]
    var status = ExitStatus.rolledBack
    switch error {
    case let ended as Ended: (_, reasons) = ended.outcome.result.nameAndReasons
    case is ExitCode: reasons = []
    default: reasons = ["\(error)"]
    }
    console.complain(reasons.map { "error: \($0)" })
    console.note("taking back what was done")
    let remains = undoing.run()
    console.complain(remains.map { "error: \($0)" })
    if !remains.isEmpty { status = .uncertain }
    if !reasons.isEmpty {
      try output.printFailure(path, reasons + remains)
    }
    return Failure(
      status,
      remains.isEmpty
        ? "the quorum device was not set up; everything is as before"
        : "the quorum device was not set up; the same command tries again")
  }
}

/// The functions that undo the steps of a job, run from the last step to the first.
private struct UndoneSteps {
  private var steps: [() -> [String]] = []

  /// Adds the function that undoes the next step; that function returns its failures.
  mutating func add(_ step: @escaping () -> [String]) { steps.append(step) }

  func run() -> [String] { steps.reversed().flatMap { $0() } }
}

extension StopSignals {
  /// Throws if the user has stopped the program.
  fileprivate func check() throws {
    if let reason { throw Failure(.refused, reason) }
  }
}
