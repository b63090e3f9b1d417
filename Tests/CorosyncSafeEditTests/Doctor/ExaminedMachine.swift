import CorosyncConf
import FoundationEssentials

@testable import CorosyncSafeEdit

/// A machine's answer to `doctor`, whose diagnostics a test can change in place.
@dynamicMemberLookup struct ExaminedMachine {
  /// The basic facts.
  var report: MachineState
  var diagnostics: MachineDiagnostics

  var state: MachineState {
    var state = report
    state.diagnostics = .known(diagnostics)
    return state
  }

  /// The votes as its corosync counts them.
  var quorum: ClusterState.QuorumState? {
    get { report.quorum }
    set {
      report.cluster = report.cluster.map {
        MachineState.CurrentCluster(
          name: $0.name, node: $0.node, version: $0.version, members: $0.members, quorum: newValue)
      }
    }
  }

  subscript<Value>(dynamicMember path: WritableKeyPath<MachineDiagnostics, Value>) -> Value {
    get { diagnostics[keyPath: path] }
    set { diagnostics[keyPath: path] = newValue }
  }
}

extension Diagnosis {
  /// Diagnoses the cluster of the first machine; each daemon runs its file, with the version that it
  /// reports.
  init(
    of states: [MachineState], here: String, unreachable: [UnreachableNode] = [],
    from choice: String? = nil
  ) {
    var machines = states.map(SurveyedMachine.init(runningItsFile:))
    let reference = machines[0].configurations.first.map { (machines[0], $0) }
    for index in machines.indices {
      machines[index].kinship = machines[index].kinship(to: reference)
    }
    self.init(
      Survey(machines: machines, unreachable: unreachable), RepairGoal(choice: choice), here: here)
  }

  /// Returns the report of `doctor NODE`.
  func report(on node: String) -> DoctorReport {
    Diagnosis(survey, here: here, named: node).report()
  }
}

extension DoctorReport {
  /// The risks of the options in the next step.
  var risks: [String] { (next.steps + [next.lastResort].compactMap(\.self)).flatMap(\.risks) }
}

extension DoctorReport.Finding {
  var kind: Cause.Kind { cause.kind }
}

extension SurveyedMachine {
  fileprivate init(runningItsFile state: MachineState) {
    var state = state
    if state.jobFolder == .notAsked {
      state.jobFolder = .known(.init(record: nil, hasRunner: false, hasReplacedFiles: false))
    }
    state.services = .known(
      Dictionary(keepingFirst: SystemService.stack.map { ($0.name, SystemService.State()) }))
    let diagnostics = state.diagnostics.value
    var facts = RepairFacts()
    if let version = state.cluster?.version {
      let file = state.configuration ?? Configuration(Document(Array(TwinBench.old.utf8)))
      facts.running = file.withVersion(version).map { RunningKeys(file: Data($0.document.bytes)) }
    }
    if let key = state.keyFile, let checksum = key.checksum {
      facts.keys[key.path] = .init(checksum: checksum, isInUse: false)
    }
    facts.proxmox = diagnostics?.proxmox.map { .init(isMounted: $0.isMounted, sharedFile: $0.file) }
    facts.openChange = diagnostics?.openChange.map { $0.isWorkedOn ? .inProgress : .stalled }
    facts.hasRemovedFile = diagnostics?.hasRemovedFile == true
    self.init(state, facts)
  }
}
