import CorosyncConf
import Testing

/// Names and addresses that corosync accepts, but that don't do what their author meant.
struct WrongNameHazardTests {
  private func hazards(
    _ id: Hazard.ID, from old: PlanFile = PlanFile(), to new: PlanFile, for profile: Profile? = nil
  ) -> [Hazard] {
    let subject = HazardSubject(
      from: old.configuration, to: new.configuration, options: RuleOptions(profile: profile))
    return Plan(subject).hazards.filter { $0.id == id }
  }

  private func adviceForKeys(from old: PlanFile = PlanFile(), _ change: (inout PlanFile) -> Void)
    -> [String]
  {
    hazards("key-not-read", from: old, to: old.with(change)).map(\.advice)
  }

  @Test(arguments: [
    ("token_timeout: 5000", "use \"token\""), ("join_timeout: 60", "use \"join\""),
    ("token_retransmit_ms: 700", "use \"token_retransmit\""),
    ("cipher: aes256", "use \"crypto_cipher\""),
    ("two_node: 1", "put \"two_node\" in section \"quorum\""),
    (
      "interface {\ninterface {\nlinknumber: 1\n}\n}",
      "put this \"interface\" section directly in section \"totem\""
    ),
    ("interfaces {\nlinknumber: 1\n}", "rename the section to \"interface\""),
  ])
  func `the advice for a key in totem says what to do in the file`(lines: String, advice: String) {
    #expect(adviceForKeys { $0.totem += "\n\(lines)" } == [advice])
  }

  @Test(arguments: ["link1_addr", "ringX_addr", "ring1_address"])
  func `an address under another name is refused, and is not said to apply`(key: String) {
    let new = PlanFile().with { $0.nodes[0] += "\n\(key): 10.1.0.1" }
    #expect(hazards("key-not-read", to: new).map(\.advice) == ["use \"ring1_addr\""])
    let plan = Plan(from: PlanFile().configuration, to: new.configuration)
    #expect(plan.steps.map(\.effect) == [ChangeEffect.none])
  }

  @Test func `a section with the name of a node is refused only if it is new`() {
    let section = "dos {\nring0_addr: 10.0.0.22\n}"
    #expect(
      adviceForKeys { $0.rest = section } == ["put \"ring0_addr\" in the \"node\" section of dos"])
    let old = PlanFile().with { $0.rest = "dos {\nrack: 4\n}" }
    #expect(adviceForKeys(from: old) { $0.rest = section }.isEmpty)
  }

  @Test func `the keys of other programs are accepted`() {
    let advice = adviceForKeys { file in
      file.totem += "\ncluster_uuid: 1f"
      file.nodes[0] += "\nsite: a\nnamespace: b"
      file.rest = "monitor {\ntoken_timeout: 5\nring0_addr: 10.0.0.9\n}"
    }
    #expect(advice.isEmpty)
  }

  @Test(arguments: [
    "totem {\nvendor_hint: 2\n}", "anything: 1", "my.key: 1", "toten {\ntoken: 5000\n}",
    "Totem {\nToken: 5000\n}", "runtime {\nconfig {\ntotem {\ntoken: 5000\n}\n}\n}",
  ])
  func `an unknown key is refused without a guess too`(lines: String) {
    #expect(adviceForKeys { $0.rest = lines }.count == 1)
    let old = PlanFile().with { $0.rest = lines }
    #expect(adviceForKeys(from: old) { $0.totem += "\ntoken: 5000" }.isEmpty)
  }

  @Test(arguments: [
    "totem {\nrrp_problem_count_timeout: 2000\n}", "totem {\nip_dscp: ef\n}",
    "totem {\ninterface {\nmcastaddr: 239.1.1.1\n}\n}", "service {\nname: pacemaker\nflag: 1\n}",
  ])
  func `a key of another release or transport is accepted`(lines: String) {
    #expect(adviceForKeys { $0.rest = lines }.isEmpty)
  }

  @Test(arguments: [
    "totem.tokne", "toten.token", "runtime.config.totem.token", "totem_token", "Totem.Token",
    "corosync.token",
  ])
  func `a library refuses a mistyped path, and names the key`(path: String) throws {
    var document = PlanFile().configuration.document
    let change = SetKey(try ConfigurationPath(parsing: path), to: "5000")
    #expect(throws: EditError.self) { try document.change(change) }
    let unread = MisnamedKey.added(
      to: Configuration(try change.apply(to: document)), since: Configuration(document),
      areSetByPath: true)
    #expect(unread.count == 1 && ["token", "totem.token"].contains(unread.first?.meant.first))
  }

  @Test func `a key is set in the section of another program only if the file has it`() throws {
    let change = SetKey("monitor.interval", to: "5")
    var document = PlanFile().configuration.document
    #expect(throws: EditError.self) { try document.change(change) }
    document = PlanFile().with { $0.rest = "monitor {\nhost: a\n}" }.configuration.document
    #expect(try document.change(change))
  }

  @Test func `only a new node name with a dot is refused, and only for Proxmox VE`() throws {
    let dotted = PlanFile().with { $0.nodes[1].replace("dos", with: "dos.example.com") }
    #expect(
      hazards("node-loses-guests", to: dotted, for: .proxmox).map(\.advice) == ["use \"dos\""])
    #expect(hazards("node-loses-guests", to: dotted).isEmpty)
    let later = dotted.with { $0.totem += "\ntoken: 5000" }
    #expect(hazards("node-loses-guests", from: dotted, to: later, for: .proxmox).isEmpty)

    var document = PlanFile().configuration.document
    document.profile = .proxmox
    let rename = RenameNode(NodeID(rawValue: 2), to: "dos.example.com")
    let error = #expect(throws: EditError.self) { try document.change(rename) }
    #expect(error?.description.contains("first dot") == true)
  }

  @Test func `a move to an address that has lost a number has one hazard, at that address`() {
    let new = PlanFile().with { file in
      file.nodes[0].replace("10.0.0.1", with: "10.1.0.1")
      file.nodes[1].replace("10.0.0.2", with: "10.1.2")
    }
    let shown = Plan(from: PlanFile().configuration, to: new.configuration).hazards
      .independent(of: [])
    #expect(shown.map(\.id) == ["link-address-unusable"])
    #expect(shown.first?.message.hasSuffix("\"10.1.2\", which corosync reads as 10.1.0.2") == true)
    #expect(shown.first?.range == new.configuration.nodes[1].addresses[.lowest]?.range)
  }

  @Test(arguments: [":wq", ": wq"])
  func `a command of the editor in a file for Proxmox VE is to be removed`(line: String) {
    let text = PlanFile().with { $0.totem += "\n\(line)" }.text
    let file = Configuration(Document(Array(text.utf8), release: .debian12))
    let errors = RuleSet.standard.check(file, options: RuleOptions(profile: .proxmox))
      .filter { $0.rule == "read-differently" }
    #expect(errors.count == 1 && errors[0].message.hasSuffix("remove the line"), "\(errors)")
  }
}
