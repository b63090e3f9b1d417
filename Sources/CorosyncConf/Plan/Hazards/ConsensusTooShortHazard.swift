/// A `consensus` of less than a second that is new, or shorter than before.
///
/// ``ConsensusTooLowRule`` only warns, because the timers of vendors' guides fall below its limit in
/// larger clusters, and do no harm.
enum ConsensusTooShortHazard: HazardRule {
  static let ids: [Hazard.ID] = [.consensusTooShort]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let written = tooShort(in: subject.new) else { return [] }
    if let former = tooShort(in: subject.old), written.value >= former.value { return [] }
    return [
      hazard(
        "with a consensus timeout of \(written.value), a busy node is expelled whenever the "
          + "membership changes",
        advice: "remove the key, which gives 1.2 times the token timeout", at: written.range)
    ]
  }

  private static func tooShort(in file: Configuration) -> Sourced<Milliseconds>? {
    guard let written = file.totem.consensus, (1..<1000).contains(written.value.rawValue) else {
      return nil
    }
    return written
  }
}
