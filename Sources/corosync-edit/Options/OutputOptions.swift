import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct OutputOptions: ParsableArguments {
  enum Format: String, OutputFormat, CaseIterable {
    case text
    case json
  }

  @OptionGroup var formats: FormatOptions<Format>
  var format: Format { formats.chosen }

  @OptionGroup var shown: ConsoleOptions

  var console: Console {
    var console = shown.console
    console.format = format
    return console
  }
}

/// The options for the amount of output and its colors, the same for every command.
struct ConsoleOptions: ParsableArguments {
  @Flag(name: .shortAndLong, help: "Print only results and errors.")
  var quiet = false

  @Flag(
    name: .shortAndLong, help: "Print the changed lines, and log every step and stage of a change.")
  var verbose = false

  @Option(help: "When to use colors. Default: auto, which means on a terminal.")
  var color: ColorChoice?

  @Flag(help: "The same as --color never.")
  var noColor = false

  func validate() throws {
    if noColor, let color, color != .never {
      throw ValidationError("--no-color and --color \(color.rawValue) are mutually exclusive")
    }
  }

  var console: Console {
    let chosen: ColorChoice? = noColor ? .never : color
    return Console(isQuiet: quiet, color: chosen ?? .auto, isVerbose: verbose)
  }
}

protocol CommandWithConsole: ParsableCommand {
  var console: Console { get }

  /// The lines about suspicious arguments, printed before the command runs; by default none.
  var argumentWarnings: [String] { get }
}

extension CommandWithConsole {
  var argumentWarnings: [String] { [] }
}

/// A command that changes nothing and asks no questions.
protocol ReadOnlyCommand: CommandWithConsole {
  /// False if an option makes the command change something; by default true.
  var isReadOnly: Bool { get }
}

extension ReadOnlyCommand {
  var isReadOnly: Bool { true }
}

/// A command with the usual options for its output.
protocol CommandWithOutputOptions: CommandWithConsole {
  var output: OutputOptions { get }
}

extension CommandWithOutputOptions {
  var console: Console { output.console }
}

/// The option for printing secrets with other values.
struct SecretOptions: ParsableArguments {
  @Flag(help: "Print secrets too.")
  var showSecrets = false
}
