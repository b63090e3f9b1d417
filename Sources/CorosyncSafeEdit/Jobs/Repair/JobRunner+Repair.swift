extension JobRunner {
  /// Repairs the cluster of this machine, as `corosync-edit doctor --fix` does.
  ///
  /// The repair gives all nodes that ssh reaches the cluster's file and key, and starts or restarts
  /// corosync where that is needed. It works on any node, even if corosync does not run there. It
  /// keeps a copy of everything that it replaces, and never lowers the expected votes.
  ///
  /// - Parameter node: The name, nodeid or address of the node whose file or key wins. It is needed
  ///   only if the result is ``RepairOutcome/Result/needsChoice``, or if this machine knows no other node.
  /// - Returns: The result, with the faults that remain.
  /// - Throws: ``SafeEditError`` if the repair is refused, and nothing was changed.
  public func repair(from node: String? = nil) throws(SafeEditError) -> RepairOutcome {
    let repair = try prepareRepair(from: node)
    if repair.plan.hasWork { try requireConfirmation(of: ChangePreview(repair.shown)) }
    return try repair.run()
  }

  /// Surveys the cluster and plans its repair, without changing anything.
  package func prepareRepair(from node: String?) throws(SafeEditError) -> PreparedRepair {
    let repair = try PreparedRepair.prepare(self, from: node)
    if node == nil, let objection = repair.objectionToUndoingEdit { throw .objected([objection]) }
    return repair
  }
}
