import CorosyncConf

/// The reason why a message can't be answered, with the protocol's number for it.
struct LanguageServerError: Error {
  enum Code: Int {
    case parseError = -32700
    case invalidRequest = -32600
    case unknownMethod = -32601
    case invalidParameters = -32602
    case notInitialized = -32002
    case failed = -32803
  }

  let code: Code
  let message: String

  /// True if a change of a text may have been lost, so that the text is out of date.
  let isChangeLost: Bool

  init(_ code: Code, _ message: String, isChangeLost: Bool = false) {
    self.code = code
    self.message = message
    self.isChangeLost = isChangeLost
  }
}

/// The messages of the server.
enum LSPServerMessageBuilder {
  /// Returns the answer to a request; `id` is nil if it could not be read.
  static func response(to id: LSPMessageID?, result: (any Encodable)?) -> JSONObject {
    [
      "jsonrpc": "2.0", "id": NullableJSONValue(id),
      "result": result ?? NullableJSONValue<Bool>(nil),
    ]
  }

  static func response(to id: LSPMessageID?, error: LanguageServerError) -> JSONObject {
    let error: JSONObject = ["code": error.code.rawValue, "message": error.message]
    return ["jsonrpc": "2.0", "id": NullableJSONValue(id), "error": error]
  }

  /// Returns the findings about a text, which replace the previous ones.
  static func findings(_ findings: [JSONObject], of uri: String, version: Int? = nil) -> JSONObject
  {
    let parameters: JSONObject = ["uri": uri, "version": version, "diagnostics": findings]
    return ["jsonrpc": "2.0", "method": "textDocument/publishDiagnostics", "params": parameters]
  }

  static func abilities(_ encoding: EditorText.Encoding) -> JSONObject {
    // With 2, the editor sends only the changed parts of a text.
    let sync: JSONObject = ["openClose": true, "change": 2]
    let capabilities: JSONObject = [
      "positionEncoding": encoding.rawValue, "textDocumentSync": sync,
      "codeActionProvider": ["codeActionKinds": [FileOpenInEditor.fixKind]],
      "completionProvider": ["triggerCharacters": [":"]], "hoverProvider": true,
      "definitionProvider": true, "documentFormattingProvider": true,
      "documentSymbolProvider": true,
    ]
    return ["capabilities": capabilities, "serverInfo": ["name": "corosync-edit"]]
  }
}

// MARK: Parts of answers

struct LSPTextEdit: Encodable {
  let range: LSPRange
  let newText: String
}

struct LSPCompletionItem: Encodable {
  enum Kind: Int, Encodable {
    case section = 9
    case key = 10
    case word = 12
  }

  let label: String
  let kind: Kind
  let detail: String
  var documentation: String?
  let textEdit: LSPTextEdit

  /// 1 for plain text, 2 for text with a mark for the cursor.
  var insertTextFormat = 1
}

struct LSPDocumentSymbol: Encodable {
  enum Kind: Int, Encodable {
    case section = 3
    case thing = 19
  }

  let name: String
  let kind: Kind
  let range: LSPRange
  let selectionRange: LSPRange
  var children: [LSPDocumentSymbol]
}
