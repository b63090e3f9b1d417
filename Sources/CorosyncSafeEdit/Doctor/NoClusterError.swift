/// The error if there is nothing to verify, because no running corosync uses the file.
public struct NoClusterError: Error, CustomStringConvertible {
  /// The reasons why this machine's corosync does not run; nil if it runs, or has another file.
  package let joinCheck: JoinFailureReasons?

  /// The error in one line, with the known reasons.
  public var description: String {
    (["no running corosync uses the file, or it can't be queried"] + (joinCheck?.problems ?? []))
      .joined(separator: "; ")
  }
}
