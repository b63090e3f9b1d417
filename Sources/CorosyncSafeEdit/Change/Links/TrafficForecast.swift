import CorosyncConf

/// The links that will carry the traffic after a change of links or of their priorities.
struct TrafficForecast {
  let active: [LinkNumber]
  let standby: [LinkNumber]

  /// The links that are not connected to all members now, and that the change leaves as they are.
  let down: [LinkNumber]

  /// A link that is added without a priority and will be on standby, with the priority that would
  /// make it the active one; nil if there is none.
  private(set) var promotion: (link: LinkNumber, priority: Int)?

  /// Returns nil for other changes, and if there is only one link before and after.
  init?(after edit: PreparedEdit) {
    let old = edit.live
    let new = edit.candidate
    let selection = LinkSelection(of: new)
    let hasChoice = old.links.count > 1 || new.links.count > 1
    // A new mode takes effect only with a restart.
    guard let state = edit.state, new.totem.transport == .knet, hasChoice,
      selection.mode == LinkSelection(of: old).mode
    else { return nil }
    let moved = old.links(movedIn: new)
    let changesPriority = new.links.contains { old.priority(of: $0) != new.priority(of: $0) }
    let changesLinks = old.links != new.links || !moved.isEmpty || edit.takesLinkSteps
    guard changesLinks || changesPriority else { return nil }

    let dead = Set(state.links.filter { !$0.isConnected }.map(\.number)).subtracting(moved)
    let working = Set(new.links).subtracting(dead)
    guard let carriers = selection.active(among: working), !carriers.isEmpty else { return nil }
    active = carriers.sorted()
    standby = working.subtracting(carriers).sorted()
    down = new.links.filter(dead.contains)

    let added = standby.first { !old.links.contains($0) && new.interfaces[$0]?.priority == nil }
    let highest = new.links.map(new.priority).max() ?? 1
    if let added, highest < UInt8.max { promotion = (added, highest + 1) }
  }
}
