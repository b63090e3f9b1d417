/// An edit that is computed later, from the content that the file has at the time of the change.
package struct LazyEditOperation: EditOperation {
  private let edits: @Sendable (DocumentIndex) throws(EditError) -> [SourceEdit]

  package init(
    _ edits: @escaping @Sendable (DocumentIndex) throws(EditError) -> [SourceEdit]
  ) {
    self.edits = edits
  }

  package func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] { try edits(index) }
}

extension LazyEditOperation {
  /// Removes a key or a section, if the file has it.
  package static func removeIfPresent(_ path: ConfigurationPath) -> LazyEditOperation {
    LazyEditOperation { index throws(EditError) in
      index.has(path) ? try UnsetKey(path).edits(in: index) : []
    }
  }
}

extension DocumentIndex {
  /// Returns true if the file has a key or a section with this path.
  package func has(_ path: ConfigurationPath) -> Bool {
    !pairs(path).isEmpty || !sections(path).isEmpty
  }
}
