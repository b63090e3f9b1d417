import ArgumentParser

/// The formats in which a command can print its result.
protocol OutputFormat: ExpressibleByArgument, Equatable, SendableMetatype {
  static var text: Self { get }
  static var json: Self { get }
}

/// `--format`, and `--json` as many other programs have it.
struct FormatOptions<Format: OutputFormat>: ParsableArguments {
  @Option(help: "The output format.")
  var format = Format.text

  @Flag(help: "The same as --format json.")
  var json = false

  var chosen: Format { json ? .json : format }

  func validate() throws {
    if json, format != .text, format != .json {
      throw ValidationError(
        "--json and --format \(format.defaultValueDescription) are mutually exclusive")
    }
  }
}
