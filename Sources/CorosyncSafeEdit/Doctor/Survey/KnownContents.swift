import CorosyncConf
import FoundationEssentials

/// All contents of the file that the machines of a cluster have, and what is known about them.
struct KnownContents {
  /// A content with which corosync can start.
  struct Content {
    let file: Configuration

    /// The machines that have it as their file or as the shared file; empty if only a journal does.
    var holders: [String]

    var bytes: [UInt8] { file.document.bytes }

    /// The order of equivalent contents, which does not depend on the order of the machines: first
    /// the more common one, then the one with more comments.
    func precedes(_ other: Content) -> Bool {
      if holders.count != other.holders.count { return holders.count > other.holders.count }
      if bytes.count != other.bytes.count { return bytes.count > other.bytes.count }
      return bytes.lexicographicallyPrecedes(other.bytes)
    }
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
    let release = machines.compactMap(\.state.installedRelease).max()
    var copies: [(holder: String, file: Configuration)] = []
    for machine in machines {
      if let file = machine.file { copies.append((machine.label, file)) }
      if let file = machine.sharedFile { copies.append((machine.label, file)) }
    }
    var contents: [Content] = []
    for bytes in copies.map(\.file.document.bytes).uniqued() {
      let alike = copies.filter { $0.file.document.bytes == bytes }
      // A content counts if the build of any holder starts with it.
      let readings = alike.map(\.file).uniqued(on: \.document.release)
      guard let file = readings.first(where: { $0.isUsable(with: release) }),
        file.mayBeOfCluster(of: sample)
      else { continue }
      contents.append(Content(file: file, holders: alike.map(\.holder)))
    }
    ofFiles = contents.sorted { $0.precedes($1) }
  }

  /// The contents that only journals have, the highest `config_version` first.
  var ofJournals: [Content] {
    // The contents are parsed as the corosync of the first machine would parse them.
    guard let reader = machines.first?.state else { return [] }
    var contents: [Content] = []
    for bytes in machines.flatMap(\.journalContents).uniqued() {
      let isOnDisk = ofFiles.contains { $0.bytes.elementsEqual(bytes) }
      if isOnDisk { continue }
      let file = reader.configuration(of: bytes)
      guard file.isUsable, file.mayBeOfCluster(of: sample) else { continue }
      contents.append(Content(file: file, holders: []))
    }
    return contents.sorted { first, second in
      if first.file.version == second.file.version { return first.precedes(second) }
      return first.file.version > second.file.version
    }
  }

  /// Finds out what the daemons of the cluster run.
  func running() -> RunningContents {
    RunningContents(
      of: machines.compactMap(\.daemon), onDisk: ofFiles.map(\.file),
      stored: { ofJournals.map(\.file) + backups }, isVerified: isVerified)
  }

  private var backups: [Configuration] {
    let files = machines.flatMap { machine in
      (machine.facts.backups ?? []).map(machine.state.configuration(of:))
    }
    let contents = files.filter(\.isUsable).map { Content(file: $0, holders: []) }
    return contents.sorted { $0.precedes($1) }.map(\.file)
  }

  // MARK: History

  private var changes: [RepairFacts.Change] { machines.flatMap(\.facts.changes) }

  /// True if a corosync runs the content, or a journal says that the cluster has run it.
  func hasRun(_ file: Configuration) -> Bool {
    isVerified(file) || machines.contains { $0.runs(file) }
  }

  /// True if a journal says that all members have run the content.
  func isVerified(_ file: Configuration) -> Bool {
    changes.contains { $0.result == .verified && $0.new.elementsEqual(file.document.bytes) }
  }

  /// True if the user has confirmed one file without the nodes that have rolled it back to the other.
  func isConfirmed(_ file: Configuration, over rollback: Configuration) -> Bool {
    changes.contains { change in
      change.overruledVersion == rollback.version && change.new.elementsEqual(file.document.bytes)
    }
  }

  func wasRolledBack(_ file: Configuration) -> Bool {
    !isVerified(file)
      && changes.contains { $0.result == .rolledBack && $0.new.elementsEqual(file.document.bytes) }
  }

  /// True if the content is an edit that no daemon has loaded.
  ///
  /// That shows on a machine that has the content, but whose corosync runs a file that is not
  /// newer.
  func wasNeverLoaded(_ content: Content) -> Bool {
    if hasRun(content.file) { return false }
    return machines.contains { machine in
      machine.runsOwnCluster && machine.runningVersion <= content.file.version
        && hadBeforeRepair(content, on: machine)
    }
  }

  /// True if a machine has a content, apart from what the last repair has written there.
  ///
  /// Otherwise a repair that can't reach its goal would make the next one choose another file.
  private func hadBeforeRepair(_ content: Content, on machine: SurveyedMachine) -> Bool {
    if let last = machine.facts.changes.first, last.isRepair {
      if last.old.elementsEqual(content.bytes) { return true }
      if last.new.elementsEqual(content.bytes) { return false }
    }
    return content.holders.contains(machine.label)
  }

  /// True if the cluster was changed to `lower` in one partition, and to `higher` in another one.
  func haveDiverged(_ lower: Content, _ higher: Content) -> Bool {
    guard isVerified(lower.file) else { return false }
    let holders = machines.filter { higher.holders.contains($0.label) }
    let haveSeenLower = holders.contains { $0.journalContents.contains(Data(lower.bytes)) }
    if haveSeenLower { return false }
    // The holders of `higher` have bypassed `lower` if they have verified a change of an older
    // file.
    return holders.flatMap(\.facts.changes).contains { change in
      change.result == .verified
        && Configuration(ofClusterNode: change.old).version < lower.file.version
    }
  }

  // MARK: Addresses

  /// Returns the highest number of machines that have their address on one link of a file.
  func machinesConnected(by file: Configuration) -> Int {
    let linksByMachine = machines.map { $0.links(in: file) }
    let machinesPerLink = file.links.map { link in linksByMachine.count { $0.contains(link) } }
    return machinesPerLink.max() ?? 0
  }
}

extension Configuration {
  /// True if this file is of the same cluster as a sample, or if there is no sample.
  fileprivate func mayBeOfCluster(of sample: Configuration?) -> Bool {
    guard let sample else { return true }
    return isOfSameCluster(as: sample)
  }

  /// True if the installed corosync starts with the file; it may ignore keys that a later one refuses.
  fileprivate func isUsable(with release: Release?) -> Bool {
    if isUsable { return true }
    guard let release else { return false }
    return Configuration(Document(ofClusterNode: document.bytes, release: release)).isUsable
  }
}
