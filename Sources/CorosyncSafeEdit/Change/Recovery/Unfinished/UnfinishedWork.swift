import CorosyncConf

/// A change, a series or a job that has begun and has not ended.
///
/// ``UnfinishedWorkAdvisor`` says what to do about it.
package struct UnfinishedWork: Hashable, Sendable, CustomStringConvertible {
  package enum Kind: String, Sendable { case change, series, job }

  package enum State: Hashable, Sendable {
    /// A program works on it.
    case running

    /// It is rolled back after this time, unless the user confirms it.
    case waiting(seconds: Int)

    /// It is not confirmed, but a rollback would do harm now; each reason is one clause.
    case held(reasons: [String])

    /// It was not confirmed, and the nodes are rolling it back.
    case rollingBack

    /// No program is known to work on it, so it needs `recover`.
    case stopped
  }

  package let kind: Kind
  package let state: State

  /// The work and its state, as one clause.
  package let description: String

  /// What it takes to decide about work that ``awaitsConfirmation``.
  var decisions = DecisionForecast()

  var hasOfflineNodes = false
  var lacksQuorum = false
  var isDaemonStopped = false

  /// True for a job that can only go forward.
  var isPastReturn = false

  /// The node that has begun a series, and may still work on it; nil if that was ruled out.
  var otherNode: String?

  /// The reasons why the rollback is held; nil in other states.
  package var holdReasons: [String]? { if case .held(let reasons) = state { reasons } else { nil } }

  /// True if the user can confirm the work; a job confirms its own changes.
  package var awaitsConfirmation: Bool {
    switch state {
    case .waiting, .held: kind != .job
    case .running, .rollingBack, .stopped: false
    }
  }

  /// False for a change or a series on which a program of this machine reports by itself.
  package var deservesWarning: Bool { state != .running || kind == .job || otherNode != nil }
}

extension UnfinishedWork {
  /// Describes work by its state alone; `name` is the subject of the clause, such as "change 3".
  package init(_ kind: Kind, _ state: State, named name: String = "the change") {
    let predicate =
      switch state {
      case .running: "is in progress"
      case .waiting(let seconds): "will be rolled back in \(seconds) s unless you confirm it"
      case .held(let reasons): "is not confirmed, and \(Self.hold(for: reasons))"
      case .rollingBack where kind == .series:
        "was not confirmed, and its steps are being rolled back"
      case .rollingBack: "was not confirmed, and is being rolled back"
      case .stopped: "was left unfinished"
      }
    self.init(kind: kind, state: state, description: "\(name) \(predicate)")
  }

  /// Describes a job; `holdReasons` are those of its open change.
  init(_ job: UnfinishedJob, holdReasons: [String]? = nil) {
    if job.process != nil {
      self.init(kind: .job, state: .running, description: "\(job)")
    } else if let holdReasons {
      self.init(
        kind: .job, state: .held(reasons: holdReasons),
        description: "\(job), and \(Self.hold(for: holdReasons))")
    } else {
      self.init(kind: .job, state: .stopped, description: "\(job)")
    }
    isPastReturn = !job.canBeUndone
  }

  private static func hold(for reasons: [String]) -> String {
    let harm = printable(reasons.joined(separator: ", and "), asOneLine: true)
    return "its rollback is held, because \(harm)"
  }
}

extension UnfinishedWork.State {
  /// Returns the state of a change that is not confirmed, and whose deadline is still ahead.
  static func unconfirmed(seconds: Int, holdReasons: [String]?) -> Self {
    holdReasons.map { .held(reasons: $0) } ?? .waiting(seconds: seconds)
  }

  fileprivate var name: String {
    switch self {
    case .running: "running"
    case .waiting: "waiting"
    case .held: "held"
    case .rollingBack: "rolling-back"
    case .stopped: "stopped"
    }
  }
}

extension UnfinishedWork {
  /// The field `unfinished`; it has no countdown, which `status --watch` would print every second.
  var json: JSONObject { ["kind": kind.rawValue, "state": state.name, "holdReasons": holdReasons] }
}
