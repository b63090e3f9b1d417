import CorosyncConf
import TestSupport

@testable import CorosyncSafeEdit

/// A change during which one link, node or device fails, and stays down for minutes.
///
/// The cluster may survive that only with the new file, so that a rollback would be harmful.
struct FailureScenario: Sendable {
  enum Kind: String, CaseIterable {
    case change = "failure in a change"
    case series = "failure in a series"
    case job = "failure in a job"
    case twoEvents = "failure and a second event"
    case question = "failure during a question"
    case deadPath = "one dead path"

    /// The work that is most often harmful to roll back is listed twice.
    fileprivate var works: [Work] {
      switch self {
      case .change:
        [
          .addLink, .addLink, .addLink, .addVote, .addVote, .setTwoNode, .setHash, .addNode,
          .removeNode, .addDevice, .addDevice, .removeDevice,
        ]
      case .series: [.moveLink, .moveLink, .moveLink, .addTwoVotes]
      case .job: [.setUpDevice, .setUpDevice, .joinNode, .joinNode, .leaveNode]
      case .twoEvents: Kind.change.works + Kind.series.works + [.addNode]
      case .question:
        Kind.change.works + Kind.series.works + Kind.job.works
          + [.removeLink, .removeLink, .removeLink, .leaveNode, .restart, .restart]
      case .deadPath:
        Kind.question.works.filter { $0 != .setTwoNode } + [
          .addLink, .addLink, .addLink, .moveLink,
        ]
      }
    }
  }

  enum Work {
    case addLink, addVote, setTwoNode, setHash, addNode, removeNode, addDevice, removeDevice
    case removeLink
    case moveLink, addTwoVotes
    case setUpDevice, joinNode, leaveNode, restart
  }

  enum Failure: Equatable {
    case network(Int)

    /// The victim's NIC in a network.
    case nic(network: Int)

    /// The path between the victim and one other node; all other pairs still hear each other.
    case path(network: Int, peer: Int)
    case power

    /// The victim runs on, but no other daemon hears it.
    case split(keepsSSH: Bool)
    case deviceHost
  }

  /// Something that happens while the failure lasts, and is soon over.
  enum SecondEvent: Equatable {
    case reboot(node: Int)

    /// A quorate partition resets all nodes outside of it.
    case fencing
    case outage(network: Int)
    case restartOfDeviceHost
  }

  enum Moment: Equatable {
    /// This long after the first node has loaded so many files.
    case afterLoad(count: Int, delay: Time)

    /// This long after the user has prepared the cluster for trying the change.
    case whileWaiting(delay: Time)

    /// While the user reads the plan, this long before the answer.
    case duringQuestion(beforeAnswer: Time)
  }

  /// What the user does after the failure.
  enum Reaction: CaseIterable {
    case nothing, killsCommand, interruptsCommand, rollsBack, forcesConfirmation
    case confirmsAfterRepair
  }

  /// The seconds after which a change that waits is rolled back.
  static let deadline = 60

  let work: Work

  /// The number of machines, including one that is added or removed; that is the last one.
  var machines: Int
  var failure: Failure
  var victim = 1
  var moment = Moment.whileWaiting(delay: 0)
  var reaction = Reaction.nothing
  var isOnPmxcfs = false
  var hasSecondLink = false

  /// True if the file has `two_node` before the change.
  var hasTwoNode = false

  /// The seconds until the failure is repaired.
  var duration = 200

  var secondEvent: SecondEvent?

  /// The seconds from the failure to the ``secondEvent``, and those for which that lasts.
  var secondDelay = 20
  var secondDuration = 12

  /// True if the user confirms the change before anything fails.
  var isKept = false

  /// True if the change is made with `--confirm-within`.
  var needsConfirmation: Bool {
    if case .whileWaiting = moment { true } else { false }
  }
}

extension FailureScenario: CustomStringConvertible {
  var description: String {
    let features = [
      isOnPmxcfs ? " on pmxcfs" : "", hasSecondLink ? " with two links" : "",
      hasTwoNode ? " with two_node" : "",
    ]
    return "\(work) of \(machines) machines\(features.joined()); \(failure) fails for node "
      + "\(victim + 1) \(moment), for \(duration) s; reaction: \(reaction)"
      + (secondEvent.map { "; after \(secondDelay) s: \($0) for \(secondDuration) s" } ?? "")
  }
}

// MARK: Drawing

extension FailureScenario {
  init(_ kind: Kind, seed: UInt64) {
    var random = SplitMix64(seed: seed)
    let work = random.pick(kind.works)
    let sizes = kind == .deadPath ? work.sizesWithThreeMembers : work.sizes
    self.init(work: work, machines: random.pick(sizes), failure: .power)
    let changesNodes = formerMembers != laterMembers
    hasSecondLink = work == .removeLink || changesLinks && random.chance(35)
    hasTwoNode =
      formerMembers.count == 2
      && ![.setTwoNode, .removeDevice, .addVote, .addTwoVotes].contains(work)
      && random.chance(50)
    // On Proxmox VE, pvecm adds and removes nodes.
    isOnPmxcfs = !changesNodes && random.chance(40)
    victim = random.number(0...min(formerMembers.count, laterMembers.count) - 1)
    var failures: [Failure] = [.power, .power, .split(keepsSSH: random.chance(50))]
    if changesLinks {
      let networks = [0, 0, Networks.new] + (hasSecondLink ? [1, 1] : [])
      failures += networks.flatMap { [.network($0), .nic(network: $0)] }
    }
    if changesDevice { failures.append(.deviceHost) }
    failure = random.pick(failures)
    duration = random.pick([30, 100, 200, 200])
    if kind == .deadPath { drawDeadPath(&random) }
    if kind == .twoEvents {
      drawSecondEvent(&random)
    } else if kind == .question || work == .restart || kind == .deadPath && random.chance(25) {
      let delays = [World.State.timeToShowFailure, .seconds(5), .seconds(10), .seconds(25)]
      moment = .duringQuestion(beforeAnswer: random.pick(delays))
    } else if job != nil || random.chance(30) {
      let delay = random.pick([0, .milliseconds(100), .milliseconds(700), .seconds(2), .seconds(4)])
      moment = .afterLoad(count: work == .moveLink ? random.number(1...4) : 1, delay: delay)
      reaction = random.pick([.nothing, .nothing, .killsCommand, .interruptsCommand])
    } else {
      // Some failures come in the last seconds.
      moment = .whileWaiting(delay: .seconds(random.number(0...random.pick([10, 10, 55]))))
      reaction = random.pick(Reaction.allCases + [.nothing])
    }
  }

  private mutating func drawDeadPath(_ random: inout SplitMix64) {
    let peers = formerMembers.clamped(to: laterMembers).filter { $0 != victim }
    let networks = changesLinks ? [0, 0, Networks.new] + (hasSecondLink ? [1, 1] : []) : [0]
    failure = .path(network: random.pick(networks), peer: random.pick(peers))
  }

  private mutating func drawSecondEvent(_ random: inout SplitMix64) {
    moment = .whileWaiting(delay: .seconds(random.number(0...10)))
    duration = 300
    var events: [SecondEvent] = [
      .reboot(node: victim), .reboot(node: random.pick(Array(laterMembers))), .fencing,
      .outage(network: changesLinks ? random.pick(Networks.all) : 0),
    ]
    if changesLinks { events.append(.outage(network: Networks.new)) }
    if changesDevice { events += [.restartOfDeviceHost, .restartOfDeviceHost] }
    secondEvent = random.pick(events)
    // The event comes before the deadline, or lasts beyond it, or comes during a hold.
    secondDelay = random.pick([15, 30, 35, 80])
    secondDuration = random.pick([12, 12, 40])
  }
}

extension FailureScenario.Work {
  /// The numbers of machines for the work; the simulated device needs an even one.
  fileprivate var sizes: [Int] {
    switch self {
    case .setTwoNode: [2]
    case .addDevice, .removeDevice, .setUpDevice: [2, 2, 2, 4]
    case .addNode, .removeNode, .joinNode, .leaveNode: [3, 3, 3, 4]
    case .addVote, .addTwoVotes: [2, 2, 3, 4]
    case .addLink, .removeLink, .moveLink, .setHash: [2, 3, 3]
    case .restart: [3, 3, 4]
    }
  }

  /// The numbers of machines with which three nodes are members before and after the work.
  fileprivate var sizesWithThreeMembers: [Int] {
    switch self {
    case .addLink, .removeLink, .moveLink, .setHash, .addVote, .addTwoVotes, .restart: [3, 3, 4]
    default: [4]
    }
  }
}

// MARK: The cluster and the change

extension FailureScenario {
  var changesLinks: Bool { [.addLink, .removeLink, .moveLink].contains(work) }
  var changesDevice: Bool { [.addDevice, .removeDevice, .setUpDevice].contains(work) }

  var formerMembers: Range<Int> { 0..<machines - ([.addNode, .joinNode].contains(work) ? 1 : 0) }
  var laterMembers: Range<Int> {
    0..<machines - ([.removeNode, .leaveNode].contains(work) ? 1 : 0)
  }

  var formerFile: [UInt8] {
    var text = Simulation.content(nodes: formerMembers.count)
      .replacing("cipher: none", with: "cipher: aes256")
      .replacing("hash: none", with: "hash: sha256")
    if hasTwoNode { text.replace("quorum {", with: "quorum {\n  two_node: 1") }
    if work == .removeDevice {
      let net = "    net {\n      algorithm: ffsplit\n      host: \(Site.deviceHost)\n    }"
      let device = "  device {\n    model: net\n    votes: 1\n\(net)\n  }"
      text.replace("corosync_votequorum", with: "corosync_votequorum\n\(device)")
    }
    for node in formerMembers where hasSecondLink {
      let address = "ring0_addr: \(Networks.address(of: node, in: 0))"
      text.replace(
        address, with: "\(address)\n    ring1_addr: \(Networks.address(of: node, in: 1))")
    }
    return Array(text.utf8)
  }

  /// The job that does the work; nil if a change of the file does.
  var job: ClusterJob? {
    switch work {
    case .setUpDevice: .setUpDevice(host: Site.deviceHost)
    case .joinNode: .addNode(additionOfLastNode)
    case .leaveNode: .removeNodes([Site.name(of: machines - 1)])
    case .restart: .restart()
    default: nil
    }
  }

  /// The change of the file; empty for a job.
  var operations: [any EditOperation] {
    let addresses = Dictionary(
      uniqueKeysWithValues: formerMembers.map { node in
        (Self.id(of: node), Networks.address(of: node, in: Networks.new))
      })
    return switch work {
    case .addLink: [AddLink(hasSecondLink ? 2 : 1, addresses: addresses)]
    case .removeLink: [RemoveLink(1)]
    case .moveLink: [ReaddressLink(0, addresses: addresses)]
    case .addVote: [SetKey("nodelist.node[nodeid=1].quorum_votes", to: "2")]
    case .addTwoVotes: [SetKey("nodelist.node[nodeid=1].quorum_votes", to: "3")]
    case .setTwoNode: [SetKey("quorum.two_node", to: "1")]
    case .setHash: [SetKey("totem.crypto_hash", to: "sha512")]
    case .addNode: [additionOfLastNode]
    case .removeNode: [RemoveNode(Self.id(of: machines - 1))]
    case .addDevice: [AddDevice(host: Site.deviceHost, algorithm: .ffsplit)]
    case .removeDevice: [RemoveDevice(restoringTwoNode: machines == 2)]
    case .setUpDevice, .joinNode, .leaveNode, .restart: []
    }
  }

  /// True if a file has the whole change; a restart changes no file.
  func isMade(in file: Loaded) -> Bool {
    switch work {
    case .addLink: file.links.values.contains { $0.network == Networks.new }
    case .removeLink: file.links[1] == nil
    case .restart: false
    case .moveLink:
      file.links[0]?.network == Networks.new && file.links.count == (hasSecondLink ? 2 : 1)
    case .addVote: file.votes[0] == 2
    case .addTwoVotes: file.votes[0] == 3
    case .setTwoNode: file.hasTwoNode
    case .setHash: file.lines.contains("crypto_hash: sha512")
    case .addNode, .joinNode, .removeNode, .leaveNode: file.votes.count == laterMembers.count
    case .addDevice, .setUpDevice: file.deviceVotes > 0
    case .removeDevice: file.deviceVotes == 0
    }
  }

  private var additionOfLastNode: AddNode {
    let node = machines - 1
    return AddNode(
      name: Site.name(of: node), id: Self.id(of: node),
      addresses: [0: Networks.address(of: node, in: 0)])
  }

  private static func id(of node: Int) -> NodeID { NodeID(rawValue: UInt32(node + 1)) }
}
