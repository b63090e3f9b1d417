import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// The problems of a machine, found from its own facts and those of the others.
struct DoctorTests {
  /// A node of a cluster of three in which everything works.
  static func state(
    _ number: UInt32, key: String = "a", file: Data? = Data(TwinBench.old.utf8),
    running: UInt64 = 7,
    cluster: String = "demo", members: [UInt32] = [1, 2, 3], isQuorate: Bool? = nil,
    unplugged: [String] = []
  ) -> ExaminedMachine {
    let name = ["uno", "dos", "tres"][Int(number) - 1]
    let address = "10.0.0.\(number)"
    let machine = MachineState(
      hostName: name, addresses: ["127.0.0.1", address], unplugged: unplugged,
      path: "/etc/corosync/corosync.conf", file: file,
      keyFile: KeyFileReport(
        path: "/etc/corosync/authkey", checksum: key, size: 256, permissions: 0o400, fault: nil),
      hasCorosync: true, isRunning: true,
      cluster: MachineState.CurrentCluster(
        name: cluster, node: number, version: running, members: members,
        isQuorate: isQuorate ?? (members.count > 1)),
      diskFault: nil, needsSudo: false, installedRelease: .debian12)
    let diagnostics = MachineDiagnostics(
      time: 1000, manager: .systemd, installer: "apt",
      firewall: nil,
      services: ["corosync": SystemdUnitState(load: "loaded", active: "active", file: "enabled")],
      interfaces: [
        NetworkInterface(
          name: "eth0", addresses: [.init(text: address, prefixLength: 24)], isUp: true,
          hasCable: true, mtu: 1500)
      ], names: [name: [address]], refusal: nil, accessFault: nil, process: 4711,
      isStopped: false, folderFaults: [], portHolders: [],
      hasDeviceCertificates: false, deviceHost: nil, logged: [:], proxmox: nil,
      watch: LinkMeasurement(
        paths: (1...3).filter { $0 != number }.map { .working(from: number, to: $0) }))
    return ExaminedMachine(report: machine, diagnostics: diagnostics)
  }

  private static func causes(_ machine: ExaminedMachine) -> [DoctorReport.Finding] {
    let others = (1...2).map { Self.state($0, file: machine.report.file).state }
    let report = Diagnosis(of: others + [machine.state], here: "tres").report(on: "tres")
    return report.causes
  }

  @Test func aNodeThatIsCutOffDoesNotSpeakForTheCluster() {
    var machine = Self.state(3)
    machine.quorum = .init(isQuorate: false, totalVotes: 1, expectedVotes: 3, quorum: 2)
    let cause = Self.causes(machine).first { $0.kind == .notQuorate }
    #expect(cause?.cause.message == "this machine's partition has 1 vote of 3, and needs 2")
    #expect(cause?.cause.advice == "get it to rejoin the quorate partition (uno and dos)")
    // The others have quorum, but in another cluster.
    let quorum = machine.quorum
    machine.report = Self.state(3, cluster: "other").report
    machine.quorum = quorum
    let stranger = Self.causes(machine).first { $0.kind == .notQuorate }
    #expect(stranger?.cause.advice?.hasPrefix("bring the other nodes back") == true)
  }

  struct Case: CustomTestStringConvertible {
    let kind: Cause.Kind
    var commands: [String] = []
    let change: @Sendable (inout ExaminedMachine) -> Void

    var testDescription: String { kind.rawValue }
  }

  private static let repair = "corosync-edit doctor --fix"

  @Test func `the address at which the qnetd host answers is named`() throws {
    let device = "device {\nmodel: net\nnet {\nhost: arbiter\nalgorithm: lms\n}\n}\n"
    let file = TwinBench.old.replacing("quorum {\n", with: "quorum {\n\(device)")
    var machine = Self.state(3, file: Data(file.utf8))
    machine.quorum = .init(
      isQuorate: true, totalVotes: 3, expectedVotes: 5, quorum: 3, device: .withheld)
    let first = try #require(IPAddress("10.0.0.9"))
    let second = try #require(IPAddress("10.0.1.9"))
    machine.diagnostics.note([(first, .none), (second, .accepted)])
    let finding = try #require(Self.causes(machine).first { $0.kind == .deviceHostAway })
    #expect(finding.cause.message.contains("arbiter answers at 10.0.1.9"))
    #expect(
      finding.cause.steps.map(\.command) == ["corosync-edit qdevice set --host 10.0.1.9 --restart"])
    #expect(!finding.cause.isOfDeadDevice)

    machine.diagnostics.note([(first, .refused), (second, .accepted)])
    #expect(machine.deviceHost == .accepted)
  }

  /// Changes the facts as if corosync did not run, or as if it ran and gave no answer.
  static func stop(_ machine: inout ExaminedMachine, isSilent: Bool = false) {
    let old = machine.report
    machine.watch = nil
    machine.report = MachineState(
      hostName: old.hostName, addresses: old.addresses, unplugged: old.unplugged, path: old.path,
      file: old.file, keyFile: old.keyFile, hasCorosync: true, isRunning: isSilent, cluster: nil,
      diskFault: nil, needsSudo: false)
  }

  static let cases = [
    Case(kind: .pmxcfsDead, commands: ["systemctl restart pve-cluster"]) {
      $0.proxmox = PmxcfsState(isMounted: true, isDead: true, localProcess: nil)
    },
    Case(kind: .versionNotLoaded, commands: [repair]) {
      $0.report = state(3, running: 6).report
    },
    Case(kind: .clockWrong, commands: ["timedatectl set-ntp true"]) { $0.requestTime = 2000 },
    Case(kind: .mtuDiffers, commands: ["ip link set eth0 mtu 1500"]) {
      $0.interfaces[0].mtu = 9000
    },
    Case(kind: .notAtBoot, commands: ["systemctl unmask --runtime corosync"]) {
      $0.services?["corosync"]?.file = "masked-runtime"
    },
    Case(kind: .pmxcfsWaiting) {
      $0.proxmox = PmxcfsState(isMounted: true, isDead: true, localProcess: nil)
      $0.proxmox?.waitsForMembership = true
    },
    Case(kind: .pacemakerStopped, commands: ["systemctl start pacemaker"]) {
      $0.services?["pacemaker"] = SystemdUnitState(
        load: "loaded", active: "failed", file: "enabled")
    },
    Case(kind: .pmxcfsStopped, commands: ["systemctl start pve-cluster"]) {
      $0.proxmox = PmxcfsState(isMounted: false, localProcess: nil, file: nil)
    },
    Case(
      kind: .pmxcfsLocal,
      commands: [
        "kill 815; timeout 10 tail --pid=815 -f /dev/null || kill -KILL 815",
        "systemctl start pve-cluster",
      ]
    ) {
      $0.proxmox = PmxcfsState(isMounted: true, localProcess: 815, file: nil)
    },
    // No other node is seen to have the cluster's /etc/pve, so the database may be the only one.
    Case(kind: .pmxcfsLocal) {
      $0.proxmox = PmxcfsState(isMounted: true, localProcess: nil, isStandalone: true)
    },
    Case(kind: .pmxcfsNotJoined, commands: ["systemctl restart pve-cluster"]) {
      $0.proxmox = PmxcfsState(
        isMounted: true, localProcess: nil, file: $0.report.file, failsToJoin: true)
    },
    // Without an init system, only the process meant is ended: a name also fits those of containers.
    Case(
      kind: .corosyncSilent,
      commands: ["kill 4711 && while kill -0 4711 2>/dev/null; do sleep 1; done && corosync"]
    ) {
      $0.manager = .none
      stop(&$0, isSilent: true)
    },
    Case(kind: .managementAddressMissing) {
      $0.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: $0.report.file)
      $0.names = ["tres": ["127.0.1.1"]]
    },
    // With this name, "systemctl start pve-cluster" would fail.
    Case(kind: .pmxcfsStopped) {
      $0.proxmox = PmxcfsState(isMounted: false, localProcess: nil, file: nil)
      $0.names = ["tres": ["127.0.1.1"]]
    },
    Case(kind: .sharedFileUnreadable, commands: ["corosync-edit edit"]) {
      $0 = state(3, file: Data((TwinBench.old + "notes {\n  owner: our team\n}\n").utf8))
      $0.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: $0.report.file)
    },
    Case(kind: .waitsForAll) {
      $0.quorum = .init(isQuorate: false, totalVotes: 2, expectedVotes: 3, quorum: 2)
    },
    Case(kind: .noQuorumProvider, commands: ["corosync-edit restart --if-needed"]) {
      $0.quorum = nil
    },
    Case(kind: .outsideService) { $0.services?["corosync"]?.active = "failed" },
    Case(kind: .changeUnfinished, commands: ["corosync-edit recover"]) {
      $0.openSeries = .init(description: "\"move link 0\" stopped after step 1 of 4")
    },
    // Another start would only crash again.
    Case(kind: .startFailed) {
      stop(&$0)
      $0.services?["corosync"] = SystemdUnitState(
        load: "loaded", active: "failed", result: "core-dump", status: 11, hasFailedToStart: true)
    },
    Case(kind: .corosyncCrashed, commands: [repair]) {
      stop(&$0)
      $0.services?["corosync"] = SystemdUnitState(
        load: "loaded", active: "failed", result: "signal", status: 6)
    },
    Case(kind: .corosyncCrashed, commands: [repair]) {
      stop(&$0)
      $0.hasEndedAbruptly = true
    },
    Case(kind: .corosyncFailed, commands: [repair]) {
      stop(&$0)
      $0.logged["corosync"] = [
        "Couldn't write ringid file: no space"
      ]
    },
    Case(kind: .corosyncNotAsked) {
      stop(&$0, isSilent: true)
      $0.report.cannotAsk = true
    },
    Case(kind: .changeUnfinished, commands: ["corosync-edit recover"]) {
      $0.report = state(3, running: 6).report
      $0.openChange = .init(id: "1", isWorkedOn: false)
    },
    Case(kind: .changeUnfinished, commands: ["/var/lib/x/corosync-edit recover"]) {
      $0.openChange = .init(id: "1", isWorkedOn: false)
      $0.report.program = "/var/lib/x/corosync-edit"
    },
    Case(kind: .fileRefused) { $0 = state(3, file: Data(repeating: 0x0A, count: 1 << 24)) },
    Case(kind: .changeUnfinished) {
      $0.report = state(3, running: 6).report
      $0.openChange = .init(id: "1", isWorkedOn: true)
    },
    // Proxmox's guide separates a node like this.
    Case(kind: .nodeSeparated) {
      $0 = state(3, file: nil)
      stop(&$0)
      $0.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: nil)
    },
    Case(kind: .managementAddressMissing, commands: ["systemctl restart pve-cluster"]) {
      $0.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: $0.report.file)
      $0.proxmox?.address = "192.0.2.3"
    },
    Case(kind: .managementAddressMissing) {
      $0.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: $0.report.file)
      $0.names = [$0.report.hostName: ["192.0.2.3"]]
    },
    Case(kind: .corosyncNotStarted, commands: [repair]) { stop(&$0) },
    Case(kind: .startLimit, commands: ["systemctl reset-failed corosync"]) {
      stop(&$0)
      $0.services?["corosync"] = SystemdUnitState(
        load: "loaded", active: "failed", file: "enabled", result: "start-limit-hit")
    },
  ]

  @Test(arguments: cases) func theCauseIsToldWithWhatToType(_ row: Case) {
    var machine = Self.state(3)
    row.change(&machine)
    let causes = Self.causes(machine)
    #expect(causes.map(\.kind) == [row.kind], "\(causes)")
    #expect(causes.first?.commands == row.commands)
  }

  private static func notesOnBoot(of machine: ExaminedMachine) -> [DoctorReport.Finding] {
    let states = [state(1), state(2), machine].map(\.state)
    return Diagnosis(of: states, here: "uno").faults.filter { $0.kind == .notAtBoot }
  }

  @Test(arguments: ["disabled", "enabled-runtime"])
  func aDisabledCorosyncIsANote(unitFile: String) {
    var machine = Self.state(3)
    machine.services?["corosync"]?.file = unitFile
    let notes = Self.notesOnBoot(of: machine).map(\.cause)
    #expect(notes.map(\.isNote) == [true] && notes[0].commands == ["systemctl enable corosync"])
    machine.services?["pacemaker"] = .init(load: "loaded", active: "active", file: "enabled")
    #expect(Self.notesOnBoot(of: machine).isEmpty, "Pacemaker starts corosync")
  }

  @Test func onProxmoxADisabledCorosyncIsANoteAlthoughPveClusterStartsIt() {
    var machine = Self.state(3)
    machine.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: machine.report.file)
    machine.services?["corosync"]?.file = "disabled"
    machine.services?["pve-cluster"] = .init(load: "loaded", active: "active", file: "enabled")
    let notes = Self.notesOnBoot(of: machine).map(\.cause)
    #expect(notes.map(\.isNote) == [true] && notes[0].message.contains("only if another service"))
  }

  /// Only from 3.1.10 on corosync reads this key, and refuses such a value.
  @Test func aFileIsJudgedByTheReleaseOfItsMachine() {
    let file = TwinBench.old.replacing("token: 3000", with: "ip_dscp: voice")
    #expect(Self.causes(Self.state(3, file: Data(file.utf8))).isEmpty)
  }

  /// Else the device's vote would be missing after the next start of the machine.
  @Test(arguments: [
    (ClusterState.DeviceVote.cast, Cause.Kind.notAtBoot, "systemctl enable corosync-qdevice"),
    (.missing, .deviceStopped, "systemctl enable --now corosync-qdevice"),
  ])
  func aDisabledDeviceIsEnabled(vote: ClusterState.DeviceVote, kind: Cause.Kind, command: String) {
    let device = "device {\nmodel: net\nnet {\nhost: 10.0.0.9\nalgorithm: lms\n}\n}\n"
    let file = TwinBench.old.replacing("quorum {\n", with: "quorum {\n\(device)")
    var machine = Self.state(3, file: Data(file.utf8))
    machine.hasDeviceCertificates = true
    machine.services?["corosync-qdevice"] = SystemdUnitState(
      load: "loaded", active: "active", file: "disabled")
    machine.quorum = .init(
      isQuorate: true, totalVotes: 5, expectedVotes: 5, quorum: 3, device: vote)
    let causes = Self.causes(machine)
    #expect(causes.map(\.kind) == [kind] && causes[0].commands == [command], "\(causes)")
  }

  @Test func aMaskedDeviceIsUnmaskedBeforeItsStart() {
    let device = "device {\nmodel: net\nnet {\nhost: 10.0.0.9\nalgorithm: lms\n}\n}\n"
    let file = TwinBench.old.replacing("quorum {\n", with: "quorum {\n\(device)")
    var machine = Self.state(3, file: Data(file.utf8))
    machine.hasDeviceCertificates = true
    machine.services?["corosync-qdevice"] = .init(
      load: "masked", active: "inactive", file: "masked")
    machine.quorum = .init(
      isQuorate: true, totalVotes: 3, expectedVotes: 5, quorum: 3, device: .missing)
    #expect(
      Self.causes(machine).flatMap(\.commands) == [
        "systemctl unmask corosync-qdevice", "systemctl start corosync-qdevice",
      ])
  }

  @Test(arguments: [false, true])
  func theCertificatesAreNamedIfTheDeviceCannotConnect(isConnected: Bool) {
    let device = "device {\nmodel: net\nnet {\nhost: 10.0.0.9\nalgorithm: lms\n}\n}\n"
    let file = TwinBench.old.replacing("quorum {\n", with: "quorum {\n\(device)")
    var machine = Self.state(3, file: Data(file.utf8))
    machine.deviceHost = .accepted
    machine.isDeviceConnected = isConnected
    machine.quorum = .init(
      isQuorate: true, totalVotes: 3, expectedVotes: 5, quorum: 3, device: .withheld)
    let causes = Self.causes(machine)
    #expect(causes.map(\.kind) == [.deviceSilent])
    #expect(
      causes.flatMap(\.commands) == (isConnected ? [] : ["corosync-edit qdevice setup 10.0.0.9"]))
  }

  @Test func aPmxcfsWithItsOwnDatabaseGetsThatOfTheCluster() throws {
    var (member, reinstalled) = (Self.state(1), Self.state(3))
    member.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: member.report.file)
    reinstalled.proxmox = PmxcfsState(isMounted: true, localProcess: nil, isStandalone: true)
    let states = [member.state, Self.state(2).state, reinstalled.state]
    let cause = try #require(Diagnosis(of: states, here: "uno").report().causes.first)
    #expect(cause.id == "pmxcfs-local" && cause.commandsOn == "tres" && cause.isFatal)
    #expect(cause.commands.count == 4 && cause.commands[2].hasSuffix("config.db.local"))
  }

  @Test func aPmxcfsThatCouldNotStartAgainIsNotStopped() {
    var machine = Self.state(3)
    machine.proxmox = PmxcfsState(
      isMounted: true, localProcess: nil, file: machine.report.file, failsToJoin: true)
    machine.names = ["tres": ["127.0.1.1"]]
    let causes = Self.causes(machine)
    #expect(causes.map(\.kind) == [.pmxcfsNotJoined, .managementAddressMissing])
    #expect(causes.flatMap(\.commands).isEmpty)
  }

  @Test(arguments: [true, false])
  func aHostNameThatDoesNotResolveComesBeforeAnyStartOfPmxcfs(isMounted: Bool) throws {
    var machine = Self.state(3)
    machine.proxmox = PmxcfsState(
      isMounted: isMounted, localProcess: nil, file: isMounted ? machine.report.file : nil,
      nodeName: isMounted ? "former" : nil)
    machine.names = ["tres": []]
    let causes = Self.causes(machine)
    #expect(causes.map(\.kind) == [isMounted ? .managementAddressMissing : .pmxcfsStopped])
    #expect(causes.allSatisfy { $0.problem.contains("does not resolve") && $0.commands.isEmpty })
  }

  @Test func anOutdatedSharedFileIsAFaultOfTheCluster() {
    var machine = Self.state(3)
    machine.proxmox = PmxcfsState(
      isMounted: true, localProcess: nil, file: Data("totem {\n}\n".utf8))
    let states = [Self.state(1).state, Self.state(2).state, machine.state]
    let causes = Diagnosis(of: states, here: "tres").report().causes
    #expect(causes.map(\.id) == ["copy-outdated"] && causes[0].commands == ["\(Cause.repair)"])
  }

  /// The only interface has the usual name, and no address, one of that network, or one of another.
  @Test(arguments: [nil, "10.0.0.33", "192.168.0.3"])
  func anAddressIsAddedOnlyIfTheNodeHasNoOther(present: String?) {
    let causes = Self.causesWithoutAddress(having: present, isAnswered: false)
    let move = present.map { "corosync-edit link move 0 --addr tres=\($0)" }
    #expect(causes.map(\.kind) == [present == nil ? .addressMissing : .networkRenumbered])
    #expect(causes.first?.commands == [move ?? "ip addr add 10.0.0.3/24 dev eth0"])
    #expect(causes.lines.joined().contains("make the address permanent") == (present == nil))
  }

  @Test func anAddressAtWhichAStrangerAnswersIsNotAdded() {
    let causes = Self.causesWithoutAddress(having: nil, isAnswered: true)
    #expect(causes.map(\.kind) == [.addressTaken] && causes[0].commands.isEmpty)
  }

  private static func causesWithoutAddress(having other: String?, isAnswered: Bool) -> [DoctorReport
    .Finding]
  {
    let addresses = [other].compactMap(\.self)
    var tres = state(3)
    stop(&tres)
    let old = tres.report
    tres.interfaces[0].addresses = addresses.map { .init(text: $0, prefixLength: 24) }
    tres.report = MachineState(
      hostName: "tres", addresses: addresses, unplugged: [], path: old.path, file: old.file,
      keyFile: old.keyFile, hasCorosync: true, isRunning: false, cluster: nil, diskFault: nil,
      needsSudo: false)
    var uno = state(1)
    if !isAnswered { uno.watch = nil }
    return Diagnosis(of: [uno.state, tres.state], here: "tres").report(on: "tres").causes
  }

  @Test func theSendersOfUndecryptablePacketsAreRead() {
    let errors = DecryptionErrors(in: [
      "nsscrypto: Digest does not match. Check crypto key and configuration.",
      "rx: Unable to decrypt packet from 10.10.0.2:5405 (size 80)!",
      "rx: Unable to decrypt packet from fd00::3:5405 (size 80)!",
      "host: host: 2 has no active links",
    ])
    #expect(errors == DecryptionErrors(count: 3, senders: ["10.10.0.2", "fd00::3"]))
  }

  @Test func aHealthyMachineHasNone() { #expect(Self.causes(Self.state(3)).isEmpty) }

  /// Only the member with the other key file needs a new one; none has to leave the cluster.
  @Test(arguments: 0..<3) func theKeyOfMostMembersIsRight(index: Int) {
    let members = zip(1..., ["a", "b", "a"]).map { Self.state($0, key: $1).report }
    let name = members[index].hostName
    let causes = Diagnosis(of: members, here: name).report(on: name).causes
    #expect(causes.map(\.kind) == (index == 1 ? [.keyDiffers] : []), "\(causes)")
    #expect(causes.flatMap(\.commands) == (index == 1 ? ["corosync-edit doctor --fix"] : []))
  }

  /// Diagnoses tres beside two members with the usual file.
  private static func causes(besideMembers machine: MachineState) -> [DoctorReport.Finding] {
    Diagnosis(of: [state(1).state, state(2).state, machine], here: "tres").report(on: "tres").causes
  }

  @Test func aWorkingMemberIsNeverToldToStop() {
    func member(_ version: UInt64) -> MachineState {
      let file = Data(TwinBench.content(token: 3000, version: version).utf8)
      return Self.state(3, file: file, running: version).report
    }
    let behind = Self.causes(besideMembers: member(6))
    #expect(behind.flatMap(\.commands) == ["corosync-edit doctor --fix"], "\(behind)")
    // The later content is the right one, and the cause is reported for uno.
    #expect(Self.causes(besideMembers: member(8)).isEmpty)
  }

  @Test(arguments: ["demo", "other"])
  func aMachineWithAnotherClusterKeepsItsFile(name: String) {
    let file = TwinBench.old.replacing("demo", with: name).replacing("uno", with: "eins")
      .replacing("dos", with: "zwei").replacing(/10\.0\.0\.([12])/) { "10.9.0.\($0.1)" }
    var machine = Self.state(3, key: "b", file: Data(file.utf8))
    Self.stop(&machine)
    let causes = Self.causes(besideMembers: machine.report)
    #expect(causes.map(\.kind) == [.nodeSeparated] && causes[0].commands == [], "\(causes)")
    #expect(causes.first?.cause.steps.map(\.command) == ["corosync-edit node remove tres"])
  }

  /// Both problems prevent the start of corosync, which is the next step once they are fixed.
  @Test func theCommandsOfOutsideCausesStartNothing() {
    var machine = Self.state(3)
    Self.stop(&machine)
    machine.services?["corosync"]?.load = "masked"
    machine.folderFaults = [.init(path: "/var/log/corosync", kind: .missing)]
    let causes = Self.causes(machine)
    #expect(causes.map(\.kind) == [.serviceMasked, .folderMissing])
    #expect(
      causes.map(\.commands) == [
        ["systemctl unmask corosync"], ["mkdir -p /var/log/corosync"],
      ])
  }

  @Test func systemdSaysWhyItDoesNotStartAService() throws {
    let text = """
      Id=corosync.service
      LoadState=masked
      ActiveState=inactive
      UnitFileState=masked
      Result=success
      ConditionResult=no
      ConditionTimestamp=
      InvocationID=

      Id=pacemaker.service
      LoadState=loaded
      ActiveState=inactive
      UnitFileState=enabled
      Result=start-limit-hit
      ConditionResult=no
      ConditionTimestamp=Mon 2026-11-16 10:00:00 UTC
      InvocationID=0a1b

      """
    #expect(
      SystemdUnitState.parse(text) == [
        "corosync": SystemdUnitState(load: "masked", active: "inactive", file: "masked"),
        "pacemaker": SystemdUnitState(
          load: "loaded", active: "inactive", file: "enabled", result: "start-limit-hit",
          isSkipped: true, run: "0a1b"),
      ])
  }

  /// Only sockets on the machine's own address, or on all addresses, block a port for corosync.
  @Test func portsAreReadFromTheKernelsTable() {
    let table = """
        sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode ref
       1: 0300000A:151D 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 11 2 0
       2: 0100007F:151D 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 12 2 0
       3: 00000000:151E 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 13 2 0
       4: 00000000:0035 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 14 2 0
      """
    let sockets = ProgramOnPort.sockets(
      in: table, at: [5405, 5406], on: [IPAddress("10.0.0.3")].compactMap(\.self))
    #expect(sockets.map(\.port) == [5405, 5406])
    #expect(sockets.map(\.inode) == [11, 13])
  }
}
