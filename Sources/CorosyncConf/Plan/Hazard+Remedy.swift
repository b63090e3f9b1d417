extension Hazard {
  /// A way to make a change that avoids a hazard of a plain reload.
  ///
  /// A stop of all nodes avoids every hazard that has a remedy, because nothing is reloaded then.
  package enum Remedy: Sendable {
    /// The usual checks and steps of a change, which the user need not ask for.
    case automatic

    /// One reload after all members have got the file.
    case simultaneousReload

    /// Several reloads, so that a link connects the nodes at all times.
    case steps

    /// Several reloads, or a stop of all nodes if no such steps exist.
    case stepsOrFullStop

    /// A stop of all nodes, which then start with the new file.
    case fullStop

    /// A restart of corosync-qdevice; with a shorter timeout, it comes before the reload.
    case deviceRestart

    /// A restart of corosync on all nodes, after the reload.
    case restart

    /// The usual change while no watchdog is armed.
    case noWatchdog
  }

  /// The way to avoid the hazard; nil if the new file is harmful however it takes effect.
  package var remedy: Remedy? { id.remedy }
}

extension Hazard.ID {
  /// The hazards whose only harm is that nodes without the same change are cut off.
  ///
  /// They harm nobody if all members have the same encryption key and load the change at once.
  public static let harmlessTogether: Set<Hazard.ID> = [.cryptoChanged, .encryptionSwitchedOn]

  /// The hazards of a reload that has a hash but no cipher on one of its sides.
  package static let ofHashWithoutCipher: Set<Hazard.ID> = [
    .cipherSwitchedAlone, .hashWithoutCipher,
  ]

  /// The hazards for which a change takes steps without being asked to.
  package static let avoidedByOwnSteps: Set<Hazard.ID> = [.pingTimersJump, .votesJump]

  /// The hazards that the restarts around a reload avoid.
  package static let avoidedByRestart: Set<Hazard.ID> = [
    .deviceSettingPending, .deviceTimeoutLowered, .tieBreakerPending, .trackedVotesPending,
  ]

  /// The hazards that refuse only a new change, and neither a repair nor work that has begun.
  package static let ofNewChangesOnly = preventive.union([
    .deviceTimeoutLowered, .hashWithoutCipher,
  ])

  package var remedy: Hazard.Remedy? {
    switch self {
    case .pingTimersJump, .votesJump, .workingLinkRemoved: .automatic
    case .allLinksReplaced, .lastLinkRemoved, .lastLinkOfNodeRemoved: .steps
    case .linkAddressChanged, .linkPortChanged, .linkTransportChanged: .stepsOrFullStop
    case .cipherSwitchedAlone, .fullStopNeeded, .hashWithoutCipher, .refusedWithRunningValue,
      .transportChanged:
      .fullStop
    case .deviceSettingPending, .deviceTimeoutLowered: .deviceRestart
    case .tieBreakerPending, .trackedVotesPending: .restart
    case .rollbackNeedsQuorum, .rollbackTooSlow, .splitResetsNodes: .noWatchdog
    default: Self.harmlessTogether.contains(self) ? .simultaneousReload : nil
    }
  }

  var concernsStart: Bool {
    switch self {
    case .addressNotHere, .consensusTooShort, .deviceCertificateOutdated, .keyExposedOnProxmox,
      .keyNotRead, .neverQuorate, .noNodeCanFail, .nodeLosesGuests, .secauthOverridden,
      .splitBrain:
      true
    default: isAddedMistake
    }
  }
}
