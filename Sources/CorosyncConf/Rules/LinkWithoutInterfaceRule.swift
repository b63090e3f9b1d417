enum LinkWithoutInterfaceRule: Rule {
  static let ids: [RuleID] = ["link-without-interface"]
  static let explanation = RuleExplanation(
    finds: "With --for proxmox, a link without an interface section while another link has one.",
    why: "corosync does not need the section, but Proxmox VE validates the file before a node "
      + "joins and refuses every join (\"there is no interface number 1 configured\").",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      file.interfaces = [["linknumber: 0"]]
    },
    fix: "Add an interface section with a linknumber for every link, or for none.",
    source: "PVE::Corosync verify_conf")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.options.profile == .proxmox else { return [] }
    let index = subject.index
    let sections = index.sections("totem.interface")
    guard let first = sections.first else { return [] }
    let numbers = sections.compactMap(index.proxmoxLinkNumber)
    let described = Set(numbers)
    let undescribed = subject.configuration.links.filter { !described.contains("\($0)") }
    // A section that was copied with its number is one mistake, which another rule reports.
    let copyCount = numbers.count - described.count
    if undescribed.count <= copyCount { return [] }
    let document = subject.document
    return undescribed.map { link in
      finding(
        at: subject.configuration.addresses.first { $0.linkNumber == link }?.range ?? 0..<0,
        "Proxmox VE lets no new node join: link \(link) has no \"interface\" section, but another "
          + "link has one; add one for every link, or for none",
        notes: [Diagnostic.Note(at: document.sections[first].name, "this link has one")])
    }
  }
}

extension DocumentIndex {
  /// Returns the link number of a section as Proxmox VE reads it; nil if none is written.
  ///
  /// Unlike corosync, Proxmox VE has no default.
  func proxmoxLinkNumber(ofInterface section: Int) -> String? {
    (value("linknumber", inSection: section) ?? value("ringnumber", inSection: section))
      .map { String(decoding: $0, as: UTF8.self) }
  }
}
