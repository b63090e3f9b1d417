import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore

/// The exit status of the program, the same for every command.
enum ExitStatus: Int32 {
  case done = 0
  /// There are findings, or a change was refused.
  case refused = 1
  /// A file could not be read or written.
  case files = 2
  /// The daemon can't be reached, or it refused.
  case daemon = 3
  /// The change was rolled back.
  case rolledBack = 4
  /// The nodes have different contents, or it is not known what they have.
  case uncertain = 5
  /// The command line is wrong; ArgumentParser uses the same code.
  case usage = 64

  var code: ExitCode { ExitCode(rawValue) }

  /// Ends the command with this status if that is a failure.
  func throwUnlessDone() throws { if self != .done { throw code } }
}

/// An error to print, with the exit status.
struct CommandError: Error, CustomStringConvertible {
  let status: ExitStatus

  /// The error in one clause.
  let message: String

  /// What to do about the error, one line each.
  let hints: [String]

  /// The error with its hints, for formats that have only one line for it.
  var description: String { ([message] + hints).joined(separator: "; ") }

  init(_ status: ExitStatus, _ message: String, hints: [String] = []) {
    self.status = status
    self.message = message
    self.hints = hints
  }

  /// The failure for an error of the libraries; nil for others, such as wrong usage.
  init?(_ error: any Error) {
    switch error {
    case let failure as CommandError: self = failure
    case let error as SafeEditError: self.init(error.exitStatus, error.description)
    case let error as EditError: self.init(.refused, error.description)
    case let error as InputError: self.init(.files, error.description)
    case let error as StoreError: self.init(.files, error.description)
    case let error as RuntimeError: self.init(.daemon, error.description)
    default: return nil
    }
  }
}

extension SafeEditError {
  var exitStatus: ExitStatus {
    switch self {
    case .store(.otherHardLinks): .refused
    case .store(let error): error.isUnconfirmedWrite ? .uncertain : .files
    case .cluster, .seriesNeedsCluster, .unreachable: .daemon
    case .unfinished: .uncertain
    case .edit, .refused, .staleCandidate, .declined, .workDeclined, .interrupted, .outrun, .busy,
      .migration, .unfinishedSeries, .seriesBusy, .seriesElsewhere, .differentFiles, .objected,
      .nodeRefused, .awaitsConfirmation, .clusterChanged:
      .refused
    }
  }
}

extension EditOutcome {
  var exitStatus: ExitStatus {
    switch result {
    case .unchanged, .dryRun, .written, .verified, .unconfirmed: .done
    case .rolledBack: .rolledBack
    case .held, .uncertain: .uncertain
    }
  }
}

extension SeriesOutcome {
  var exitStatus: ExitStatus {
    switch ending {
    case .completed, .dryRun, .dropped: .done
    case .rolledBackUnconfirmed: .rolledBack
    case .paused, .overtaken: .refused
    case .stopped(let error): error.exitStatus
    case .failed(let step): step.exitStatus
    }
  }
}

extension Recovery.Result {
  var exitStatus: ExitStatus {
    switch self {
    case .notWritten, .verified, .completed, .overtaken, .kept: .done
    case .rolledBack: .rolledBack
    case .failed, .waiting, .waitingForOthers: .uncertain
    case .inProgress: .refused
    }
  }
}
