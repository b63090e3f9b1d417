/// The work around a change of the file that a command or a job does itself.
///
/// The ``ChangeReview`` leaves it out of the tasks for the operator.
package struct WorkOfCaller: Sendable {
  /// The machine of the node that is added, as a login has shown it.
  package struct Newcomer: Sendable {
    let report: MachineState
    let getsFile: Bool
    let getsKey: Bool

    package init(_ report: MachineState, getsFile: Bool, getsKey: Bool) {
      self.report = report
      self.getsFile = getsFile
      self.getsKey = getsKey
    }
  }

  /// Nil unless the caller has logged in to the machine of the added node.
  package var newcomer: Newcomer?

  /// The names of the nodes whose machines the caller sets up and starts.
  var startedNodes: [String] = []

  /// True if the caller gives those nodes the quorum device.
  var startsDevice = false

  /// True if the caller stops and disables the services of the removed nodes.
  var stopsRemovedNodes = false

  /// The labels of the removed nodes whose files the caller puts aside.
  package var nodesWithoutFiles: Set<String> = []

  /// True if the caller stops corosync-qdevice, and deletes its certificates.
  package var stopsDevice = false

  package init() {}
}
