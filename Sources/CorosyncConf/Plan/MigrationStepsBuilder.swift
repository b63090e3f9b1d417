/// A list of steps, each made from the one before.
struct MigrationStepsBuilder {
  private(set) var steps: [Migration.Step] = []

  /// The document from which the next step is made.
  var document: Document

  init(_ document: Document) { self.document = document }

  mutating func add(_ title: String, _ operations: [any EditOperation]) throws(MigrationError) {
    add(title, leadingTo: try Self.apply(operations, to: document))
  }

  static func apply(
    _ operations: [any EditOperation], to document: Document
  ) throws(MigrationError) -> Document {
    do {
      return try document.applying(operations)
    } catch {
      throw .edit(error)
    }
  }

  /// Gives the last step another content.
  mutating func endWith(_ result: Document) {
    if let last = steps.popLast() { add(last.title, leadingTo: result) }
  }

  mutating func add(_ title: String, leadingTo result: Document) {
    document = result
    steps.append(Migration.Step(title: title, bytes: document.bytes))
  }
}
