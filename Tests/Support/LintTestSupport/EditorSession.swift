import CorosyncConf
import CorosyncReport
import FoundationEssentials
import TestSupport

/// An editor that talks to the language server, both in this process.
struct EditorSession {
  static let uri = "file:///etc/corosync/corosync.conf"

  var server: LanguageServer
  private var questions = 0

  /// Begins a session; `abilities` is a JSON object with the editor's capabilities.
  init(_ abilities: String = "{}", standard: EditorCheckMode = .lint(Linter(LintOptions()))) throws
  {
    server = LanguageServer(layout: { _ in .init() }, standard: { _ in standard })
    _ = try ask(Started.self, "initialize", #"{"capabilities": \#(abilities)}"#)
    tell("initialized", "{}")
  }

  struct Started: Decodable {
    struct Capabilities: Decodable { let positionEncoding: String }

    let capabilities: Capabilities
  }

  // MARK: Messages

  static func message(_ content: String) -> [UInt8] {
    Array("Content-Length: \(content.utf8.count)\r\n\r\n\(content)".utf8)
  }

  /// A text as a JSON string.
  static func json(_ text: String) throws -> String {
    String(decoding: try JSONEncoder().encode(text), as: UTF8.self)
  }

  @discardableResult mutating func tell(_ method: String, _ parameters: String) -> [UInt8] {
    server.receive(
      Self.message(#"{"jsonrpc": "2.0", "method": "\#(method)", "params": \#(parameters)}"#))
  }

  /// Sends a request; throws if the answer is an error or has another type.
  mutating func ask<Value: Decodable>(
    _ type: Value.Type, _ method: String, _ parameters: String
  ) throws -> Value {
    questions += 1
    let question =
      #"{"jsonrpc": "2.0", "id": \#(questions), "method": "\#(method)", "params": \#(parameters)}"#
    let answers = try Self.contents(server.receive(Self.message(question)))
    guard answers.count == 1, let answer = answers.first else {
      throw CommandFailure("\(answers.count) answers to \(method)")
    }
    do {
      let result = try JSONDecoder().decode(Answer<Value>.self, from: Data(answer))
      guard result.id == questions else { throw CommandFailure("an answer to \(result.id)") }
      return result.result
    } catch {
      throw CommandFailure("\(error) in \(String(decoding: answer, as: UTF8.self))")
    }
  }

  private struct Answer<Value: Decodable>: Decodable {
    let id: Int
    let result: Value
  }

  /// The messages in the server's output.
  static func contents(_ bytes: [UInt8]) throws -> [[UInt8]] {
    var rest = bytes[...]
    var messages: [[UInt8]] = []
    while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
      let header = String(decoding: rest[..<end], as: UTF8.self)
      guard header.hasPrefix("Content-Length: "), header.hasSuffix("\r"),
        let length = Int(header.dropFirst(16).dropLast()), rest.count >= end + 3 - rest.startIndex
      else { throw CommandFailure("no header: \(header)") }
      messages.append(Array(rest[(end + 3)...].prefix(length)))
      rest = rest[(end + 3)...].dropFirst(length)
    }
    return messages
  }

  // MARK: Texts

  mutating func open(_ text: String) throws {
    tell(
      "textDocument/didOpen",
      #"{"textDocument": {"uri": "\#(Self.uri)", "languageId": "corosync", "version": 1, "text": "#
        + "\(try Self.json(text))}}")
  }

  /// Changes parts of the text; a range of nil stands for the whole text.
  mutating func change(_ version: Int, _ changes: [(range: Range?, text: String)]) throws {
    let changes = try changes.map { change in
      let range = try change.range.map { "\"range\": \(try $0.json), " } ?? ""
      return "{\(range)\"text\": \(try Self.json(change.text))}"
    }
    tell(
      "textDocument/didChange",
      #"{"textDocument": {"uri": "\#(Self.uri)", "version": \#(version)}, "contentChanges": "#
        + "[\(changes.joined(separator: ", "))]}")
  }

  /// Sends a request about a place in the text.
  mutating func ask<Value: Decodable>(
    _ type: Value.Type, _ method: String, line: Int, _ character: Int
  ) throws -> Value {
    let place = try Place(line: line, character: character).json
    return try ask(
      type, "textDocument/\(method)",
      #"{"textDocument": {"uri": "\#(Self.uri)"}, "position": \#(place)}"#)
  }

  /// Lets the server check the text until it has nothing left to report.
  mutating func notices() throws -> [Notice] {
    var notices: [Notice] = []
    while server.hasWork {
      notices += try Self.contents(server.judge()).map {
        try JSONDecoder().decode(Notification.self, from: Data($0)).params
      }
    }
    return notices
  }

  private struct Notification: Decodable { let params: Notice }

  /// The repairs for a line.
  mutating func fixes(line: Int) throws -> [Fix] {
    let place = Place(line: line, character: 0)
    return try ask(
      [Fix].self, "textDocument/codeAction",
      #"{"textDocument": {"uri": "\#(Self.uri)"}, "context": {"diagnostics": []}, "range": "#
        + "\(try Range(start: place, end: place).json)}")
  }
}

// MARK: Answers of the server

extension EditorSession {
  struct Place: Codable, Equatable {
    let line: Int
    let character: Int
  }

  struct Range: Codable, Equatable {
    let start: Place
    let end: Place

    init(start: Place, end: Place) {
      self.start = start
      self.end = end
    }

    /// A range within one line.
    init(_ line: Int, _ characters: Swift.Range<Int>) {
      start = Place(line: line, character: characters.lowerBound)
      end = Place(line: line, character: characters.upperBound)
    }
  }

  struct Finding: Decodable {
    struct Note: Decodable {
      struct Location: Decodable { let range: Range }

      let location: Location
    }

    let range: Range
    let severity: Int
    let code: String
    let message: String
    let relatedInformation: [Note]
  }

  struct Notice: Decodable {
    let version: Int?
    let diagnostics: [Finding]
  }

  struct Edit: Decodable, Equatable {
    let range: Range
    let newText: String
  }

  struct Fix: Decodable {
    struct Change: Decodable {
      struct File: Decodable { let version: Int }

      struct Versioned: Decodable {
        let textDocument: File
        let edits: [Edit]
      }

      let changes: [String: [Edit]]?
      let documentChanges: [Versioned]?
    }

    let title: String
    let isPreferred: Bool
    let edit: Change
  }

  struct Completion: Decodable {
    let label: String
    let textEdit: Edit
  }

  struct Hover: Decodable {
    struct Text: Decodable { let value: String }

    let contents: Text
  }

  struct Symbol: Decodable {
    let name: String
    let range: Range
    let children: [Symbol]
  }
}

extension Encodable {
  fileprivate var json: String {
    get throws { String(decoding: try JSONEncoder().encode(self), as: UTF8.self) }
  }
}
