import CorosyncSafeEdit

/// The calls that the commands make of the library, which is imported without `@testable` here.
struct SeriesCommands {
  /// The result that a command prints.
  struct Report {
    let kind: Simulation.Answer.Kind
    let words: String
    var warnings: [String] = []
    var suppliedNodes: SuppliedNodes?
  }

  let editor: SafeEditor

  /// Runs `link add`, `link move`, `apply --in-steps` or `set`.
  func change(_ request: EditRequest, inSteps: Bool) -> Report {
    do {
      let change = try editor.apply(request, allowing: inSteps ? .steps : [])
      var report: Report
      switch change.file {
      case .single(let outcome): report = Report(outcome)
      case .series(let outcome): report = Report(outcome)
      case nil: preconditionFailure("only a restart can take the place of the change")
      }
      report.suppliedNodes = change.suppliedNodes
      return report
    } catch {
      return Report(kind: .notWritten, words: "\(error) \(error.objections)")
    }
  }

  /// Runs `recover` or `recover --back`; returns nil if no steps were left.
  func recover(_ direction: SeriesDirection) -> Report? {
    do {
      for recovery in try editor.recover() {
        switch recovery.result {
        case .failed, .inProgress, .waiting, .waitingForOthers:
          return Report(kind: .uncertain, words: "\(recovery.result)")
        default: break
        }
      }
      guard let series = try editor.openSeries().first else { return nil }
      return Report(try editor.resume(series, direction))
    } catch {
      return Report(kind: .uncertain, words: "\(error) \(error.objections)")
    }
  }
}

extension SeriesCommands.Report {
  fileprivate init(_ outcome: EditOutcome) {
    kind = Simulation.Answer.Kind(outcome)
    words = "\(outcome.result)"
    warnings = outcome.warnings
  }

  fileprivate init(_ outcome: SeriesOutcome) {
    kind =
      switch outcome.ending {
      case .completed: outcome.position == 0 ? .rolledBack : .verified
      case .rolledBackUnconfirmed: .rolledBack
      default: .uncertain
      }
    let ending =
      switch outcome.ending {
      case .failed(let step): "failed: \(step.result)"
      case .stopped(let error): "stopped: \(error) \(error.objections)"
      default: "\(outcome.ending)"
      }
    words = "after step \(outcome.position): \(ending)"
    warnings = outcome.warnings
  }
}
