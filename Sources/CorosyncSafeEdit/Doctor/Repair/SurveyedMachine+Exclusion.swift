import CorosyncConf
import CorosyncStore
import SystemPackage

/// The reasons why a machine is not a node that may get the cluster's files.
///
/// Such a machine lacks them on purpose, and may run services of its own by now.
extension SurveyedMachine {
  /// Returns nil if the machine belongs to the cluster.
  func exclusion(from target: RepairTarget, _ key: KeyChoice?) -> Cause? {
    let file = target.file
    if let cause = separation(from: target) { return cause }
    guard let node = node(in: file) else { return absence(from: target, key) }
    let hasKey = key != nil && self.key(for: file)?.checksum == key?.checksum
    let hasOtherName = node.name != nil && !state.hasName(of: node)
    let hasClusterFiles = kinship != .blank || hasKey
    guard hasOtherName, !hasClusterFiles else { return nil }
    return Cause(
      kind: .nodeUnknown,
      message: "the machine at its address has neither the cluster's files nor its host name",
      advice: "if \"\(escaped(state.hostName))\" is this node, correct its host name")
  }

  /// Returns the cause if the machine has left the cluster; `target` is nil if none was chosen.
  func separation(from target: RepairTarget?) -> Cause? {
    let evidence: String
    switch kinship {
    case .own, .blank: return nil
    case .clone: return causeOfClone(besides: target)
    case .separated where isOfProxmox:
      evidence = "it is not in a cluster (/etc/pve has no corosync.conf)"
    case .separated: evidence = "it is not in a cluster (corosync.conf was renamed to *.removed)"
    case .foreign where configurations.first?.nodes.count == 1:
      evidence = "it is configured as a cluster of its own"
    case .foreign: evidence = "it belongs to another cluster"
    }
    guard let target, let node = node(in: target.file) else {
      return causeOfUnlistedMachine(clusterFile: target?.file, evidence: evidence)
    }
    return causeOfListedNode(node, in: target, evidence: evidence)
  }

  private var isOfProxmox: Bool { facts.proxmox != nil }

  private func causeOfClone(besides target: RepairTarget?) -> Cause {
    var message = "it has the host name or address of another node, and is left alone"
    if let target, let node = claimedMember(of: target) {
      message +=
        ": another machine is the member \(escaped(node.label)), so this one seems to be a clone"
    }
    return Cause(
      kind: .nodeUnknown, message: message,
      advice: "if it is a node, restore its own host name and address")
  }

  /// Returns the node that the machine takes itself for, if that is in the working partition.
  private func claimedMember(of target: RepairTarget) -> Node? {
    guard let working = target.working, let node = node(in: target.file) else { return nil }
    guard let id = node.id?.value, working.ids.contains(id) else { return nil }
    return node
  }

  /// Returns the cause for a machine that has left the cluster and its nodelist.
  ///
  /// `file` is nil if no cluster is known. Only then is the cause a fault, and not just a note.
  private func causeOfUnlistedMachine(clusterFile file: Configuration?, evidence: String) -> Cause {
    let join = PvecmCommand.add(through: nil, links: file?.links ?? [], addresses: [:])
    let joining =
      if isOfProxmox, file == nil {
        "the machine must have no guests, and the cluster must not list its name (for a former "
          + "member, doctor on another node says how to remove it); then run there: \(join)"
      } else if isOfProxmox {
        "the machine must have no guests; then run there: \(join)"
      } else {
        "run on one of its nodes: corosync-edit node add NAME --addr ADDRESS"
      }
    return Cause(
      kind: .nodeSeparated, message: evidence, advice: "to join a cluster, \(joining)",
      isNote: file != nil)
  }

  /// Returns the cause for a machine that has left the cluster, but not its nodelist.
  private func causeOfListedNode(_ node: Node, in target: RepairTarget, evidence: String)
    -> Cause
  {
    let command = commandToRemove(node, from: target)
    let removal = target.cureOnMember { .removeNode(with: command, on: $0) }
    var cause = Cause(
      kind: .nodeSeparated, message: "\(evidence), but is still in the nodelist", cure: removal)
    if kinship == .separated {
      if isOfProxmox {
        cause.details = ["it can come back with \"pvecm add\" only after its removal"]
      } else if state.hasCorosync, let name = node.nameOrID {
        cause.cure = target.cureOnMember { .replaceNode(name, orRemoveWith: command, on: $0) }
      }
      return cause
    }
    // The machine has the file of another cluster, so it may come back instead of being removed.
    let advice =
      isOfProxmox ? adviceToRestoreLocalCopy(of: target.file) : adviceToReturn(to: target.file)
    if let advice {
      cause.advice = advice
      cause.cure = .byHandOr(removal)
    }
    return cause
  }

  /// Returns the command that takes a node out of the nodelist, and keeps the members quorate.
  private func commandToRemove(_ node: Node, from target: RepairTarget) -> ShellCommand {
    let name = node.nameOrID ?? node.label
    let usual: ShellCommand = "corosync-edit node remove \(name)"
    guard let state = target.working?.machines.first?.clusterState else { return usual }
    let file = target.file
    let removal =
      LostNodeRemoval(of: [node], from: file, in: state)
      ?? LostNodeRemoval(ofOfflineNodesIn: state, from: file)
    guard let removal else { return usual }
    return isOfProxmox && removal.suitsPvecm ? PvecmCommand.delnode(name) : removal.command
  }

  /// Returns the way back for a stopped Proxmox VE host on which only the local copy is foreign.
  private func adviceToRestoreLocalCopy(of file: Configuration) -> String? {
    guard !state.isRunning, sharedFile?.isOfSameCluster(as: file) == true else { return nil }
    let copy: ShellCommand = "cp --backup=numbered \(Pmxcfs().sharedFile.string) \(state.path)"
    return "to bring it back, \(place.advice(toRun: copy))"
  }

  /// Returns the way to make a machine that runs a cluster of its own a node of a file again.
  private func adviceToReturn(to file: Configuration) -> String {
    let advice =
      "to bring it back, stop corosync there, and move its corosync.conf away"
      + ManualStop.otherCluster.cost(on: state)
    let hasClusterName = state.cluster?.name == file.totem.clusterName?.value
    let mayRunServices = hasClusterName || !activeResources.isEmpty
    guard reportsQuorum, mayRunServices else { return advice }
    return
      "to keep what runs there, add the other nodes to its cluster with \"node add\"; \(advice)"
  }

  /// Returns the reason why a file has no node for the machine; nil if its own file has none either,
  /// which the checks of the machine explain.
  private func absence(from target: RepairTarget, _ key: KeyChoice?) -> Cause? {
    guard let own = configurations.first else {
      return Cause(
        kind: .nodeUnknown, message: "no node of the cluster has its host name or addresses",
        advice: "if it is a node, restore its host name and address")
    }
    guard let node = node(in: own) else { return nil }
    let isFileOfMembers = target.working?.machines.allSatisfy { $0.state.bytes == state.bytes }
    if own.version > target.file.version || isFileOfMembers == true {
      return Cause(
        kind: .nodeUnknown,
        message: "it is a node only in an edit that the members have not loaded",
        advice: "correct or apply that edit on \(target.working?.names ?? "a member")",
        isOfUnloadedNode: true)
    }
    let name = escaped(node.nameOrID ?? node.label)
    let message = "node \"\(name)\" is no longer in the nodelist, and is left alone"
    if let advice = adviceBeforeAddition {
      return Cause(kind: .nodeRemoved, message: message, advice: advice, isNote: true)
    }
    let former = Cure.FormerNode(node, returningTo: target.file)
    let wrongKey = pathOfWrongKey(for: target.file, key)
    return Cause(
      kind: .nodeRemoved, message: message,
      cure: target.cureOnMember { .addNodeAgain(former, wrongKey: wrongKey, on: $0) }, isNote: true)
  }

  /// Returns nil unless the machine has another key file than the chosen one.
  private func pathOfWrongKey(for file: Configuration, _ chosen: KeyChoice?) -> String? {
    guard let chosen, let own = key(for: file)?.checksum, own != chosen.checksum else { return nil }
    return file.keyPath
  }
}

extension RepairTarget {
  /// Returns a change of the nodelist, which is postponed while no partition could make it.
  fileprivate func cureOnMember(_ cure: (CommandPlace) -> Cure) -> Cure {
    guard let member = working?.machines.first else { return .postponed }
    return cure(member.place)
  }
}
