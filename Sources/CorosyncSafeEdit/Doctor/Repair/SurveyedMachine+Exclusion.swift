import CorosyncConf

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
    guard kinship == .blank, !hasKey, node.name != nil, !state.hasName(of: node) else { return nil }
    return Cause(
      kind: .nodeUnknown,
      message: "the machine at its address has neither the cluster's files nor its host name",
      advice: "if \"\(escaped(state.hostName))\" is this node, correct its host name")
  }

  /// Returns the cause if the machine has left the cluster; `target` is nil if none was chosen.
  func separation(from target: RepairTarget?) -> Cause? {
    let file = target?.file
    let isProxmox = facts.proxmox != nil
    let sign: String
    switch kinship {
    case .own, .blank: return nil
    case .clone:
      return Cause(
        kind: .nodeUnknown,
        message: "it has the host name or address of another node, and is left alone",
        advice: "if it is a node, restore its own host name and address")
    case .separated where isProxmox: sign = "it is not in a cluster (/etc/pve has no corosync.conf)"
    case .separated: sign = "it is not in a cluster (corosync.conf was renamed to *.removed)"
    case .foreign where configurations.first?.nodes.count == 1:
      sign = "it is configured as a cluster of its own"
    case .foreign: sign = "it belongs to another cluster"
    }
    guard let target, let node = node(in: target.file) else {
      let join = PvecmCommand.add(through: nil, links: file?.links ?? [], addresses: [:])
      let joining =
        if isProxmox {
          "the machine must have no guests; then run there: \(join)"
        } else {
          "run on one of its nodes: corosync-edit node add NAME --addr ADDRESS"
        }
      return Cause(
        kind: .nodeSeparated, message: sign, advice: "to join a cluster, \(joining)",
        isNote: file != nil)
    }
    let name = node.nameOrID ?? node.label
    let removal: ShellCommand =
      isProxmox ? PvecmCommand.delnode(name) : "corosync-edit node remove \(name)"
    let alternative =
      switch (kinship, isProxmox) {
      case (.foreign, false):
        "to bring it back, stop corosync there, move its corosync.conf away, and repair again; "
      case (.separated, true): "it can come back with \"pvecm add\" only after its removal; "
      default: ""
      }
    return Cause(kind: .nodeSeparated, message: "\(sign), but is still in the nodelist")
      .advising(removal, on: target.member, after: "\(alternative)to leave it out")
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
    if own.version > target.file.version {
      return Cause(
        kind: .nodeUnknown,
        message: "it is a node only in an edit that the members have not loaded",
        advice: "apply that edit on a member, then repair again")
    }
    var options = node.addresses.flatMap { ["--addr", "\($0.key)=\($0.value.value)"] }
    if node.addresses.texts.contains(where: { IPAddress($0) == nil }) {
      options.append("--keep-names")
    }
    let name = escaped(node.nameOrID ?? node.label)
    let cause = Cause(
      kind: .nodeRemoved,
      message: "node \"\(name)\" is no longer in the nodelist, and is left alone",
      isNote: true)
    return cause.advising(
      "corosync-edit node add \(node.label) \(options) --start", on: target.member,
      after: adviceToRenameKey(for: target.file, key) + "to add it again")
  }

  /// Returns the step that comes before `node add`, which replaces no key; empty if none is needed.
  private func adviceToRenameKey(for file: Configuration, _ chosen: KeyChoice?) -> String {
    guard let chosen, let path = file.keyPath, let own = key(for: file)?.checksum,
      own != chosen.checksum
    else { return "" }
    return "its key is not the cluster's, so rename \(redacted(path)) there; then, "
  }
}

extension Cause {
  /// Returns this cause with the advice to change the nodelist, which begins with its purpose.
  fileprivate func advising(_ command: ShellCommand, on member: CommandPlace, after purpose: String)
    -> Cause
  {
    var cause = self
    cause.advice = "\(purpose), \(member.advice(toRun: command))"
    cause.deferredAdvice =
      "\(purpose) once the other nodes are healthy, \(member.advice(toRun: command))"
    return cause
  }
}

extension RepairTarget {
  /// A node on which the nodelist can be changed.
  fileprivate var member: CommandPlace {
    working?.machines.first?.place ?? CommandPlace(name: "a member", shell: nil)
  }
}
