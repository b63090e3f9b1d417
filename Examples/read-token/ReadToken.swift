import ArgumentParser
import CorosyncConf

/// Prints the token timeout that a node with this configuration uses.
@main
struct ReadToken: ParsableCommand {
  @Argument var file: String

  func run() throws {
    let timers = try Configuration(Document(contentsOfFile: file)).timers
    print("\(timers.token), of which \(timers.tokenSurcharge) from token_coefficient")
  }
}
