import CorosyncConf

/// A node whose machine was found.
struct RenumberedNode {
  let id: NodeID
  let machine: SurveyedMachine

  /// The file with which its corosync starts.
  let file: Configuration

  var label: String { machine.label }
}
