import CorosyncConf

/// The result of a job, as verified on its machines after the last step.
///
/// Its JSON is that of the commands; `corosync-edit-json(8)` describes it.
public struct JobOutcome: Sendable {
  /// The result of a job.
  public enum Result: String, Encodable, Sendable {
    /// All steps are done and verified.
    case done
    /// The job had nothing to do.
    case unchanged
    /// Everything was checked, and nothing was changed.
    case dryRun = "dry-run"
    /// All steps were rolled back, and the machines are unchanged.
    case rolledBack = "rolled-back"
    /// The job is unfinished; ``JobRunner/resume(_:)`` finishes it or rolls it back.
    case uncertain
    /// The record of the job was removed, and the machines stay as they are.
    case closed
  }

  /// A step of a job.
  public struct Step: Encodable, Sendable {
    /// The title, in the imperative.
    public let title: String

    /// True if the step is done; nil if a machine could not be asked.
    public let isDone: Bool?
  }

  /// A machine of a job.
  public struct Machine: Encodable, Sendable {
    /// The name of its node.
    public let name: String

    /// True if the machine answered.
    public let isReached: Bool

    /// The `config_version` that its corosync runs; nil if none runs or the machine did not answer.
    public let configVersion: UInt64?
  }

  /// The result of the job.
  public let result: Result

  /// The result as one clause.
  public let summary: String

  /// The steps, in their order.
  public let steps: [Step]

  /// The machines on which the job works.
  public let machines: [Machine]

  /// The reasons why the job, or its rollback, failed; empty if nothing failed.
  public let reasons: [Objection]

  /// The problems that did not change the result.
  public let warnings: [Objection]

  /// The plan of the job; nil if it had nothing to do, or was resumed, or is a part of a change.
  public internal(set) var preview: ChangePreview? = nil

  /// The path of the configuration file.
  package let file: String

  /// True if the job can no longer be undone.
  package let isPastReturn: Bool

  /// The machine on which an unfinished job must be ended; nil if this one has its record.
  package let place: CommandPlace?

  /// The last change of the file, or its dry run; nil if there was none.
  package let change: EditOutcome?

  /// The error with which the job was refused after its checks, before any file was changed.
  package let refusal: SafeEditError?

  /// True if this program has completed a step, even if that was rolled back afterwards.
  package var hasMadeSteps = false

  /// True if a repair did the work, which `doctor --fix` continues.
  package var isRepair = false
}

extension JobOutcome: Encodable {
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "result": result, "summary": summary, "file": file, "steps": steps, "machines": machines,
      "reasons": reasons.map(\.description), "warnings": warnings.map(\.description),
    ]
    try json.encode(to: encoder)
  }
}

extension JobOutcome {
  /// The lines that say what to do next; empty unless the job was left unfinished.
  package var advice: [String] {
    guard result == .uncertain else { return [] }
    if isRepair { return WayOut(.repeatRepair, if: .causeIsFixed).lines }
    var work = UnfinishedWork(.job, .stopped)
    work.isPastReturn = isPastReturn
    var advisor = UnfinishedWorkAdvisor(work)
    advisor.failure = .step
    advisor.place = place
    return advisor.lines
  }
}
