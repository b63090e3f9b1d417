import CorosyncConf

/// An edit that is computed later, from the content that the file has at the time of the change.
struct LazyEditOperation: EditOperation {
  /// Tells edits apart in the subject of a job, which can't compare their closures.
  let description: String
  private let edits: @Sendable (DocumentIndex) throws(EditError) -> [SourceEdit]

  init(
    _ description: String,
    _ edits: @escaping @Sendable (DocumentIndex) throws(EditError) -> [SourceEdit]
  ) {
    self.description = description
    self.edits = edits
  }

  func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] { try edits(index) }
}
