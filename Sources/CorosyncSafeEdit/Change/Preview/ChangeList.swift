import CorosyncConf

/// The keys, nodes and links that a change of the file alters, and its effects on votes and traffic.
struct ChangeList {
  private let edit: PreparedEdit
  private let links: LinkPlanText
  private var text: PlanText

  init(of edit: PreparedEdit) {
    self.edit = edit
    links = LinkPlanText(of: edit)
    var plan = edit.plan
    // The plan of a cold start is empty, because nothing is reloaded.
    if case .coldStart = edit.delivery { plan = Plan(from: edit.live, to: edit.candidate) }
    text = PlanText(plan, from: edit.live, to: edit.candidate, width: .max)
    text.linksShownElsewhere = Set(edit.addedLinks.map(\.number))
    text.keysInEffect = Set(edit.pendingKeys?.restored ?? [])
  }

  /// True if the change is not made by one reload, whose effects the lines would otherwise name.
  private var avoidsSingleReload: Bool {
    edit.takesLinkSteps || edit.delivery.stopsAllNodes || edit.delivery.isOfRenumbering
  }

  var lines: [String] {
    if edit.isForNextStart { return text.differences }
    let items =
      avoidsSingleReload
      ? links.moves + text.changesInSteps(except: links.paths) : text.changedItems
    return links.additions + items + text.derivedChanges
  }

  /// True if the changed lines of the file show more than the ``lines``.
  var isIncomplete: Bool {
    let isShortened = avoidsSingleReload ? text.hasShortenedItem : text.isShortened
    return text.plan.items.isEmpty || isShortened
      || edit.live.document.comments != edit.candidate.document.comments
  }

  var effects: [ShownPlan.Effect] {
    var effects = links.effects
    if let (before, after) = text.quorumStates {
      effects += ["before: \(before)", "after:  \(after)"].map { ShownPlan.Effect("quorum", $0) }
    }
    return effects
  }
}

extension PreparedEdit {
  /// The labels of the keys that the change sets, and that corosync does not know.
  package var ignoredKeys: [String] {
    plan.steps.compactMap { step in
      let isUnknown = Catalogue.key(for: step.change.key)?.isWildcard ?? true
      return step.effect == .none && isUnknown && step.change.new != nil ? step.change.label : nil
    }
  }
}
