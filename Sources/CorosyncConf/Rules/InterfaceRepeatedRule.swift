enum InterfaceRepeatedRule: Rule {
  static let ids: [RuleID] = ["interface-repeated"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A second interface section for a link, in most cases because linknumber is missing or "
      + "is written ringnumber as in 2.x.",
    why: "A section without linknumber configures link 0, and corosync merges the sections.",
    example: ExampleBuilder.with { $0.interfaces = [["linknumber: 0"], ["mcastport: 5410"]] },
    fix: "Set linknumber in every section.",
    source: "coroparse.c main_config_parser_cb")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let isRepeated =
      subject.projection.instances.count(where: \.isInterface) > subject.interfaces.count
    guard isRepeated else { return [] }
    let document = subject.document
    return subject.projection.interfaceSections.flatMap { link, sections in
      sections.dropFirst().filter { $0 != sections[0] }.map { section in
        finding(
          at: document.sections[section].name,
          "another section also configures link \(link); set \"linknumber\" in every section",
          notes: [Diagnostic.Note(at: document.sections[sections[0]].name, "the first one")])
      }
    }
  }
}
