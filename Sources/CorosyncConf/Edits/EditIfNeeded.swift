/// An addition or removal that is refused if the file has its result already.
package protocol NonRepeatableOperation: EditOperation {
  /// Returns true if the file has the result of this change.
  ///
  /// A link or node with other addresses or settings is not that result.
  func isMade(in index: DocumentIndex) -> Bool
}

extension NonRepeatableOperation {
  /// Returns this change; with `ifNeeded`, one that succeeds if the file has its result already.
  package func repeatable(if ifNeeded: Bool) -> any EditOperation {
    ifNeeded ? EditIfNeeded(self) : self
  }
}

/// Makes an addition or removal, unless the file has its result already.
package struct EditIfNeeded: EditOperation {
  private let operation: any NonRepeatableOperation

  package init(_ operation: any NonRepeatableOperation) { self.operation = operation }

  package func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    // Nothing can be said about the nodes and links of a file that corosync can't read.
    try index.document.requireWellFormed()
    return operation.isMade(in: index) ? [] : try operation.edits(in: index)
  }
}

extension AddLink: NonRepeatableOperation {
  package func isMade(in index: DocumentIndex) -> Bool {
    let nodes = index.configuration.nodes
    let hasAddresses = nodes.allSatisfy { node in
      node.id.map { node.has(addresses[$0.value], on: link) } ?? false
    }
    return hasAddresses && nodes.count == addresses.count
      && (try? SetLink(link, settings: settings).edits(in: index))?.isEmpty == true
  }
}

extension RemoveLink: NonRepeatableOperation {
  package func isMade(in index: DocumentIndex) -> Bool {
    let configuration = index.configuration
    return !configuration.links.contains(link) && configuration.interfaces[link] == nil
  }
}

extension AddNode: NonRepeatableOperation {
  package func isMade(in index: DocumentIndex) -> Bool {
    index.configuration.nodes.contains { node in
      guard node.name?.value == name else { return false }
      if let id, node.id?.value != id { return false }
      if let votes, node.voteCount != votes { return false }
      return node.addresses.all.count == addresses.count
        && addresses.allSatisfy { node.has($0.value, on: $0.key) }
    }
  }
}

extension RemoveDevice: NonRepeatableOperation {
  package func isMade(in index: DocumentIndex) -> Bool {
    index.sections("quorum.device").isEmpty
      && Projection(index.document).entries(prefix: "quorum.device.").isEmpty
  }
}

extension Configuration {
  /// Returns true if no node has this name or nodeid, so that its removal is not needed.
  package func lacksNode(_ text: String) -> Bool {
    guard document.isWellFormed else { return false }
    return !nodes.contains { $0.name?.value == text || $0.id?.value.description == text }
  }
}

extension Node {
  /// Returns true if the node has this address on a link, in any notation.
  fileprivate func has(_ address: String?, on link: LinkNumber) -> Bool {
    guard let address, let own = addresses[link]?.value else { return false }
    return ComparableAddress(own) == ComparableAddress(address)
  }
}
