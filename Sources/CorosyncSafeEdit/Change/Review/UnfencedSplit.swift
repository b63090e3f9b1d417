import CorosyncConf

/// The words for a pair with `two_node` in which nothing fences one half of a split.
struct UnfencedSplit {
  let objection: Objection

  /// Without `pacemaker`, the pair is one of Proxmox VE.
  init(_ file: Configuration, _ pacemaker: PacemakerFacts?) {
    let split = "if \(list(file.nodes.map { escaped($0.label) })) lose contact"
    guard let property = pacemaker?.propertyDisablingFencing else {
      objection = Objection(
        forcedBy: RuleID.twoNodeOnProxmox,
        "two_node needs fencing, but Proxmox VE fences no quorate node: \(split), both write to "
          + "/etc/pve, and may start the same guest",
        advice: "leave two_node off, and add a third vote: "
          + "\(here: "corosync-edit qdevice setup HOST")")
      return
    }
    objection = Objection(
      forcedBy: CheckName.twoNodeWithoutFencing,
      "two_node needs fencing, but Pacemaker has fencing disabled (\(property)): \(split), both "
        + "run all resources",
      advice: "leave two_node off and use a quorum device, or configure a fence device and "
        + "run: \(here: PacemakerCommand.enableFencing(property))")
  }
}

extension ClusterOutlook.Fencing {
  /// `pacemaker` is nil unless the cluster uses it.
  init(isOfProxmox: Bool, _ pacemaker: PacemakerFacts?) {
    if isOfProxmox {
      self = .ofProxmox
    } else if let pacemaker {
      self = pacemaker.propertyDisablingFencing == nil ? .ofPacemaker : .disabledInPacemaker
    } else {
      self = .unknown
    }
  }
}

extension MachineState {
  /// Returns the split that the cluster of this machine would not survive with a file; nil if none.
  func unfencedSplit(with file: Configuration) -> UnfencedSplit? {
    guard QuorumSettings(file).isTwoNodeInEffect else { return nil }
    let pacemaker = usesPacemaker && !isOfProxmox ? pacemaker : nil
    var cluster = ClusterOutlook(file)
    cluster.fencing = ClusterOutlook.Fencing(isOfProxmox: isOfProxmox, pacemaker)
    guard Resilience(cluster).weaknesses.contains(where: { $0.event == .split }) else { return nil }
    return UnfencedSplit(file, pacemaker)
  }
}
