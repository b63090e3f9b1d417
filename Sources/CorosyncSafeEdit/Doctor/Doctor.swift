import CorosyncConf
import CorosyncStore

/// The search for the reasons why a machine's corosync does not start or a node does not join.
package struct Doctor: Sendable {
  /// The way to reach other machines; nil to check only this one.
  private let reach: NodeReach?

  /// Returns the solution for a message of corosync; nil if the message is unknown.
  private let advice: @Sendable (_ message: String) -> String?

  package init(reach: NodeReach?, advice: @escaping @Sendable (_ message: String) -> String?) {
    (self.reach, self.advice) = (reach, advice)
  }

  /// A machine with its answer.
  private struct ExaminedMachine {
    let label: String

    /// The node in the file; nil if the machine is not in it.
    let node: Node?
    let answer: Result<Examination.Other, UnreachableNode>

    var other: Examination.Other? { try? answer.get() }
  }

  /// Checks a node, given by its name, nodeid or ssh target; nil checks this machine.
  ///
  /// If this machine is a member, nil checks the other nodes too.
  package func look(at name: String?) -> DoctorReport {
    // The other machines answer while this one is checked.
    let file = (try? FileContent.read(Daemon.find()?.configurationFile ?? Daemon.defaultFile))
      .map { Configuration(Document($0)) }
    let nodes = file?.nodes ?? []
    let own = MachineReport.node(ofThisMachineIn: file)
    var wanted = nodes.filter { $0 !== own }.map { ($0.label, Optional($0)) }
    let isNamed = { (node: Node) in
      node.name?.value == name || node.id.map { "\($0.value)" } == name
    }
    let isHere = name == nil || own.map(isNamed) ?? (name == hostName())
    if let name, !isHere, !nodes.contains(where: isNamed) { wanted.append((name, nil)) }
    let pending = reach.map { Self.ask(wanted, by: $0) } ?? []
    let here = MachineHealth.here()
    let machines = zip(wanted, pending).map { wanted, pending in
      ExaminedMachine(
        label: wanted.0, node: wanted.1,
        answer: pending.flatMap { $0.answer() }.map {
          Examination.Other(label: wanted.0, report: $0.machine, health: $0, asked: $1)
        })
    }.filter { examined in
      // If this machine has another name in the file, it was also asked over ssh; that answer is
      // dropped.
      own != nil || examined.other?.report.hostName != here.machine.hostName
    }
    let round = Round(here: here, label: own?.label ?? here.machine.hostName, machines, advice)
    if let name, !isHere {
      return round.report(
        on: machines.last { examined in
          examined.node.map(isNamed) ?? (examined.label == name)
        })
    }
    return round.report(withOthers: name == nil)
  }

  /// Asks machines for their health, without waiting for the results.
  private static func ask(
    _ wanted: [(String, Node?)], by reach: NodeReach
  ) -> [Result<MachineQuestion.Pending, UnreachableNode>] {
    stride(from: 0, to: wanted.count, by: NodeReach.atOnce).flatMap { start in
      wanted.dropFirst(start).prefix(NodeReach.atOnce).map { label, node in
        MachineQuestion(node.map(reach.destination) ?? reach.destination(of: label))
      }.map { $0.ask() }
    }
  }

  /// The answers of all machines, which produce the reports.
  private struct Round {
    let here: MachineHealth
    let label: String
    let machines: [ExaminedMachine]
    let advice: @Sendable (_ message: String) -> String?

    init(
      here: MachineHealth, label: String, _ machines: [ExaminedMachine],
      _ advice: @escaping @Sendable (_ message: String) -> String?
    ) {
      (self.here, self.label, self.machines, self.advice) = (here, label, machines, advice)
    }

    private var missing: [UnreachableNode] {
      machines.compactMap { if case .failure(let failure) = $0.answer { failure } else { nil } }
    }

    /// Returns the problems of this machine, and those of the others if this one is a member.
    func report(withOthers: Bool) -> DoctorReport {
      let examination = Examination(
        here.machine, health: here, others: machines.compactMap(\.other), isHere: true,
        advice: advice)
      var own = Diagnosis(examination)
      if let cause = isolation { own.add(cause) }
      var report = DoctorReport(own, of: nil)
      guard withOthers,
        !own.causes.contains(where: { $0.kind.isBlocking && !$0.kind.isOfLink })
      else {
        report.missing = missing
        return report
      }
      for examined in machines { report.add(diagnosis(of: examined), of: examined.label) }
      report.dropExplainedLinks(seenFrom: label)
      report.missing = missing.filter { node in !report.findings.contains { $0.node == node.label }
      }
      return report
    }

    /// Returns the problems of another machine.
    func report(on examined: ExaminedMachine?) -> DoctorReport {
      var report = DoctorReport()
      guard let examined else { return report }
      report.add(diagnosis(of: examined), of: examined.label)
      report.missing = missing.filter { $0.label != examined.label }
      if report.findings.isEmpty, case .failure(let failure) = examined.answer {
        report.missing.append(failure)
      }
      return report
    }

    private func diagnosis(of examined: ExaminedMachine) -> Diagnosis {
      switch examined.answer {
      case .success(let machine):
        let others = machines.filter { $0.label != examined.label }.compactMap(\.other)
        let own = Examination.Other(
          label: label, report: here.machine, health: here, asked: nil)
        return Diagnosis(
          Examination(
            machine.report, health: machine.health, asked: machine.asked, others: [own] + others,
            isHere: false, advice: advice))
      case .failure(let failure):
        return Diagnosis(isAway(examined) ? [absence(of: examined, failure)] : [])
      }
    }

    /// True if the node is not a member, as far as the answers show.
    private func isAway(_ examined: ExaminedMachine) -> Bool {
      guard let id = examined.node?.id?.value.rawValue else { return true }
      let members =
        machines.compactMap(\.other?.report.cluster) + [here.machine.cluster].compactMap(\.self)
      return !members.contains { $0.members.contains(id) }
    }

    /// Returns the reason why a machine does not answer.
    private func absence(of examined: ExaminedMachine, _ failure: UnreachableNode) -> Cause {
      let addresses = addresses(of: examined)
      let isThere = !Reachability.answering(addresses, within: .seconds(1)).isEmpty
      if isThere || addresses.isEmpty {
        return Cause(
          kind: .machineAway, message: "it can't be asked: \(escaped(failure.reason))",
          advice: "\(failure.solution), or read its log there: journalctl -b -u corosync")
      }
      return Cause(
        kind: .machineAway,
        message:
          "nothing answers at \(list(addresses.map(\.description), "or")): the machine is off, "
          + "or cut off",
        advice: "look at its console, its power and its cables")
    }

    private func addresses(of examined: ExaminedMachine) -> [IPAddress] {
      let texts = examined.node?.addresses.values.map(\.value) ?? []
      return texts.compactMap { text in
        IPAddress(text) ?? here.names?[text]?.first.flatMap { IPAddress($0) }
      }
    }

    /// The problem that this machine works but reaches no other node; nil if it reaches one or is
    /// alone.
    private var isolation: Cause? {
      guard here.machine.cluster?.members.count == 1, machines.count > 1,
        machines.allSatisfy({ $0.other == nil }), here.answering.isEmpty
      else { return nil }
      let names = list(machines.map { escaped($0.label) }, "nor")
      return Cause(
        kind: .networkCut, message: "no other node answers, neither \(names)",
        advice: "check the switch, the VLAN and \"ip route\": the interfaces here work")
    }
  }
}

extension MachineReport {
  /// Returns the node of this machine in a file; nil if it has none.
  fileprivate static func node(ofThisMachineIn file: Configuration?) -> Node? {
    #if Runtime
    let resolver: Resolver? = SystemResolver().resolver
    #else
    let resolver: Resolver? = nil
    #endif
    let machine = RuleOptions.Machine(
      hostName: CorosyncStore.hostName(), addresses: NetworkInterfaces.addresses(),
      resolver: resolver, keyFile: { _ in nil })
    return file.flatMap { machine.node(in: $0) }
  }
}

extension NodeReach {
  /// Returns the ssh target of a machine that is not in the file.
  fileprivate func destination(of name: String) -> NodeDestination {
    destination(label: name, id: nil, name: name, addresses: [])
  }
}

/// The problems of one or more machines, with the subjects of the checks.
package struct DoctorReport: Sendable {
  package struct Finding: Sendable {
    /// The node with the problem; nil for this machine.
    package let node: String?
    package let cause: Cause
  }

  /// The problems, the most important first; empty if there are none.
  package private(set) var findings: [Finding] = []

  /// The subjects of the checks that found no problem on any machine.
  package private(set) var sound: [String] = []

  /// The number of machines that were checked, without those that did not answer.
  package private(set) var machineCount = 0

  /// The machines that could not be asked, except those with a problem in ``findings``.
  package fileprivate(set) var missing: [UnreachableNode] = []

  fileprivate init() {}

  fileprivate init(_ diagnosis: Diagnosis, of node: String?) { add(diagnosis, of: node) }

  fileprivate mutating func add(_ diagnosis: Diagnosis, of node: String?) {
    let known = Set(findings.map(\.cause.message))
    let isFirst = machineCount == 0 && findings.isEmpty
    // A problem between two machines, or of the whole cluster, is reported once.
    findings += diagnosis.causes.filter { cause in
      !(cause.kind.isShared
        && (known.contains(cause.message) || findings.contains { $0.cause.kind == cause.kind }))
    }.map { Finding(node: node, cause: $0) }
    findings = findings.enumerated().sorted {
      ($0.element.cause.kind.rank, $0.offset) < ($1.element.cause.kind.rank, $1.offset)
    }.map(\.element)
    let wrong = diagnosis.wrong
    sound = isFirst ? diagnosis.sound : (sound + diagnosis.sound.filter { !sound.contains($0) })
    faulty.formUnion(wrong)
    sound.removeAll { faulty.contains($0) }
    if !diagnosis.sound.isEmpty { machineCount += 1 }
  }

  /// Removes the findings about links that are explained by a problem at one of their ends.
  ///
  /// `label` is the name of this machine.
  fileprivate mutating func dropExplainedLinks(seenFrom label: String) {
    let blocked = Set(
      findings.filter { $0.cause.kind.isBlocking && !$0.cause.kind.isOfLink }
        .map { $0.node ?? label })
    findings.removeAll { finding in
      finding.cause.kind.isOfLink
        && [finding.node ?? label, finding.cause.peer].contains { end in
          end.map(blocked.contains) ?? false
        }
    }
  }

  private var faulty: Set<String> = []
}
