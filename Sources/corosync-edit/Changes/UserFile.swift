import CorosyncConf
import CorosyncSafeEdit

/// The new content of a change, as a file that the user has written.
struct UserFile {
  /// The name by which findings refer to the file.
  let name: String
  let bytes: [UInt8]

  /// Returns the lines of objections; one to a key of this file has the key's place and line.
  ///
  /// `formerSecrets` are those of the file that is replaced.
  func lines(of objections: [Objection], hiding formerSecrets: Secrets) -> [String] {
    let file = Configuration(Document(bytes))
    let text = FindingText(path: name, document: file.document)
      .withExcerpts(hiding: file.secrets, and: formerSecrets)
    var located: [String] = []
    var others: [Objection] = []
    // The ids of the objections to each line so far; several nodes can object to one mistake.
    var ids: [Range<Int>: Set<String>] = [:]
    for objection in objections {
      let path = objection.key.flatMap { try? ConfigurationPath(parsing: $0) }
      guard let line = path.flatMap(file.index.pair) else {
        others.append(objection)
        continue
      }
      if ids[line.value, default: []].insert(objection.id).inserted {
        located += objection.lines(at: line.value, in: text)
      } else {
        located.append("\(text.place(line.value)): note: \(objection)")
      }
    }
    return located + others.lines
  }
}
