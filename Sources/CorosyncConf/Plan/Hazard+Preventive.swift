extension Hazard.ID {
  /// The hazards that refuse only a change that a user asks for.
  ///
  /// They prevent a mistake, or harm at a later failure; the reload itself is harmless.
  package static let preventive = Set(AddedMistakeHazard.ids).union([
    .consensusTooShort, .keyExposedOnProxmox, .keyNotRead, .noNodeCanFail, .nodeLosesGuests,
    .tieBreakerPending,
  ])
}
