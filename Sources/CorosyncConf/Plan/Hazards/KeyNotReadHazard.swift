/// A new key that nothing reads, and that was evidently meant as another one.
///
/// The daemon stores it as text and goes on with the old setting. Other unknown keys may belong to
/// a newer release or to another program, and are accepted.
enum KeyNotReadHazard: HazardRule {
  static let ids: [Hazard.ID] = [.keyNotRead]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    // A misspelt section is one mistake, however many keys it has.
    var reportedSections: Set<String> = []
    var hazards: [Hazard] = []
    for key in MisnamedKey.added(to: subject.new, since: subject.old) {
      let section = key.names.split(separator: ".").dropLast().joined(separator: ".")
      let isInUnknownSection = !section.isEmpty && Catalogue.section(section) == nil
      if isInUnknownSection, !reportedSections.insert(section).inserted { continue }
      hazards.append(hazard(key.message, advice: key.advice, at: key.range))
    }
    return hazards
  }
}
