import CorosyncConf
import CorosyncStore
import Glibc

/// The search for the reasons why a machine's corosync does not start or a node does not join.
///
/// It changes nothing, and works on any node, even if corosync does not run there.
public struct Doctor: Sendable {
  /// The reason why no machine can be examined.
  public enum Failure: Error, Hashable, CustomStringConvertible {
    /// The program does not run as root.
    case notRoot
    /// The file at this path is too large for a configuration.
    case fileTooLarge(String)
    /// This text is neither a name, a nodeid nor an address.
    case invalidNode(String)

    /// The failure as one clause.
    public var description: String {
      switch self {
      case .notRoot: "only root may look at keys, logs and ports"
      case .fileTooLarge(let path):
        "\"\(escaped(path))\" has \(FileSizeLimit.excess), which is too much for a configuration"
      case .invalidNode(let name): "\"\(escaped(name))\" is not a valid name or address of a node"
      }
    }
  }

  private let reach: NodeReach?

  /// Creates a doctor.
  ///
  /// - Parameter reach: The way to reach other machines; nil to ask them only if a node is named.
  public init(reach: NodeReach? = NodeReach()) { self.reach = reach }

  /// A machine with its answer.
  private struct ExaminedMachine {
    let label: String

    /// The node in the file; nil if the machine is not in it.
    let node: Node?
    let answer: Result<MachineCheckInput.Other, UnreachableNode>

    var other: MachineCheckInput.Other? { try? answer.get() }
  }

  /// Looks for the problems of a node, or of the whole cluster.
  ///
  /// - Parameter name: The node's name, nodeid or ssh target. Nil examines this machine, and the
  ///   other nodes too if this machine is a member.
  /// - Returns: The problems, and the machines that could not be asked.
  /// - Throws: ``Failure`` if no machine can be examined.
  public func examine(_ name: String? = nil) throws(Failure) -> DoctorReport {
    guard geteuid() == 0 else { throw .notRoot }
    let path = Daemon.file()
    if let bytes = try? FileContent.readInTime(path), FileSizeLimit.isExceeded(by: bytes) {
      throw .fileTooLarge(path)
    }
    if let name, SSHTarget(name) == nil { throw .invalidNode(name) }
    return report(on: name, by: reach ?? name.map { _ in NodeReach() })
  }

  private func report(on name: String?, by reach: NodeReach?) -> DoctorReport {
    // The other machines answer while this one is checked.
    let file = (try? FileContent.read(Daemon.find()?.configurationFile ?? Daemon.defaultFile))
      .map { Configuration(Document($0)) }
    let nodes = file?.nodes ?? []
    let own = file.flatMap { RuleOptions.Machine.here.node(in: $0) }
    var wanted = nodes.filter { $0 !== own }.map { ($0.label, Optional($0)) }
    let isNamed = { (node: Node) in
      node.name?.value == name || node.id.map { "\($0.value)" } == name
    }
    let isHere = name == nil || own.map(isNamed) ?? (name == hostName())
    if let name, !isHere, !nodes.contains(where: isNamed) { wanted.append((name, nil)) }
    let pending = reach.map { Self.ask(wanted, by: $0) } ?? []
    let here = MachineState.here()
    let machines = zip(wanted, pending).map { wanted, pending in
      ExaminedMachine(
        label: wanted.0, node: wanted.1,
        answer: pending.flatMap { $0.answer() }.map {
          MachineCheckInput.Other(label: wanted.0, report: $0.report, state: $0, asked: $1)
        })
    }.filter { examined in
      // If this machine has another name in the file, it was also asked over ssh; that answer is
      // dropped.
      own != nil || examined.other?.report.hostName != here.report.hostName
    }
    let answers = Answers(here: here, label: own?.label ?? here.report.hostName, machines: machines)
    if let name, !isHere {
      return answers.report(
        on: machines.last { examined in
          examined.node.map(isNamed) ?? (examined.label == name)
        })
    }
    return answers.report(withOthers: name == nil)
  }

  /// Asks machines for their state, without waiting for the results.
  private static func ask(
    _ wanted: [(String, Node?)], by reach: NodeReach
  ) -> [Result<MachineStateFetcher.Pending, UnreachableNode>] {
    stride(from: 0, to: wanted.count, by: NodeReach.atOnce).flatMap { start in
      wanted.dropFirst(start).prefix(NodeReach.atOnce).map { label, node in
        MachineStateFetcher(
          node.map(reach.destination)
            ?? reach.destination(label: label, id: nil, name: label, addresses: []))
      }.map { $0.ask() }
    }
  }

  /// The answers of all machines, which produce the reports.
  private struct Answers {
    let here: MachineState
    let label: String
    let machines: [ExaminedMachine]

    private var missing: [UnreachableNode] {
      machines.compactMap { if case .failure(let failure) = $0.answer { failure } else { nil } }
    }

    /// Returns the problems of this machine, and those of the others if this one is a member.
    func report(withOthers: Bool) -> DoctorReport {
      let examination = MachineCheckInput(
        here.report, state: here, others: machines.compactMap(\.other), isHere: true)
      var own = Diagnosis(examination)
      if let cause = isolation { own.add(cause) }
      var report = DoctorReport()
      report.add(own, of: nil)
      guard withOthers,
        !own.causes.contains(where: { $0.kind.isBlocking && !$0.kind.isOfLink })
      else {
        report.notAsked = missing
        return report
      }
      for examined in machines { report.add(diagnosis(of: examined), of: examined.label) }
      report.dropExplainedLinks(seenFrom: label)
      report.notAsked = missing.filter { node in !report.causes.contains { $0.node == node.label }
      }
      return report
    }

    /// Returns the problems of another machine.
    func report(on examined: ExaminedMachine?) -> DoctorReport {
      var report = DoctorReport()
      guard let examined else { return report }
      report.add(diagnosis(of: examined), of: examined.label)
      report.notAsked = missing.filter { $0.label != examined.label }
      if report.causes.isEmpty, case .failure(let failure) = examined.answer {
        report.notAsked.append(failure)
      }
      return report
    }

    private func diagnosis(of examined: ExaminedMachine) -> Diagnosis {
      switch examined.answer {
      case .success(let machine):
        let others = machines.filter { $0.label != examined.label }.compactMap(\.other)
        let own = MachineCheckInput.Other(
          label: label, report: here.report, state: here, asked: nil)
        return Diagnosis(
          MachineCheckInput(
            machine.report, state: machine.state, asked: machine.asked, others: [own] + others,
            isHere: false))
      case .failure(let failure):
        return Diagnosis(isAway(examined) ? [absence(of: examined, failure)] : [])
      }
    }

    /// True if the node is not a member, as far as the answers show.
    private func isAway(_ examined: ExaminedMachine) -> Bool {
      guard let id = examined.node?.id?.value.rawValue else { return true }
      let members =
        machines.compactMap(\.other?.report.cluster) + [here.report.cluster].compactMap(\.self)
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
      guard here.report.cluster?.members.count == 1, machines.count > 1,
        machines.allSatisfy({ $0.other == nil }), here.answering.isEmpty
      else { return nil }
      let names = list(machines.map { escaped($0.label) }, "nor")
      return Cause(
        kind: .networkCut, message: "no other node answers, neither \(names)",
        advice: "check the switch, the VLAN and \"ip route\": the interfaces here work")
    }
  }
}
