public import CorosyncConf
public import CorosyncRuntime
public import CorosyncStore

/// The reason why a change was not made.
///
/// The change has not touched the file.
@nonexhaustive
public indirect enum SafeEditError: Error, Sendable, CustomStringConvertible {
  /// The file could not be read, locked or written.
  case store(StoreError)
  /// The daemon did not answer, or answered with an error.
  case cluster(RuntimeError)
  /// The change can't be made in steps.
  case migration(MigrationError)
  /// A series of changes is unfinished.
  ///
  /// The number says how many steps the file contains; nil if the file has none of the series'
  /// contents.
  case unfinishedSeries(ChangeSeries, Int?)
  /// A running program is working on a series of changes.
  case seriesBusy(ChangeSeries)
  /// A series of changes was started on another node, where a program may be working on it.
  case seriesElsewhere(ChangeSeries, node: String)
  /// A series of changes can only continue where the running daemon uses the file.
  case seriesNeedsCluster(ChangeSeries)
  /// The new content can't be derived from the file.
  case edit(EditError)
  /// There are objections to the change, in ``reasons``.
  case refused(PreparedEdit)
  /// The file was changed after the candidate was made from it.
  ///
  /// `base` is the content from which the candidate was made; nil if that is not known.
  case staleCandidate(base: [UInt8]?, live: Snapshot, reason: String)
  /// Nodes that the change needs can't be reached.
  case unreachable([UnreachableNode], PreparedEdit)
  /// The files of some nodes differ from this node's.
  case differentFiles([DifferentFile])
  /// Nodes object to the change, for reasons that this node can't see.
  case objected([Objection])
  /// The node with this name refused a request before any file was changed.
  case nodeRefused(String, reason: String)
  /// The change of all nodes with this entry waits for the user's confirmation.
  case awaitsConfirmation(String, secondsLeft: Int)
  /// The user did not agree to the change.
  case declined(PreparedEdit)
  /// The user did not agree to a job, or to the end of unfinished work; the text says to which.
  case workDeclined(String)
  /// The change was aborted before the file was written, for this reason.
  case interrupted(String)
  /// The file was changed by others during each of several attempts.
  case outrun(tries: Int)
  /// Members, links or votes have changed after the checks, in each of several attempts.
  case clusterChanged
  /// Another program is still changing the file.
  case busy(JournalEntry)
  /// An unfinished change could be neither completed nor rolled back.
  case unfinished(JournalEntry, Recovery)

  /// The error in one line, with the reasons for a refusal, and without a full stop.
  public var description: String {
    switch self {
    case .refused, .objected, .unreachable:
      let clauses = reasons.map(\.headline).joined(separator: "; ")
      return "\(problem): \(clauses); nothing was written"
    default: return summary
    }
  }

  /// The error without its ``reasons``, for a caller that prints these above it.
  package var summary: String {
    switch self {
    case .store, .cluster, .edit, .seriesNeedsCluster: problem
    case .declined: "nothing was written"
    case .unfinished: "\(problem); this change was not made"
    default: "\(problem); nothing was written"
    }
  }

  /// The error without an ending such as "nothing was written".
  ///
  /// Use this for a change that is a part of a job, a series or a plan with several phases: the
  /// ending may be untrue for the whole.
  package var problem: String {
    switch self {
    case .store(let error): error.description
    case .cluster(let error): error.description
    case .edit(let error): error.description
    case .migration(let error): error.description
    case .unfinishedSeries, .seriesElsewhere: seriesProgress
    case .seriesBusy(let series):
      "process \(series.process.id) is working on \"\(series.plan.purpose)\""
    case .seriesNeedsCluster(let series):
      "start corosync first: \"\(series.plan.purpose)\" can't continue without it; if other nodes "
        + "have continued meanwhile, fetch their file first: "
        + "\(here: "corosync-edit sync --from NODE")"
    case .refused, .objected: "the change is refused"
    case .staleCandidate(_, _, let reason): reason
    case .unreachable(let nodes, _) where nodes.contains(where: \.isReached):
      "\(list(nodes.map { escaped($0.label) })) can't be used"
    case .unreachable(let nodes, _):
      "\(list(nodes.map { escaped($0.label) })) can't be reached"
    case .differentFiles(let files) where files.count == 1:
      "\(escaped(files[0].label)) has a different file from this node"
    case .differentFiles(let files):
      "\(list(files.map { escaped($0.label) })) have a different file from this node"
    case .nodeRefused(let node, let reason): "\(escaped(node)): \(reason)"
    case .awaitsConfirmation(let entry, let seconds):
      "change \(entry) is waiting for confirmation (\(seconds) s left)"
    case .declined: "the change was declined"
    case .workDeclined(let reason), .interrupted(let reason): reason
    case .outrun(let tries):
      "the file was changed by others \(tries) times in a row"
    case .clusterChanged: "the cluster's members, links or votes keep changing"
    case .busy(let entry):
      "process \(entry.process.id) is working on change \(entry.id)"
    case .unfinished(let entry, _):
      "change \(entry.id) was left unfinished, and could not be completed or rolled back"
    }
  }

  /// The place where a series of changes stopped, as one clause; empty for other errors.
  var seriesProgress: String {
    if case .seriesElsewhere(let series, let node) = self {
      return "\"\(series.plan.purpose)\" was started on \(escaped(node)) and is not finished"
    }
    guard case .unfinishedSeries(let series, let position) = self else { return "" }
    return "\"\(series.plan.purpose)\" stopped \(Self.place(position, in: series))"
  }

  private static func place(_ position: Int?, in series: ChangeSeries) -> String {
    guard let position else { return "partway, and someone else has changed the file since" }
    if position == 0 { return "before its first step" }
    return "after step \(position) of \(series.plan.titles.count)"
  }
}

extension SafeEditError {
  /// Returns the error for a change that can't be made like this, with the thing to do instead.
  static func impossible(_ reason: String, instead: String) -> SafeEditError {
    .edit(.refused(reason, instead: instead))
  }

  /// Returns the error for a complete content that another program's change has made outdated.
  static func changedMeanwhile(base: [UInt8], live: Snapshot) -> SafeEditError {
    .staleCandidate(
      base: base, live: live,
      reason: "the file was changed by someone else while this change was made")
  }

  /// Describes any error for another node, which alone knows whether something was written.
  static func problem(of error: any Error) -> String {
    (error as? SafeEditError)?.problem ?? "\(error)"
  }

  /// The reasons of the error, without its result; never empty.
  ///
  /// To override one that ``Objection/isForcible``, add its id to ``EditOptions/forced``.
  public var reasons: [Objection] {
    let listed = listedReasons
    return listed.isEmpty ? [Objection(message: problem)] : listed
  }

  /// The reasons that the error has besides its ``problem``.
  private var listedReasons: [Objection] {
    switch self {
    case .refused(let edit):
      edit.objections.findings.map { Objection(refusing: $0) }
        + edit.objections.independentHazards.map { Objection($0) }
        + edit.objections.preflight.map { Objection($0) }
    case .objected(let objections): objections
    case .unreachable(let nodes, _): nodes.map { Objection(unreachable: $0) }
    default: []
    }
  }

  /// The objections to the change, one clause each; empty for other errors.
  package var objections: [String] {
    switch self {
    case .refused, .objected: reasons.map(\.description)
    default: []
    }
  }
}

extension Objection {
  /// Creates the objection to a new file that has an error.
  fileprivate init(refusing finding: Diagnostic) {
    self.init(
      id: finding.rule.rawValue, message: finding.message,
      isForcible: !Objections.isNeverForced(finding))
  }
}

/// Calls a function and wraps its error in ``SafeEditError/store(_:)``.
func rethrowing<Value>(
  _ body: @autoclosure () throws(StoreError) -> Value
) throws(SafeEditError) -> Value {
  try rethrowing(body(), as: SafeEditError.store)
}

/// Calls a function and wraps its error in a ``SafeEditError``.
func rethrowing<Value, Failure: Error>(
  _ body: @autoclosure () throws(Failure) -> Value, as wrap: (Failure) -> SafeEditError
) throws(SafeEditError) -> Value {
  do {
    return try body()
  } catch {
    throw wrap(error)
  }
}
