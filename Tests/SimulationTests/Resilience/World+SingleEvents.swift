import CorosyncConf

@testable import CorosyncSafeEdit

/// Causes each single event on a copy of the machines, and looks at what the daemons make of it.
extension World.State {
  /// Returns what each event costs the running nodes of a file.
  ///
  /// `keepsUnknown` says whether an address of unknown origin survives a reboot.
  func losses(of file: DrawnFile, fencing: DrawnCluster.Fencing, keepsUnknown: Bool) -> Losses {
    var state = self
    state.story = nil
    // The copy shares the disks, and pmxcfs would write to them.
    for node in nodes.indices { state.nodes[node].pmxcfs = nil }
    let present = file.nodes.filter { nodes[$0].corosync.isRunning }
    var losses = Losses(file: file)
    var restarted = state
    restarted.restartDaemons(on: present)
    for (start, moment) in [(state, ""), (restarted, "after a restart of all nodes, ")] {
      for (event, end) in start.failures(among: present) {
        losses.add(end.costs(among: present.filter { event != .fails($0) }), of: event, moment)
      }
      if fencing.reliesOnQuorum, let sides = start.splitWithTwoQuorums(among: present) {
        losses.add([.secondQuorum], of: .split, moment + sides)
      }
    }
    for node in present {
      var rebooted = state
      rebooted.removeTransientAddresses(of: node, keepsUnknown: keepsUnknown)
      rebooted.restartDaemons(on: [node])
      losses.add(rebooted.costs(among: present), of: .reboots(node), "")

      // A node that stays out is a loss already, so the splits are tried with its addresses.
      if rebooted.site?.machines[node].nics != site?.machines[node].nics {
        rebooted = state
        rebooted.restartDaemons(on: [node])
      }
      let disagrees = rebooted.disagreeOnTies(present)
      if disagrees { losses.add([.disagreement], of: .reboots(node), "") }
      if fencing.reliesOnQuorum || disagrees,
        let sides = rebooted.splitWithTwoQuorums(among: present)
      {
        losses.add(
          [.secondQuorum], of: .split, "after a reboot of \(Site.name(of: node)), \(sides)")
      }
    }
    if fencing == .enabled, present.count < file.votes.count {
      for node in present { losses.add([.recovery], of: .fails(node), "") }
    }
    return losses
  }

  // MARK: Events

  /// Returns the machines after the failure of each node, of each cable in use, and of the device.
  private func failures(among present: [Int]) -> [(Losses.Event, World.State)] {
    var failures: [(Losses.Event, World.State)] = []
    func cause(_ event: Losses.Event, _ damage: (inout World.State) -> Void) {
      var state = self
      damage(&state)
      state.settle()
      failures.append((event, state))
    }
    for node in present {
      cause(.fails(node)) { $0.nodes[node].corosync.isRunning = false }
      let used = linkAddresses(of: node)
      for (index, nic) in (site?.machines[node].nics ?? []).enumerated()
      where !used.isDisjoint(with: nic.addresses) {
        cause(.cableFails(node, nic: index)) {
          $0.site?.machines[node].nics[index].hasCable = false
        }
      }
    }
    if present.contains(where: { nodes[$0].corosync.loaded?.hasDevice == true }) {
      cause(.deviceFails) { $0.site?.isDeviceHostDown = true }
    }
    return failures
  }

  private mutating func removeTransientAddresses(of node: Int, keepsUnknown: Bool) {
    guard var machine = site?.machines[node] else { return }
    let origins = machine.origins
    for nic in machine.nics.indices {
      machine.nics[nic].addresses.removeAll { address in
        switch origins[address] ?? .configured {
        case .configured, .leased: false
        case .temporary, .notConfigured: true
        case .unknown: !keepsUnknown
        }
      }
    }
    site?.machines[node] = machine
  }

  /// Stops corosync and corosync-qdevice on machines, and starts them as a boot does.
  private mutating func restartDaemons(on machines: [Int]) {
    for node in machines { nodes[node].corosync.isRunning = false }
    settle()
    now += .seconds(60)
    for node in machines {
      startCorosync(node)
      let addresses = site?.machines[node].addresses ?? []
      if linkAddresses(of: node).isDisjoint(with: addresses) {
        nodes[node].corosync.isRunning = false
      }
      nodes[node].device.isRunning =
        nodes[node].device.isEnabled && hasCertificates(node)
        && nodes[node].corosync.loaded?.hasDevice == true
    }
    settle()
  }

  /// Lets the daemons form their memberships and count their votes, without waiting.
  mutating func settle() {
    gather()
    countVotes()
  }

  private func linkAddresses(of node: Int) -> Set<IPAddress> {
    Set(nodes[node].corosync.loaded?.links.values.compactMap { $0.addresses[node] } ?? [])
  }

  // MARK: Losses

  /// Returns what is lost among the nodes that are up.
  private func costs(among living: [Int]) -> [Losses.Cost] {
    let partitions = Set(
      living.filter { nodes[$0].corosync.isRunning }.map { nodes[$0].corosync.members })
    var costs: [Losses.Cost] = []
    if !living.isEmpty, !partitions.contains(where: { $0.isSuperset(of: living) }) {
      costs.append(.member)
    }
    if !partitions.contains(where: { $0.allSatisfy(hasQuorum) }) { costs.append(.quorum) }
    return costs
  }

  /// Returns a split in two, in words, in which each side has a quorate node; nil if there is none.
  private func splitWithTwoQuorums(among present: [Int]) -> String? {
    let running = present.filter { nodes[$0].corosync.isRunning }
    let sides = running.dropFirst().reduce([Set<Int>()]) { sides, node in
      sides + sides.map { $0.union([node]) }
    }
    for side in sides where !side.isEmpty {
      let rest = Set(running).subtracting(side)
      var state = self
      for node in running {
        state.nodes[node].corosync.members.formIntersection(side.contains(node) ? side : rest)
      }
      state.countVotes()
      if side.contains(where: state.hasQuorum), rest.contains(where: state.hasQuorum) {
        return "with \(side.sorted().map(Site.name(of:)).joined(separator: " and ")) on one side, "
      }
    }
    return nil
  }

  /// True if the daemons differ in their tie breakers, or in the host of the device.
  ///
  /// A tie breaker that an odd number of votes has disabled counts too: a reload can enable it again.
  private func disagreeOnTies(_ present: [Int]) -> Bool {
    let daemons = present.filter { nodes[$0].corosync.isRunning }.compactMap(votequorum(of:))
    let hosts = daemons.compactMap { $0.deviceClient?.host }
    return Set(daemons.map(\.initialTieBreaker)).count > 1 || Set(hosts).count > 1
  }
}

extension Losses {
  /// Returns the losses of a file on machines whose addresses last, and have NICs of their own.
  static func ofPlainCluster(_ file: DrawnFile, results: KnownResults) -> Losses {
    results.value(for: file) {
      DrawnCluster(file).running(results: results)
        .losses(of: file, fencing: .none, keepsUnknown: true)
    }
  }
}
