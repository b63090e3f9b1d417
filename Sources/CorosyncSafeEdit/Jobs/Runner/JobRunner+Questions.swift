import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

extension JobRunner {
  /// Returns the plan about which an observer is asked.
  func preview(of work: some PreparedWork) -> ChangePreview {
    ChangePreview(ofJob: plan(of: work), writing: work.editToConfirm)
  }

  /// Throws unless the observer agrees to a plan; a dry run does not ask.
  func requireConfirmation(of preview: ChangePreview) throws(SafeEditError) {
    guard options.isDryRun || observer.confirmJob(preview) else { throw Self.declined }
  }

  /// Throws unless the observer lets an unfinished job go on, or roll back.
  func requireConfirmation(toResume job: PreparedJob, _ direction: SeriesDirection)
    throws(SafeEditError)
  {
    // Closing the record changes no cluster.
    if options.isDryRun || direction == .stay { return }
    let step = SeriesStep(
      number: 1, of: ["finish \"\(escaped(job.record.command))\""], isUndone: direction == .back)
    guard observer.goOn(with: step) else { throw Self.declined }
  }

  private static var declined: SafeEditError { .workDeclined("the job was declined") }

  /// Returns this machine's file for a question; it is empty if there is none, as on a new machine.
  func fileToDescribe() -> Snapshot {
    (try? live().store.read()) ?? Snapshot(ofMissingFile: FilePath(path ?? machine.daemonFile))
  }
}

extension PreparedJob {
  package var editToConfirm: PreparedEdit? {
    if let edit { return edit }
    let contents = job.writtenContents.map { Array($0) }
    guard let last = contents.last else { return nil }
    let file = context.runner.fileToDescribe()
    // A key renewal ends with the file with which it began.
    return PreparedEdit(describing: contents.last { $0 != file.bytes } ?? last, over: file)
  }
}

extension PreparedEdit {
  /// Describes a change that a job or a repair checks and makes in its own way.
  init(describing bytes: [UInt8], over snapshot: Snapshot) {
    let old = Configuration(Document(snapshot.bytes))
    let new = Configuration(Document(bytes))
    self.init(
      path: snapshot.path.string, snapshot: snapshot, live: old, candidate: new, addedLine: nil,
      newFindings: [], oldFindings: [], plan: Plan(from: old, to: new, rules: HazardRuleSet([])),
      preflight: [], state: nil, objections: .none)
  }
}
