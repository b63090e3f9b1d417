import CorosyncConf
import CorosyncStore
import Glibc

/// The search for the reasons why corosync does not start, a node does not join, or a link is bad.
///
/// It changes nothing, and works on any node, even if corosync does not run there.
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

  private let reach: NodeReach?

  /// Creates a doctor.
  ///
  /// - Parameter reach: The way to reach other machines; nil to ask them only if a node is named.
  public init(reach: NodeReach? = NodeReach()) { self.reach = reach }

  /// Looks for the problems of a node, or of the whole cluster.
  ///
  /// - Parameter name: The node's name, nodeid or ssh target. Nil examines this machine, and the
  ///   other nodes too if this machine is a member.
  /// - Returns: The problems, and the machines that could not be asked.
  /// - Throws: ``Failure`` if no machine can be examined.
  public func examine(_ name: String? = nil) throws(Failure) -> DoctorReport {
    try examine(name, since: nil)
  }

  /// Looks for the problems like ``examine(_:)``, and for the incidents since a time.
  package func examine(_ name: String?, since: LocalDateTime?) throws(Failure) -> DoctorReport {
    guard geteuid() == 0 else { throw .notRoot }
    let path = LocalDaemonProcess.file()
    if let bytes = try? FileReader.readInTime(path), FileSizeLimit.isExceeded(by: bytes) {
      throw .fileTooLarge(path)
    }
    if let name, SSHTarget(name) == nil { throw .invalidNode(name) }
    let repair = BackgroundResult(onThread: true) { reach.flatMap(SurveyAndPlan.init) }
    var (picture, named) = picture(with: name, since: since)
    picture.repair = repair.value
    var report = DoctorReportBuilder(picture, since: since).report(on: named)
    if report.mayHaveUnloadedEdits { report.explain(unloadedEdits()) }
    return report
  }

  /// Returns the edits that the members have not loaded; empty if they can't be asked.
  private func unloadedEdits() -> [UnloadedEdit] {
    guard var reach else { return [] }
    reach.isInteractive = false
    var options = EditOptions()
    options.reach = reach
    // The report is complete without them, and names any failure that would occur here.
    let editor = try? SafeEditor.live(command: "corosync-edit doctor", options: options)
    return (try? editor?.unloadedEdits()) ?? []
  }

  /// Returns the problems of all machines, for a repair that has its own plan.
  func findingsOnAllNodes() -> [DoctorReport.Finding] {
    DoctorReportBuilder(picture(with: nil, since: nil).0).report(showsAll: true).causes
  }

  /// Asks all machines; also returns the position of the one with this name in the picture.
  private func picture(with name: String?, since: LocalDateTime?) -> (DoctorMachineAnswers, Int?) {
    let path = LocalDaemonProcess.find()?.configurationFile ?? LocalDaemonProcess.defaultFile
    let file = (try? FileReader.read(path)).map { Configuration(Document(ofClusterNode: $0)) }
    let own = file.flatMap { ThisMachine().node(in: $0) }
    let named = name.flatMap { file?.node(nameOrID: $0) }
    let isHere = own.map { $0 === named } ?? (name == hostName())
    var others = (file?.nodes ?? []).filter { $0 !== own }.map {
      DoctorMachineAnswers.Machine(label: $0.label, node: $0)
    }
    if let name, !isHere, named == nil { others.append(DoctorMachineAnswers.Machine(label: name)) }

    let age = since.map { LocalDateTime.now.seconds - $0.seconds } ?? 0
    let request = DoctorMachineState.Request(logAge: max(age, DoctorReportBuilder.recentPast))
    let state = BackgroundResult(onThread: true) { MachineDiagnostics.examineThisMachine(request) }
    if let reach = reach ?? name.map({ _ in NodeReach() }) {
      others = DoctorStateFetcher(request: request, reach: reach).ask(others)
    }
    let here = DoctorMachineAnswers.Machine(
      label: own?.label ?? state.value.hostName, node: own, state: state.value)
    var picture = DoctorMachineAnswers(here: here, others: others, file: file)
    picture.tryAddresses { ReachabilityProbe.answering($0, within: .seconds(1)) }
    let position = picture.machines.lastIndex {
      named == nil ? $0.label == name : $0.node === named
    }
    return (picture, name.map { _ in isHere ? 0 : position ?? 0 })
  }
}
