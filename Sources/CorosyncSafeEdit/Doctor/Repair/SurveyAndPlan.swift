import CorosyncConf
import CorosyncStore
import SystemPackage

/// A survey with its plan, by which `doctor` judges the files, keys and daemons of all machines.
struct SurveyAndPlan: Sendable {
  /// What the plan has decided for one machine.
  struct Verdict {
    /// The steps for the machine; nil if it has none.
    let steps: RepairPlan.MachineSteps?

    /// The reason why the machine is left alone; nil if there is none.
    let obstacle: Cause?

    /// The file that the cluster should run.
    let file: [UInt8]
  }

  let survey: Survey
  let plan: RepairPlan

  /// Surveys the cluster of this machine without asking for passwords; nil if that is not possible.
  init?(by reach: NodeReach) {
    var reach = reach
    reach.isInteractive = false
    guard let state = try? StateDirectory(ofThisUserAt: nil),
      let survey = try? Surveyor(reach: reach, state: state.path).survey()
    else { return nil }
    self.survey = survey
    plan = RepairPlanner.plan(for: survey)
  }

  /// Returns nil if the plan has no target, or does not know the machine.
  func verdict(on state: MachineState) -> Verdict? {
    let machine = survey.machines.first {
      $0.state.hostName == state.hostName && $0.state.addresses == state.addresses
    }
    guard let label = machine?.label, let target = plan.target else { return nil }
    let isLeftAlone = !plan.expectedMembers.contains(label)
    return Verdict(
      steps: plan[label],
      obstacle: isLeftAlone ? plan.causes.first { $0.node == label }?.cause : nil,
      file: target.file.document.bytes)
  }
}

extension RepairPlan {
  /// The faults that the plan corrects, or about which it asks.
  var findings: [DoctorReport.Finding] {
    machines.compactMap { steps in steps.cause.map { .init(node: steps.label, cause: $0) } }
      + findingsOfCluster
  }

  /// Those of the ``findings`` that are not about one machine.
  var findingsOfCluster: [DoctorReport.Finding] {
    var causes: [Cause] = []
    if let question { causes.append(.repairable(.fileDiffers, question.reason)) }
    if sharedFile != nil {
      let message = "\(Pmxcfs().sharedFile) is not the configuration that the cluster should run"
      causes.append(.repairable(.copyOutdated, message))
    }
    return causes.map { .init(node: nil, cause: $0) }
  }
}
