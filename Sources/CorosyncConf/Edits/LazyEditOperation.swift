/// An edit that is computed later, from the content that the file has at the time of the change.
package struct LazyEditOperation: EditOperation {
  /// Tells edits apart in the subject of a job, which can't compare their closures.
  let description: String
  private let edits: @Sendable (DocumentIndex) throws(EditError) -> [SourceEdit]

  package init(
    _ description: String,
    _ edits: @escaping @Sendable (DocumentIndex) throws(EditError) -> [SourceEdit]
  ) {
    self.description = description
    self.edits = edits
  }

  package func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] { try edits(index) }
}

extension LazyEditOperation {
  /// Removes a key or a section, if the file has it.
  package static func removeIfPresent(_ path: ConfigurationPath) -> LazyEditOperation {
    LazyEditOperation("remove \(path.label)") { index throws(EditError) in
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
