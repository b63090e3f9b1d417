import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// Plans for states that the simulation does not generate, or whose wording it does not judge.
struct RepairPlannerTests {
  private static let names = ["uno", "dos", "tres"]

  private static func file(
    version: Int = 1, token: Int = 3000, addresses: [String] = ["10.0.0.1", "10.0.0.2", "10.0.0.3"]
  ) -> String {
    let nodes = addresses.enumerated().map { index, address in
      "node {\nname: \(names[index])\nnodeid: \(index + 1)\nring0_addr: \(address)\n}\n"
    }
    return """
      totem {\nversion: 2\ncluster_name: demo\nconfig_version: \(version)\ntoken: \(token)
      crypto_cipher: aes256\ncrypto_hash: sha256\n}
      quorum {\nprovider: corosync_votequorum\n}
      nodelist {\n\(nodes.joined())}

      """
  }

  /// A node that is a healthy member unless a test changes it.
  private struct Machine {
    var file: String? = RepairPlannerTests.file()

    /// The file that corosync has loaded; nil if it is stopped.
    var running: String? = RepairPlannerTests.file()
    var members: [UInt32] = [1, 2, 3]

    /// Nil for the quorum that the members have in a cluster of three nodes.
    var isQuorate: Bool?
    var key = "right"
    var isKeyTouched = false
    var hasKey = true

    /// The release of the running corosync, and the installed one if that is another.
    var release = Release.debian12
    var installed: Release?

    /// What corosync shows after a refused reload; nil if its map is intact.
    var observed: ObservedSettings?
    var address: String?
    var names: [String: [String]] = [:]
    var usesOldAddresses = false
    var openChange: RepairFacts.OpenChange?
    var changes: [RepairFacts.Change] = []
    var workloads = Workloads()
    var pacemaker = SystemService.State()

    /// What its logs say about quorum since the boot.
    var hasHadQuorum: Bool?

    func surveyed(as number: Int) -> SurveyedMachine {
      let loaded = running.map { Configuration(Document(Array($0.utf8))) }
      var state = MachineState(
        hostName: RepairPlannerTests.names[number - 1],
        addresses: [address ?? "10.0.0.\(number)"], unplugged: [],
        path: "/etc/corosync/corosync.conf", file: file.map { Data($0.utf8) },
        keyFile: KeyFileReport(
          path: Configuration.usualKeyPath, checksum: key, size: 256, permissions: 0o400, fault: nil
        ),
        hasCorosync: true, isRunning: running != nil,
        cluster: loaded.map {
          MachineState.CurrentCluster(
            name: "demo", node: UInt32(number), version: $0.configVersion, members: members,
            isQuorate: isQuorate ?? (members.count > 1))
        }, diskFault: nil, needsSudo: false)
      state.runningRelease = running == nil ? nil : release
      state.installedRelease = installed ?? release
      state.jobFolder = .known(.init(record: nil, hasRunner: false, hasReplacedFiles: false))
      let services = SystemService.stack.map { ($0.name, $0 == .pacemaker ? pacemaker : .init()) }
      state.services = .known(Dictionary(keepingFirst: services))
      state.workloads = .known(workloads)
      if let hasHadQuorum {
        var diagnostics = MachineDiagnostics(
          time: 0, manager: .systemd, interfaces: [], isStopped: false, folderFaults: [],
          portHolders: [], hasDeviceCertificates: false, logged: [:])
        diagnostics.hasHadQuorum = hasHadQuorum
        state.diagnostics = .known(diagnostics)
      }
      var facts = RepairFacts()
      facts.running = running.map {
        RunningKeys(file: Data($0.utf8), isDamaged: observed != nil, observed: observed)
      }
      facts.keys[Configuration.usualKeyPath] = .init(
        checksum: key, isInUse: running != nil && !isKeyTouched)
      if !hasKey { facts.keys = [:] }
      facts.names = names
      facts.openChange = openChange
      facts.changes = changes
      facts.usesOldAddresses = usesOldAddresses
      var machine = SurveyedMachine(state, facts)
      machine.kinship = file == nil && running == nil ? .blank : .own
      return machine
    }
  }

  private func plan(_ machines: Machine..., from choice: String? = nil) -> RepairPlan {
    diagnosis(machines, from: choice).plan
  }

  private func diagnosis(_ machines: [Machine], from choice: String? = nil) -> Diagnosis {
    let surveyed = machines.enumerated().map { $1.surveyed(as: $0 + 1) }
    return Diagnosis(
      Survey(machines: surveyed.sorted { $0.label < $1.label }, unreachable: []),
      RepairGoal(choice: choice))
  }

  @Test func aHealthyClusterHasNoStepsAndNoCauses() {
    let plan = plan(Machine(), Machine(), Machine())
    #expect(!plan.hasWork && plan.obstacles.isEmpty && plan.shown == ShownPlan())
  }

  @Test func aCommentIsAFaultUnlessAllMembersHaveIt() {
    let commented = Machine(file: "# ours\n" + Self.file())
    let steps = plan(Machine(), commented, Machine()).machines
    #expect(steps.map(\.label) == ["dos"])
    #expect(steps.flatMap(\.causes).map(\.kind) == [.fileNotLoaded])
    #expect(!plan(commented, commented, commented).hasWork)
  }

  @Test(arguments: [["10.0.0.1"], ["10.0.0.1", "10.0.0.2"]])
  func anAbsentNodeMayRunAShortenedNodelist(addresses: [String]) {
    let shortened = Machine(file: Self.file(version: 2, addresses: addresses), members: [1, 2])
    let warnings = plan(shortened, Machine(members: [1, 2])).warnings
    #expect(warnings.contains { $0.hasPrefix("tres may still run another nodelist") })
  }

  @Test func aKeyIsRestoredIfCorosyncEncryptsByDefault() {
    let file = Self.file().replacing("crypto_cipher: aes256\ncrypto_hash: sha256\n", with: "")
    let member = Machine(file: file, running: file, release: Release(3, 2, 0))
    var changed = member
    changed.key = "wrong"
    changed.isKeyTouched = true
    let plan = plan(member, member, changed)
    #expect(plan["tres"]?.replacesKey == true)
    #expect(plan.machines.allSatisfy { $0.daemon == nil })
  }

  // MARK: Builds

  private static let upgraded = Release(3, 2, 0)

  /// Returns the file with other settings in place of its cipher and hash.
  private static func file(with settings: String) -> String {
    file().replacing("crypto_cipher: aes256\ncrypto_hash: sha256\n", with: settings)
  }

  private func advice(_ machines: [Machine]) -> (kinds: Set<Cause.Kind>, commands: [String]) {
    let report = diagnosis(machines).report()
    return (Set(report.causes.map(\.kind)), report.next.steps.map(\.command.description))
  }

  @Test(arguments: [
    ("", "key renew"), ("secauth: off\n", "key renew"),
    ("crypto_hash: sha256\n", "set totem.crypto_cipher aes256 --restart"),
    ("transport: udpu\n", "convert --in-place --restart"),
  ])
  func anInstalledBuildThatWouldNotRejoinIsAWarning(settings: String, command: String) {
    let file = Self.file(with: settings)
    let member = Machine(file: file, running: file)
    let pending = Machine(file: file, running: file, installed: Self.upgraded)
    let (kinds, commands) = advice([member, member, pending])
    #expect(kinds == [.upgradeUnprepared] && commands == ["corosync-edit \(command)"])
    let open = Machine(file: file, running: file, installed: .newest)
    #expect(advice([member, member, open]).kinds.isEmpty)
  }

  @Test(arguments: ["", "secauth: off\n"], 0..<3)
  func aNodeThatWasUpgradedTooEarlyWaitsForTheMembers(settings: String, position: Int) {
    let file = Self.file(with: settings)
    let members = ([1, 2, 3] as [UInt32]).filter { $0 != position + 1 }
    var machines = [Machine](
      repeating: Machine(file: file, running: file, members: members), count: 3)
    machines[position] = Machine(file: file, running: nil, release: Self.upgraded)
    #expect(diagnosis(machines).plan.machines.isEmpty)
    let (kinds, commands) = advice(machines)
    #expect(kinds == [.buildConflict] && commands == ["corosync-edit key renew --force members"])
  }

  @Test(arguments: ["", "secauth: off\n", "transport: udpu\n"], 0..<3)
  func aColdStartLeavesTheUpgradedNodeOut(settings: String, position: Int) {
    var machines = [Machine](
      repeating: Machine(file: Self.file(with: settings), running: nil), count: 3)
    machines[position].release = Self.upgraded
    let started = diagnosis(machines).plan.machines.filter(\.startsCorosync).map(\.label)
    #expect(Set(started) == Set(Self.names).subtracting([Self.names[position]]))
  }

  @Test(arguments: [true, false])
  func twoUpgradedNodesStartWithoutTheOldOneIfTheyHaveAKey(hasKey: Bool) {
    let old = Machine(file: Self.file(with: ""), running: nil, hasKey: hasKey)
    var new = old
    new.release = Self.upgraded
    let started = plan(old, new, new).machines.filter(\.startsCorosync).map(\.label)
    #expect(Set(started) == (hasKey ? ["dos", "tres"] : ["uno"]))
  }

  @Test(arguments: ["", "secauth: off\n", "transport: udpu\n"])
  func ifNoUpgradedNodeStartsOneIsConverted(settings: String) {
    let machine = Machine(
      file: Self.file(with: settings), running: nil, hasKey: false, release: Self.upgraded)
    let (kinds, commands) = advice([machine, machine, machine])
    #expect(kinds == [.buildConflict] && commands == ["corosync-edit convert --in-place"])
  }

  @Test func aDowngradedNodeIsRestarted() {
    let file = Self.file(with: "")
    let member = Machine(file: file, running: file, members: [1, 2])
    let alone = Machine(
      file: file, running: file, members: [3], release: Self.upgraded, installed: .debian12)
    #expect(plan(member, member, alone)["tres"]?.daemon == .restart)
  }

  @Test func theKeyOfARejectedPartitionIsNotSpread() {
    let stale = Machine(members: [1], isQuorate: true, key: "retired")
    let stopped = Machine(file: Self.file(version: 2, token: 9000), running: nil)
    let plan = plan(stale, stopped, stopped, from: "dos")
    #expect(plan.machines.filter(\.replacesKey).map(\.label) == ["uno"])
    #expect(!plan.objections.contains { $0.advice.contains("start the offline nodes") })
  }

  @Test func anEditOfEveryFileIsUndoneShownOnceAndOffered() {
    let edited = Machine(file: Self.file(version: 2, token: 9000))
    let plan = plan(edited, edited, edited)
    #expect(plan.target?.file.document.bytes == Array(Self.file().utf8))
    #expect(plan.edits.map(\.file.configVersion) == [2])
    #expect(plan.machines.allSatisfy { $0.daemon == nil })
    let lines: [String] = plan.shown.differences.flatMap(\.lines)
    #expect(lines.count { $0.contains("token: 9000") } == 1)
  }

  @Test func anAddedNodeIsTakenOutWithoutLosingComments() {
    let pair = "# ours\n" + Self.file(addresses: ["10.0.0.1", "10.0.0.2"])
    let member = Machine(file: "# ours\n" + Self.file(), running: pair, members: [1, 2])
    #expect(plan(member, member).target?.file.document.bytes == Array(pair.utf8))
  }

  @Test func anEditWithWhichOneNodeHasRestartedIsOffered() {
    let edit = Self.file(version: 2, token: 9000)
    let member = Machine(file: edit, members: [1, 2])
    let plan = plan(member, member, Machine(file: edit, running: edit, members: [3]))
    #expect(plan["tres"]?.daemon == .restart)
    #expect(plan.edits.map(\.file.document.bytes) == [Array(edit.utf8)])
  }

  @Test func aMemberThatLacksOnlyTheVersionIsNamed() {
    let new = Self.file(version: 2)
    let plan = plan(Machine(file: new), Machine(file: new), Machine(file: new, running: new))
    #expect(plan.machines.filter { !$0.causes.isEmpty }.map(\.label) == ["dos", "uno"])
    #expect(plan.target?.reason == "tres runs it with quorum")
  }

  @Test func aStaleNodeThatIsQuorateAloneDoesNotWinUnasked() {
    let old = Self.file(addresses: ["10.0.0.1", "10.0.0.2"])
    let stopped = Machine(file: Self.file(version: 2), running: nil)
    let plan = plan(
      Machine(file: old, running: old, members: [1], isQuorate: true), stopped, stopped)
    #expect(plan.choices == ["uno", "dos"])
  }

  @Test func anotherNodeIDIsSpreadOnlyOnRequest() {
    let typo = Self.file(version: 2).replacing("nodeid: 2", with: "nodeid: 22")
    let (uno, dos) = (Machine(running: nil), Machine(file: typo, running: nil))
    let unasked = plan(uno, dos)
    #expect(unasked.target == nil && Set(unasked.choices) == ["uno", "dos"])
    #expect(unasked.question?.reason.contains(/dos has nodeid 22 .* but nodeid 2\s/) == true)
    #expect(plan(uno, dos, from: "dos").target?.source == "dos")
  }

  @Test(arguments: [2, 3]) func aPacemakerThatWouldFenceIsNotPromisedToStart(reached: Int) {
    let stopped = Machine(running: nil, pacemaker: .init(isInstalled: true, isEnabled: true))
    let plan = diagnosis(Array(repeating: stopped, count: reached)).plan
    let warning = "Pacemaker stays stopped while it would fence tres"
    #expect(plan.warnings.contains { $0.hasPrefix(warning) } == (reached == 2), "\(plan.warnings)")
    #expect(plan.heldPacemakers == (reached == 2 ? ["uno", "dos"] : []))
  }

  @Test func aFileThatLacksItsOwnNodeLosesATie() {
    let stopped = Machine(running: nil)
    let pair = Self.file(addresses: ["10.0.0.1", "10.0.0.2"])
    let plan = plan(stopped, stopped, Machine(file: pair, running: nil))
    #expect(plan.target?.file.nodes.count == 3)
  }

  @Test(arguments: [true, false])
  func eachOfferedNodeSelectsTheFileThatItWasOfferedFor(isSwapped: Bool) throws {
    let other = Self.file(token: 9000)
    let withOneFile = Machine(file: other, running: other, members: [isSwapped ? 2 : 1])
    let withBoth = Machine(file: other, members: [isSwapped ? 1 : 2])
    let machines = isSwapped ? [withBoth, withOneFile] : [withOneFile, withBoth]
    let offers = try #require(diagnosis(machines).plan.question).candidates
    #expect(offers.count == 2)
    for offer in offers {
      let chosen = diagnosis(machines, from: offer.source).plan.target
      #expect(chosen?.file.runsLike(offer.file) == true)
    }
  }

  @Test func aForcedConfirmationOutweighsTheNodesThatReturnWithItsRollback() {
    let kept = Self.file(version: 2, token: 5000)
    let rollback = Self.file(version: 3)
    let confirmation = RepairFacts.Change(
      old: Data(Self.file().utf8), new: Data(kept.utf8), result: .verified, overruledVersion: 3)
    let returned = Machine(file: rollback, running: rollback)
    let plan = plan(Machine(file: kept, running: kept, changes: [confirmation]), returned, returned)
    #expect(plan.target?.source == "uno")
    #expect(plan.edits.isEmpty, "applying the rollback file would undo the change")
  }

  @Test func anEmptiedFileIsNotTakenForTheExample() {
    #expect(!Machine(file: "", members: [1]).surveyed(as: 1).state.hasAndRunsExample)
  }

  @Test func aNodeThatIsOnlyInAnEditIsNotCalledRemoved() {
    let pair = Self.file(addresses: ["10.0.0.1", "10.0.0.2"])
    let edit = Self.file(version: 2)
    let plan = plan(
      Machine(file: edit, running: pair, members: [1, 2]),
      Machine(file: pair, running: pair, members: [1, 2]),
      Machine(file: edit, running: edit, members: [3]))
    #expect(
      plan.exclusions.mapValues(\.kind) == ["tres": .nodeUnknown]
        && plan.exclusions["tres"]?.isNote == false)
    #expect(plan.edits.count == 1)
  }

  @Test func theKeyOfANodeWithoutAFileCounts() {
    let plan = plan(
      Machine(members: [1]), Machine(members: [2], key: "other"), Machine(file: nil, running: nil))
    #expect(plan.keyHolder == "uno")
    #expect(plan.machines.filter(\.replacesKey).map(\.label) == ["dos"])
  }

  @Test func anAddressThatAnotherMachineHasIsNeverAdvised() {
    let diagnosis = diagnosis([
      Machine(members: [1]), Machine(running: nil, address: "10.0.0.3"),
      Machine(running: nil, address: "10.0.0.2"),
    ])
    let causes = diagnosis.report().causes
    #expect(causes.map(\.id) == ["address-taken", "address-taken"])
    #expect(causes.allSatisfy { $0.commands.isEmpty } && !diagnosis.plan.hasWork)
  }

  /// An unconfirmed change has split the cluster, and its guards are alive or have died.
  @Test(arguments: [RepairFacts.OpenChange.inProgress, .unconfirmed])
  func anUnconfirmedChangeNeverWins(state: RepairFacts.OpenChange) {
    let new = Self.file(version: 2, token: 9000)
    let change = RepairFacts.Change(
      old: Data(Self.file().utf8), new: Data(new.utf8), result: .rolledBack)
    func machine(_ id: UInt32) -> Machine {
      Machine(file: new, running: new, members: [id], openChange: state, changes: [change])
    }
    let plan = plan(machine(1), machine(2), machine(3))
    if state == .inProgress {
      #expect(!plan.hasWork && plan.awaitedChange?.id == "change-unfinished")
    } else {
      #expect(plan.target?.file.document.bytes == Array(Self.file().utf8))
    }
  }

  @Test(arguments: [true, false])
  func aDaemonIsRestartedOnlyIfItsHostNamesAreOutdated(isOutdated: Bool) {
    let file = Self.file(addresses: ["10.0.0.1", "10.0.0.2", "tres"])
    let member = Machine(file: file, running: file, members: [1, 2], names: ["tres": ["10.0.0.3"]])
    var alone = member
    alone.members = [3]
    alone.usesOldAddresses = isOutdated
    let plan = plan(member, member, alone)
    #expect(plan.machines.map(\.daemon) == (isOutdated ? [.restart] : []))
  }

  @Test func aKeyFileThatIsOnlyNewerThanItsDaemonDisturbsNobody() {
    let member = Machine(members: [1, 2], isKeyTouched: true)
    #expect(!plan(member, member, Machine(members: [3], isKeyTouched: true)).hasWork)
    let start = plan(member, member, Machine(running: nil))
    #expect(start.machines.map(\.label) == ["tres"] && start.mayReloadKey == ["dos", "uno"])
  }

  @Test func aTieBetweenKeysIsLeftToTheUser() {
    let pair = ["10.0.0.1", "10.0.0.2"]
    let uno = Machine(file: Self.file(version: 2, addresses: pair), running: nil)
    let dos = Machine(file: Self.file(addresses: pair), running: nil, key: "other")
    #expect(plan(uno, dos).choices == ["dos", "uno"])
    let answered = plan(uno, dos, from: "dos")
    #expect(answered.keyHolder == "dos" && answered.target?.source == "uno")
  }

  @Test func membersWithoutAMajorityNeedAChoice() {
    let new = Self.file(version: 2, token: 9000)
    let plan = plan(
      Machine(file: new, members: [1, 2]), Machine(file: new, running: new, members: [1, 2]))
    #expect(plan.choices == ["dos", "uno"])
  }

  /// The file could be what ran before the refused reload, but nothing says so.
  @Test func aPartialMatchIsNoProof() {
    let edit = Self.file().replacing("token: 3000", with: "token: 3000\njoin: 70")
    let member = Machine(file: edit, observed: ObservedSettings())
    let plan = plan(member, member, member)
    #expect(!plan.hasWork && plan.choices == ["dos"])
  }

  @Test func noFileIsWrittenWhileTheCipherIsUnknown() {
    let damaged = Self.file().replacing("crypto_cipher: aes256\ncrypto_hash: sha256\n", with: "")
    let edit = damaged.replacing("10.0.0.", with: "10.0.1.")
    var observed = ObservedSettings()
    observed.protection = PacketProtection(hasCipher: true, hash: "sha256")
    let member = Machine(file: edit, running: damaged, observed: observed)
    let diagnosis = diagnosis([member, member, member])
    #expect(!diagnosis.plan.hasWork && diagnosis.plan.target == nil)
    let findings = diagnosis.report().causes
    #expect(findings.map(\.id) == ["running-file-lost"])
    #expect(findings.first?.commands == ["corosync-edit edit"])
  }

  @Test func withoutQuorumAnEditThatDroppedTheCipherNeedsAChoiceAndForce() {
    let damaged = Self.file().replacing("crypto_cipher: aes256\ncrypto_hash: sha256\n", with: "")
    let edit = damaged.replacing("config_version: 1", with: "config_version: 2")
    var observed = ObservedSettings()
    observed.protection = PacketProtection(hasCipher: true, hash: "sha256")
    let alone = Machine(file: edit, running: damaged, members: [1], observed: observed)
    let stopped = Machine(file: edit, running: nil)
    #expect(plan(alone, stopped, stopped).question?.reason.contains("crypto_cipher") == true)
    let chosen = plan(alone, stopped, stopped, from: "uno")
    #expect(chosen.objections.map(\.id).contains("encryption-switched-off"))
    let question = diagnosis([alone, stopped, stopped]).report().next.lines.joined()
    #expect(question.contains(" --force encryption-switched-off"), "\(question)")
    #expect(question.contains("risk of --force encryption-switched-off: "), "\(question)")
  }

  @Test(arguments: [false, true]) func aRepairIsPrintedWithTheForceThatItNeeds(isNeeded: Bool) {
    let newer = Self.file(version: 2, token: 9000)
    let member = Machine(file: newer, running: newer, members: [1, 2])
    var outsider = Machine(members: [3])
    if isNeeded { outsider.workloads.readFailures = ["cannot read /etc/default/sbd"] }
    let report = diagnosis([member, member, outsider]).report()
    let commands = report.causes.filter(\.cause.isRepairable).flatMap(\.commands)
    let options = isNeeded ? " --force workloads-unknown" : ""
    #expect(Set(commands) == ["corosync-edit doctor --fix\(options)"])
    #expect(report.risks.count == (isNeeded ? 1 : 0))
    #expect(report.risks.allSatisfy { $0.hasPrefix("risk of --force workloads-unknown: tres: ") })
  }

  @Test func aDamagedMapIsReloadedEvenIfItHasAllKeysOfTheFile() {
    let edit = Self.file().replacing("10.0.0.", with: "10.0.1.")
    let member = Machine(file: edit, observed: ObservedSettings())
    let plan = plan(member, member, member)
    #expect(plan.machines.map(\.daemon) == [.reload, .reload, .reload])
  }

  @Test func onlyTheUserUndoesAVerifiedChange() {
    let newer = Self.file(version: 2, token: 5000)
    let change = RepairFacts.Change(
      old: Data(Self.file().utf8), new: Data(newer.utf8), result: .verified)
    let member = Machine(members: [1, 2])
    let outsider = Machine(file: newer, running: nil, changes: [change])
    let asked = plan(member, member, outsider)
    #expect(!asked.hasWork && asked.choices == ["dos", "tres"])
    #expect(asked.question?.reason.contains("undo the verified change") == true)
    #expect(plan(member, member, outsider, from: "dos")["tres"]?.replacedFile == Array(newer.utf8))
    #expect(
      plan(member, member, outsider, from: "tres").target?.file.totem.token?.value.rawValue == 5000)
  }

  @Test func aChosenFileStillHasToPassTheHazards() {
    let heavy = Self.file(version: 2).replacing("nodeid: 3", with: "nodeid: 3\nquorum_votes: 5")
    let member = Machine(members: [1, 2])
    let change = RepairFacts.Change(
      old: Data(Self.file().utf8), new: Data(heavy.utf8), result: .verified)
    let plan = plan(
      member, member, Machine(file: heavy, running: nil, changes: [change]), from: "tres")
    #expect(Set(plan.objections.map(\.id)).contains("quorum-lost"))
  }
}

// MARK: A node that stalls the members

extension RepairPlannerTests {
  private static func status(controller: String?, isDosUnclean: Bool = false) -> PacemakerStatus {
    let xml = """
      <current_dc \(controller.map { "name=\"\($0)\"" } ?? "")/>
      <node name="dos" id="2" type="member" online="false" unclean="\(isDosUnclean)"/>
      """
    return PacemakerStatus(xml: Array(xml.utf8))
  }

  /// Plans for a cluster in which dos has missed the addition of tres.
  private func planOfStall(_ change: (_ dos: inout Machine, _ member: inout Machine) -> Void)
    -> RepairPlan
  {
    let old = Self.file(addresses: ["10.0.0.1", "10.0.0.2"])
    var dos = Machine(file: old, running: old, members: [2], hasHadQuorum: false)
    var uno = Machine(file: Self.file(version: 2), running: Self.file(version: 2), members: [1, 3])
    dos.pacemaker = .init(isInstalled: true, isRunning: true)
    dos.workloads.pacemaker = Self.status(controller: nil)
    uno.pacemaker = dos.pacemaker
    uno.workloads = Workloads(pacemaker: Self.status(controller: "uno"), readFailures: [])
    var tres = uno
    change(&dos, &tres)
    return plan(uno, dos, tres)
  }

  @Test func aStallingNodeThatRunsNothingIsKilledAfterItHasTheFile() {
    let plan = planOfStall { _, _ in }
    #expect(plan["dos"]?.stallEnding == .kill)
    #expect(plan.phases == [.writeFilesFirst, .stop, .start, .startServices])
  }

  @Test func anyDoubtForbidsTheKill() {
    let doubts: [String: (inout Machine, inout Machine) -> Void] = [
      "it has had quorum": { dos, _ in dos.hasHadQuorum = true },
      "its logs don't show": { dos, _ in dos.hasHadQuorum = nil },
      "SBD": { dos, _ in dos.workloads.hasSBDDisk = true },
      "DLM runs": { dos, _ in dos.workloads.runsDLM = true },
      "DLM": { dos, _ in dos.workloads.lockspaces = ["gfs"] },
      "a member": { _, tres in tres.workloads = Workloads(readFailures: ["crm_mon failed"]) },
      "cleanly": { $1.workloads.pacemaker = Self.status(controller: "uno", isDosUnclean: true) },
      "cleanly offline": { _, tres in tres.workloads.pacemaker = Self.status(controller: nil) },
      "unknown": { dos, _ in dos.workloads = Workloads(readFailures: ["crm_mon failed"]) },
    ]
    for (reason, doubt) in doubts {
      let plan = planOfStall(doubt)
      #expect(plan.phases == [.writeFiles], "\(reason)")
      #expect(plan.obstacles["dos"]?.message.contains(reason) == true, "\(reason)")
      #expect(plan.obstacles["dos"]?.advice?.contains("power the machine off") == true)
    }
  }

  @Test func aPacemakerWithADCIsAskedToStop() {
    let plan = planOfStall { dos, _ in
      dos.hasHadQuorum = true
      dos.workloads.pacemaker = Self.status(controller: "dos")
    }
    #expect(plan["dos"]?.stallEnding == .orderlyStop && plan.phases.first == .writeFilesFirst)
  }
}

// MARK: A mistyped nodeid

extension RepairPlannerTests {
  private static let typo = file(version: 2).replacing("nodeid: 2", with: "nodeid: 22")

  /// tres has reloaded the typo, and so has pushed dos out.
  private var afterReloadOfTypo: [Machine] {
    [
      Machine(members: [1, 3]), Machine(members: [2]),
      Machine(file: Self.typo, running: Self.typo, members: [1, 3]),
    ]
  }

  @Test func `the file that fits the daemons is offered first`() throws {
    let report = diagnosis(afterReloadOfTypo).report()
    let cause = "tres knows dos as nodeid 22, but dos runs as 2"
    #expect(report.causes.contains { $0.cause.message.hasSuffix(cause) })
    let steps = report.next.steps
    try #require(steps.count == 2)
    #expect(
      steps[0].clause == "to keep the running configuration of uno, config_version 1: "
        + "corosync-edit doctor --fix --from uno")
    #expect(steps[1].purpose?.hasSuffix("in which dos has nodeid 22") == true)
  }

  @Test func `the stale quorum of the node that was pushed out is not offered first`() {
    var machines = afterReloadOfTypo
    machines[1].isQuorate = true
    let commands = diagnosis(machines).report().next.steps.map(\.command.description)
    #expect(commands.count == 3)
    #expect(commands.first == "corosync-edit doctor --fix --from uno")
    #expect(commands.last?.contains("--from tres") == true)
  }

  @Test func `a reload corrects a nodeid that no daemon has`() {
    let plan = diagnosis(afterReloadOfTypo, from: "uno").plan
    #expect(plan["uno"]?.daemon == .reload && plan["tres"]?.daemon == .reload)
    #expect(plan.objections.isEmpty && !plan.interruptsQuorum)
  }

  @Test func `the plan names the members that lose quorum without a restart`() {
    let plan = diagnosis(afterReloadOfTypo, from: "tres").plan
    #expect(plan["uno"]?.daemon == .restart && plan["tres"]?.daemon != .restart)
    #expect(plan.objections.map(\.id).contains("node-id-changed"))
    #expect(plan.warnings.contains("uno and tres will lose quorum while corosync restarts"))
  }

  @Test func `an outsider with a mistyped nodeid is told so`() {
    let member = Machine(members: [1, 2])
    let plan = plan(member, member, Machine(file: Self.typo, running: Self.typo, members: [3]))
    #expect(
      plan["tres"]?.causes.map(\.message) == ["it knows dos as nodeid 22, but dos runs as 2"])
  }

  @Test func `a file that all members run is not blamed for the nodeid of an outsider`() {
    let member = Machine(file: Self.typo, running: Self.typo, members: [1, 3])
    let plan = plan(member, Machine(members: [2]), member)
    #expect(plan.machines.map(\.label) == ["dos"])
    #expect(plan["dos"]?.causes.first?.message.hasPrefix("corosync runs as nodeid 2, ") == true)
  }

  @Test func `a choice of partitions says which file each has`() {
    let newer = Self.file(version: 2, token: 9000)
    let machines = [
      Machine(members: [1], isQuorate: true),
      Machine(file: newer, running: newer, members: [2], isQuorate: true),
    ]
    let question = diagnosis(machines).plan.question
    #expect(
      question?.candidates.compactMap { question?.name(of: $0) } == [
        "the partition of dos, with the running configuration of dos, config_version 2",
        "the partition of uno, with the running configuration of uno, config_version 1",
      ])
  }
}
