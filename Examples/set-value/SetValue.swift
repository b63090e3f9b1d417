import ArgumentParser
import CorosyncConf
import SystemPackage

/// Prints a configuration with a new value for one key and a raised version; all other bytes stay.
@main
struct SetValue: ParsableCommand {
  @Argument var file: String

  @Argument(help: "The key, such as totem.token.")
  var path: String

  @Argument var value: String

  func run() throws {
    var document = try Document(contentsOfFile: file)
    try document.change(SetKey(ConfigurationPath(parsing: path), to: value))
    try FileDescriptor.standardOutput.writeAll(document.bytes)
  }
}
