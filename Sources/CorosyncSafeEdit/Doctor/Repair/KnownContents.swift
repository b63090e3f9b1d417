import CorosyncConf
import FoundationEssentials

/// All contents of the file that the machines of a cluster have, and what is known about them.
struct KnownContents {
  /// A content with which corosync can start.
  struct Content {
    let file: Configuration

    /// The machines that have it as their file or as the shared file; empty if only a journal does.
    let holders: [String]

    var bytes: [UInt8] { file.document.bytes }
  }

  /// The machines of the cluster.
  private let machines: [SurveyedMachine]

  /// The contents of the machines' files; those that more machines have come first.
  let ofFiles: [Content]

  /// A content of the cluster, by which those of other clusters are recognized.
  private let sample: Configuration?

  init(_ survey: Survey) {
    machines = survey.possibleNodes
    let sample = machines.first { $0.kinship == .own }?.configurations.first
    self.sample = sample
    let files = machines.flatMap { machine in
      [machine.file, machine.sharedFile].compactMap(\.self).map { (machine.label, $0) }
    }
    ofFiles = files.map(\.1).uniqued(on: \.document.bytes)
      .filter { $0.isUsable && sample.map($0.isOfSameCluster) != false }
      .map { file in
        let holders = files.filter { $0.1.document.bytes == file.document.bytes }.map(\.0)
        return Content(file: file, holders: holders)
      }
      .sorted { $0.holders.count > $1.holders.count }
  }

  /// The contents that only journals have, the highest `config_version` first.
  var ofJournals: [Content] {
    machines.flatMap(\.journalContents).uniqued()
      .filter { bytes in !ofFiles.contains { $0.bytes.elementsEqual(bytes) } }
      .map(Configuration.init(ofClusterNode:))
      .filter { $0.isUsable && sample.map($0.isOfSameCluster) != false }
      .sorted { $0.version > $1.version }
      .map { Content(file: $0, holders: []) }
  }

  /// Returns the file that a machine's corosync runs; nil if it is lost.
  ///
  /// If every copy was edited, the file is rebuilt from the keys of the daemon.
  func content(runBy machine: SurveyedMachine) -> Configuration? {
    guard let running = machine.running else { return nil }
    let version = machine.state.cluster?.version ?? 0
    let stored = (ofFiles + ofJournals).map(\.file)
    // A broken cluster may have had several files since the one that its corosync has refused.
    if let file = running.file(among: stored, version: version, refused: nil) { return file }
    let members = Set((machine.state.cluster?.members ?? []).map { NodeID(rawValue: $0) })
    return (machine.file ?? ofFiles.first?.file).flatMap { running.rebuiltFile(from: $0) }
      .flatMap { members.isSubset(of: $0.nodeIDs) ? $0 : nil }
  }

  /// True if the target's file was rebuilt from the keys of a daemon that has refused a reload.
  func mayLackKeys(_ target: RepairTarget) -> Bool {
    guard let source = machines.first(where: { $0.label == target.source }),
      source.running?.isDamaged == true
    else { return false }
    let bytes = target.file.document.bytes
    return content(runBy: source)?.document.bytes == bytes
      && !(ofFiles + ofJournals).contains { $0.bytes == bytes }
  }

  // MARK: History

  private var changes: [RepairFacts.Change] { machines.flatMap(\.facts.changes) }

  /// True if a corosync runs the content, or a journal says that the cluster has run it.
  func hasRun(_ file: Configuration) -> Bool {
    isVerified(file) || machines.contains { $0.runs(file) }
  }

  private func isVerified(_ file: Configuration) -> Bool {
    changes.contains { $0.result == .verified && $0.new.elementsEqual(file.document.bytes) }
  }

  func wasRolledBack(_ file: Configuration) -> Bool {
    !isVerified(file)
      && changes.contains { $0.result == .rolledBack && $0.new.elementsEqual(file.document.bytes) }
  }

  /// True if the content was written on a machine whose corosync runs on with an earlier one.
  func wasNeverLoaded(_ content: Content) -> Bool {
    !hasRun(content.file)
      && machines.contains { machine in
        content.holders.contains(machine.label) && machine.runsOwnCluster
          && machine.state.cluster?.version ?? 0 <= content.file.version
      }
  }

  /// True if the cluster was changed to `lower` in one partition, and to `higher` in another one.
  func haveDiverged(_ lower: Content, _ higher: Content) -> Bool {
    let journals = machines.filter { higher.holders.contains($0.label) }
    guard isVerified(lower.file),
      !journals.contains(where: { $0.journalContents.contains(Data(lower.bytes)) })
    else { return false }
    return journals.flatMap(\.facts.changes).contains { change in
      change.result == .verified
        && Configuration(ofClusterNode: change.old).version < lower.file.version
    }
  }

  // MARK: Addresses

  /// Returns the highest number of machines that have their address on one link of a file.
  func machinesConnected(by file: Configuration) -> Int {
    let links = machines.map { $0.links(in: file) }
    return file.links.map { link in links.count { $0.contains(link) } }.max() ?? 0
  }
}

extension SurveyedMachine {
  /// True if its corosync runs a file, with its `config_version`.
  func runs(_ file: Configuration) -> Bool {
    runsOwnCluster && state.cluster?.version ?? 0 == file.version && running?.match(file) == .exact
  }
}
