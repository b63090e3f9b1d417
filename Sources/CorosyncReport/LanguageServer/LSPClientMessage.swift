/// A request or notification from an editor, in JSON-RPC 2.0.
struct LSPClientMessage: Decodable {
  /// The id of a request; nil for a notification, which gets no answer.
  let id: LSPMessageID?

  /// The call, or an error if the message can't be understood.
  let call: Result<Method, LanguageServerError>

  enum Method {
    case initialize(LSPClientCapabilities)
    case shutDown
    case exit
    case open(LSPFileOpenedParameters)
    case change(LSPFileChangedParameters)
    case close(LSPFileParameters)
    case fixes(LSPCodeActionParameters)
    case hover(LSPPositionParameters)
    case complete(LSPPositionParameters)
    case define(LSPPositionParameters)
    case format(LSPFileParameters)
    case outline(LSPFileParameters)
    /// An answer from the editor; the server asks nothing.
    case answer
    case unknown(method: String)
  }

  private enum Field: String, CodingKey { case id, method, params, result, error }

  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: Field.self)
    id = try fields.decodeIfPresent(LSPMessageID.self, forKey: .id)
    if fields.contains(.result) || fields.contains(.error) {
      call = .success(.answer)
      return
    }
    guard let method = try? fields.decode(String.self, forKey: .method) else {
      let error = LanguageServerError(.invalidRequest, "the message has no method")
      // Without an id, this is neither a request nor a notification, so decoding fails as a whole.
      if id == nil { throw error }
      call = .failure(error)
      return
    }
    do {
      call = .success(try Self.call(method, fields))
    } catch {
      call = .failure(
        LanguageServerError(
          .invalidParameters, "invalid parameters for \"\(method)\"",
          isChangeLost: method == "textDocument/didChange"))
    }
  }

  private static func call(
    _ method: String, _ fields: KeyedDecodingContainer<Field>
  ) throws -> Method {
    func parameters<Value: Decodable>() throws -> Value {
      try fields.decode(Value.self, forKey: .params)
    }
    return switch method {
    case "initialize": .initialize(try parameters())
    case "shutdown": .shutDown
    case "exit": .exit
    case "textDocument/didOpen": .open(try parameters())
    case "textDocument/didChange": .change(try parameters())
    case "textDocument/didClose": .close(try parameters())
    case "textDocument/codeAction": .fixes(try parameters())
    case "textDocument/hover": .hover(try parameters())
    case "textDocument/completion": .complete(try parameters())
    case "textDocument/definition": .define(try parameters())
    case "textDocument/formatting": .format(try parameters())
    case "textDocument/documentSymbol": .outline(try parameters())
    default: .unknown(method: method)
    }
  }
}

/// The number or text that connects an answer with its request.
enum LSPMessageID: Codable, Hashable {
  case number(Int)
  case text(String)

  init(from decoder: any Decoder) throws {
    let value = try decoder.singleValueContainer()
    self =
      if let number = try? value.decode(Int.self) { .number(number) } else {
        .text(try value.decode(String.self))
      }
  }

  func encode(to encoder: any Encoder) throws {
    var value = encoder.singleValueContainer()
    switch self {
    case .number(let number): try value.encode(number)
    case .text(let text): try value.encode(text)
    }
  }
}

/// The abilities of the editor that matter here; one that the editor doesn't mention counts as
/// unsupported.
struct LSPClientCapabilities: Decodable {
  let capabilities: Payload

  struct Payload: Decodable {
    let general: General?
    let workspace: Workspace?
    let textDocument: TextDocument?
  }

  struct General: Decodable { let positionEncodings: [String]? }
  struct Workspace: Decodable { let workspaceEdit: WorkspaceEdit? }
  struct WorkspaceEdit: Decodable { let documentChanges: Bool? }
  struct TextDocument: Decodable { let completion: Completion? }
  struct Completion: Decodable { let completionItem: CompletionItem? }
  struct CompletionItem: Decodable { let snippetSupport: Bool? }

  var encoding: EditorText.Encoding {
    let encodings = capabilities.general?.positionEncodings ?? []
    return encodings.contains(EditorText.Encoding.utf8.rawValue) ? .utf8 : .utf16
  }

  /// True if edits can name the version of the text that they are for.
  var takesVersions: Bool { capabilities.workspace?.workspaceEdit?.documentChanges ?? false }

  /// True if a completion can set the position of the cursor.
  var takesSnippets: Bool {
    capabilities.textDocument?.completion?.completionItem?.snippetSupport ?? false
  }
}

// MARK: Parameters

struct LSPFileParameters: Decodable {
  struct File: Decodable { let uri: String }

  let textDocument: File
}

struct LSPPositionParameters: Decodable {
  let textDocument: LSPFileParameters.File
  let position: LSPPosition
}

struct LSPFileOpenedParameters: Decodable {
  struct File: Decodable {
    let uri: String
    let version: Int?
    let text: String
  }

  let textDocument: File
}

struct LSPFileChangedParameters: Decodable {
  struct File: Decodable {
    let uri: String
    let version: Int?
  }

  struct Change: Decodable {
    /// The range that is replaced; nil if `text` is the whole new text.
    let range: LSPRange?
    let text: String
  }

  let textDocument: File

  /// The changes in order; each applies to the result of those before it.
  let contentChanges: [Change]
}

struct LSPCodeActionParameters: Decodable {
  struct Context: Decodable { let only: [String]? }

  let textDocument: LSPFileParameters.File
  let range: LSPRange
  let context: Context
}
