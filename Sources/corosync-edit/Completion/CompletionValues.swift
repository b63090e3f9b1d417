import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import Glibc
import SystemPackage

/// The possible values of arguments, from the file that the command line names.
///
/// The value's name in the help decides what is offered: `<node>` is completed with nodes.
struct CompletionValues {
  /// The positional arguments before the one that is completed.
  let before: [String]

  /// The file that the command line names; `state` is the state directory.
  let file: String?
  let state: String?

  /// True if the file is on another machine.
  let isElsewhere: Bool

  func answer(for argument: CommandArgument, _ typed: String) -> CompletionAnswer {
    if let kind = argument.completionKind {
      if kind.file != nil { return .files }
      if kind.directory != nil { return .folders }
      return .choices((kind.list?["values"] ?? []).map { CompletionChoice(text: $0) })
    }
    return .choices(choices(argument.valueName ?? "", typed))
  }

  private func choices(_ valueName: String, _ typed: String) -> [CompletionChoice] {
    switch valueName {
    case "node": nodes
    case "link": configuration.links.map { CompletionChoice(text: "\($0)") }
    case "id": changes
    case "check": EditOptions.forcibleNames.sorted().map { CompletionChoice(text: $0) }
    case "nodes": listed(nodes, typed)
    case "rule": listed(rules, typed)
    case "rule-key-or-message":
      rules + otherChecks + pathsToNextDot(configuration.possiblePaths, typed)
    case "path", "paths", "key": pathsToNextDot(configuration.presentPaths, typed)
    case "path=value": assignments(typed)
    case "key=value":
      // The names of the quorum options until an equals sign is typed, and then their values.
      QuorumOption.allCases.map(\.rawValue).flatMap { option in
        if typed.contains("=") {
          values(of: "quorum.\(option)", "\(option)=")
        } else {
          [CompletionChoice(text: "\(option)=")]
        }
      }
    case "link=address": configuration.links.map { CompletionChoice(text: "\($0)=") }
    case _ where valueName.hasPrefix("node="):
      nodes.map { CompletionChoice(text: "\($0.text)=", summary: $0.summary) }
    default: []
    }
  }

  /// The choices for the next element of a list that is separated by commas.
  private func listed(_ choices: [CompletionChoice], _ typed: String) -> [CompletionChoice] {
    let head = typed.lastIndex(of: ",").map { typed[...$0] } ?? ""
    return choices.map { CompletionChoice(text: head + $0.text, summary: $0.summary) }
  }

  private var rules: [CompletionChoice] {
    LintRules.ids.map { CompletionChoice(text: $0.rawValue) }
  }

  /// The checks that are not also rules.
  private var otherChecks: [CompletionChoice] {
    CheckExplanation.ids.filter { !LintRules.isKnown($0) }
      .map { CompletionChoice(text: $0.rawValue) }
  }
}

// MARK: Values in the file

extension CompletionValues {
  /// The file; empty if it can't be read.
  private var configuration: Configuration {
    if isElsewhere { return Configuration(Document([])) }
    let bytes = try? Self.read {
      try FileReader.readConfiguration(file ?? LocalDaemonProcess.file())
    }
    return Configuration(Document(bytes ?? []))
  }

  /// Reads files; ends the program after 5 seconds if their file system does not respond.
  ///
  /// Without the limit a hanging file system would block the user's command line.
  private static func read<Content>(_ content: () throws -> Content) rethrows -> Content {
    alarm(5)
    defer { alarm(0) }
    return try content()
  }

  private var nodes: [CompletionChoice] {
    configuration.nodes.compactMap { node in
      (node.name?.value ?? node.id.map { "\($0.value)" }).map {
        CompletionChoice(text: $0, summary: node.addresses.texts.joined(separator: " "))
      }
    }
  }

  private var changes: [CompletionChoice] {
    if isElsewhere { return [] }
    let entries = try? Self.read {
      let state = state.map { FilePath($0) }
      let store = try StoreAndDaemon(path: file, state: state, command: "").store
      return try store.journal.list().entries.filter { store.isAbout($0) }
    }
    return (entries ?? []).map {
      CompletionChoice(text: "\($0.id)", summary: $0.change.command)
    }
  }

  /// The completions for the command `set`: `PATH=VALUE` or `PATH VALUE`.
  private func assignments(_ typed: String) -> [CompletionChoice] {
    if let (path, _) = SetCommand.split(typed) { return values(of: path, "\(path)=") }
    let followsLonePath = before.count == 1 && SetCommand.split(before[0]) == nil
    if followsLonePath { return values(of: before[0]) }
    return pathsToNextDot(configuration.possiblePaths, typed)
  }

  /// The words that a key accepts, each with `start` in front.
  private func values(of path: String, _ start: String = "") -> [CompletionChoice] {
    let key = (try? ConfigurationPath(parsing: path)).flatMap(Catalogue.key(at:))
    return key?.meantValues(in: .newest).words.map { CompletionChoice(text: start + $0) } ?? []
  }

  /// The paths that continue the typed text, up to the next section: `to` gives `totem.`.
  private func pathsToNextDot(_ paths: [String], _ typed: String) -> [CompletionChoice] {
    let continuing = paths.filter { $0.hasPrefix(typed) }
    let shortened = continuing.map { Self.prefix(of: $0, toFirstDotAfter: typed.count) }
    return shortened.uniqued().map { path in
      CompletionChoice(text: String(path), summary: Self.summary(of: path) ?? "")
    }
  }

  /// Returns the description of a key, or of a section if the path ends with a dot.
  private static func summary(of keyOrSection: Substring) -> String? {
    let isSection = keyOrSection.last == "."
    let text = String(isSection ? keyOrSection.dropLast() : keyOrSection)
    guard let path = try? ConfigurationPath(parsing: text) else { return nil }
    return isSection ? Catalogue.section(path.names)?.summary : Catalogue.key(at: path)?.summary
  }

  /// The path up to its first separating dot with at least `count` characters before it.
  private static func prefix(of path: String, toFirstDotAfter count: Int) -> Substring {
    let start = path.dropFirst(count).startIndex
    let dot = path.indicesOutsideSelectors.first { $0 >= start && path[$0] == "." }
    return dot.map { path[...$0] } ?? path[...]
  }
}
