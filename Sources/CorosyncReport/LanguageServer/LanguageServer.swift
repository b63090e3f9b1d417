package import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// A server of the Language Server Protocol for `corosync.conf`, which turns data from an editor
/// into answers.
///
/// The server reads and writes no file, and asks no daemon. It checks a text when there is nothing
/// else to do, and only the newest version of it.
package struct LanguageServer {
  /// Returns the layout for a file; the path is nil for a text that is in no file.
  private let layout: (_ path: String?) -> Layout

  /// Returns the checks for a file; the path is nil for a text that is in no file.
  private let checkMode: (_ path: String?) -> EditorCheckMode

  private var messages = LSPMessageBuffer()

  /// The texts that are open in the editor, by their URI.
  private var files: [String: FileOpenInEditor] = [:]

  /// The URIs of texts that still have to be checked, in the order of their changes.
  private var unjudged: [String] = []

  /// The abilities of the editor; nil before it has sent them.
  private var abilities: LSPClientCapabilities?

  /// True if the editor has told the server to exit.
  package private(set) var hasEnded = false

  /// True if the editor has sent `shutdown`, which the protocol requires before `exit`.
  package private(set) var hasEndedWell = false

  /// True if a text has to be checked, and no incomplete message is waiting that may change it.
  package var hasWork: Bool { !unjudged.isEmpty && messages.isEmpty }

  package init(
    layout: @escaping (_ path: String?) -> Layout,
    standard: @escaping (_ path: String?) -> EditorCheckMode
  ) {
    self.layout = layout
    checkMode = standard
  }

  /// Reads data from an editor, which may be several messages or a part of one, and returns the
  /// answers.
  package mutating func receive(_ bytes: some Collection<UInt8>) -> [UInt8] {
    messages.append(bytes)
    var answers: [UInt8] = []
    while !hasEnded, let message = messages.next() {
      do throws(LanguageServerError) {
        answers += answer(try read(message.get()))
      } catch {
        if error.isChangeLost { answers += closeAllTexts() }
        answers += Self.framed(LSPServerMessageBuilder.response(to: nil, error: error))
      }
    }
    return answers
  }

  /// Checks the text that has waited longest, and returns the notification with its findings.
  package mutating func judge() -> [UInt8] {
    if unjudged.isEmpty { return [] }
    return files[unjudged.removeFirst()].map { Self.framed($0.notice) } ?? []
  }

  private func read(_ message: ArraySlice<UInt8>) throws(LanguageServerError) -> LSPClientMessage {
    do {
      return try JSONReader.decode(LSPClientMessage.self, from: message)
    } catch DecodingError.dataCorrupted {
      throw LanguageServerError(.parseError, "the message is not valid JSON")
    } catch {
      throw LanguageServerError(.invalidRequest, "the message is not valid JSON-RPC 2.0")
    }
  }

  private static func framed(_ message: JSONObject) -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    guard let content = try? encoder.encode(message) else { return [] }
    return Array("Content-Length: \(content.count)\r\n\r\n".utf8) + content
  }

  // MARK: Answers

  private mutating func answer(_ message: LSPClientMessage) -> [UInt8] {
    do throws(LanguageServerError) {
      let call = try message.call.get()
      guard let id = message.id else { return handleNotification(call) }
      return Self.framed(LSPServerMessageBuilder.response(to: id, result: try result(of: call)))
    } catch {
      let notifications = error.isChangeLost ? closeAllTexts() : []
      // A message without an id is a notification, which gets no answer.
      guard let id = message.id else { return notifications }
      return notifications + Self.framed(LSPServerMessageBuilder.response(to: id, error: error))
    }
  }

  /// Handles a notification, and returns the notifications that it causes.
  private mutating func handleNotification(_ call: LSPClientMessage.Method) -> [UInt8] {
    switch call {
    case .exit: hasEnded = true
    case .open(let open):
      // Before `initialize`, the encoding of positions is not known.
      guard let abilities else { break }
      let file = open.textDocument
      let text = EditorText(file.text, abilities.encoding)
      set(
        FileOpenInEditor(file.uri, version: file.version, text, checkMode(Self.path(of: file.uri))))
    case .change(let change):
      let file = change.textDocument
      guard let old = files[file.uri] else { break }
      set(old.changed(by: change.contentChanges, version: file.version))
    case .close(let file):
      guard files.removeValue(forKey: file.textDocument.uri) != nil else { break }
      // An empty list makes the editor remove the findings that it shows.
      return Self.framed(LSPServerMessageBuilder.findings([], of: file.textDocument.uri))
    default: break
    }
    return []
  }

  private mutating func set(_ file: FileOpenInEditor) {
    files[file.uri] = file
    if !unjudged.contains(file.uri) { unjudged.append(file.uri) }
  }

  /// Closes all texts after a change of one of them was lost, since findings would be in wrong
  /// places; returns the notifications that remove their findings.
  private mutating func closeAllTexts() -> [UInt8] {
    let notices = files.keys.sorted().flatMap {
      Self.framed(LSPServerMessageBuilder.findings([], of: $0))
    }
    files = [:]
    return notices
  }

  private mutating func result(
    of call: LSPClientMessage.Method
  ) throws(LanguageServerError) -> (any Encodable)? {
    if case .initialize(let abilities) = call, self.abilities == nil {
      self.abilities = abilities
      return LSPServerMessageBuilder.abilities(abilities.encoding)
    }
    guard let abilities else {
      throw LanguageServerError(.notInitialized, "\"initialize\" must be sent first")
    }
    if hasEndedWell { throw LanguageServerError(.invalidRequest, "the server was shut down") }
    switch call {
    case .shutDown:
      hasEndedWell = true
      return nil
    case .fixes(let wanted):
      let file = try file(wanted.textDocument)
      // The editor may ask only for some kinds of actions, by the beginnings of their names.
      let isWanted =
        wanted.context.only?.contains { FileOpenInEditor.fixKind.hasPrefix($0) } ?? true
      return isWanted ? file.fixes(in: wanted.range, versioned: abilities.takesVersions) : []
    case .hover(let place): return try file(place.textDocument).hover(at: place.position)
    case .complete(let place):
      return try file(place.textDocument)
        .completions(at: place.position, takesSnippets: abilities.takesSnippets)
    case .define(let place): return try file(place.textDocument).otherPlaces(at: place.position)
    case .format(let wanted): return try formatted(try file(wanted.textDocument))
    case .outline(let wanted): return try file(wanted.textDocument).outline
    case .unknown(let method):
      throw LanguageServerError(.unknownMethod, "unknown method \"\(method)\"")
    case .initialize, .exit, .open, .change, .close, .answer:
      throw LanguageServerError(.invalidRequest, "this request is not valid now")
    }
  }

  private func file(_ file: LSPFileParameters.File) throws(LanguageServerError) -> FileOpenInEditor
  {
    guard let open = files[file.uri] else {
      throw LanguageServerError(.invalidParameters, "\"\(file.uri)\" is not open")
    }
    return open
  }

  /// Returns the edits that `fmt` would make.
  private func formatted(_ file: FileOpenInEditor) throws(LanguageServerError) -> [LSPTextEdit] {
    do {
      if let objection = file.document.objection(to: .rewrite) { throw objection }
      let format = FormatDocument(layout(Self.path(of: file.uri)))
      return file.lspEdits(try format.edits(in: file.configuration.index))
    } catch {
      throw LanguageServerError(.failed, "\(error)")
    }
  }

  /// Returns the path in the URI of a file; nil for other URIs.
  private static func path(of uri: String) -> String? {
    guard let url = URL(string: uri), url.isFileURL else { return nil }
    return url.path
  }
}
