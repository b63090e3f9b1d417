import CorosyncConf
import FoundationEssentials

/// The check for machines that have got new addresses before the file has.
struct RenumberingCheck {
  typealias Machine = (label: String, input: MachineCheckInput)

  /// The moves that are needed, in the order in which to make them.
  private(set) var moves: [LinkMove] = []

  /// The file with which the cluster will run afterwards; nil if no machine has moved.
  private(set) var result: Configuration?

  /// The fault if a move is on record; the ``moves`` are then those that have to follow it.
  private(set) var recordedMove: Cause?

  /// The moves to the present addresses of host names, which the move on record has yet to make.
  private(set) var movesOfRecord: [LinkMove] = []

  private let machines: [Machine]
  private let survey: Survey

  /// `machines` are those that could be asked, first the one on which the user works.
  init(machines: [Machine], survey: Survey) {
    self.machines = machines
    self.survey = survey
    let holders = survey.machines.filter { $0.repairRecord?.move != nil }
    if let record = holders.first?.state.record, let recorded = record.repair?.move {
      let file = Configuration(Document(Array(recorded.wanted)))
      recordedMove = cause(for: record, on: holders)
      let open = movesOfLinks(in: file, keeping: nil)
      movesOfRecord = open.filter(\.followsNames)
      take(open.filter { !$0.followsNames }, in: file)
      return
    }
    // Without ssh, nothing is known of the other nodes.
    guard machines.count + survey.unreachable.count > 1, let here = machines.first else { return }
    let kept = PartitionChoice(in: survey, preferring: here.label).kept
    let files = machines.filter { !$0.input.hasOtherVersion }.compactMap(\.input.configuration)
    for file in files.uniqued(on: \.document.bytes) where moves.isEmpty {
      let moves = moves(in: file, keeping: kept)
      if !moves.isEmpty { take(moves, in: file) }
    }
  }

  private mutating func take(_ moves: [LinkMove], in file: Configuration) {
    self.moves = moves
    result = moves.reduce(file) { $1.result(in: $0) }
  }

  /// One finding for the move on record, and one for each link that has to move.
  var findings: [DoctorReport.Finding] {
    let recorded = recordedMove.map { [DoctorReport.Finding(node: nil, cause: $0)] } ?? []
    return recorded
      + moves.map { move in
        let cause = Cause(
          kind: .networkRenumbered, message: move.problem,
          advice: move.hasStaleNames ? "correct /etc/hosts on all nodes, or DNS" : nil, cure: .move,
          link: move.link)
        let concerned = Set(move.labels + move.outdatedDaemons)
        return DoctorReport.Finding(node: nil, cause: cause, concerned: concerned)
      }
  }

  private func cause(for record: JobRecord, on holders: [SurveyedMachine]) -> Cause {
    let isRunning = survey.machines.contains(where: \.state.hasRunner)
    var cause = Cause(
      kind: .changeUnfinished, message: "\(UnfinishedJob(record, isRunning: isRunning))",
      isOfRecordedMove: true)
    guard !isRunning else {
      cause.advice = "try again when it has finished"
      return cause
    }
    let isOnAllMachines = holders.count == survey.machines.count
    cause.cure = .recover(on: isOnAllMachines ? nil : holders[0].place)
    return cause
  }

  /// Returns the moves that a file needs, in the order in which to make them.
  private func moves(in file: Configuration, keeping kept: Partition?) -> [LinkMove] {
    let moves = movesOfLinks(in: file, keeping: kept)
    // Any move takes all host names to the addresses that they have now.
    let needed = moves.filter { !$0.followsNames }
    return needed.isEmpty ? Array(moves.prefix(1)) : needed
  }

  /// Returns a move for each link on which a machine has a new address.
  private func movesOfLinks(in file: Configuration, keeping kept: Partition?) -> [LinkMove] {
    let locations = survey.locations(in: file, runBy: kept)
    return file.links.compactMap { link in
      LinkMoveFinder(link: link, file: file, locations: locations, machines: machines).move()?
        .recognizingEdit(of: file, in: survey)
    }
  }
}
