import CorosyncConf

/// A problem that one node of a change has reported.
struct ReportedProblem {
  let node: NodeID
  let label: String
  let problem: LoadProblem
}

/// Turns the reports of all nodes into one line for each cause.
///
/// Otherwise one unplugged node of eight would take 14 lines, and none would say that it is one node.
struct ProblemSummary {
  /// The nodes that take part in the change.
  let nodes: [NodeID]

  /// The content whose nodes and links the problems name.
  let configuration: Configuration
  let linkNames: LinkNames

  /// One fault of the network, on one link or on several with the same addresses.
  private struct Fault {
    /// The pairs of nodes that the fault hits.
    let affected: FaultyPairs
    let reports: [ReportedProblem]
    let kind: LoadProblem.PathFault
    var links: [LinkNumber]
  }

  /// Returns the lines about faults of the network, and then those about all other problems.
  func lines(for reports: [ReportedProblem]) -> [String] {
    let withoutNetworkPath = reports.filter { $0.problem.path == nil }
    return faults(in: reports).map(line) + otherLines(for: withoutNetworkPath)
  }

  /// Returns those lines whose message was in earlier reports, whichever nodes have sent it.
  func lines(for reports: [ReportedProblem], repeating earlier: [ReportedProblem]) -> [String] {
    let known = Set(earlier.map(\.problem.message))
    return otherLines(
      for: reports.filter { $0.problem.path == nil && known.contains($0.problem.message) })
  }

  /// Returns one line for each message, which names all nodes that have reported it.
  private func otherLines(for reports: [ReportedProblem]) -> [String] {
    reports.uniqued(on: \.problem.message).map { first in
      let others = reports.filter { $0.problem == first.problem && $0.node != first.node }
      let names = others.map { escaped($0.label) }.uniqued()
      if names.isEmpty { return line(for: first) }
      return "\(line(for: first)) (also on \(list(names)))"
    }
  }

  private func line(for report: ReportedProblem) -> String {
    Objection(node: report.label, message: report.problem.message).description
  }

  /// All pairs of two different nodes of the change.
  private var allPairs: Set<FaultyPairs.Pair> {
    var pairs: Set<FaultyPairs.Pair> = []
    for node in nodes {
      for peer in nodes where peer != node { pairs.insert([node.rawValue, peer.rawValue]) }
    }
    return pairs
  }

  /// Groups the reports about paths by the fault of the network that explains them.
  private func faults(in reports: [ReportedProblem]) -> [Fault] {
    let known = allPairs
    var faults: [Fault] = []
    for kind in reports.compactMap(\.problem.path?.fault).uniqued() {
      let ofKind = reports.filter { $0.problem.path?.fault == kind }
      let faulty = Set(ofKind.map(\.pair))
      for group in FaultyPairs.explaining(faulty, among: known.union(faulty)) {
        let fault = Fault(
          affected: group, reports: ofKind.filter { group.pairs.contains($0.pair) }, kind: kind,
          links: [kind.link].compactMap(\.self))
        if let index = faults.firstIndex(where: { isSameNetwork($0, fault) }) {
          faults[index].links += fault.links
        } else {
          faults.append(fault)
        }
      }
    }
    return faults
  }

  /// True if two links with the same addresses are down between the same nodes.
  private func isSameNetwork(_ first: Fault, _ second: Fault) -> Bool {
    guard case .linkDown = first.kind, case .linkDown = second.kind else { return false }
    guard first.affected.pairs == second.affected.pairs else { return false }
    guard let one = first.kind.link, let other = second.kind.link else { return false }
    return configuration.addresses(on: one) == configuration.addresses(on: other)
  }

  private func line(for fault: Fault) -> String {
    let place = fault.affected.place(in: configuration)
    let (name, isPlural) = linkNames.name(of: fault.links)
    let subject = "\(name) \(isPlural ? "are" : "is")"
    let paths = fault.reports.compactMap(\.problem.path)
    // If one node is at fault, the report of a path to it names that node's address.
    let pathToFaultyNode = paths.first { $0.peer == fault.affected.commonNode?.rawValue }
    let explanation = (pathToFaultyNode ?? paths.first)?.explanation ?? ""
    switch fault.kind {
    case .linkDown: return "\(subject) down \(place)\(explanation)"
    case .poorLink: return "\(subject) unreliable \(place)\(explanation)"
    case .memberLost:
      let peers = Set(paths.map { NodeID(rawValue: $0.peer) })
      // One node is lost if all reports name it, or if it is a part of every affected pair.
      let lost = peers.count == 1 ? peers.first : fault.affected.commonNode
      guard let lost else {
        return "the cluster has split: the connection was lost \(place)"
      }
      // This message names no version, so any number will do.
      return Verification.Failure.memberLost(lost).message(in: configuration, version: 0)
    }
  }
}

extension ReportedProblem {
  /// The reporting node and the peer at the other end of the faulty path.
  fileprivate var pair: FaultyPairs.Pair {
    Set([node.rawValue, problem.path?.peer].compactMap(\.self))
  }
}
