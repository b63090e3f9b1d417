import CorosyncConf
import CorosyncSafeEdit

/// The number and the title of a step, with which its lines begin.
struct StepHeading: CustomStringConvertible {
  /// The fewest characters of a shortened title that still say something.
  private static let shortestTitle = 8

  /// The place among the steps: `step 2 of 4`.
  let place: String
  let title: String

  /// True if the step is being rolled back.
  var isUndone = false

  private var lead: String { isUndone ? "rolling back \(place)" : place }

  var description: String { "\(lead): \(title)" }

  /// Returns the heading and a stage of the step, in at most `width` columns if the stage fits.
  ///
  /// The stage says what is going on, so the title is shortened first, and then left out.
  func line(with stage: String, width: Int) -> String {
    let room = width - displayWidth("\(lead): : \(stage)")
    if displayWidth(title) <= room { return "\(self): \(stage)" }
    var start = title.prefix(max(0, room))
    while !start.isEmpty, displayWidth("\(start)...") > room { start.removeLast() }
    if start.count >= Self.shortestTitle { return "\(lead): \(start)...: \(stage)" }
    let line = "\(lead): \(stage)"
    return displayWidth(line) <= width ? line : stage
  }
}

extension StepHeading {
  init(_ step: SeriesStep) {
    self.init(
      place: "step \(step.number) of \(step.count)", title: step.title, isUndone: step.isUndone)
  }

  /// Returns the heading of a step within this one, whose own numbers would seem to jump.
  func part(_ step: SeriesStep) -> StepHeading {
    StepHeading(
      place: "\(place), part \(step.number) of \(step.count)", title: step.title,
      isUndone: isUndone || step.isUndone)
  }
}
