extension LazyEditOperation {
  /// Returns the removals of nodes, given by name or nodeid, which are to be applied in order.
  ///
  /// Only the last removal may enable `two_node`. With `ifNeeded`, missing nodes are skipped.
  package static func removeNodes(_ names: [String], ifNeeded: Bool) -> [LazyEditOperation] {
    names.enumerated().map { position, name in
      LazyEditOperation { index throws(EditError) in
        let file = Configuration(index.document)
        if ifNeeded, file.lacksNode(name) { return [] }
        let isLast = names[(position + 1)...].allSatisfy { later in
          ifNeeded && (later == name || file.lacksNode(later))
        }
        return try RemoveNode(file.nodeID(of: name), settingTwoNode: isLast).edits(in: index)
      }
    }
  }
}
