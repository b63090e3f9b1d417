import CorosyncConf

/// The faults for which a cure has to wait, because they would defeat it or make it do harm.
///
/// The user can end packet loss and free disk space at any time, so nothing waits forever.
struct CureOrder {
  enum Obstacle {
    case fullDisk, packetLoss

    /// A pmxcfs does not respond, or has left the cluster.
    case brokenPmxcfs
  }

  enum Work {
    case step(AdvisedStep.Work)

    /// A start or restart of pmxcfs on a machine; nil if the machine is unknown.
    case startOfPmxcfs(on: String?)
  }

  /// The labels of the machines with a full disk.
  private let fullDisks: Set<String>
  private let losesPackets: Bool
  private let hasBrokenPmxcfs: Bool

  /// The labels of the members that could not be asked for their retransmits.
  private let unmeasuredMembers: [String]

  /// The number of retransmitted messages, during one measurement, that is no accident.
  private static let manyRetransmits = 5

  init(_ diagnosis: Diagnosis) {
    let faults = diagnosis.faults.filter { !$0.cause.isNote }
    let machines = diagnosis.machines.filter { diagnosis.plan.exclusions[$0.label] == nil }
    // A machine that was read without diagnostics has no finding about its full disk.
    let unlisted = machines.filter { $0.diagnostics == nil && $0.state.hasFullDisk }
    let listed = faults.filter { $0.cause.kind == .diskFull }
    fullDisks = Set(listed.compactMap(\.node) + unlisted.map(\.label))

    // Retransmits are counted here, because they are listed as a fault only if the network has no
    // other.
    let retransmits = machines.compactMap(\.diagnostics?.watch?.retransmits).reduce(0, +)
    losesPackets =
      retransmits >= Self.manyRetransmits || faults.contains { $0.cause.has(.losesMessages) }

    let missingNodes = diagnosis.missing.compactMap(\.node)
    unmeasuredMembers = missingNodes.filter(diagnosis.survey.isMember).map(\.label)

    let absences = machines.compactMap(\.diagnostics?.proxmox?.absence)
    hasBrokenPmxcfs = absences.contains { [.dead, .waiting, .left].contains($0) }
  }

  /// The table: what each kind of work waits for.
  private static func obstacles(to work: Work) -> [Obstacle] {
    switch work {
    // A joining pmxcfs blocks all others until its large messages have arrived.
    case .startOfPmxcfs: [.packetLoss, .fullDisk]
    case .step(.repair): [.fullDisk]
    case .step(.move), .step(.edit), .step(.nodelist), .step(.setting), .step(.restart),
      .step(.device):
      [.fullDisk, .brokenPmxcfs]
    // Unfinished changes and lost quorum must not wait.
    case .step(.recovery), .step(.standalone): []
    }
  }

  /// Returns the first obstacle to some work that is present; nil if the work can be done now.
  func obstacle(to work: Work) -> Obstacle? {
    Self.obstacles(to: work).first { obstacle in
      switch (obstacle, work) {
      case (.fullDisk, .startOfPmxcfs(let label)): label.map(fullDisks.contains) ?? false
      case (.fullDisk, .step): !fullDisks.isEmpty
      case (.packetLoss, _): losesPackets
      case (.brokenPmxcfs, _): hasBrokenPmxcfs
      }
    }
  }

  func holdsBack(_ work: AdvisedStep.Work) -> Bool { obstacle(to: .step(work)) != nil }

  /// Returns a finding without its command to start pmxcfs, if that has to wait or may have to.
  func postponingHint(of finding: Diagnosis.Finding) -> Diagnosis.Finding {
    guard finding.cause.cure == .startOfPmxcfs, let advice = adviceToWait(for: finding) else {
      return finding
    }
    var finding = finding
    finding.cause.commands = []
    finding.cause.advice = advice
    return finding
  }

  private func adviceToWait(for finding: Diagnosis.Finding) -> String? {
    let harm = "can make /etc/pve hang on all nodes"
    switch obstacle(to: .startOfPmxcfs(on: finding.node)) {
    case .fullDisk: return "free disk space first, or pmxcfs won't start again"
    case .packetLoss:
      return "end the packet loss first; until then, a start or restart of pve-cluster \(harm)"
    case .brokenPmxcfs, nil: break
    }
    // No obstacle is known. But packet loss is a common reason for a hanging pmxcfs, and it shows
    // only on the nodes that retransmit, so the user has to check those that were not asked.
    let others = unmeasuredMembers.filter { $0 != finding.node }.map { escaped($0) }
    guard finding.cause.kind == .pmxcfsDead, !others.isEmpty else { return nil }
    return
      "check that corosync is not logging \"Retransmit List\" on \(list(others, "or")), because "
      + "a restart during packet loss \(harm); only then run on \(escaped(finding.node ?? "that node")): "
      + "\(ShellCommand(inOrder: finding.cause.commands))"
  }
}
