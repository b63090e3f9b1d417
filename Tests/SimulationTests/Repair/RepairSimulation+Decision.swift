import CorosyncConf
import MemoryFiles

@testable import CorosyncSafeEdit

extension RepairSimulation {
  /// What a dry run has decided, in terms that don't depend on the names or the order of the nodes.
  struct Decision: Equatable {
    let desk: Int

    /// The result, or the ids of the objections.
    private var verdict: Set<String> = []

    /// The lines of the chosen file, without the names of the nodes.
    private var file: [Substring] = []
    private var key: [UInt8]?

    /// The steps of the machines that are touched, by their positions.
    private var steps: [Int: String] = [:]

    init(_ ending: Ending, from desk: Int, in state: World.State) {
      self.desk = desk
      if case .refused(let objections) = ending { verdict = Set(objections.map(\.id)) }
      guard case .outcome(let outcome) = ending, let site = state.site else { return }
      let plan = outcome.plan
      verdict = [outcome.result.rawValue]
      file = String(decoding: plan.target?.file.document.bytes ?? [], as: UTF8.self)
        .split(separator: "\n").filter { !$0.drop(while: \.isWhitespace).hasPrefix("name:") }
        .sorted()
      for node in state.nodes {
        let name = site.nodeName(of: node.number)
        if plan.keyHolder == name { key = node.files.bytes(at: Node.key) }
        steps[node.number] = plan[name].map { steps in
          "file \(steps.replacedFile != nil), key \(steps.replacesKey), "
            + "\(String(describing: steps.daemon)), \(steps.startedServices)"
        }
      }
    }
  }
}
