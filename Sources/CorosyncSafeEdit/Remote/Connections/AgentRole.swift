/// The role of the program on another machine.
enum AgentRole: String, Sendable {
  /// It takes part in changes, as the node with the expected id.
  case node = ""
  /// It carries out requests, whatever cluster the machine is in.
  case machine = " --machine"
}
