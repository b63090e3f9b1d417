import CorosyncConf

extension JobRunner {
  /// Throws unless the observer agrees to a plan; a dry run does not ask.
  func requireConfirmation(of preview: ChangePreview) throws(SafeEditError) {
    guard options.isDryRun || observer.confirm(preview) else { throw Self.declined }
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
}
