import CorosyncConf
import FoundationEssentials

/// What a ``JoinClusterJob`` does so that the new node gets the vote of the members' quorum device.
struct DeviceOfNewcomer: Codable {
  /// The name of the cluster in the certificates; nil if the connection is not encrypted.
  let cluster: String?

  /// True if the members have the vote, so that the new node must get it too.
  let awaitsVote: Bool
  let startsAtBoot: Bool

  /// The steps before corosync starts on the new node.
  var preparation: [any JobStep] { cluster.map { [CopyCertificates(cluster: $0)] } ?? [] }

  var start: any JobStep { StartDeviceOnNewcomer(awaitsVote: awaitsVote) }

  var finalSteps: [any JobStep] {
    cluster == nil ? [] : [RemoveOldCertificates(machines: \.outsiders)]
  }
}

extension DeviceOfNewcomer {
  private static let risk = "without the vote, the new node can lose quorum when another one fails"

  /// Checks the new machine, whose state must include the services of the stack.
  ///
  /// Returns nil if the members run no device that it could share, or if it lacks the package and
  /// the user has accepted that.
  static func plan(
    for newcomer: ParticipantState, joining file: Configuration, startsAtBoot: Bool,
    _ shown: inout ShownPlan, _ context: JobContext
  ) throws(StepFailure) -> DeviceOfNewcomer? {
    guard let net = file.quorum.netDevice?.net, let host = net.host?.value else { return nil }
    let members = try context.states(of: context.members, services: [.device])
    guard members.contains(where: { $0.state[.device].isRunning }) else { return nil }
    let cluster = net.usesTLS ? file.totem.clusterName?.value ?? "" : nil
    let hasVote = members.contains { $0.state.cluster?.state.hasDeviceVote == true }
    if let cluster, try context.holderOfCertificates(for: cluster) == nil {
      guard hasVote else { return nil }
      let objection = Objection(
        forcedBy: DevicePreflight.CheckID.certificates,
        "no member has valid certificates for the quorum device, which the new node needs",
        advice: "create new ones first: \(here: "corosync-edit qdevice setup \(host)")")
      try context.refuse([objection.risking(risk)])
      shown.warn([objection.headline])
      return nil
    }
    let objection = try objection(to: newcomer, reaching: host, net.portInEffect, hasVote, context)
    if let objection {
      try context.refuse([objection])
      shown.warn([objection.headline])
    }
    guard newcomer.state[.device].isInstalled else { return nil }
    let name = escaped(newcomer.machine.name)
    if cluster != nil { shown.changes.append("\(name): install the certificates of the device") }
    if startsAtBoot { shown.changes.append("\(name): enable corosync-qdevice at boot") }
    return DeviceOfNewcomer(
      cluster: cluster, awaitsVote: hasVote && objection == nil, startsAtBoot: startsAtBoot)
  }

  /// Returns the reason why the new machine would not get the vote; nil if none is known.
  private static func objection(
    to newcomer: ParticipantState, reaching host: String, _ port: UInt16, _ membersHaveVote: Bool,
    _ context: JobContext
  ) throws(StepFailure) -> Objection? {
    let (machine, state) = newcomer
    guard state[.device].isInstalled else {
      return Objection(
        forcedBy: DevicePreflight.CheckID.package,
        "corosync-qdevice is not installed, so the device can't vote there",
        advice: "install that package first"
      ).risking(risk).on(machine.name)
    }
    guard membersHaveVote else { return nil }
    let findings = try context.outputs(
      of: DeviceTask.checkNode(server: host, port: port), on: [machine])
    guard findings.contains(where: { $0.contains("closed".utf8) }) else { return nil }
    return Objection(
      forcedBy: DevicePreflight.CheckID.hostUnreachable,
      "it can't reach corosync-qnetd at \(redacted(host)), TCP port \(port)",
      advice: "open that port in the firewalls"
    ).risking(risk).on(machine.name)
  }
}

extension JobContext {
  /// Returns a member with valid certificates, preferably one that has the vote; nil for none.
  fileprivate func holderOfCertificates(for cluster: String) throws(StepFailure)
    -> Participant?
  {
    let chains = try outputs(of: DeviceTask.readCertificates(cluster: cluster), on: members)
    let holders = zip(members, chains).compactMap { machine, chain in chain.isEmpty ? nil : machine
    }
    let silent = try silentDevices(on: holders).map(\.node)
    return holders.first { !silent.contains($0.name) } ?? holders.first
  }
}

/// The step that gives the new machine the certificates of a member; its own are kept.
private struct CopyCertificates: JobStep {
  let cluster: String
  let title = "copy the certificates of the quorum device"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let read = DeviceTask.readCertificates(cluster: cluster)
    let ofMembers = try context.outputs(of: read, on: context.members)
    return try context.outputs(of: read, on: context.outsiders)
      .allSatisfy { !$0.isEmpty && ofMembers.contains($0) }
  }

  func run(_ context: JobContext) throws(StepFailure) {
    guard let holder = try context.holderOfCertificates(for: cluster) else {
      throw StepFailure("no member has valid certificates for the quorum device")
    }
    func read(_ task: DeviceTask) throws(StepFailure) -> Data {
      Data(try context.outputs(of: task, on: [holder]).joined())
    }
    let (authority, pair) = (try read(.readTrustedAuthority), try read(.readPair))
    try context.perform(DeviceTask.begin(authority: authority), on: context.outsiders)
    try context.perform(DeviceTask.takePair(pair), on: context.outsiders)
  }

  func undo(_ context: JobContext) throws(StepFailure) {
    try context.perform(DeviceTask.restore, on: context.outsiders)
  }
}

private struct StartDeviceOnNewcomer: JobStep {
  let awaitsVote: Bool

  var title: String { "start corosync-qdevice\(awaitsVote ? ", and wait until it votes" : "")" }

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    SystemService.device.effects(.start, on: context.outsiders.namesByNodeID)
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    if awaitsVote { return try context.silentDevices(on: context.outsiders).isEmpty }
    return try context.states(of: context.outsiders, services: [.device])
      .allSatisfy { $0.state[.device].isRunning }
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.perform(ControlService(.device, .start), on: context.outsiders)
    guard awaitsVote else { return }
    try context.wait { () throws(StepFailure) in try context.silentDevices(on: context.outsiders) }
  }

  func undo(_ context: JobContext) throws(StepFailure) {
    try context.perform(ControlService(.device, .stop), on: context.outsiders)
  }
}
