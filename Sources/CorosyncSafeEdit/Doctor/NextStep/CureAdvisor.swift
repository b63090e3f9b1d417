import CorosyncConf

/// Turns a ``Cure`` into commands, with the risk of each `--force`.
enum CureAdvisor {
  /// Returns the steps between which the user can choose.
  ///
  /// There are none for work by hand, nor for work that has a planner of its own.
  static func steps(for cure: Cure) -> [AdvisedStep] {
    switch cure {
    case .byHand, .startOfPmxcfs, .wait, .returnOfAbsentNodes, .postponed: []
    case .repair, .repairWithoutAbsentNodes, .move, .unloadedEdit: []
    case .byHandOr(let alternative): steps(for: alternative)

    case .decide(let ways, let place): ways.map { AdvisedStep($0).on(place) }
    case .recover(let place): [AdvisedStep(.recovery, WayOut(.resume).command).on(place)]
    case .startForRecovery(let start, let source, let place):
      [starting(with: start, fileFrom: source).on(place)]

    case .fetchFile(let mayBeNew, let place): [fetchingFile.on(place)] + (mayBeNew ? [joining] : [])
    case .keepFile(let node): [keepingFile(of: node)]
    case .editLocalFile(let place):
      [AdvisedStep(.standalone, "corosync-edit edit --here").on(place)]
    case .fixLocalFile(let path, let place):
      [AdvisedStep(.standalone, "corosync-edit lint --fix \(path)").on(place)]
    case .editClusterFile(let place): [AdvisedStep(.setting, "corosync-edit edit").on(place)]
    case .completeRebuiltFile(let place): [AdvisedStep(.edit, Reconstruction.completion).on(place)]
    case .set(let key, let value, let place):
      [AdvisedStep(.setting, "corosync-edit set \(key) \(value)").on(place)]
    case .moveToUnknownAddress(let node, let link, let mayAllHaveMoved):
      moving(node, on: link, orAllNodes: mayAllHaveMoved)
    case .convertToKnet(let isSplit): [converting(isSplit: isSplit)]

    case .prepareUpgrade(let task, let place): [step(for: task, as: .setting).on(place)]
    case .catchUpWithUpgrade(let task, let place, let hasPacemaker):
      [catchingUp(with: task, hasPacemaker: hasPacemaker).on(place)]
    case .convertStoppedNode(let place, let besidesRunning):
      [convertingStoppedNode(besidesRunning: besidesRunning).on(place)]

    case .reload(let place): [AdvisedStep(.setting, "corosync-edit reload").on(place)]
    case .restart(let restart, let place): [step(for: restart).on(place)]

    case .addNodeAgain(let node, let wrongKey, let place):
      [addingAgain(node, wrongKey: wrongKey).on(place)]
    case .joinSurvivor(let node, let place):
      [AdvisedStep(.standalone, command(toAdd: node)).on(place)]
    case .removeNode(let command, let place):
      [AdvisedStep(.nodelist, command, purpose: "to leave it out").on(place)]
    case .replaceNode(let name, let removal, let place):
      [
        AdvisedStep(.nodelist, "corosync-edit node replace \(name)", purpose: "to bring it back")
          .on(place)
      ]
        + steps(for: .removeNode(with: removal, on: place))
    case .separateNode(let name, let place):
      [AdvisedStep(.standalone, Cause.separation(of: name)).on(place)]
    case .renameOnlyNode(let old, let new, let settings, let place):
      renaming(old, to: new, settings: settings).map { $0.on(place) }

    case .setUpDevice(let host, let place):
      [AdvisedStep(.device, commandToSetUpDevice(on: host)).on(place)]
    case .moveDevice(let isKnown, let place): [movingDevice(isKnownToHaveMoved: isKnown).on(place)]
    case .useDeviceAddress(let address, let place): [usingDevice(at: address).on(place)]
    case .removeLeftoverDevice(let place):
      [AdvisedStep(.standalone, LeftoverDevice.removal).on(place)]
    case .cancelWaitForAll(let place): [cancellingWaitForAll.on(place)]
    case .lowerExpectedVotes(let forcing, let place): [step(for: forcing).on(place)]
    }
  }

  // MARK: Files

  private static var fetchingFile: AdvisedStep {
    repairing(from: "NODE", purpose: "if it belongs to a cluster")
  }

  private static func keepingFile(of node: String) -> AdvisedStep {
    repairing(from: node, purpose: "to keep the file of \(escaped(node))")
  }

  private static func repairing(from node: String, purpose: String) -> AdvisedStep {
    var step = AdvisedStep(.standalone, "\(Cause.repair) --from \(node)", purpose: purpose)
    step.isRepairFromNode = true
    return step
  }

  private static func moving(_ node: String, on link: LinkNumber, orAllNodes: Bool) -> [AdvisedStep]
  {
    let move: ShellCommand = "corosync-edit link move \(link)"
    let single = AdvisedStep(
      .move, "\(move) --addr \(node + "=ADDRESS")", purpose: "if the node has a new address")
    let all = AdvisedStep(.move, "\(move) --network NETWORK", purpose: "if all nodes have moved")
    return orAllNodes ? [single, all] : [single]
  }

  private static func converting(isSplit: Bool) -> AdvisedStep {
    let step = AdvisedStep(
      .standalone, "corosync-edit convert --in-place --restart", purpose: "to do without multicast"
    ).restarting(.allAtOnce)
    guard isSplit else { return step }
    return step.forcing(.quorum, risk: "the cluster is changed without quorum")
      .forcing(.members, risk: "only this node is converted; doctor then repairs the others")
  }

  // MARK: Upgrades

  private static func step(for task: UpgradeTask, as work: AdvisedStep.Work) -> AdvisedStep {
    let step = AdvisedStep(work, task.command)
    return task == .renewKey ? step : step.restarting(.allAtOnce)
  }

  private static func catchingUp(with task: UpgradeTask, hasPacemaker: Bool)
    -> AdvisedStep
  {
    let leftOut = "the upgraded node misses the change, until doctor --fix brings it back"
    guard case .convert = task else {
      let renewal = step(for: .renewKey, as: .standalone).forcing(.members, risk: leftOut)
      guard task == .addCipher else { return renewal }
      // The usual restart of all members would leave Pacemaker waiting for the absent node.
      let risk = "if the change fails, its rollback can split the cluster until corosync restarts"
      return renewal.overriding([Objection(forcedBy: Hazard.ID.hashWithoutCipher, risk, advice: "")]
      )
    }
    let conversion = step(for: task, as: .standalone).forcing(.members, risk: leftOut)
    guard hasPacemaker else { return conversion }
    let fencing = Objection(
      forcedBy: Workloads.CheckID.pacemakerUnsettled,
      "Pacemaker stays in maintenance mode until that node is back, because it would fence it",
      advice: "install corosync 3.1 there again, and run doctor")
    return conversion.overriding([fencing])
  }

  private static func convertingStoppedNode(besidesRunning: Bool) -> AdvisedStep {
    let command: ShellCommand = "corosync-edit convert --in-place"
    return AdvisedStep(.standalone, command.appending(besidesRunning ? ["--here"] : []))
  }

  // MARK: Daemons

  private static func starting(with start: ShellCommand, fileFrom source: String?) -> AdvisedStep {
    guard let source else { return AdvisedStep(.recovery, start) }
    return AdvisedStep(.recovery, "corosync-edit sync --from \(source) && \(start)")
  }

  private static func step(for restart: Cure.Restart) -> AdvisedStep {
    switch restart {
    case .ofDevice: AdvisedStep(.restart, "corosync-edit restart --if-needed")
    case .ifNeeded: step(for: .ofDevice).restarting(.oneByOne)
    case .rolling: AdvisedStep(.restart, "corosync-edit restart").restarting(.oneByOne)
    case .rollingWithDeadLink:
      step(for: .rolling)
        .forcing(.links, risk: "the nodes rely on their other links while they restart")
    case .withoutMembership: restartingAll(purpose: nil)
    case .withoutKnetMTU: restartingAll(purpose: "if you have removed knet_mtu")
    case .withNewTransport:
      restartingAll(purpose: nil)
        .forcing(.members, risk: "all nodes lose quorum until enough of them have joined again")
    }
  }

  private static func restartingAll(purpose: String?) -> AdvisedStep {
    AdvisedStep(.standalone, "corosync-edit restart --all", purpose: purpose).restarting(.allAtOnce)
  }

  // MARK: Nodes

  private static var joining: AdvisedStep {
    AdvisedStep(
      .standalone, "corosync-edit node add NAME --addr ADDRESS",
      purpose: "to join a cluster, run on one of its nodes")
  }

  private static func command(toAdd node: Cure.FormerNode) -> ShellCommand {
    var options: [String] = []
    for (link, address) in node.addresses.sorted(by: { $0.key < $1.key }) {
      options += ["--addr", "\(link)=\(address)"]
    }
    if let id = node.id { options += ["--nodeid", "\(id)"] }
    if node.addresses.values.contains(where: { IPAddress($0) == nil }) {
      options.append("--keep-names")
    }
    return "corosync-edit node add \(node.name) \(options) --start"
  }

  /// `wrongKey` is the path of the node's key file if that is not the cluster's key; otherwise nil.
  private static func addingAgain(_ node: Cure.FormerNode, wrongKey: String?) -> AdvisedStep {
    var purpose = "to add it again"
    // `node add` replaces no key.
    if let wrongKey {
      purpose =
        "its key is not the cluster's, so rename \(redacted(wrongKey)) there; then, \(purpose)"
    }
    return AdvisedStep(.nodelist, command(toAdd: node), purpose: purpose)
  }

  /// `settings` are the keys that rename the node while corosync is stopped; nil if it runs.
  private static func renaming(_ old: String, to new: String, settings: [String]?) -> [AdvisedStep]
  {
    let command: ShellCommand =
      if let settings {
        "corosync-edit set \(settings) && \(Cause.repair)"
      } else {
        "corosync-edit node rename \(old) \(new)"
      }
    return [
      AdvisedStep(.standalone, command, purpose: "to finish the rename"),
      AdvisedStep(.standalone, Cause.separation(of: new), purpose: "to stand alone instead"),
    ]
  }

  // MARK: Votes

  /// Returns the command that gives all nodes the certificates of a quorum device.
  static func commandToSetUpDevice(on host: String?) -> ShellCommand {
    "corosync-edit qdevice setup \(host ?? "HOST")"
  }

  private static func movingDevice(isKnownToHaveMoved: Bool) -> AdvisedStep {
    AdvisedStep(
      .standalone, "corosync-edit qdevice set --host ADDRESS --restart",
      purpose: isKnownToHaveMoved
        ? "to give its new address" : "if the qnetd host has a new address")
  }

  private static func usingDevice(at address: String) -> AdvisedStep {
    AdvisedStep(
      .standalone, "corosync-edit qdevice set --host \(address) --restart",
      purpose: "to use only the address that answers")
  }

  private static var cancellingWaitForAll: AdvisedStep {
    AdvisedStep(
      .standalone, "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1",
      purpose: "only if the other nodes are powered off, stop waiting for them")
  }

  /// Returns the step that lowers the expected votes to regain quorum.
  private static func step(for forcing: Cure.ForcedQuorum) -> AdvisedStep {
    let lost = forcing.lacksOnlyDevice ? "the qnetd host is" : "the other nodes are"
    var purpose = "only if \(lost) permanently lost"
    if forcing.silencesDevice {
      purpose += ", on each surviving node: \(WayToRegainQuorum.silencingDevice); then"
    }
    return AdvisedStep(.standalone, forcing.command, purpose: purpose)
      .overriding(forcing.objections)
  }
}

extension Cause {
  /// The commands of the ``cure``.
  var steps: [AdvisedStep] { CureAdvisor.steps(for: cure) }
}
