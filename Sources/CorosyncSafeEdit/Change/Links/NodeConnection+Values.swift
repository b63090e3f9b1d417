import CorosyncConf
import CorosyncStore
import FoundationEssentials

extension [NodeConnection] {
  /// Gives each node its own task at the same time, and decodes the JSON of the answers.
  ///
  /// `waiting` is the time for which the task itself may wait.
  func values<Value: Decodable>(
    _: Value.Type, waiting: Duration = .zero, of task: (NodeID) -> NodeTask
  ) throws(SafeEditError) -> [NodeID: Value] {
    try values(waiting: waiting, of: task) { answer in
      guard case .output(let json) = answer else { return nil }
      return try? JSONReader.decode(Value.self, from: json)
    }
  }

  /// Gives each node its own task at the same time; throws if `read` finds no value in an answer.
  func values<Value>(
    waiting: Duration = .zero, of task: (NodeID) -> NodeTask, read: (NodeAnswer) -> Value?
  ) throws(SafeEditError) -> [NodeID: Value] {
    for connection in self { connection.ask(task(connection.node)) }
    var values: [NodeID: Value] = [:]
    for connection in self {
      let answer = connection.answer(within: ChangeOfAllNodes.stepLimit + waiting)
      guard let value = read(answer) else {
        throw .nodeRefused(connection.label, reason: answer.refusal ?? NodeAnswer.makesNoSense)
      }
      values[connection.node] = value
    }
    return values
  }
}
