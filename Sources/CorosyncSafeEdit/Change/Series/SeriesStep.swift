package import CorosyncConf

/// A step of a series of changes.
public struct SeriesStep: Sendable, Hashable {
  /// The number of the step, from 1.
  public let number: Int

  /// The number of steps in the series.
  public let count: Int

  /// The title of the step, in the imperative.
  public let title: String

  /// True if the step is being rolled back.
  public let isUndone: Bool

  /// The titles of all steps of the series, in their order.
  package let titles: [String]

  /// False if the series can only be finished.
  package let isReversible: Bool

  /// The reasons why an earlier attempt has failed; empty for the first one.
  package internal(set) var reasonsForRetry: [Objection] = []

  /// True if an interruption keeps the earlier steps, so that the series can be continued.
  package internal(set) var canPause = false

  /// True if the series is itself a step of a job.
  package internal(set) var isPartOfJob = false

  /// True if the step stands for the decision about an open change, and belongs to no series.
  package internal(set) var endsOpenChange = false

  /// The names of the machines on which the step is not undone, because the user has left them out.
  package internal(set) var machinesLeftOut: [String] = []

  /// The temporary links that the file has before the step.
  package internal(set) var temporaryLinks: [LinkNumber] = []

  init(number: Int, of titles: [String], isUndone: Bool = false, isReversible: Bool = true) {
    self.isReversible = isReversible
    self.number = number
    self.titles = titles
    self.isUndone = isUndone
    count = titles.count
    title = titles[number - 1]
  }
}
