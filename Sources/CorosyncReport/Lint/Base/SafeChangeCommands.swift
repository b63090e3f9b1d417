import CorosyncConf

/// The commands that make the change of a file safely, in place of a plain reload.
struct SafeChangeCommands {
  private let apply: ShellCommand
  private let areStepsPossible: Bool

  /// True for Proxmox VE, where `--restart` can't write the file while all nodes are stopped.
  private let isForProxmox: Bool

  /// The nodes of the new file, by the range of their nodeid.
  private let nodes: [Range<Int>: Node]

  /// The ids of the nodes in the old file, by their names.
  private let formerIDs: [String: NodeID]

  init(file: String, _ subject: HazardSubject, _ hazards: [Hazard]) {
    apply = "corosync-edit apply \(path: file)"
    isForProxmox = subject.options.profile == .proxmox
    areStepsPossible =
      hazards.contains(where: \.isRemovedBySteps) && (try? Migration(subject)) != nil
    nodes = Dictionary(
      keepingFirst: subject.new.nodes.compactMap { node in node.id.map { ($0.range, node) } })
    formerIDs = Dictionary(
      keepingFirst: subject.old.nodes.compactMap { node in node.id.map { (node.label, $0.value) } })
  }

  /// Returns the advice for a hazard, as the end of a message.
  func text(for hazard: Hazard) -> String {
    switch hazard.remedy {
    case .steps, .stepsOrFullStop:
      areStepsPossible ? "to make the change safely: \(apply) --in-steps" : whileStopped
    case .simultaneousReload: "to change all nodes at once: \(apply)"
    case .fullStop where Hazard.ID.ofHashWithoutCipher.contains(hazard.id) && !isForProxmox:
      "to stop all nodes for the change: \(apply) --restart"
    case .fullStop: whileStopped
    case .deviceRestart: "to restart corosync-qdevice first: \(apply) --restart"
    case .restart: "to restart all nodes with the change: \(apply) --restart"
    case .automatic, .noWatchdog, nil: adviceOnNodes(for: hazard)
    }
  }

  private var whileStopped: String { "stop corosync on all nodes, then on each: \(apply)" }

  private func adviceOnNodes(for hazard: Hazard) -> String {
    let node = hazard.range.flatMap { nodes[$0] }
    switch hazard.id {
    case .votesJump:
      return hazard.kind == .notice ? "to make the change safely: \(apply)" : whileStopped
    case .nodeIDChanged where hazard.kind == .accepted:
      guard let node, formerIDs[node.label] != nil, let addition = Self.addition(of: node) else {
        return whileStopped
      }
      return "stop corosync there, then on another node: "
        + "\(command: "corosync-edit node remove \(node.label) && \(addition)")"
    case .quorumLost:
      return node.flatMap(Self.addition).map { "add one node at a time: \($0)" } ?? hazard.advice
    default: return hazard.advice
    }
  }

  /// Returns the command that adds a node and starts it; nil for a node without a name.
  private static func addition(of node: Node) -> ShellCommand? {
    guard let name = node.name, let id = node.id?.value else { return nil }
    var options = ["--nodeid", "\(id)"]
    options += node.addresses.flatMap { ["--addr", "\($0.key)=\($0.value.withoutSecret)"] }
    if node.voteCount != 1 { options += ["--votes", "\(node.voteCount)"] }
    if node.addresses.texts.contains(where: { IPAddress($0) == nil }) {
      options += ["--keep-names"]
    }
    return "corosync-edit node add \(name.withoutSecret) \(options) --start"
  }
}
