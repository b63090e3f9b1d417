package import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The reasons why the corosync of a machine does not start or does not join the others.
///
/// They come from one glance at the machines, which neither measures nor waits for the daemons.
package struct JoinFailureReasons: Sendable {
  /// The problems, one clause each; never empty.
  package private(set) var problems: [String] = []

  /// The commands to run on the machine, in this order; empty if no command helps.
  package private(set) var commands: [ShellCommand] = []

  /// True if ``commands`` is the repair of the cluster, which runs on any node.
  package private(set) var isRepairable = false

  /// The nodes whose reports are missing, because they could not be asked.
  package let notAsked: [UnreachableNode]

  /// Takes the problems of a machine that is not a member; nil if it has not answered.
  init?(of label: String, in diagnosis: Diagnosis) {
    guard let machine = diagnosis.machines.first(where: { $0.label == label })?.state else {
      return nil
    }
    notAsked = diagnosis.missing.compactMap(\.failure)
    let causes = diagnosis.faults(on: [label]).map(\.cause).filter { $0.has(.blocksJoin) }
      .sorted { $0.kind < $1.kind }
    problems = causes.map(\.message)
    commands = causes.filter { $0.place == nil }.flatMap(\.commands)
    let plan = diagnosis.plan
    if commands.isEmpty, causes.contains(where: \.isRepairable), plan.hasWork || plan.target == nil
    {
      let source = diagnosis.sourceToName.map { ["--from", $0] } ?? []
      commands = [ShellCommandPrefix.here.line(Cause.repair.appending(source))]
      isRepairable = true
    }
    if isRepairable, CureOrder(diagnosis).obstacle(to: .step(.repair)) == .fullDisk {
      problems.append("a repair has to wait, because the disk of a node is full")
      commands = []
      isRepairable = false
    }
    guard problems.isEmpty else { return }
    let reached = (machine.cluster?.members.count ?? 0) - 1
    let nodes = reached > 0 ? "only \(counted(reached, "other node"))" : "no other node"
    problems = ["corosync is running, but reaches \(nodes)"]
  }
}

extension Diagnosis {
  /// Diagnoses the cluster as it is at this moment; throws if this machine can't be read.
  static func atAGlance(by reach: NodeReach?, state: FilePath) throws(Objection) -> Diagnosis {
    let surveyor = Surveyor(withoutPasswords: reach, state: state)
    return Diagnosis(try surveyor.glance(), here: surveyor.here)
  }
}

extension SafeEditor {
  /// Returns the reasons why this machine's corosync does not run.
  ///
  /// Returns nil if corosync runs, if it would start with another file, and for users other than
  /// root, who can see neither the key nor the daemon.
  func joinCheck() throws(SafeEditError) -> JoinFailureReasons? {
    guard localMachine.isRoot else { return nil }
    let machine = localMachine.report()
    let live = try rethrowing(store.read())
    guard machine.file.map({ Array($0) }) == live.bytes, !machine.isRunning else { return nil }
    let alone = SurveyedMachine(alone: machine)
    // A program that links the library can check its own machine without `corosync-edit`.
    let diagnosis =
      (try? Diagnosis.atAGlance(by: options.reach, state: store.journal.directory.path))
      ?? Diagnosis(Survey(machines: [], unreachable: [], partlyRead: [alone]), here: alone.label)
    return diagnosis.here.flatMap { JoinFailureReasons(of: $0, in: diagnosis) }
  }
}
