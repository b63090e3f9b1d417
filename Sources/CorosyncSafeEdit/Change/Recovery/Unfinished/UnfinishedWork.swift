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

    /// It is not confirmed, but a rollback is unsafe now or has no purpose; each reason is one clause.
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

  /// True if the rollback is held, but the user's own deadline is still further away than a hold's.
  var isDeadlineFar = false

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

  /// Describes work that is not confirmed, and whose deadline is `seconds` ahead.
  init(_ kind: Kind, unconfirmedFor seconds: Int, holdReasons: [String]?, named name: String) {
    let waiting = Self(kind, .waiting(seconds: seconds), named: name)
    guard let holdReasons else {
      self = waiting
      return
    }
    guard seconds > RollbackHold.lead else {
      self.init(kind, .held(reasons: holdReasons), named: name)
      return
    }
    self.init(
      kind: kind, state: .held(reasons: holdReasons),
      description: "\(waiting); at the moment \(Self.hold(for: holdReasons))", isDeadlineFar: true)
  }

  /// Describes a job; the other arguments are those of its open change, if that has a deadline.
  init(_ job: UnfinishedJob, seconds: Int? = nil, holdReasons: [String]? = nil) {
    var description = "\(job)"
    if let seconds, seconds > (holdReasons == nil ? 0 : RollbackHold.lead) {
      description += "; unless it is finished in \(seconds) s, its change will be rolled back"
      isDeadlineFar = true
    }
    if let holdReasons {
      description += "\(isDeadlineFar ? "; at the moment" : ", and") \(Self.hold(for: holdReasons))"
    }
    kind = .job
    state = job.process != nil ? .running : holdReasons.map { .held(reasons: $0) } ?? .stopped
    self.description = description
    isPastReturn = !job.canBeUndone
  }

  private static func hold(for reasons: [String]) -> String {
    let harm = printable(reasons.joined(separator: ", and "), asOneLine: true)
    return "its rollback is held, because \(harm)"
  }
}

extension UnfinishedWork.State {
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
