import CorosyncConf

/// The check before a change on a node whose corosync is stopped, which changes only its own file.
///
/// That file gets a higher `config_version`. Once the node has joined with it, corosync exits on
/// the next node that restarts.
struct StoppedNodeCheck {
  let reach: NodeReach

  /// Throws if corosync runs another content on other nodes, or may do so on a former peer.
  ///
  /// - Returns: Warnings that name the nodes that keep another file, or did not answer.
  func check(_ edit: PreparedEdit) throws(SafeEditError) -> [String] {
    // A syntax error can hide the nodes.
    let former = edit.live.document.isWellFormed ? edit.live : edit.candidate
    let machine = reach.machine.thisMachine
    let formerPeers = machine.node(in: former) == nil ? [] : former.nodes(besides: machine)
    // On a new machine, only the new file knows the cluster.
    let isNewMachine = formerPeers.isEmpty
    let peers = isNewMachine ? edit.candidate.nodes(besides: machine) : formerPeers
    var unreachable: [UnreachableNode] = []
    var running: [String] = []
    var stopped: [String] = []
    let answers = reach.reports(of: peers.map { reach.destination(of: $0).elsewhere })
    for (node, answer) in zip(peers, answers) {
      switch answer {
      case .success(let report) where report.bytes == edit.bytes || report.hasAndRunsExample:
        continue
      case .success(let report) where report.isRunning: running.append(escaped(node.label))
      // In a first installation, each machine gets the file in turn.
      case .success(let report) where edit.live.isExample && report.hasNoFileOfCluster: continue
      case .success: stopped.append(escaped(node.label))
      case .failure(let failure): unreachable.append(failure)
      }
    }
    if let first = running.first {
      let objection = Self.objection(
        "corosync is stopped on this node but running on \(list(running))",
        advice: "start it here first, or run the command on \(first)")
      throw .objected([objection])
    }
    guard unreachable.isEmpty || isNewMachine else {
      let objection = Self.objection(
        "corosync is stopped on this node, and may be running on others",
        advice: "start it here first")
      throw .objected(unreachable.map { Objection(unreachable: $0) } + [objection])
    }
    return Self.warnings(stopped: stopped, silent: unreachable.map { escaped($0.label) })
  }

  private static func warnings(stopped: [String], silent: [String]) -> [String] {
    var warnings: [String] = []
    if !stopped.isEmpty {
      warnings.append(
        "only this node's file was changed; copy it to \(list(stopped)) before you start corosync")
    }
    if !silent.isEmpty {
      warnings.append(
        "\(list(silent)) can't be reached with ssh; if the cluster is running there with another "
          + "config_version, this file does not fit it")
    }
    return warnings
  }

  private static func objection(_ state: String, advice: String) -> Objection {
    Objection(
      ofStoppedNode: "\(state), which would not get the change",
      advice: "\(advice); to change only this node's file, add --here")
  }
}

extension Objection {
  /// Creates an objection to changing the file of a node whose corosync is stopped.
  init(ofStoppedNode message: String, advice: String) {
    self.init(id: "corosync-stopped", message: message, advice: advice)
  }
}

extension EditContext {
  /// The way to the other nodes if corosync is stopped here and will start with the file; else nil.
  var reachOfStoppedNode: NodeReach? {
    localNode.setup.isFileOfStoppedDaemon && options.isLoaded ? options.reach : nil
  }

  /// True for the change of a stopped node that is meant for its cluster, and not for the file alone.
  var preparesStartOfNode: Bool {
    reachOfStoppedNode != nil && !options.leavesOthers && !perChange.role.isPreview
  }
}

extension Configuration {
  /// Returns all nodes but the one that this machine is.
  func nodes(besides machine: ThisMachine) -> [Node] {
    let own = machine.node(in: self)
    return nodes.filter { $0 !== own }
  }
}

extension MachineState {
  /// True if the machine is known to have no file, or only the example of its package.
  fileprivate var hasNoFileOfCluster: Bool {
    file == nil ? fileFault == nil : configuration?.isExample == true
  }
}
