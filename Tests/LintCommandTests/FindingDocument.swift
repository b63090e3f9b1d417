/// One element of the output of `lint --format json`.
struct FindingDocument: Decodable, Equatable {
  struct Note: Decodable, Equatable {
    let file: String
    let line: Int
    let column: Int
    let endLine: Int
    let endColumn: Int
    let message: String
  }

  struct Fix: Decodable, Equatable {
    struct Edit: Decodable, Equatable {
      let line: Int
      let column: Int
      let endLine: Int
      let endColumn: Int
      let text: String
    }

    let title: String
    let safe: Bool
    let edits: [Edit]
  }

  let file: String
  let line: Int
  let column: Int
  let endLine: Int
  let endColumn: Int
  let severity: String
  let rule: String
  let message: String
  let notes: [Note]
  let fixes: [Fix]
  let daemon: String?
}
