public import CorosyncConf
import CorosyncRuntime
import FoundationEssentials

extension ClusterJob {
  /// Sets up a quorum device on all nodes: certificates, the file and the service.
  ///
  /// `host` must run corosync-qnetd, and every node must have corosync-qdevice. If the cluster has
  /// a device already, only the host and the given settings change; the former host need not
  /// answer. The default algorithm is ffsplit for an even number of nodes, and lms for an odd one.
  public static func setUpDevice(
    host: String, _ settings: DeviceSettings = DeviceSettings()
  ) -> ClusterJob {
    ClusterJob(subject: "device \(host) \(settings)") { context throws(StepFailure) in
      try SetUpDeviceJob.plan(host: host, settings, context)
    }
  }
}

/// The setup of a quorum device.
struct SetUpDeviceJob: Job {
  static let name = "qdevice setup"

  let host: String

  /// The name of the cluster in the certificates; nil if the connection is not encrypted.
  let cluster: String?

  /// The file before and after the job.
  let contents: [Data]

  /// Which services were running or enabled before the job, so that a rollback can restore that.
  let former: ServiceStatesBeforeJob

  /// True if the nodes had no valid certificates when the job began.
  var makesCertificates = true

  /// The certificate that the host had for the cluster's name; empty for none, nil if not read.
  var formerlySigned: Data?

  /// The members that start corosync at boot; nil in earlier records, where it means all.
  var startingAtBoot: [String]?

  /// True if a change has added the device already, with the certificates in place; nil means false.
  var onlyStarts: Bool?

  /// True if a running corosync-qdevice must start again, for new settings or certificates.
  fileprivate var needsRestart: Bool { makesCertificates || changesFile }

  private var changesFile: Bool { contents.first != contents.last }

  var steps: [any JobStep] {
    var starting: [any JobStep] = [
      ChangeFile(title: "add the device to the file", contents: contents), StartDevice(job: self),
    ]
    if onlyStarts != true { starting.insert(MakeCertificates(job: self), at: 0) }
    let noMemberStartsAtBoot = startingAtBoot == []
    if noMemberStartsAtBoot { return starting }
    return starting + [EnableService(service: .device, machines: machinesToEnable, former: former)]
  }

  private func machinesToEnable(_ context: JobContext) -> [Participant] {
    context.members.filter(startsCorosyncAtBoot)
  }

  private func startsCorosyncAtBoot(_ member: Participant) -> Bool {
    startingAtBoot?.contains(member.name) ?? true
  }

  var finalSteps: [any JobStep] {
    onlyStarts == true ? [] : [RemoveOldCertificates(machines: \.members)]
  }

  func repeatChecks(_ context: JobContext) throws(StepFailure) {
    if try StartDevice(job: self).isDone(context) { return }
    try refuseRestartOfNeededDevice(context)
    try Self.checkCluster(context.cluster().live, for: DeviceSettings(), context)
    _ = try checkMachines(context)
  }

  /// Throws if a member has left since the plan, so that the others need the device's vote.
  ///
  /// A user who leaves that member out gets a warning instead.
  private func refuseRestartOfNeededDevice(_ context: JobContext) throws(StepFailure) {
    guard needsRestart, let offline = context.offlineNodes(replacedBy: .device) else { return }
    let awaited = offline.filter { node in
      context.members.contains { $0.id == node.id?.value.rawValue }
    }
    if awaited.isEmpty { return }
    let names = list(awaited.map { escaped($0.label) })
    throw StepFailure(
      "without \(names), \(RestartDeviceJob.lossOfQuorum)", advice: "bring \(names) back first")
  }

  func warningsWithFewerMachines(_ context: JobContext) -> [String] {
    guard needsRestart, let (live, state) = try? context.cluster(),
      RestartDeviceJob.needsDeviceVote(live, state)
    else { return [] }
    return [RestartDeviceJob.lossOfQuorum]
  }

  func summary(on names: [String]) -> String {
    "the device at \(redacted(host)) is voting on \(list(names))"
  }

  func summaryOfUndoing(_ context: JobContext) -> String? {
    guard onlyStarts == true else { return nil }
    if let live = try? context.cluster().live, live.quorum.device == nil {
      return "the device did not vote, and is removed from the file again; any other change stays"
    }
    return "the file has the device, but it does not vote; to set it up: "
      + "\(here: "corosync-edit qdevice setup \(host)")"
  }

  fileprivate func reachHost(_ context: JobContext) throws(StepFailure) -> any DeviceHost {
    do {
      return try context.runner.machine.deviceHost(host, by: context.runner.reach)
    } catch {
      throw StepFailure([Objection(unreachable: error)])
    }
  }
}

// MARK: The plan

extension SetUpDeviceJob {
  /// Returns the live configuration; throws if one of its nodes is offline.
  private static func fileOfWholeCluster(_ context: JobContext) throws(StepFailure) -> Configuration
  {
    let (live, state) = try context.cluster()
    guard let node = live.nodes(awayFrom: state).first else { return live }
    throw StepFailure(
      "\(escaped(node.label)) is not a member, and the setup needs all nodes; to find the cause: "
        + "\([node].doctorCommand)")
  }

  fileprivate static func plan(
    host: String, _ settings: DeviceSettings, _ context: JobContext
  ) throws(StepFailure) -> JobPlan {
    var settings = settings
    settings.host = host
    if Resolver.canLookUp(host) {
      settings.hostAddresses = context.runner.machine.resolver?.addresses(of: host) ?? []
    }
    let editor = try context.editor()
    try refusing(editor.awaitOpenChange())
    let live = try fileOfWholeCluster(context)
    try checkCluster(live, for: settings, context)
    // Objections to the new file are shown before any other machine is contacted.
    let change: EditOutcome
    do {
      // The job restarts corosync-qdevice right after the reload.
      change = try context.dryRun(operations(host: host, settings, for: live)) { options in
        options.hazardRules = options.hazardRules.without([
          .deviceSettingPending, .deviceTimeoutLowered,
        ])
      }
    } catch {
      // If a node has left meanwhile, this call throws and reports that instead, because the
      // overrides that the objections offer would not help.
      _ = try fileOfWholeCluster(context)
      throw error
    }
    try context.reachMembers()
    let isUnencrypted = change.edit.candidate.quorum.device?.net.usesTLS == false
    // The job's contents keep the live `config_version`; each change raises it when it is made.
    let withLiveVersion = live.configVersion.flatMap {
      try? SetConfigVersion($0).apply(to: change.edit.candidate.document)
    }
    let states = try context.states(
      of: context.members, services: [.device] + SystemService.startersOfCorosync)
    let clusterName = live.totem.clusterName?.value ?? ""
    var job = SetUpDeviceJob(
      host: host, cluster: isUnencrypted ? nil : clusterName,
      contents: [live.document.bytes, withLiveVersion?.bytes ?? change.edit.bytes].map { Data($0) },
      former: ServiceStatesBeforeJob(states))
    job.startingAtBoot = states.namesStartingAtBoot
    var shown = ShownPlan()
    shown.notes = try job.checkMachines(context)
    if let cluster = job.cluster {
      let signed = try job.reachHost(context).output(of: .readSigned(cluster: cluster))
      job.formerlySigned = Data(signed)
      let objections = [try job.objection(to: signed, of: cluster, live, context)].compactMap(
        \.self)
      try context.refuse(objections)
      shown.warn(objections.map(\.headline))
    }
    job.makesCertificates = try !MakeCertificates(job: job).isDone(context)
    if let old = live.quorum.device?.net.host?.value, old != host {
      shown.notes.append(
        "the device at \(redacted(old)) will be replaced; that host is not contacted")
    }
    if job.makesCertificates {
      let names = list(context.members.map { escaped($0.name) })
      shown.changes.append("certificates: new ones on \(names), signed on \(redacted(host))")
    }
    let usesDefaultAlgorithm = settings.algorithm == nil && live.quorum.device == nil
    if usesDefaultAlgorithm, DeviceAlgorithm.suiting(live) == .lms {
      shown.notes.append(
        "algorithm lms is used for an odd number of nodes (\(live.nodes.count)): with the "
          + "device, even the last node stays quorate, but without it no node may fail"
      )
    }
    return JobPlan(job: job, shown: shown.adding(job.planForBoot(of: states)), change: change)
  }

  /// Returns an objection if the certificate that the host has for the cluster's name is not ours.
  ///
  /// corosync-qnetd tells clusters apart only by their names.
  private func objection(
    to signed: [UInt8], of cluster: String, _ live: Configuration, _ context: JobContext
  ) throws(StepFailure) -> Objection? {
    if signed.isEmpty { return nil }
    let chains = try context.certificateChains(of: cluster)
    if chains.contains(where: { $0.has(signed) }) { return nil }
    let server = try reachHost(context)
    if live.quorum.device != nil {
      // If the cluster uses this host already, the setup takes nothing that it did not have.
      let authority = try server.output(of: .readAuthority)
      if chains.contains(where: { $0.isSigned(by: authority) }) { return nil }
    }
    return Objection(
      forcedBy: DevicePreflight.CheckID.nameTaken,
      "it has a certificate for the name \"\(redacted(cluster))\" that is not this cluster's, so "
        + "another cluster of that name may lose its vote",
      advice: "use another qnetd host or cluster_name, or make sure that no such cluster exists, "
        + "not even a stopped one; \"pvecm qdevice remove\" leaves such a file too"
    ).risking("corosync-qnetd takes both clusters for one, and rejects the nodes that come later")
      .on(host)
  }

  /// Returns the part of the plan that is about corosync-qdevice at the next boot.
  private func planForBoot(of members: [ParticipantState]) -> ShownPlan {
    func names(_ members: [ParticipantState]) -> String {
      list(members.map { escaped($0.machine.name) })
    }
    var shown = ShownPlan()
    let manual = members.filter { !startsCorosyncAtBoot($0.machine) }
    let automatic = members.filter { startsCorosyncAtBoot($0.machine) }
    if !automatic.isEmpty {
      shown.changes = ["service: enable corosync-qdevice at boot on \(names(automatic))"]
    }
    let disabled = manual.filter { !$0.state[.device].isEnabled }
    if !disabled.isEmpty {
      shown.notes = [
        "corosync does not start at boot on \(names(disabled)), so corosync-qdevice won't either"
      ]
    }
    for member in manual where member.state[.device].isEnabled {
      shown.warn([
        "corosync-qdevice is enabled on \(names([member])), and starts the disabled "
          + "corosync at boot; to prevent that, run there: "
          + "\(member.state.line("systemctl disable corosync-qdevice"))"
      ])
    }
    return shown
  }

  /// Throws if the settings don't work on this node, or if the running corosync excludes a device.
  private static func checkCluster(
    _ live: Configuration, for settings: DeviceSettings, _ context: JobContext
  ) throws(StepFailure) {
    let addsDevice = live.quorum.device == nil
    let cluster = addsDevice ? try context.editor().cluster : nil
    let objections = try refusing(
      rethrowing(
        DevicePreflight.objections(to: settings, addedTo: cluster, on: context.runner.machine),
        as: SafeEditError.cluster))
    // These also stop a resumed job, whose device could never vote.
    let standing = objections.filter { !context.isForced(CheckName(rawValue: $0.id)) }
    guard standing.isEmpty else { throw StepFailure(standing) }
  }

  /// Returns the operations that add the device; if it exists, they change only the given settings.
  private static func operations(
    host: String, _ settings: DeviceSettings, for live: Configuration
  ) -> [any EditOperation] {
    guard let device = live.quorum.device else {
      return [
        AddDevice(host: host, algorithm: settings.algorithm ?? .suiting(live), settings)
      ]
    }
    guard device.net.host?.value == host else { return [SetDevice(settings)] }
    // The host stays the same, so only the other settings can be a change.
    var asked = settings
    asked.host = nil
    asked.hostAddresses = []
    return asked.isEmpty ? [] : [SetDevice(asked)]
  }

  /// Throws an objection for each thing that a machine lacks, or that can't be reached.
  ///
  /// - Returns: Notes on what could not be checked.
  private func checkMachines(_ context: JobContext) throws(StepFailure) -> [String] {
    let net = Configuration(Document(Array(contents.last ?? Data()))).quorum.device?.net
    let port = net?.portInEffect ?? QuorumDeviceNet.defaultPort
    let check = DeviceTask.checkNode(server: host, port: port)
    let outputs = zip(context.members, try context.outputs(of: check, on: context.members))
    var found = outputs.flatMap { node, output in
      Self.objections(to: Self.findings(in: output), on: node.name) { command in
        context[node]?.line(command) ?? command
      }
    }
    // A node prints "closed" if it can't connect to the port of corosync-qnetd.
    let nodesWithoutConnection = outputs.compactMap { node, output in
      Self.findings(in: output).contains("closed") ? escaped(node.name) : nil
    }
    let isPortOpenToAnyNode = nodesWithoutConnection.count < context.members.count
    let usesCertificates = cluster != nil
    var notes: [String] = []
    // A login on the host is needed only to sign certificates, or to see why its port is closed.
    if usesCertificates || !isPortOpenToAnyNode {
      let server = try reachHost(context)
      let output = try server.output(of: .checkHost)
      var findings = Self.findings(in: output)
      // "stopped": corosync-qnetd-tool gets no answer; "unseen": the host lacks that tool.
      let cannotQueryQnetd = findings.contains("stopped") || findings.contains("unseen")
      if isPortOpenToAnyNode, cannotQueryQnetd {
        // The open port shows that corosync-qnetd runs all the same.
        findings.removeAll { $0 == "stopped" }
        notes.append(
          "corosync-qnetd can't be queried on \(redacted(host)), as in a container; only its "
            + "port was checked")
      }
      // "stopped" is the first finding only if the host has its certificates. If they are missing,
      // they explain the failed start, and have their own advice.
      if findings.first == "stopped", let failure = QnetdFailure(in: output) {
        found.append(
          Objection(node: host, message: failure.message, advice: failure.advice(line: server.line))
        )
      } else {
        found += Self.objections(to: findings, on: host, line: server.line)
      }
    }
    guard found.isEmpty else { throw StepFailure(found) }
    guard nodesWithoutConnection.isEmpty else {
      throw StepFailure(
        "\(list(nodesWithoutConnection)) can't reach corosync-qnetd at \(redacted(host)), "
          + "TCP port \(port)",
        advice: "check that it is running, and open that port in the firewalls, or choose another "
          + "one with --port")
    }
    return notes
  }

  /// Splits the output of a machine's check, which prints one finding on each line.
  private static func findings(in output: [UInt8]) -> [Substring] {
    String(decoding: output, as: UTF8.self).split(separator: "\n")
  }

  /// Returns an objection for each finding that a command on the machine corrects.
  ///
  /// `line` turns a command for that machine into the command to type on this one.
  private static func objections(
    to findings: [Substring], on machine: String, line: (ShellCommand) -> ShellCommand
  ) -> [Objection] {
    findings.compactMap { text in
      let words = text.split(separator: " ").map(String.init)
      let message: String
      let command: ShellCommand
      switch words.first {
      case "missing":
        // The command that installs the package follows, as in "missing dnf install -y PACKAGE".
        message = "the package \(escaped(words.last ?? "")) is not installed"
        command = ShellCommand(words: Array(words.dropFirst()))
      case "uncertified":
        message = "corosync-qnetd has no certificates"
        command = "corosync-qnetd-certutil -i"
      case "stopped":
        message = "corosync-qnetd is not running"
        command = "systemctl enable --now corosync-qnetd"
      default: return nil
      }
      return Objection(node: machine, message: message, advice: line(command).description)
    }
  }
}

// MARK: The steps

/// The step that gives all nodes the same certificate, signed by the host; the old ones are kept.
private struct MakeCertificates: JobStep {
  let job: SetUpDeviceJob
  let title = "create the certificates"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    guard let cluster = job.cluster else { return true }
    // All nodes must have the same certificate, signed by the authority of the host.
    let distinctChains = Set(try context.certificateChains(of: cluster))
    guard distinctChains.count == 1, let chain = distinctChains.first, !chain.isEmpty else {
      return false
    }
    return chain.isSigned(by: try job.reachHost(context).output(of: .readAuthority))
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let host = try job.reachHost(context)
    let cluster = job.cluster ?? ""
    func onFirst(_ task: DeviceTask) throws(StepFailure) -> Data {
      Data(try context.outputs(of: task, on: Array(context.members.prefix(1))).joined())
    }
    let authority = Data(try host.output(of: .readAuthority))
    try context.perform(DeviceTask.begin(authority: authority), on: context.members)
    // The first member gets a certificate signed, and the others get a copy with its private key.
    let request = try onFirst(.request(cluster: cluster))
    let certificate = Data(try host.output(of: .sign(cluster: cluster, request: request)))
    let pair = try onFirst(.takeCertificate(certificate))
    try context.perform(DeviceTask.takePair(pair), on: Array(context.members.dropFirst()))
  }

  /// Also starts the services that ran before, which need their old certificates and settings.
  func undo(_ context: JobContext) throws(StepFailure) {
    // The cluster works without this, so a host that does not answer fails no rollback.
    defer { try? restoreSignedCertificate(context) }
    let formerlyRunning = job.former.machines(context.members, where: .device, \.isRunning)
    let failures =
      context.answers(of: context.members, to: DeviceTask.restore).failures()
      + context.answers(of: formerlyRunning, to: ControlService(.device, .start)).failures()
    guard failures.isEmpty else { throw StepFailure(failures) }
  }

  /// Gives the host back what it had for the cluster's name, so that the next setup is not refused.
  private func restoreSignedCertificate(_ context: JobContext) throws(StepFailure) {
    guard job.makesCertificates, let cluster = job.cluster, let former = job.formerlySigned else {
      return
    }
    _ = try job.reachHost(context).output(of: .replaceSigned(cluster: cluster, certificate: former))
  }
}

extension JobContext {
  /// Returns the certificates that each member has for a cluster.
  fileprivate func certificateChains(of cluster: String) throws(StepFailure) -> [CertificateChain] {
    try outputs(of: DeviceTask.readCertificates(cluster: cluster), on: members)
      .map(CertificateChain.init)
  }
}

/// The step that starts corosync-qdevice, and waits until votequorum counts its votes on every node.
private struct StartDevice: StoppingStep {
  let job: SetUpDeviceJob
  let title = "start corosync-qdevice, and wait until it votes"

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    let all = context.members.namesByNodeID
    // Without a restart, the step touches only the nodes on which the device does not vote.
    let silent = job.needsRestart ? nil : try? context.silentDevices(on: context.members)
    let starting = silent?.map(\.node) ?? all
    let running = starting.filter { job.former.wasRunning(.device, on: $0) }
    return SystemService.device.effects(.restart(ofGroupWith: running.count), on: running)
      + SystemService.device.effects(.start, on: starting.filter { !running.contains($0) })
  }

  func stoppedMachines(_ context: JobContext) -> [Participant] {
    job.former.machines(context.members, where: .device, \.isRunning)
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    // The settings with which the service runs can't be seen, so only a restart by this program
    // proves that it has the new ones.
    if job.needsRestart, !context.restarted.contains(.device) { return false }
    return try context.silentDevices(on: context.members).isEmpty
  }

  func run(_ context: JobContext) throws(StepFailure) {
    if job.needsRestart {
      // corosync-qnetd refuses a node whose settings differ from those of another node, so all
      // daemons stop before the first one starts.
      try context.perform(ControlService(.device, .stop), on: context.members)
    } else {
      // A daemon that gets no vote may hold certificates that were replaced after its start.
      let silent = try context.silentDevices(on: context.members).map(\.node)
      try context.perform(
        ControlService(.device, .stop), on: context.members.filter { silent.contains($0.name) })
    }
    try context.perform(ControlService(.device, .start), on: context.members)
    context.restarted.insert(.device)
    try context.wait { () throws(StepFailure) in try context.silentDevices(on: context.members) }
  }

  var voterStoppedByUndo: JobUndoCheck.Voter? { .device }

  func undo(_ context: JobContext) throws(StepFailure) {
    try context.perform(ControlService(.device, .stop), on: context.members)
  }
}

extension DeviceHost {
  fileprivate func output(of task: DeviceTask) throws(StepFailure) -> [UInt8] {
    do {
      return try perform(task)
    } catch {
      throw StepFailure([error])
    }
  }
}

extension [ReachedMachine] {
  /// Stops and disables corosync-qdevice, and removes its certificates; returns the failures.
  package func removeDevice() -> [Objection] {
    [.stop, .disable].flatMap { ask(ControlService(.device, $0)).failures() }
      + ask(DeviceTask.remove).failures()
  }
}

extension PreparedJob {
  /// True if this is the setup of a quorum device that gets new certificates.
  package var makesCertificates: Bool { (job as? SetUpDeviceJob)?.makesCertificates == true }
}
