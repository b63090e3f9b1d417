extension LazyEditOperation {
  /// Returns the removals of nodes, given by name or nodeid, which are to be applied in order.
  ///
  /// Only the last removal may enable `two_node`. With `ifNeeded`, missing nodes are skipped.
  package static func removeNodes(_ names: [String], ifNeeded: Bool) -> [LazyEditOperation] {
    names.enumerated().map { position, name in
      LazyEditOperation { index throws(EditError) in
        let file = index.configuration
        if ifNeeded, file.lacksNode(name) { return [] }
        func willBeSkipped(_ later: String) -> Bool {
          guard ifNeeded else { return false }
          return later == name || file.lacksNode(later)
        }
        let isLast = names[(position + 1)...].allSatisfy(willBeSkipped)
        return try RemoveNode(file.nodeID(of: name), settingTwoNode: isLast).edits(in: index)
      }
    }
  }
}
