import CorosyncConf
import CorosyncSafeEdit

/// The number and the title of a step, with which its lines begin.
struct StepHeading: CustomStringConvertible {
  /// The fewest characters of a shortened title that still say something.
  private static let shortestTitle = 8

  let number: Int
  let count: Int
  let title: String

  /// True if the step is being rolled back.
  var isUndone = false

  private var direction: String { isUndone ? "rolling back " : "" }

  /// The heading in a log or a question: `step 2 of 4: remove link 0`.
  var description: String { "\(direction)step \(number) of \(count): \(title)" }

  private var lead: String { "  \(direction)\(number)/\(count)" }

  /// Returns the step's line on a terminal: `  2/4 remove link 0: ok, 2 s`.
  func line(with state: String) -> String { "\(lead) \(title): \(state)" }

  /// Returns the line for a stage of the step, in at most `width` columns if the stage fits.
  ///
  /// The stage says what is going on, so the title is shortened first, and then left out.
  func line(with stage: String, width: Int) -> String {
    let room = width - displayWidth("\(lead) : \(stage)")
    if displayWidth(title) <= room { return line(with: stage) }
    var start = title.prefix(max(0, room))
    while !start.isEmpty, displayWidth("\(start)...") > room { start.removeLast() }
    if start.count >= Self.shortestTitle { return "\(lead) \(start)...: \(stage)" }
    let line = "\(lead) \(stage)"
    return displayWidth(line) <= width ? line : stage
  }
}

extension StepHeading {
  init(_ step: SeriesStep) {
    self.init(number: step.number, count: step.count, title: step.title, isUndone: step.isUndone)
  }
}
