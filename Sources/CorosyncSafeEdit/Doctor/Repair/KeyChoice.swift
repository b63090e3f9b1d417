import CorosyncConf

/// A key file that all nodes could get.
///
/// corosync does not reveal its key, so the choice rests on the key files and the journals.
struct KeyChoice {
  let checksum: String

  /// A machine that has the key file.
  let holder: String

  /// True if the working partition is known to use this key.
  let isInUse: Bool

  /// The machines that have the key file.
  private let holders: [SurveyedMachine]

  /// The `config_version` of the last change that was verified with this key; nil if none is known.
  private let verifiedVersion: UInt64?

  func isHeld(by label: String?) -> Bool { holders.contains { $0.label == label } }

  /// Returns the keys with the best evidence, sorted by checksum; of several, the user has to choose.
  ///
  /// The result is empty if the file needs no key file, or if no machine of the cluster has one.
  static func candidates(for target: RepairTarget, in survey: Survey) -> [KeyChoice] {
    let all = all(for: target, in: survey)
    if all.count < 2 { return all }
    // Whoever prefers the nodes outside of the quorate partition means their key, too.
    if target.isChosenByUser, target.working != nil, !target.isRunning,
      let chosen = all.first(where: { $0.isHeld(by: target.source) })
    {
      return [chosen]
    }
    if let used = all.first(where: \.isInUse) { return [used] }

    var best = all
    best.keepHighest { $0.holders.count(where: target.hasMember) }
    best.keepHighest { $0.peersUsingIt(with: target.file, in: survey) }
    // The key of the cluster's last change is certainly not one that was retired before it.
    if let last = survey.lastVerifiedVersion,
      let verified = all.first(where: { $0.verifiedVersion == last })
    {
      let isBest = best.contains { $0.checksum == verified.checksum }
      return isBest ? [verified] : (best + [verified]).sorted { $0.checksum < $1.checksum }
    }
    best.keepHighest(\.holders.count)
    return best
  }

  private static func all(for target: RepairTarget, in survey: Survey) -> [KeyChoice] {
    let file = target.file
    let holders = survey.possibleNodes.filter { $0.key(for: file) != nil }
    var sources = holders.filter { $0.kinship == .own }
    // A node that has lost its file counts only if it could also be given the key.
    if sources.isEmpty { sources = holders.filter { $0.hasNameAndAddress(in: file) } }
    // A machine that was removed may have missed a renewal.
    sources.prefer { $0.node(in: file) != nil }
    // Of several copies, the one on a machine that may be a clone is read last.
    sources.sort { $0.claim(in: [file]) > $1.claim(in: [file]) }
    let inUse = target.working?.keyInUse(for: file)
    let keys = sources.compactMap { source -> KeyChoice? in
      guard let checksum = source.key(for: file)?.checksum else { return nil }
      let alike = holders.filter { $0.key(for: file)?.checksum == checksum }
      return KeyChoice(
        checksum: checksum, holder: source.label, isInUse: checksum == inUse, holders: alike,
        verifiedVersion: alike.compactMap { $0.key(for: file)?.verifiedVersion }.max())
    }
    return keys.uniqued(on: \.checksum).sorted { $0.checksum < $1.checksum }
  }

  /// Returns the highest number of other daemons to which one is known to talk with this key.
  private func peersUsingIt(with file: Configuration, in survey: Survey) -> Int {
    holders.filter(\.runsOwnCluster).map(survey.partition(of:))
      .filter { $0.keyInUse(for: file) == checksum }
      .map { $0.ids.count - 1 }.max() ?? 0
  }
}

extension [KeyChoice] {
  fileprivate mutating func keepHighest(_ score: (KeyChoice) -> Int) {
    let highest = map(score).max()
    removeAll { score($0) != highest }
  }
}
