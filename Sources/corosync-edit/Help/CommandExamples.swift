import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// The examples in the help of a command, which lead on after a wrong guess.
struct CommandExamples {
  private var command: any ParsableCommand.Type = CorosyncEditCommand.self

  /// The arguments after the name of the command.
  private var rest: ArraySlice<String>

  /// Finds the command that the first arguments name.
  init(for arguments: [String]) {
    rest = arguments[...]
    while let next = command.configuration.subcommands.first(where: {
      $0._commandName == rest.first
    }) {
      command = next
      rest.removeFirst()
    }
  }

  /// The examples below a heading; empty if the command has none.
  var lines: [String] {
    // The examples are the only indented lines of a description.
    let examples = command.configuration.discussion.split(separator: "\n")
      .filter { $0.hasPrefix("  ") }
    return examples.isEmpty ? [] : ["examples:"] + examples.map(String.init)
  }

  /// True if the command was given `last` or the name of a node in place of a file.
  var hasNameInPlaceOfFile: Bool {
    let known = CommandArgument.all(of: command)
    guard known.contains(where: { $0.kind == .positional && $0.completionKind?.file != nil })
    else { return false }
    let options = known.filter { $0.kind == .option }.flatMap { $0.names ?? [] }.map(\.option)
    let words = zip([""] + rest, rest).filter { previous, word in
      !options.contains(previous) && !word.hasPrefix("-") && !word.contains("/")
    }
    let missing = words.map { _, word in word }.filter { word in
      BoundedFileSystem().isMissing(FilePath(word))
    }
    if missing.isEmpty { return false }
    return missing.contains("last") || Self.nodeNames.contains(where: missing.contains)
  }

  /// The names of the nodes in the live file; empty if that can't be read.
  private static var nodeNames: [String] {
    guard let bytes = try? FileReader.readInTime(LocalDaemonProcess.file()) else { return [] }
    return Configuration(Document(bytes)).nodes.compactMap(\.name?.value)
  }
}
