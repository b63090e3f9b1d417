import TestSupport
import Testing

/// A page in Markdown, with the rules of GitHub.
struct Page: CustomStringConvertible {
  /// The pages for users: the README, all in Documentation, and those that GitHub links to by
  /// itself.
  static let all: [Page] = {
    let pages = ["Documentation", "Documentation/reference"].flatMap { folder in
      let names = (try? CommandFile.names(in: Repository.path(folder))) ?? []
      return names.filter { $0.hasSuffix(".md") }.sorted().map { "\(folder)/\($0)" }
    }
    return (["README.md", "CONTRIBUTING.md", "SECURITY.md"] + pages).compactMap { try? Page($0) }
  }()

  /// The path in the repository.
  let file: String
  let lines: [Substring]

  /// The fenced blocks, in their order.
  let blocks: [Block]

  /// The lines outside of fenced blocks.
  let prose: [Substring]

  /// A fenced block.
  struct Block {
    /// The word after the fence, such as `sh`.
    let kind: String

    /// The indices of the lines between the fences.
    let range: Range<Int>
    let lines: [Substring]
  }

  init(_ file: String) throws {
    self.file = file
    lines = try Repository.lines(file)
    var blocks: [Block] = []
    var prose: [Substring] = []
    var open: (kind: String, start: Int)?
    for (index, line) in lines.enumerated() {
      if let block = open {
        guard line == "```" else { continue }
        let range = block.start..<index
        blocks.append(Block(kind: block.kind, range: range, lines: Array(lines[range])))
        open = nil
      } else if line.hasPrefix("```") {
        open = (String(line.dropFirst(3)), index + 1)
      } else {
        prose.append(line)
      }
    }
    (self.blocks, self.prose) = (blocks, prose)
  }

  var description: String { file }

  /// The folder from which the page's links start, with a final slash; empty at the top.
  var folder: String { file.split(separator: "/").dropLast().map { "\($0)/" }.joined() }

  /// The fenced blocks of a kind.
  func blocks(_ kind: String) -> [Block] { blocks.filter { $0.kind == kind } }

  /// The targets of all links and pictures.
  var links: [String] {
    prose.flatMap { line in line.matches(of: /\]\(([^)]+)\)/).map { String($0.1) } }
  }

  /// The names after `#` with which a link can lead to a part of this page.
  var anchors: Set<String> {
    var anchors: Set<String> = []
    for line in prose where line.hasPrefix("#") {
      let text = line.drop { $0 == "#" }.dropFirst().lowercased()
      let name = String(
        text.compactMap { character -> Character? in
          if character == " " { return "-" }
          return character.isLetter || character.isNumber || "-_".contains(character)
            ? character : nil
        })
      let copies = (1...).lazy.map { "\(name)-\($0)" }
      anchors.insert(anchors.contains(name) ? copies.first { !anchors.contains($0) } ?? name : name)
    }
    return anchors
  }
}

/// A page of the manual in Documentation/man, as mdoc(7) source.
struct ManPage: CustomStringConvertible {
  /// All pages by their names.
  static let all: [ManPage] = {
    let names = (try? CommandFile.names(in: Repository.path("Documentation/man"))) ?? []
    return names.filter { $0.hasSuffix(".8") }.sorted().compactMap { try? ManPage($0) }
  }()

  /// The file's name, such as `corosync-edit-link.8`.
  let file: String
  private let lines: [Substring]

  init(_ file: String) throws {
    self.file = file
    lines = try Repository.lines("Documentation/man/\(file)")
  }

  var description: String { file }

  /// The lines of a section, its subsections included.
  func section(_ name: String) -> ArraySlice<Substring> {
    guard let start = lines.firstIndex(of: ".Sh \(name)") else { return [] }
    let rest = lines[(start + 1)...]
    return rest.prefix { !$0.hasPrefix(".Sh ") }
  }

  /// The commands that the section COMMANDS explains, each once.
  var commands: Set<String> {
    let items = section("COMMANDS").prefix { !$0.hasPrefix(".Ss ") }.filter {
      $0.hasPrefix(".It Cm ")
    }
    return Set(items.compactMap { $0.split(separator: " ").dropFirst(2).first.map(String.init) })
  }

  /// Fails unless a section has this text; with COROSYNC_EDIT_REWRITE=1 it also writes the text.
  func expect(section name: String, toBe content: String) throws {
    let path = "Documentation/man/\(file)"
    var text = try Repository.text(path)
    let start = try #require(text.firstRange(of: "\n.Sh \(name)\n")).upperBound
    let end = try #require(text[start...].firstRange(of: ".Sh ")).lowerBound
    text.replaceSubrange(start..<end, with: content)
    try GoldenFile(path: Repository.path(path), variable: "COROSYNC_EDIT_REWRITE").expect(text)
  }

  /// The command lines of the examples.
  var commandLines: [String] {
    section("EXAMPLES").split { $0.hasPrefix(".Bd ") }.dropFirst()
      .flatMap { $0.prefix { $0 != ".Ed" } }.map(String.init)
  }
}
