import CorosyncConf
import CorosyncRuntime
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// The report says what was seen, and names no cause that nothing shows.
struct EvidenceTests {
  private typealias Answers = DiagnosisTests.Answers

  private func text(of report: DoctorReport) -> String {
    (report.causes.lines + report.next.lines).joined(separator: "\n")
  }

  @Test(arguments: [
    RuntimeError.noLibrary(CallSite(.cfgInitialize)),
    .callFailed(CallSite(.cmapInitialize), .noResources),
  ])
  func `a failed query is reported with its own error`(error: RuntimeError) throws {
    var tres = DoctorTests.state(3)
    let watch = tres.watch
    DoctorTests.stop(&tres, isSilent: true)
    tres.watch = watch
    tres.report.queryFailure = DaemonQueryFailure(error)
    var answers = Answers()
    answers.states[3] = tres
    let report = answers.report
    #expect(report.causes.map(\.kind) == [.corosyncNotAsked] && report.next.steps.isEmpty)
    #expect(text(of: report).contains(error.description))
    #expect(!report.soundSubjects.contains("links"))
  }

  @Test func `corosync 2 is unsupported, and gets no other advice`() {
    var answers = Answers()
    for id: UInt32 in 1...3 {
      var machine = DoctorTests.state(id)
      DoctorTests.stop(&machine, isSilent: true)
      machine.report.installedRelease = Release(2, 4, 6)
      answers.states[id] = machine
    }
    let report = answers.report
    #expect(Set(report.causes.map(\.kind)) == [.corosyncUnsupported], "\(report.causes)")
    #expect(report.next.steps.isEmpty && report.causes.allSatisfy(\.commands.isEmpty))
    #expect(report.soundSubjects == [])
  }

  @Test func `a check that a fault contradicts has not passed`() {
    var answers = Answers()
    #expect(answers.report.soundSubjects.contains(MTUCheck.subject))
    answers.pathsOfTres { $0.echo?.lostSize = 9000 }
    #expect(!answers.report.soundSubjects.contains(MTUCheck.subject))
  }

  /// All links are up, each node is alone, and the last change was some seconds ago.
  private func stuckNodes(for seconds: Double) -> Answers {
    var answers = Answers()
    for id: UInt32 in 1...3 {
      answers.states[id] = DoctorTests.state(id, members: [id])
      answers.states[id]?.quorum = .init(
        isQuorate: false, totalVotes: 1, expectedVotes: 3, quorum: 2)
      answers.states[id]?.eventLog.events = [
        LogEvent(time: 1000 - seconds, kind: .linkUp, nodes: [id % 3 + 1], link: 0)
      ]
    }
    for id: UInt32 in 1...2 {
      answers.states[id]?.repeatedLogLines = RepeatedLogLine.mostRepeated(
        among: ["rare", "rare", "once"] + (1...20).map { "send local failed \($0)" })
    }
    return answers
  }

  @Test(arguments: [(20.0, false), (90, true)])
  func `stuck daemons are quoted, and restarted after a minute`(seconds: Double, isDue: Bool) {
    let report = stuckNodes(for: seconds).report
    let text = text(of: report)
    #expect(text.contains(#"on uno and dos logged 40 times in the last minute: "send local"#))
    #expect(!text.contains("--since") && text.contains("ask again") != isDue, "\(text)")
    let commands = report.next.steps.map(\.command.description)
    #expect(commands == (isDue ? ["corosync-edit restart --all"] : []), "\(text)")
  }

  @Test func `a duplicate nodeid at the qnetd host may be a cluster of the same name`() {
    var answers = Answers()
    let device = "quorum {\ndevice {\nmodel: net\nnet {\nhost: 10.0.0.9\nalgorithm: lms\n}\n}\n}\n"
    for id: UInt32 in 1...3 {
      var machine = DoctorTests.state(id, file: Data((TwinBench.old + device).utf8))
      machine.quorum = .init(
        isQuorate: true, totalVotes: 3, expectedVotes: 5, quorum: 3, device: .withheld)
      machine.deviceHost = .accepted
      machine.logged["corosync-qdevice"] = [
        "Received init reply message with error code 18.",
        "Duplicate node id may be result of server not yet accepted this node disconnect.",
      ]
      answers.states[id] = machine
    }
    #expect(text(of: answers.report).contains("if another cluster has the same name"))
  }

  @Test func `no restart of all nodes is offered while a node may have quorum`() {
    var answers = stuckNodes(for: 90)
    answers.states[3] = nil
    #expect(!text(of: answers.report).contains("restart --all"))
  }

  @Test func `a nodeid that the peer does not know is no filter`() {
    var answers = Answers()
    let typo = TwinBench.old.replacing("nodeid: 2", with: "nodeid: 22")
    answers.states[1] = DoctorTests.state(1, members: [1])
    var dos = DoctorTests.state(2, file: Data(typo.utf8), members: [22])
    let usual = dos.report
    dos.report = MachineState(
      hostName: usual.hostName, addresses: usual.addresses, unplugged: [], path: usual.path,
      file: usual.file, keyFile: usual.keyFile, hasCorosync: true, isRunning: true,
      cluster: .init(name: "demo", node: 22, version: 7, members: [22], isQuorate: false),
      diskFault: nil, needsSudo: false)
    answers.states[2] = dos
    answers.states[3] = nil
    answers.drop(from: 1, to: 2, passesOthers: true)
    answers.drop(from: 2, to: 1, passesOthers: true)
    #expect(!answers.report.causes.contains { $0.kind == .portFiltered })
  }

  @Test func `a silent Proxmox VE node with another host key may have been reinstalled`() {
    var answers = Answers()
    for id: UInt32 in 1...2 {
      var member = DoctorTests.state(id, members: [1, 2])
      member.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: member.report.file)
      answers.states[id] = member
      answers.drop(from: 3, to: id, passesOthers: true)
    }
    var tres = UnreachableNode(label: "tres", reason: "its host key has changed", advice: nil)
    tres.showsLife = true
    tres.lacksStoredHostKey = true
    let states = (1...2).compactMap { answers.states[$0]?.state }
    let text = text(of: Diagnosis(of: states, here: "uno", unreachable: [tres]).report())
    #expect(text.contains(/if it was reinstalled.*pvecm delnode tres.*pvecm add/), "\(text)")
    #expect(!text.contains("updatecerts"), "\(text)")
  }

  @Test func `a reinstalled Proxmox VE node is told that its name may still be listed`() {
    var tres = DoctorTests.state(3, file: nil)
    DoctorTests.stop(&tres)
    tres.proxmox = PmxcfsState(isMounted: true, localProcess: nil)
    let text = text(of: Diagnosis(of: [tres.state], here: "tres").report())
    #expect(text.contains(/must not list its name.*doctor on another node.*pvecm add/), "\(text)")
  }
}
