extension Hazard.ID {
  /// The hazards that refuse only a change that a user asks for.
  ///
  /// They prevent a mistake, or harm at a later failure; the reload itself is harmless.
  package static let preventive = Set(AddedMistakeHazard.ids).union(ofResilience).union([
    .consensusTooShort, .keyExposedOnProxmox, KeyFileExposedRule.id, .keyNotRead, .nodeLosesGuests,
    .secauthOverridden,
  ])

  /// The preventive hazards with which the cluster survives less than before.
  package static let ofResilience: Set<Hazard.ID> = [
    .deviceSettingPending, .noNodeCanFail, .tieBreakerPending, .trackedVotesPending,
    .twoNodeOnProxmox,
  ]

  /// The preventive hazards that still hold up a `sync` or a renumbering, whose file may have been
  /// edited by hand just now.
  package static let ofMistypedNames: Set<Hazard.ID> = [.keyNotRead, .nodeLosesGuests]

  package static let twoNodeOnProxmox = TwoNodeOnProxmoxRule.id

  /// The name under which a running cluster is refused `two_node` while Pacemaker does not fence.
  package static let twoNodeWithoutFencing: RuleID = "two-node-without-fencing"
}
