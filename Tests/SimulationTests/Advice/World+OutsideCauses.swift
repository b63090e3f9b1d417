import CorosyncConf
import MemoryFiles
import TestSupport

/// What an operator finds at the machines of a ``Site``, and fixes there by hand.
extension World.State {
  func presence(of cause: NamedCause, seenFrom desk: Int) -> CausePresence {
    var fixed = self
    if fixed.correct(cause, seenFrom: desk) { return .fixable }
    return isPermanent(cause) ? .permanent : .absent
  }

  mutating func fix(_ causes: [NamedCause], seenFrom desk: Int) {
    for cause in causes {
      let suspects = machines(of: cause)
      guard cause.kind == .lastKey else {
        correct(cause, seenFrom: desk)
        continue
      }
      if correct(cause, seenFrom: desk), let node = suspects.first {
        nodes[node].files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
      }
    }
    schedule(.gather, after: .seconds(2))
    observeQuorum()
    noteChange()
  }

  /// The living machines that a cause is blamed on.
  private func machines(of cause: NamedCause) -> [Int] {
    nodes.indices.filter { node in
      (cause.nodes.isEmpty || cause.nodes.contains(Site.name(of: node))) && !isDead(node)
    }
  }

  func isDead(_ node: Int) -> Bool { site?.machines[node].isDead == true || !nodes[node].isUp }

  private func isPermanent(_ cause: NamedCause) -> Bool {
    let suspects = machines(of: cause)
    let namesDeadNode = suspects.count < (cause.nodes.isEmpty ? nodes.count : cause.nodes.count)
    let machines = suspects.compactMap { site?.machines[$0] }
    // A machine that was renumbered keeps its new addresses.
    func lacks(_ address: String?, _ machine: Site.Machine) -> Bool {
      !machine.addresses.contains { $0.description == address }
    }
    switch cause.kind {
    case .ssh: return namesDeadNode
    case .silence, .path:
      // The symptom is true even if its cause is not among the parts that were named.
      var mended = site
      if mended?.correct(Set(NamedCause.Part.allCases), of: suspects) == true { return true }
      return namesDeadNode || suspects.contains { isRenumbered($0) }
    case .address: return machines.contains { lacks(cause.address, $0) }
    case .route:
      guard let address = cause.address.flatMap({ IPAddress($0) }) else { return false }
      return machines.contains { !$0.hasRoute(to: address) }
    // Only a machine that was not asked has a key, and the hint says to copy that first.
    case .lastKey: return true
    case .cable, .interface, .filter, .nameServer, .hostName, .deviceHost, .fullDisk, .logFile,
      .loss,
      .guardsAtWork:
      return false
    // It stays until the advised restart.
    case .hungPmxcfs: return suspects.contains(where: isPmxcfsHung)
    case .waitingPmxcfs, .failedQuery, .busyDaemon, .oldRelease, .pause, .clock, .mtu, .flap,
      .slowLink, .lossyLink, .duplicateAddress:
      return false
    }
  }

  private func isRenumbered(_ node: Int) -> Bool {
    (site?.machines[node].nics ?? []).contains { nic in
      !nic.addresses.isEmpty && !nic.addresses.contains { $0.description.hasSuffix(".\(node + 1)") }
    }
  }

  /// Removes a cause from the site; returns true if there was one.
  @discardableResult
  private mutating func correct(_ cause: NamedCause, seenFrom desk: Int) -> Bool {
    guard var site else { return false }
    defer { self.site = site }
    let suspects = machines(of: cause)
    switch cause.kind {
    case .cable: return site.correctNICs(of: suspects) { $0.hasCable = true }
    case .interface: return site.correctNICs(of: suspects) { $0.isUp = true }
    case .route: return site.correctNICs(of: suspects) { $0.hasRoute = true }
    case .address: return site.correctNICs(of: suspects) { $0.restoreAddresses() }
    case .filter: return site.removeFilters(of: suspects, where: \.passesPings)
    case .path: return site.correct(cause.parts, of: suspects)
    case .silence:
      guard site.correct(cause.parts, of: suspects) else { return false }
      // A broken sshd shows at the console too.
      for node in suspects where cause.parts.contains(.console) {
        site.machines[node].hasSSH = true
      }
      return true
    case .ssh:
      let ends = (suspects.isEmpty ? [] : suspects + [desk]).filter { !site.machines[$0].hasSSH }
      for node in ends { site.machines[node].hasSSH = true }
      return !ends.isEmpty
    case .nameServer:
      guard suspects.contains(where: { site.machines[$0].nameServer != .working }) else {
        return false
      }
      for node in site.machines.indices { site.machines[node].nameServer = .working }
      return true
    case .hostName:
      let clones = site.machines.indices.filter { site.machines[$0].cloneOf != nil && !isDead($0) }
      for node in clones { site.machines[node].cloneOf = nil }
      return !clones.isEmpty
    case .deviceHost: return exchange(&site.isDeviceHostDown, with: false)
    case .fullDisk:
      let full = suspects.filter { site.machines[$0].hasFullDisk }
      for node in full {
        site.machines[node].hasFullDisk = false
        nodes[node].diskFault = nil
      }
      return !full.isEmpty
    case .logFile:
      let affected = suspects.filter { site.machines[$0].hasUnwritableLog }
      for node in affected { site.machines[node].hasUnwritableLog = false }
      return !affected.isEmpty
    case .loss:
      let lossy = site.machines.indices.filter { site.machines[$0].losesMessages }
      for node in lossy { site.machines[node].losesMessages = false }
      return !lossy.isEmpty
    case .guardsAtWork: return living.contains { programs[$0].name.hasPrefix("guard") }
    case .hungPmxcfs, .waitingPmxcfs, .failedQuery, .busyDaemon, .oldRelease, .pause, .clock, .mtu,
      .flap,
      .slowLink, .lossyLink, .duplicateAddress:
      return false
    case .lastKey:
      return nodes.allSatisfy { node in
        isDead(node.number) || allegiance(of: node.number) == .stranger
          || node.files.bytes(at: Node.key) == nil
      }
    }
  }
}

extension Site {
  /// Changes the NICs of machines; returns true if that has made a difference.
  fileprivate mutating func correctNICs(of suspects: [Int], _ correct: (inout NIC) -> Void) -> Bool
  {
    let before = machines.map(\.nics)
    for node in suspects {
      for index in machines[node].nics.indices { correct(&machines[node].nics[index]) }
    }
    return machines.map(\.nics) != before
  }

  /// Repairs only these parts of machines; returns true if that has made a difference.
  fileprivate mutating func correct(_ parts: Set<NamedCause.Part>, of suspects: [Int]) -> Bool {
    let hasRepairedNIC = correctNICs(of: suspects) { nic in
      if parts.contains(.cable) { nic.hasCable = true }
      if parts.contains(.route) { nic.hasRoute = true }
      guard parts.contains(.nic) else { return }
      nic.isUp = true
      nic.restoreAddresses()
    }
    // A filter that passes pings is a firewall rule, and any other one a fault of the switch.
    let hasRemovedFilter = removeFilters(of: suspects) { filter in
      !parts.isDisjoint(with: filter.passesPings ? [.firewall, .filter] : [.switch])
    }
    return hasRemovedFilter || hasRepairedNIC
  }

  /// Removes the filters between machines, or all of a single one; returns true if there were any.
  fileprivate mutating func removeFilters(
    of suspects: [Int], where isNamed: (BrokenCluster.Filter) -> Bool
  ) -> Bool {
    let before = filters
    filters.removeAll { filter in
      [filter.source, filter.target].count(where: suspects.contains) == min(2, suspects.count)
        && !suspects.isEmpty && isNamed(filter)
    }
    return filters != before
  }
}

extension Site.NIC {
  fileprivate mutating func restoreAddresses() {
    addresses += exchange(&lostAddresses, with: [])
  }
}
