import CorosyncConf

extension Diagnosis {
  /// Returns the reasons why the cluster is not whole, unless some findings already give one.
  ///
  /// The checks look for causes. If they find none, the user still has to learn what is wrong.
  func shortfalls(besides findings: [Finding]) -> [Finding] {
    if isWhole || findings.contains(where: \.explainsShortfall) { return [] }
    guard let file = plan.target?.file else {
      let message = "no configuration was found that the cluster can run"
      return [Finding(node: nil, cause: Cause(kind: .fileMissing, message: message))]
    }
    // The file of a removed node is not that of the cluster, so nobody falls short of it.
    let nodes = file.nodes.filter { node in
      survey[node.label].flatMap(survey.removal(concerning:)) == nil
    }
    let ofNodes = nodes.compactMap { node in
      shortfall(of: node, in: file).map { Finding(node: node.label, cause: $0) }
    }
    guard plan.hasWork else { return ofNodes }
    let steps = plan.entries.map { "\(escaped($0.node)): \($0.steps.joined(separator: ", "))" }
    let message = (["the repair has steps left"] + steps).joined(separator: "; ")
    return ofNodes + [Finding(node: nil, cause: .repairable(.repairPending, message))]
  }

  private func shortfall(of node: Node, in file: Configuration) -> Cause? {
    let advice = Referral.cause.text
    guard let machine = survey[node.label] else {
      return Cause(kind: .notAsked, message: "it could not be checked", advice: advice)
    }
    guard machine.isQuorate else {
      return Cause(kind: .notQuorate, message: "it is not a quorate member", advice: advice)
    }
    let absent = file.nodes(in: file.nodeIDs.subtracting(machine.memberIDs))
    if !absent.isEmpty {
      let names = list(absent.map { escaped($0.label) })
      return Cause(kind: .membersDiffer, message: "its membership lacks \(names)", advice: advice)
    }
    let unlisted = machine.memberIDs.subtracting(file.nodeIDs).sorted().map { "nodeid \($0)" }
    if unlisted.isEmpty { return nil }
    return Cause(
      kind: .membersDiffer, message: "its membership has \(list(unlisted)), which the file lacks",
      advice: "add that machine to the nodelist again, or finish its removal")
  }
}

extension DoctorReport.Finding {
  /// True if the problem is a reason why the cluster is not whole, or is not known to be.
  fileprivate var explainsShortfall: Bool {
    guard !cause.isNote else { return false }
    return isFatal || cause.isRepairable || cause.has(.explainsShortfall)
  }
}
