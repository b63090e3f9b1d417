import CorosyncConf

/// The way from a ``DoctorMachineAnswers`` to the report; it asks no machine.
///
/// First each machine is checked alone. The network is then judged between those that have no
/// problem of their own, so that a stopped corosync is not reported as a dead link, too.
struct DoctorReportBuilder {
  /// The seconds for which losses in the past are mentioned without being asked for.
  static let recentPast = 3600.0

  private typealias Finding = DoctorReport.Finding

  private let picture: DoctorMachineAnswers

  /// The diagnosis of each machine; nil for those without an answer.
  private let diagnoses: [MachineCheckResults?]
  private let network: NetworkDiagnosis
  private let renumbering: Cause?
  private let formerTransport: Cause?
  private let history: PastIncidentsReport
  private let showsHistory: Bool

  /// Diagnoses a cluster; `since` is the time from which on the user wants to know its history.
  init(_ picture: DoctorMachineAnswers, since: LocalDateTime? = nil) {
    self.picture = picture
    let inputs = picture.machines.indices.map(picture.checkInput)
    let diagnoses = inputs.map { $0.map { MachineCheckResults($0) } }
    self.diagnoses = diagnoses
    let answered = zip(picture.machines, inputs).compactMap { machine, input in
      input.map { (machine.label, $0) }
    }
    renumbering = MovedNetworkCheck.cause(answered)
    formerTransport = FormerTransportCheck.cause(answered)
    let incidents = picture.history.incidents
    let able = diagnoses.indices.filter { diagnoses[$0]?.isBlocked != true }
    network = NetworkDiagnosis(picture.network(of: able, incidents: incidents))
    let start =
      since
      ?? LocalDateTime(seconds: (picture.machines[0].diagnostics?.time ?? 0) - Self.recentPast)
    history = PastIncidentsReport(
      since: start, incidents: incidents.filter { $0.end >= start.seconds },
      gaps: picture.historyGaps)
    showsHistory = since != nil
  }

  /// Returns the report on the machine at a position of the picture, or on the whole cluster.
  func report(on position: Int? = nil, showsAll: Bool = false) -> DoctorReport {
    let all = Array(picture.machines.indices)
    // A machine that can't take part has to be repaired first.
    let isAlone = position == nil && !showsAll && diagnoses[0]?.isBlocked == true
    let shown = position.map { [$0] } ?? (isAlone ? [0] : all)
    let labels = Set(shown.map { picture.machines[$0].label })
    var findings = network.findings.filter { !$0.concerned.isDisjoint(with: labels) }
    if let formerTransport, findings.contains(where: { $0.cause.kind == .portFiltered }) {
      findings.removeAll { $0.cause.kind == .portFiltered }
      findings.append(Finding(node: nil, cause: formerTransport))
    }
    // Different settings of the interfaces explain lost frames, and have a command that helps.
    if diagnoses.contains(where: { $0?.causes.contains { $0.kind == .mtuDiffers } == true }) {
      findings.removeAll { $0.cause.kind == .bigFramesLost }
    }
    for index in shown {
      let node = index == 0 ? nil : picture.machines[index].label
      // A problem of the whole cluster is reported once.
      let known = Set(findings.map(\.cause.kind).filter(\.isShared))
      findings += (diagnoses[index]?.causes ?? absence(of: picture.machines[index]))
        .filter { !known.contains($0.kind) }.map { Finding(node: node, cause: $0) }
    }
    // A bad path also keeps ssh out, which is no problem of its own.
    let hit = Set(network.findings.flatMap(\.concerned))
    if findings.contains(where: { !$0.concerned.isEmpty }) {
      findings.removeAll { $0.cause.kind == .notAsked && $0.node.map(hit.contains) == true }
    }
    var plan = picture.repair?.plan
    if position == nil, let plan {
      findings =
        plan.findingsOfCluster.filter { own in
          plan.question != nil || !findings.contains { $0.cause.kind == own.cause.kind }
        } + findings
    }
    if plan?.machines.contains(where: \.startsCorosync) == true, position == nil {
      findings.removeAll(where: \.cause.kind.isLackOfQuorum)
    }
    // Until the file has the new addresses, all other advice would lead back to the old ones.
    if let renumbering, plan?.machines.isEmpty != false {
      findings = [Finding(node: nil, cause: renumbering)]
      plan = nil
    }
    if !showsHistory, let note = history.note { findings.append(Finding(node: nil, cause: note)) }
    var report = DoctorReport(
      findings, notAsked: picture.machines.compactMap(\.failure),
      soundSubjects: soundSubjects(on: position.map { [$0] } ?? all),
      machineCount: shown.count { diagnoses[$0] != nil }, history: showsHistory ? history : nil)
    if !report.causes.isEmpty, plan?.hasWork == true || plan?.question != nil { report.plan = plan }
    return report
  }

  /// Returns the subjects that were looked at on all these machines, and have no problem.
  private func soundSubjects(on positions: [Int]) -> [String] {
    let wanted = positions.filter { diagnoses[$0] != nil || picture.machines[$0].failure != nil }
    let watches = wanted.map { picture.machines[$0].diagnostics?.watch }
    var subjects = MachineCheckResults.checks.map { $0.subject }.filter { subject in
      wanted.allSatisfy { diagnoses[$0]?.sound.contains(subject) == true }
    }
    let paths = watches.flatMap { $0?.paths ?? [] }
    let isQuiet = network.findings.isEmpty && paths.allSatisfy(\.works)
    // Equal settings say nothing about the switches, which only an answered ping of that size does.
    let hasUnansweredPath = paths.contains { ($0.echo?.answered ?? 0) == 0 }
    if !isQuiet || hasUnansweredPath || paths.isEmpty {
      subjects.removeAll { $0 == MTUCheck.subject }
    }
    if isQuiet, !paths.isEmpty, !watches.contains(nil) { subjects.append("links") }
    return subjects
  }

  /// Returns what is known of a machine that has not answered.
  private func absence(of machine: DoctorMachineAnswers.Machine) -> [Cause] {
    let isSilent = machine.id.map(network.silentNodes.contains) ?? true
    if isSilent, !picture.isMember(machine) { return [silence(of: machine)] }
    guard let failure = machine.failure else { return [] }
    let offline = picture.machines.compactMap(\.diagnostics?.proxmox?.offlineNodes)
    let isWithOthers = picture.machines.allSatisfy { other in
      other.state?.cluster.map { $0.members.contains { $0 == machine.id } } ?? true
    }
    if isWithOthers, !offline.isEmpty, offline.allSatisfy({ $0.contains(machine.label) }) {
      // The keys with which root may log in are in /etc/pve, too.
      return [
        Cause(
          kind: .pmxcfsStopped,
          message: "its corosync is a member, but pmxcfs is not running there, so ssh can't log in",
          commands: ["systemctl start pve-cluster"])
      ]
    }
    return [Cause(kind: .notAsked, message: failure.failure, advice: failure.solution)]
  }

  /// Returns the cause for a machine that is no member, and whose corosync nobody hears.
  private func silence(of machine: DoctorMachineAnswers.Machine) -> Cause {
    guard machine.isThere || machine.addresses.isEmpty else {
      return Cause(
        kind: .machineAway,
        message:
          "no response from \(list(machine.addresses.map(\.description), "or")): "
          + "the machine is down or unreachable",
        advice: "check its console, power, NIC, cable and switch port")
    }
    let log = "read its log there: journalctl -b -u corosync"
    return Cause(
      kind: .machineAway,
      message: machine.failure?.failure
        ?? "no node receives packets from its corosync, which is stopped or firewalled",
      advice: machine.failure.map { "\($0.solution), or \(log)" }
        ?? log)
  }
}

extension MachineCheckResults {
  /// True if a problem of the machine keeps its corosync from running or joining.
  fileprivate var isBlocked: Bool { causes.contains(where: \.kind.isBlocking) }
}
