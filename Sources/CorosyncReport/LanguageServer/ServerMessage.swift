import FoundationEssentials

/// The reason why a message can't be answered, with the protocol's number for it.
struct RequestError: Error, Encodable {
  enum Code {
    case parseError, invalidRequest, unknownMethod, invalidParameters, notInitialized, failed
    /// A message was skipped because it is too long.
    case tooLong
    /// A change of a text can't be read, so the text is out of date.
    case changeLost

    fileprivate var number: Int {
      switch self {
      case .parseError: -32700
      case .invalidRequest, .tooLong: -32600
      case .unknownMethod: -32601
      case .invalidParameters, .changeLost: -32602
      case .notInitialized: -32002
      case .failed: -32803
      }
    }
  }

  let code: Code
  let message: String

  init(_ code: Code, _ message: String) {
    self.code = code
    self.message = message
  }

  private enum Field: String, CodingKey { case code, message }

  func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: Field.self)
    try fields.encode(code.number, forKey: .code)
    try fields.encode(message, forKey: .message)
  }
}

struct ServerResponse: Encodable {
  /// The id of the request; nil if it could not be read.
  let id: MessageID?
  let result: Result<(any Encodable)?, RequestError>

  private enum Field: String, CodingKey { case jsonrpc, id, result, error }

  func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: Field.self)
    try fields.encode("2.0", forKey: .jsonrpc)
    try fields.encode(id, forKey: .id)
    switch result {
    case .success(let value?): try fields.encode(value, forKey: .result)
    case .success(nil): try fields.encodeNil(forKey: .result)
    case .failure(let error): try fields.encode(error, forKey: .error)
    }
  }
}

/// The findings about a text, which replace the previous ones.
struct FindingsNotification: Encodable {
  struct Parameters: Encodable {
    let uri: String
    let version: Int?
    let diagnostics: [EditorFinding]
  }

  private let jsonrpc = "2.0"
  private let method = "textDocument/publishDiagnostics"
  let params: Parameters

  init(_ uri: String, version: Int? = nil, _ findings: [EditorFinding] = []) {
    params = Parameters(uri: uri, version: version, diagnostics: findings)
  }
}

struct ServerAbilities: Encodable {
  struct Capabilities: Encodable {
    let positionEncoding: String
    let textDocumentSync = TextSync()
    let codeActionProvider = FixAbilities()
    let completionProvider = CompletionAbilities()
    let hoverProvider = true
    let definitionProvider = true
    let documentFormattingProvider = true
    let documentSymbolProvider = true
  }

  struct TextSync: Encodable {
    let openClose = true
    /// The editor sends only the changed parts of a text.
    let change = 2
  }

  struct FixAbilities: Encodable { let codeActionKinds = [EditorFix.kind] }
  struct CompletionAbilities: Encodable { let triggerCharacters = [":"] }
  struct Info: Encodable { let name = "corosync-edit" }

  let capabilities: Capabilities
  let serverInfo = Info()

  init(_ encoding: EditorText.Encoding) {
    capabilities = Capabilities(positionEncoding: encoding.rawValue)
  }
}

// MARK: Parts of answers

struct EditorPlace: Encodable {
  let uri: String
  let range: EditorRange
}

struct EditorFinding: Encodable {
  struct Note: Encodable {
    let location: EditorPlace
    let message: String
  }

  let range: EditorRange
  let severity: Int
  let code: String
  /// The link to the rule, as the member `href`; nil if there is none.
  let codeDescription: [String: String]?
  let source = "corosync-edit"
  let message: String
  let relatedInformation: [Note]
}

struct EditorEdit: Encodable {
  let range: EditorRange
  let newText: String
}

struct EditorFix: Encodable {
  static let kind = "quickfix"

  /// The edits of a repair.
  ///
  /// If the editor supports it, they name the version of the text, so that the editor doesn't apply
  /// them to another version.
  struct Change: Encodable {
    struct File: Encodable {
      let uri: String
      let version: Int?

      private enum Field: String, CodingKey { case uri, version }

      func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: Field.self)
        try fields.encode(uri, forKey: .uri)
        // The protocol requires null for an unknown version, not a missing member.
        try fields.encode(version, forKey: .version)
      }
    }

    struct Versioned: Encodable {
      let textDocument: File
      let edits: [EditorEdit]
    }

    var changes: [String: [EditorEdit]]?
    var documentChanges: [Versioned]?
  }

  let title: String
  let kind = Self.kind
  let diagnostics: [EditorFinding]
  let isPreferred: Bool
  let edit: Change
}

struct EditorHover: Encodable {
  struct Text: Encodable {
    let kind = "plaintext"
    let value: String
  }

  let contents: Text
  let range: EditorRange
}

struct EditorCompletion: Encodable {
  enum Kind: Int, Encodable {
    case section = 9
    case key = 10
    case word = 12
  }

  let label: String
  let kind: Kind
  let detail: String
  let documentation: String?
  let textEdit: EditorEdit

  /// 1 for plain text, 2 for text with a mark for the cursor.
  let insertTextFormat: Int
}

struct EditorOutline: Encodable {
  enum Kind: Int, Encodable {
    case section = 3
    case thing = 19
  }

  let name: String
  let kind: Kind
  let range: EditorRange
  let selectionRange: EditorRange
  var children: [EditorOutline]
}
