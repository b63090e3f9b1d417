import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// A cure is advised only when nothing would defeat it.
struct CureOrderTests {
  private typealias Answers = DiagnosisTests.Answers

  private static let dead = PmxcfsState(isMounted: true, isDead: true, localProcess: nil)
  private static let full = MachineDiagnostics.FolderFault(path: "/var/lib/corosync", kind: .full)

  private static let broken = [
    dead, PmxcfsState(isMounted: false, localProcess: nil),
    PmxcfsState(isMounted: true, localProcess: nil, failsToJoin: true),
    PmxcfsState(isMounted: true, localProcess: nil, hasLeftCluster: true),
  ]

  private func startsPmxcfs(_ answers: Answers) -> Bool {
    answers.report.causes.contains { "\($0.commands)".contains("pve-cluster") }
  }

  @Test(arguments: broken) func `pmxcfs starts only after the loss has ended`(pmxcfs: PmxcfsState) {
    var answers = Answers()
    answers.states[1]?.proxmox = pmxcfs
    #expect(startsPmxcfs(answers))
    answers.states[2]?.watch?.retransmits = 3000
    #expect(!startsPmxcfs(answers))
    #expect(answers.report.causes.first?.kind == .messagesLost)
  }

  @Test func `retransmits count even if another fault of the network is listed instead`() {
    var answers = Answers()
    answers.states[1]?.proxmox = Self.dead
    answers.pathsOfTres { $0.echo?.latency = 40 }
    #expect(startsPmxcfs(answers))
    answers.states[2]?.watch?.retransmits = 3000
    #expect(!startsPmxcfs(answers))
  }

  /// The node that misses the messages counts no retransmits itself.
  @Test func `a hung node that can't ask the others does not rule out loss`() throws {
    var answers = Answers()
    answers.states[1]?.proxmox = Self.dead
    answers.states[2] = nil
    #expect(!startsPmxcfs(answers))
    let advice = try #require(answers.report.causes.first?.cause.advice)
    #expect(advice.contains("\"Retransmit List\" on dos,") && advice.hasSuffix("pve-cluster"))
  }

  @Test(arguments: [1, 2] as [UInt32]) func `pmxcfs waits only for its own disk`(node: UInt32) {
    var answers = Answers()
    answers.states[1]?.proxmox = Self.dead
    answers.states[node]?.folderFaults = [Self.full]
    #expect(startsPmxcfs(answers) == (node != 1))
  }

  @Test(arguments: [false, true]) func `a full disk comes before a repair`(hasFile: Bool) {
    var answers = Answers()
    let file = hasFile ? Data(TwinBench.old.utf8) : nil
    answers.states[2] = DoctorTests.state(2, key: "b", file: file, members: [2])
    for node: UInt32 in [1, 3] { answers.states[node] = DoctorTests.state(node, members: [1, 3]) }
    #expect(answers.report.next.steps.map(\.work) == [.repair])
    answers.states[2]?.folderFaults = [Self.full]
    #expect(answers.report.next.steps.isEmpty)
    #expect(answers.report.causes.first?.kind == .diskFull)
  }

  @Test(arguments: [false, true])
  func `a glance advises no repair beside a full disk`(isFull: Bool) throws {
    let members = [1, 3].map { DoctorTests.state($0, members: [1, 3]).report }
    var dos = DoctorTests.state(2, key: "b", members: [2]).report
    dos.hasFullDisk = isFull
    let diagnosis = Diagnosis(of: members + [dos], here: "uno")
    let reasons = try #require(JoinFailureReasons(of: "dos", in: diagnosis))
    #expect(reasons.commands == (isFull ? [] : [Cause.repair]))
  }

  @Test func `a move waits for a hung pmxcfs`() {
    var answers = Answers()
    answers.cut(3, 1)
    answers.cut(3, 2)
    for node: UInt32 in [1, 2] {
      answers.states[node]?.report = DoctorTests.state(node, members: [1, 2]).report
    }
    let old = DoctorTests.state(3, members: [3]).report
    answers.states[3]?.interfaces[0].addresses = [.init(text: "10.0.0.33", prefixLength: 24)]
    answers.states[3]?.report = MachineState(
      hostName: old.hostName, addresses: ["10.0.0.33"], unplugged: [], path: old.path,
      file: old.file, keyFile: old.keyFile, hasCorosync: true, isRunning: true,
      cluster: old.cluster, diskFault: nil, needsSudo: false)
    #expect(answers.report.next.steps.map(\.work) == [.move])
    answers.states[2]?.proxmox = Self.dead
    #expect(answers.report.next.steps.isEmpty && startsPmxcfs(answers))
  }
}
