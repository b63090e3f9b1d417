import ArgumentParser
import CorosyncStore

/// An option or a positional argument, as ArgumentParser describes it.
struct CommandArgument: Decodable {
  enum Kind: String, Decodable {
    case positional, option, flag
  }

  struct Name: Decodable {
    let name: String

    /// The name as it is typed, with its dashes.
    var option: String { name.count == 1 ? "-\(name)" : "--\(name)" }
  }

  /// One of these members is present if the argument itself defines its values.
  struct CompletionKindJSON: Decodable {
    let list: [String: [String]]?
    let file: [String: [String]]?
    let directory: [String: [String]]?
  }

  let kind: Kind
  let names: [Name]?
  let isRepeating: Bool
  let shouldDisplay: Bool
  let abstract: String?
  let valueName: String?
  let completionKind: CompletionKindJSON?

  /// The long name of an option; empty for other arguments.
  var name: String { names?.max { $0.name.count < $1.name.count }?.name ?? "" }

  static func all(of command: any ParsableCommand.Type) -> [CommandArgument] {
    struct HelpDump: Decodable {
      struct Command: Decodable {
        let arguments: [CommandArgument]?
      }
      let command: Command
    }
    let tool = try? JSONReader.decode(HelpDump.self, from: command._dumpHelp().utf8)
    return tool?.command.arguments ?? []
  }
}
