import CorosyncConf
import CorosyncStore
import SystemPackage

/// Refuses a new change on Proxmox VE if the pmxcfs of a member hangs, or has left the cluster.
///
/// That member would not get the file, and the write could hang. Only work that has not begun is
/// checked: a rollback, a recovery or a repair must go on whatever pmxcfs does.
struct PmxcfsMemberCheck: ReadsLocalNode {
  let localNode: LocalNode

  /// Nil if the other members can't be asked.
  let reach: NodeReach?
  let forced: Set<CheckName>

  /// The name with which `--force` overrides the check.
  private static let name = CheckName.members.rawValue

  /// Throws the objections to a change after which these nodes remain; returns warnings.
  func run(keeping staying: Set<NodeID>) throws(SafeEditError) -> [String] {
    guard store.backend.distributes, let machine = localNode.setup.machine,
      let state = try clusterState()
    else { return [] }
    let local = state.localNode
    let members = try liveConfiguration()
      .nodes(in: state.joinedIDs.intersection(staying).union([local]))
    let found = machine.pmxcfs(ofMembers: members, from: local, by: reach)
    // The messages name one node whose pmxcfs works: this one if possible.
    var working = members.filter { found.fault(of: $0) == nil }
    working.prefer { $0.id?.value == local }

    let objections = members.compactMap { member in
      found.fault(of: member).map { fault in
        Self.objection(
          to: fault, on: member, worksHere: found.faults[local] == nil, working: working.first)
      }
    }
    guard objections.allSatisfy(forced.overrides) else {
      throw .objected(objections)
    }
    var warnings = objections.map(\.description)
    if let failure = found.failure {
      warnings.append("could not check if each pmxcfs is in the cluster: \(failure)")
    }
    return warnings
  }

  /// Returns the objection to the fault of one member.
  ///
  /// `worksHere` is true if this node's pmxcfs works; only then can the user force the change here.
  /// `working` is a node whose pmxcfs works; nil if there is none.
  private static func objection(
    to fault: PmxcfsOfMembers.Fault, on member: Node, worksHere: Bool, working: Node?
  ) -> Objection {
    // Only `doctor` knows if a restart of pmxcfs is safe: see `CureOrder`.
    var advice = Referral.cause.text
    var referral: Referral.Target? = .diagnosis
    let message: String
    switch fault {
    case .dead: message = PmxcfsState.Absence.dead.message
    case .left: message = PmxcfsState.Absence.left.message
    case .machineHangs(let node):
      message = node.failure
      advice = node.solution
      referral = nil
    }
    if !worksHere, let working { advice = "\(wayOut(on: working)); \(advice)" }
    var objection = Objection(
      node: member.label, id: name, message: message, advice: advice, isForcible: worksHere)
    objection.referral = referral
    if worksHere, let working {
      objection.risk =
        "pmxcfs works on \(escaped(working.label)), but \(escaped(member.label)) may not get the "
        + "change, which then can't be verified"
    }
    return objection
  }

  private static func wayOut(on node: Node) -> String {
    "if the change can't wait, make it with --force \(name) on a node whose pmxcfs works, such as "
      + escaped(node.label)
  }
}

extension PmxcfsOfMembers {
  fileprivate func fault(of node: Node) -> Fault? { node.id.flatMap { faults[$0.value] } }
}

extension EditContext {
  var pmxcfsMemberCheck: PmxcfsMemberCheck {
    PmxcfsMemberCheck(
      localNode: localNode, reach: options.reach, forced: perChange.checks.forcedByCaller)
  }
}

extension SafeEditor {
  /// Throws if the pmxcfs of a member hangs or has left the cluster, which would defeat pvecm too.
  package func requireWorkingPmxcfs() throws(SafeEditError) {
    _ = try context.pmxcfsMemberCheck.run(keeping: liveConfiguration().nodeIDs)
  }
}

extension PmxcfsMemberCheck {
  /// Returns where a change can be made while this node's `/etc/pve` hangs; nil if that is unknown.
  ///
  /// This asks only corosync, because the host keys of the other nodes are in `/etc/pve`.
  static func adviceWhilePmxcfsHangs(on machine: any MachineEnvironment) -> String? {
    let report = machine.report()
    guard let file = report.configuration, let own = report.cluster?.node,
      let groups = try? machine.pmxcfsGroups()
    else { return nil }
    let others = groups.synchronized.subtracting([NodeID(rawValue: own)])
    return file.nodes(in: others).first.map(wayOut)
  }
}
