extension BrokenCluster {
  /// One thing that goes wrong, on one machine or on all.
  enum Mishap: CaseIterable {
    case daemonStopped
    case rebooted
    case offlineDuringChange
    case cutOffDuringChange
    case reloadMissed
    case backupRestored
    case editedByHand
    case editCopiedToAll
    case changedAlone
    case versionRemoved
    case fileBroken
    case fileDeleted
    case foreignFileCopied
    case reinstalled
    case exampleStillRuns
    case movedToOtherCluster
    case keyReplaced
    case keyDeleted
    case addressLost
    case cableCut
    case sshLost
    case poweredOff
    case deviceStopped
    case allStopped
    case renumbered
    case addressesEditedInPlace
    case sharedFileOutdated

    // Only in the full variety.
    case ancestorRestored
    case retiredKeyRestored
    case structureEdited
    case structureChangedAlone
    case structureCopiedToAll
    case keysTouched
    case keyCopiedToAll
    case portFiltered
    case portFilteredEverywhere
    case oneWayLoss
    case pairCut
    case serviceDisabled
    case cloned
    case deviceHostDown

    // Only in the wide variety.
    case routeLost
    case interfaceDown
    case addressChanged
    case nameServerDead
    case diskWiped
    case removedByOtherTool

    // Only in the paired variety.
    case fileInvalid
    case invalidFileCopiedToAll

    /// The relative frequency in a cluster; 0 if it can't happen there.
    func weight(in cluster: BrokenCluster) -> Int {
      switch self {
      case .daemonStopped, .offlineDuringChange: 10
      case .rebooted, .editedByHand, .keyReplaced: 8
      case .fileBroken, .cableCut: 6
      case .reloadMissed, .backupRestored, .fileDeleted, .keyDeleted, .allStopped: 4
      case .cutOffDuringChange, .changedAlone, .addressLost, .sshLost, .poweredOff: 3
      case .editCopiedToAll, .movedToOtherCluster, .renumbered: 2
      case .versionRemoved, .foreignFileCopied: 1
      case .reinstalled: cluster.isOnPmxcfs ? 0 : 7
      case .exampleStillRuns: cluster.isOnPmxcfs ? 0 : 3
      case .deviceStopped: cluster.hasDevice ? 12 : 0
      case .addressesEditedInPlace: cluster.isOnPmxcfs ? 8 : 2
      case .sharedFileOutdated: cluster.isOnPmxcfs ? 5 : 0
      case _ where cluster.variety == .basic: 0
      case .ancestorRestored: cluster.past == nil ? 0 : 25
      case .retiredKeyRestored: cluster.past == .keyRenewed ? 40 : 0
      case .structureEdited, .structureChangedAlone, .structureCopiedToAll:
        cluster.otherStructures.isEmpty ? 0 : 5
      case .keysTouched: 14
      case .keyCopiedToAll, .portFiltered: 5
      case .oneWayLoss, .pairCut: 3
      case .portFilteredEverywhere: 2
      case .serviceDisabled: cluster.machines.contains { $0.disabledService != nil } ? 0 : 4
      case .cloned: cluster.isOnPmxcfs || cluster.machines.contains { $0.cloneOf != nil } ? 0 : 2
      case .deviceHostDown: cluster.hasDevice ? 8 : 0
      case _ where cluster.variety != .wide: 0
      case .routeLost, .interfaceDown, .addressChanged, .nameServerDead: 6
      case .diskWiped: cluster.isOnPmxcfs ? 0 : 6
      case .removedByOtherTool:
        cluster.isOnPmxcfs || cluster.hasDevice || cluster.past == .nodeRemoved ? 0 : 6
      case .fileInvalid, .invalidFileCopiedToAll: 0
      }
    }

    var strikesAll: Bool {
      [
        .editCopiedToAll, .allStopped, .renumbered, .addressesEditedInPlace, .sharedFileOutdated,
        .structureCopiedToAll, .keysTouched, .portFilteredEverywhere, .deviceHostDown,
        .nameServerDead, .removedByOtherTool, .invalidFileCopiedToAll,
      ]
      .contains(self)
    }
  }

  mutating func sufferAnyMishaps(using random: inout SplitMix64) {
    let count = random.chance(10) ? random.number(4...8) : random.pick([1, 1, 2, 2, 2, 3, 3])
    for _ in 0..<count {
      let choices = Mishap.allCases.flatMap { repeatElement($0, count: $0.weight(in: self)) }
      sufferAnywhere(random.pick(choices), using: &random)
    }
  }

  /// Causes an invalid file or a filter, and another fault.
  mutating func sufferPair(using random: inout SplitMix64) {
    let invalidFiles: [Mishap] = [.fileInvalid, .invalidFileCopiedToAll, .invalidFileCopiedToAll]
    let filters: [Mishap] = [.portFiltered, .portFiltered, .portFilteredEverywhere, .oneWayLoss]
    let others: [Mishap] = [
      .renumbered, .renumbered, .renumbered, .addressChanged, .addressChanged, .allStopped,
      .daemonStopped, .rebooted, .offlineDuringChange, .changedAlone, .keyReplaced, .cableCut,
    ]
    let isFiltered = random.chance(50)
    // With `two_node`, the filter itself causes the other fault: a split brain.
    let isOnlySplit = isFiltered && hasTwoNode && random.chance(50)
    if !isOnlySplit { sufferAnywhere(random.pick(others), using: &random) }
    sufferAnywhere(random.pick(isFiltered ? filters : invalidFiles), using: &random)
  }

  private mutating func sufferAnywhere(_ mishap: Mishap, using random: inout SplitMix64) {
    suffer(mishap, on: random.number(0...machines.count - 1), using: &random)
  }

  private mutating func suffer(_ mishap: Mishap, on index: Int, using random: inout SplitMix64) {
    history.append(mishap.strikesAll ? "\(mishap)" : "\(mishap) \(index + 1)")
    switch mishap {
    case .editCopiedToAll:
      putOnAllNodes(random.pick([.edited, .newer]))
    case .allStopped:
      for index in machines.indices { machines[index].runs = nil }
    case .renumbered:
      addresses = .new
      if random.chance(50) {
        putOnAllNodes(.renumbered)
      } else if random.chance(50) {
        machines[index].file = .renumbered
      }
      guard random.chance(50) else { return }
      for index in machines.indices { machines[index].restart() }
    case .addressesEditedInPlace:
      if addresses == .old, random.chance(70) { addresses = .oldAndNew }
      putOnAllNodes(.renumbered)
      if isOnPmxcfs { sharedFile = .renumbered }
    case .sharedFileOutdated:
      sharedFile = .older
    case .structureEdited:
      machines[index].file = random.pick(otherStructures)
      if random.chance(25) { machines[index].restart() }
    case .structureChangedAlone:
      machines[index].file = random.pick(otherStructures)
      if machines[index].keepsRunning { machines[index].runs = machines[index].file }
    case .structureCopiedToAll:
      putOnAllNodes(random.pick(otherStructures))
    case .keysTouched:
      areKeysTouched = true
    case .keyCopiedToAll:
      for other in machines.indices where machines[other].file != .foreign {
        machines[other].key = .new
      }
      machines[index].restart()
    case .portFiltered, .portFilteredEverywhere, .oneWayLoss, .pairCut:
      addFilters(for: mishap, on: index, using: &random)
    case .serviceDisabled:
      machines[index].disabledService = hasPacemaker && random.chance(50) ? .pacemaker : .corosync
      machines[index].runs = nil
    case .cloned:
      machines[index].cloneOf = random.pick(machines.indices.filter { $0 != index })
      machines[index].runs = nil
    case .deviceHostDown:
      isDeviceHostDown = true
    case .nameServerDead:
      isNameServerDead = true
    case .removedByOtherTool:
      removeLastNode(using: &random)
    case .invalidFileCopiedToAll:
      putOnAllNodes(.invalid)
      if isOnPmxcfs { sharedFile = .invalid }
      guard random.chance(60) else { return }
      for index in machines.indices { machines[index].restart() }
    default:
      machines[index].suffer(mishap, using: &random)
    }
  }

  /// Takes the last node out of the files of some others while it reboots.
  private mutating func removeLastNode(using random: inout SplitMix64) {
    for index in machines.indices.dropLast() where index == 0 || random.chance(75) {
      machines[index].file = .fewerNodes
      if machines[index].keepsRunning { machines[index].runs = .fewerNodes }
    }
    machines[machines.count - 1].restart()
  }

  /// The valid contents with other nodes, votes or links.
  private var otherStructures: [Content] {
    (hasPlainQuorum ? [.moreNodes, .moreVotes] : []) + (linkCount > 1 ? [.fewerLinks] : [])
  }

  private mutating func addFilters(
    for mishap: Mishap, on index: Int, using random: inout SplitMix64
  ) {
    let other = random.pick(machines.indices.filter { $0 != index })
    for source in machines.indices {
      for target in machines.indices where target != source {
        let isDropped =
          switch mishap {
          case .portFiltered: target == index
          case .oneWayLoss: source == index && target == other
          case .pairCut: Set([source, target]) == [index, other]
          default: true
          }
        let passesPings = mishap == .portFiltered || mishap == .portFilteredEverywhere
        if isDropped {
          filters.append(Filter(source: source, target: target, passesPings: passesPings))
        }
      }
    }
  }

  private mutating func putOnAllNodes(_ content: Content) {
    for index in machines.indices where machines[index].file != .foreign {
      machines[index].file = content
    }
  }
}

extension BrokenCluster.Machine {
  /// Starts corosync from the files, which fails if they are unusable.
  fileprivate mutating func restart() {
    let canStart = file == .example || file != .broken && file != .invalid && key != .missing
    runs = canStart && cloneOf == nil && disabledService != .corosync ? file : nil
    runningKey = key
    wasRestarted = true
  }

  fileprivate mutating func suffer(_ mishap: BrokenCluster.Mishap, using random: inout SplitMix64) {
    switch mishap {
    case .daemonStopped:
      runs = nil
    case .rebooted:
      restart()
    case .offlineDuringChange:
      file = .older
      restart()
    case .cutOffDuringChange:
      file = .older
      if keepsRunning { runs = .older }
    case .reloadMissed:
      if keepsRunning { runs = .older }
    case .changedAlone:
      file = .newer
      if keepsRunning { runs = .newer }
    case .backupRestored:
      file = .older
    case .foreignFileCopied:
      file = .foreign
    case .editedByHand, .versionRemoved, .fileBroken, .fileInvalid, .fileDeleted, .keyReplaced,
      .keyDeleted:
      damageFiles(by: mishap, using: &random)
      if random.chance(mishap == .editedByHand ? 25 : 60) { restart() }
    case .reinstalled:
      file = .example
      key = .missing
      restart()
      if random.chance(25) { runs = nil }
    case .exampleStillRuns:
      if cloneOf != nil || disabledService == .corosync { return }
      runs = .example
      wasRestarted = true
    case .movedToOtherCluster:
      file = .foreign
      key = .other
      restart()
    case .diskWiped:
      file = nil
      key = .missing
      hasCertificates = false
      runs = nil
    case .addressLost: damageLinks(to: .addressLost, using: &random)
    case .cableCut: damageLinks(to: .cableCut, using: &random)
    case .interfaceDown: damageLinks(to: .interfaceDown, using: &random)
    case .routeLost: damageLinks(to: .routeLost, using: &random)
    case .addressChanged: links[random.pick(Array(links.indices))] = .moved
    case .sshLost:
      hasSSH = false
    case .poweredOff:
      runs = nil
      hasSSH = false
    case .deviceStopped:
      isDeviceStopped = true
    case .ancestorRestored:
      file = .ancestor
      if random.chance(60) { restart() }
    case .retiredKeyRestored:
      key = .retired
      if random.chance(40) { restart() }
    default:
      preconditionFailure("\(mishap) concerns more than one machine")
    }
  }

  /// Puts one link, or all, into a state.
  private mutating func damageLinks(to state: BrokenCluster.Link, using random: inout SplitMix64) {
    let struck = random.chance(50) ? Array(links.indices) : [random.pick(Array(links.indices))]
    for link in struck { links[link] = state }
  }

  private mutating func damageFiles(by mishap: BrokenCluster.Mishap, using random: inout SplitMix64)
  {
    switch mishap {
    case .editedByHand: file = random.pick([.edited, .newer])
    case .versionRemoved: file = .unversioned
    case .fileBroken: file = .broken
    case .fileInvalid: file = .invalid
    case .fileDeleted: file = nil
    case .keyReplaced: key = .other
    default: key = .missing
    }
  }
}
