#if Runtime
/// A closed process group (CPG) of corosync, of which only the membership is used.
///
/// A group needs no quorum, and can be read without joining it. A process leaves it when it exits,
/// or when this object is released; a stopped process stays in it. The object has its own connection
/// and thread, because every call blocks while corosync synchronizes. Source: cpg_overview(3).
final class ProcessGroup: ProcessGroupClient {
  private let name: String
  private let thread = DaemonCallDispatcher()

  /// Creates an object without a connection; only the first 128 bytes of the name count.
  init(named name: String) { self.name = name }

  /// Joins the group, unless this object has joined it since corosync was started.
  ///
  /// The process is in the group only once totem has delivered the request to the members.
  func join(within limit: Duration) throws(RuntimeError) {
    try withHandle(within: limit) { (handle, policy) throws(RuntimeError) in
      try handle.join(policy)
    }
  }

  /// Leaves the group, if this object has joined it.
  func leave(within limit: Duration) throws(RuntimeError) {
    try thread.perform(within: limit, isQuiet: true) { session, _ in session.leaveGroup() }
  }

  /// Returns the ids of the members on which a process is in the group.
  func nodes(within limit: Duration) throws(RuntimeError) -> Set<UInt32> {
    try withHandle(within: limit) { (handle, policy) throws(RuntimeError) in
      try handle.nodes(policy)
    }
  }

  private func withHandle<Value: Sendable>(
    within limit: Duration,
    _ body:
      @escaping @Sendable (inout ProcessGroupHandle, DaemonCallPolicy) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    try thread.perform(within: limit, isQuiet: true) {
      [name] (session, policy) throws(RuntimeError) in
      try session.withGroup(named: name, policy) { (handle) throws(RuntimeError) in
        try body(&handle, policy)
      }
    }
  }
}
#endif
