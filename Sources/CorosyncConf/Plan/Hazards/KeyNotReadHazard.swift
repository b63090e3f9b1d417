/// A new key that nothing reads.
///
/// The daemon stores it as text and goes on with the old setting. Other programs may keep their own
/// keys in a node, and in sections of their own, unless these look misspelt.
enum KeyNotReadHazard: HazardRule {
  static let ids: [Hazard.ID] = [.keyNotRead]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    // A misspelt section is one mistake, however many keys it has.
    var reportedSections: Set<String> = []
    var hazards: [Hazard] = []
    let added = MisnamedKey.added(
      to: subject.new, since: subject.old, areSetByPath: subject.setsKeysByPath)
    for key in added {
      let section = key.names.split(separator: ".").dropLast().joined(separator: ".")
      let isInUnknownSection = !section.isEmpty && Catalogue.section(section) == nil
      if isInUnknownSection, !reportedSections.insert(section).inserted { continue }
      hazards.append(hazard(key.message, advice: key.advice, at: key.range))
    }
    return hazards
  }
}
