import CorosyncConf

/// What corrects a ``Cause``.
///
/// ``CureAdvisor`` turns a cure into commands, and ``NextStepChooser`` decides when they are advised.
enum Cure: Sendable, Hashable {
  /// The user follows the hint of the cause.
  case byHand

  /// The user follows the hint, which starts or restarts pmxcfs; ``CureOrder`` says when.
  case startOfPmxcfs

  /// The hint comes first, and the other cure is an alternative.
  indirect case byHandOr(Cure)

  /// A service is kept stopped on purpose until the absent nodes are back.
  case returnOfAbsentNodes

  /// No command would be accepted until other faults are fixed.
  case postponed

  // MARK: Work that has a planner of its own

  case repair

  /// A repair, once the user has said that the nodes which can't be asked are down.
  case repairWithoutAbsentNodes
  case move

  /// The edit is applied, corrected or discarded.
  case unloadedEdit

  // MARK: Unfinished changes

  /// A running program will finish the change.
  case wait

  /// The user confirms a change or rolls it back, in one of these ways.
  case decide([WayOut], on: CommandPlace)

  /// The user runs `recover` on a machine; with nil, any node will do.
  case recover(on: CommandPlace?)

  /// A stopped member starts, after getting the file of `source` unless that is nil.
  case startForRecovery(start: ShellCommand, source: String?, on: CommandPlace)

  // MARK: Files

  /// A machine without a cluster's file gets one from a node that only the user knows.
  case fetchFile(mayBeNew: Bool, on: CommandPlace)
  case keepFile(of: String)
  case editLocalFile(on: CommandPlace)
  case fixLocalFile(path: String, on: CommandPlace)
  case editClusterFile(on: CommandPlace)

  /// The user adds the settings that a refused reload has deleted.
  case completeRebuiltFile(on: CommandPlace)
  case set(key: String, value: String, on: CommandPlace)

  /// A move to addresses that only the user knows.
  case moveToUnknownAddress(node: String, link: LinkNumber, mayAllHaveMoved: Bool)
  case convertToKnet(isSplit: Bool)

  // MARK: Upgrades

  /// The whole cluster gets ready for the corosync that is installed.
  case prepareUpgrade(UpgradeTask, on: CommandPlace)

  /// The members do that without a node that has been upgraded too early.
  case catchUpWithUpgrade(UpgradeTask, on: CommandPlace, hasPacemaker: Bool)

  /// No partition can do that, so one stopped node gets a file from which a repair can start.
  case convertStoppedNode(on: CommandPlace, besidesRunning: Bool)

  // MARK: Daemons

  case reload(on: CommandPlace)
  case restart(Restart, on: CommandPlace)

  // MARK: Nodes

  /// A removed node returns, on the initiative of its former cluster.
  ///
  /// `wrongKey` is the path of a key file that is in the way.
  case addNodeAgain(FormerNode, wrongKey: String?, on: CommandPlace)

  /// A removed node returns to a cluster that has gone on without it.
  case joinSurvivor(FormerNode, on: CommandPlace)
  case removeNode(with: ShellCommand, on: CommandPlace)

  /// A listed machine whose files were put aside gets new ones, or leaves the nodelist.
  case replaceNode(String, orRemoveWith: ShellCommand, on: CommandPlace)
  case separateNode(String, on: CommandPlace)

  /// The only node takes the new host name; if corosync is stopped, by setting these keys.
  case renameOnlyNode(from: String, to: String, settings: [String]?, on: CommandPlace)

  // MARK: Votes

  case setUpDevice(host: String?, on: CommandPlace)
  case moveDevice(isKnownToHaveMoved: Bool, on: CommandPlace)
  /// The qnetd host is given by the one of its addresses that answers.
  case useDeviceAddress(String, on: CommandPlace)
  case removeLeftoverDevice(on: CommandPlace)
  case cancelWaitForAll(on: CommandPlace)
  case lowerExpectedVotes(ForcedQuorum, on: CommandPlace)
}

extension Cure {
  enum Restart: Sendable, Hashable {
    case ifNeeded, rolling, rollingWithDeadLink

    /// Only corosync-qdevice needs it.
    case ofDevice

    // All nodes restart at once, because they can't form one membership.
    case withoutKnetMTU, withNewTransport, withoutMembership
  }

  /// The way to give quorum to the members alone.
  struct ForcedQuorum: Sendable, Hashable {
    let command: ShellCommand

    /// True if the votes of the quorum device have to be set to 0 first.
    let silencesDevice: Bool

    /// True if no node is absent.
    let lacksOnlyDevice: Bool

    /// The objections that the command has to override.
    let objections: [Objection]
  }

  /// A node of an earlier file.
  struct FormerNode: Sendable, Hashable {
    let name: String
    let addresses: [LinkNumber: String]

    /// Its nodeid, by which Pacemaker may remember it; nil if another node has that by now.
    let id: NodeID?

    init(_ node: Node, returningTo file: Configuration?) {
      name = node.label
      addresses = Dictionary(keepingFirst: node.addresses.map { ($0.key, $0.value.value) })
      let isIDTaken = file?.node(node.id?.value) != nil
      id = isIDTaken ? nil : node.id?.value
    }
  }
}
