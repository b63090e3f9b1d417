import CorosyncConf

/// The members of one partition use different addresses for a host name if some of them were
/// restarted after it had changed.
extension Partition {
  /// Returns the offline nodes for which the members use different addresses on every link.
  func disputedNodes(in file: Configuration, _ survey: Survey) -> Set<NodeID> {
    let disputed = survey.locations(in: file, runBy: self)
      .filter { $0.inUse.count > 1 && !ids.contains($0.node) }
    // Removing a link settles it too, if another one can carry the traffic meanwhile.
    return Set(disputed.map(\.link)).isSuperset(of: file.links) ? Set(disputed.map(\.node)) : []
  }

  /// Returns the label of a member for whose daemon a change moves a link, so that it plans steps.
  func member(toChange base: Configuration, to new: Configuration, preferring label: String?)
    -> String?
  {
    var candidates = machines
    candidates.prefer { machine in
      zip(machine.locations(in: base), machine.locations(in: new)).contains { before, after in
        before.inUse.contains { $0 != after.agreedAddress }
      }
    }
    candidates.prefer { $0.label == label }
    return candidates.first?.label
  }
}
