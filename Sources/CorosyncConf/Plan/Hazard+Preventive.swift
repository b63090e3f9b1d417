extension Hazard.ID {
  /// The hazards that refuse only a change that a user asks for.
  ///
  /// They prevent a mistake, or harm at a later failure; the reload itself is harmless.
  package static let preventive = Set(AddedMistakeHazard.ids).union([
    .consensusTooShort, .deviceSettingPending, .keyExposedOnProxmox, .keyNotRead, .noNodeCanFail,
    .nodeLosesGuests, .tieBreakerPending,
  ])

  /// The preventive hazards that still hold up a `sync` or a renumbering, whose file may have been
  /// edited by hand just now.
  package static let ofMistypedNames: Set<Hazard.ID> = [.keyNotRead, .nodeLosesGuests]
}
