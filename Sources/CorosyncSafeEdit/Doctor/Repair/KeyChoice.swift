import CorosyncConf

/// The key file that all nodes should have.
///
/// corosync does not reveal its key, so the choice rests on the key files of the machines.
struct KeyChoice {
  let checksum: String

  /// A machine that has the key file.
  let holder: String

  /// True if the working partition is known to use this key; otherwise a reload makes it do so.
  let isInUse: Bool

  /// Returns nil if the file needs no key file, or if no machine of the cluster has one.
  init?(for target: RepairTarget, in survey: Survey) {
    let file = target.file
    let nodes = survey.possibleNodes
    var holders = nodes.filter { $0.kinship == .own && $0.key(for: file) != nil }
    if holders.isEmpty {
      // A node that has lost its file counts only if it could also be given the key.
      holders = nodes.filter { $0.key(for: file) != nil && $0.hasNameAndAddress(in: file) }
    }
    func isProven(_ machine: SurveyedMachine) -> Bool {
      target.hasMember(machine) && machine.key(for: file)?.isInUse == true
    }
    // The key that disturbs the fewest nodes wins, and those that run count most.
    func weight(_ machine: SurveyedMachine) -> [Int] {
      let alike = nodes.filter { $0.key(for: file)?.checksum == machine.key(for: file)?.checksum }
      let peers = alike.filter { $0.key(for: file)?.isInUse == true && $0.runsOwnCluster }
        .map { ($0.state.cluster?.members.count ?? 1) - 1 }
      return [
        isProven(machine) ? 1 : 0, alike.count(where: target.hasMember), peers.max() ?? 0,
        alike.count, machine.label == target.source ? 1 : 0,
      ]
    }
    guard let best = holders.max(by: { weight($0).lexicographicallyPrecedes(weight($1)) }),
      let key = best.key(for: file)
    else { return nil }
    checksum = key.checksum
    holder = best.label
    isInUse = isProven(best)
  }
}
