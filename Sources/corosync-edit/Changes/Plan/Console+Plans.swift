import CorosyncSafeEdit

extension Console {
  /// Prints the work that is left to the operator after a change.
  func note(leftToDo tasks: [ShownPlan.Tasks]) {
    let heading = "left to do"
    for group in tasks {
      if let shortForm = group.shortForm, !isVerbose {
        note("\(heading): \(shortForm)")
      } else {
        note(group.lines(headed: heading))
      }
    }
  }
}

extension PlanComposer {
  /// Creates a composer that shows as much as the user has asked for.
  init(for console: Console, onlyReloads: Bool = false) {
    self.init()
    showsLines = console.isVerbose
    self.onlyReloads = onlyReloads
  }
}

extension [[PlanLayout.Line]] {
  /// The lines of all blocks, with their colors.
  var colored: [ColoredLine] {
    joined().map { $0.isOfDiff ? ColoredLine(ofDiff: $0.text) : ColoredLine($0.text) }
  }
}
