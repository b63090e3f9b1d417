import CorosyncConf
import CorosyncStore

/// The result of changing the file, with one reload or in steps.
public indirect enum FileOutcome: Sendable {
  /// The change was made, or rolled back, as a whole.
  case single(EditOutcome)

  /// The change took ``ChangeMethods/steps``, and may have stopped between two of them.
  case series(SeriesOutcome)

  /// True if the file has the requested content, or if a dry run has passed.
  public var isSuccess: Bool {
    switch self {
    case .single(let outcome): !outcome.hasFailed
    case .series(let outcome):
      switch outcome.ending {
      case .completed, .dryRun: true
      case .rolledBackUnconfirmed, .paused, .dropped, .stopped, .failed, .overtaken: false
      }
    }
  }
}

extension FileOutcome {
  /// The configurations before and after a change that is made, or whose dry run has passed.
  var finishedChange: (old: Configuration, new: Configuration)? {
    guard isSuccess else { return nil }
    switch self {
    case .single(let outcome): return (outcome.edit.live, outcome.edit.candidate)
    case .series(let outcome):
      // A series that was rolled back on request has succeeded too.
      if case .completed = outcome.ending, outcome.position == 0 { return nil }
      guard let first = outcome.series.contents.first, let last = outcome.series.contents.last
      else { return nil }
      return (Configuration(Document(first)), Configuration(Document(last)))
    }
  }

  /// The change as a whole; nil for a series that was continued.
  package var edit: PreparedEdit? {
    switch self {
    case .single(let outcome): outcome.edit
    case .series(let outcome): outcome.checkedEdit
    }
  }

  /// The outcome of a change that was not allowed to take steps.
  var withoutSteps: EditOutcome {
    guard case .single(let outcome) = self else {
      preconditionFailure("only a change that may take steps ends as a series")
    }
    return outcome
  }

  /// Returns the same outcome with more warnings.
  func adding(_ warnings: [String]) -> FileOutcome {
    switch self {
    case .single(let outcome): return .single(outcome.adding(warnings))
    case .series(var outcome):
      outcome.warnings += warnings
      return .series(outcome)
    }
  }
}

extension FileOutcome: Encodable {
  /// Encodes the outcome as the commands print it with `--format json`.
  public func encode(to encoder: any Encoder) throws {
    switch self {
    case .single(let outcome): try outcome.encode(to: encoder)
    case .series(let outcome): try outcome.encode(to: encoder)
    }
  }
}
