import CorosyncConf
import CorosyncStore

/// The steps of a series that only set or remove ``TemporaryPingTimers``.
extension ChangeSeries.Plan {
  /// The number of the step that waits for `confirm`: the last one that the user has asked for.
  ///
  /// The guards can then undo the change itself, whatever it does to the cluster.
  var stepToConfirm: Int {
    let last = titles.count
    return last > 1 && removesTemporaryPings(inStep: last) ? last - 1 : last
  }

  /// True if temporary ping timers are in the file during the whole series.
  var isWithinTemporaryPings: Bool {
    setsTemporaryPings(inStep: 1) || removesTemporaryPings(inStep: titles.count)
  }

  func changesOnlyTemporaryPings(inStep number: Int) -> Bool {
    setsTemporaryPings(inStep: number) || removesTemporaryPings(inStep: number)
  }

  /// Returns the time that knet needs with the present timers, before a step is made or undone.
  func pause(before step: SeriesStep) -> Duration {
    let position = step.isUndone ? step.number : step.number - 1
    guard position > 0, position < titles.count else { return .zero }
    return PingTimerJump.pause(between: file(after: position - 1), and: file(after: position + 1))
  }

  /// The warning for a series that ends before its last step removes the temporary ping timers.
  var warningOfTemporaryPings: String {
    let live = file(after: titles.count - 1)
    let wanted = file(after: titles.count)
    let settings = TemporaryPingTimers(for: [live]).settings(for: wanted)
    return TemporarySettings(settings: settings, former: wanted)
      .warning(about: live, calling: "temporary ping timers")
  }

  private func setsTemporaryPings(inStep number: Int) -> Bool {
    TemporaryPingTimers.areOnlyDifference(in: file(after: number), from: file(after: number - 1))
  }

  private func removesTemporaryPings(inStep number: Int) -> Bool {
    TemporaryPingTimers.areOnlyDifference(in: file(after: number - 1), from: file(after: number))
  }

  private func file(after steps: Int) -> Configuration { Configuration(Document(contents[steps])) }
}
