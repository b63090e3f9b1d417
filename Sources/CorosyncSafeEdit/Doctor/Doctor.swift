import CorosyncConf
import CorosyncStore
import SystemPackage

/// The search for the reasons why corosync does not start, a node does not join, or a link is bad.
///
/// It works on any node, even if corosync does not run there, and changes nothing apart from
/// copying `corosync-edit` to nodes that lack it.
/// ``JobRunner/repair(from:)`` corrects the faults of files, keys and daemons.
public struct Doctor: Sendable {
  /// The reason why no machine can be examined.
  public enum Failure: Error, Hashable, CustomStringConvertible {
    /// The program does not run as root.
    case notRoot
    /// The file at this path is too large for a configuration.
    case fileTooLarge(String)
    /// This text is neither a name, a nodeid nor an address.
    case invalidNode(String)

    /// The failure as one clause.
    public var description: String {
      switch self {
      case .notRoot: "only root can check keys, logs and ports"
      case .fileTooLarge(let path):
        "\"\(escaped(path))\" has \(FileSizeLimit.excess), which is too much for a configuration"
      case .invalidNode(let name): "\"\(escaped(name))\" is not a valid name or address of a node"
      }
    }
  }

  let reach: NodeReach?

  var local: any MachineEnvironment {
    reach?.machine ?? RealMachineEnvironment()
  }

  /// Creates a doctor.
  ///
  /// - Parameter reach: The way to reach other machines; nil to ask them only if a node is named.
  public init(reach: NodeReach? = NodeReach()) { self.reach = reach }

  /// Looks for the problems, and for the incidents since a time.
  ///
  /// `forecast` asks what `recover` would do on this machine; it is called only if that is a cure.
  func examine(_ name: String?, since: LocalDateTime?, forecast: () -> RecoveryForecast?)
    throws(Failure) -> DoctorReport
  {
    guard local.isRoot else { throw .notRoot }
    // The host keys and addresses of the other nodes are in /etc/pve.
    PmxcfsWait.allowForSecondLook()
    let path = local.liveFile
    if let bytes = try? local.read(path), FileSizeLimit.isExceeded(by: bytes) {
      throw .fileTooLarge(path)
    }
    if let name, SSHTarget(name) == nil { throw .invalidNode(name) }
    let age = since.map { LocalDateTime.now.seconds - $0.seconds } ?? 0
    let (survey, here, named) = survey(with: name, logAge: max(age, Surveyor.usualLogAge))
    let diagnosis = Diagnosis(survey, here: here, named: named)
    let isOnlyMachine = diagnosis.labels == [here]
    if isOnlyMachine, let separation = local.finishedSeparation(state: nil) {
      let note = Cause(kind: .nodeSeparated, message: separation.message, isNote: true)
      return diagnosis.report(only: note, since: since)
    }
    let edits = diagnosis.canApplyEdits ? diagnosis.runningFile.map(advisedEdits) : nil
    let recovery = diagnosis.needsRecoveryForecast ? forecast() : nil
    return diagnosis.report(since: since, advising: edits ?? [], recovery: recovery)
  }

  /// Returns the edits besides a running file, with the commands that this node would accept for them.
  private func advisedEdits(besides running: RunningFile) -> [UnloadedEdit] {
    guard let reach else { return [] }
    var options = EditOptions()
    options.reach = reach
    // The report is complete without them, and names any failure that would occur here.
    let live = try? local.live(path: nil, state: nil, command: "corosync-edit doctor")
    return (try? live?.editor(options).unloadedEdits(besides: running)) ?? []
  }

  /// Surveys the cluster; also returns the labels of this machine, and of the one with this name.
  private func survey(with name: String?, logAge: Double)
    -> (survey: Survey, here: String, named: String?)
  {
    // A node that the user names is asked even if this doctor has no reach.
    let reach = reach ?? name.map { _ in NodeReach() }
    do {
      let surveyor = Surveyor(
        withoutPasswords: reach, state: try local.stateDirectory(at: nil).path, named: name)
      return (try surveyor.survey(logAge: logAge), surveyor.here, surveyor.named)
    } catch {
      // A program that links the library can check its own machine without `corosync-edit`.
      let machine = SurveyedMachine(alone: local.examine(logAge: logAge))
      let named = name.map { machine.file?.node(nameOrID: $0)?.label ?? $0 }
      let others = (machine.file?.nodes.map(\.label) ?? []) + [named].compactMap(\.self)
      // The other nodes count as failed, with this error, only if they were to be asked.
      let unreachable = others.uniqued().filter { reach != nil && $0 != machine.label }.map {
        UnreachableNode(label: $0, reason: Objection(error).message, advice: nil, isReached: true)
      }
      let survey = Survey(machines: [], unreachable: unreachable, partlyRead: [machine])
      return (survey, machine.label, named)
    }
  }
}
