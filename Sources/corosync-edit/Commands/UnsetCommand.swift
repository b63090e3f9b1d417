import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct UnsetCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "unset", abstract: "Remove keys, or sections with their content.",
    discussion: """
      If a path does not exist, a note says so; the others are removed.

        corosync-edit unset totem.token
      """)

  @Argument(
    help: "The paths to remove, such as totem.token or 'totem.interface[linknumber=1]'.",
    transform: { try ConfigurationPath(parsing: $0) })
  var paths: [ConfigurationPath]

  @OptionGroup var options: AllChangeOptions

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    try ChangeFrontEnd(target, change).run(.operations(try target.removals(of: paths)))
  }
}

extension TargetFile {
  /// Returns the operations that remove paths; prints a note for each one that the file lacks.
  func removals(of paths: [ConfigurationPath]) throws -> [any EditOperation] {
    if paths.isEmpty { return [] }
    let index = try configuration().index
    let missing = paths.filter { !index.has($0) }
    if missing.count < paths.count { try refuseFiles(among: missing) }
    for path in missing {
      console.note("note: there is no \"\(path.label)\", so it is not removed\(path.didYouMean)")
    }
    return paths.map(LazyEditOperation.removeIfPresent)
  }

  /// Throws if a path that the file does not have was probably meant as a file.
  private func refuseFiles(among paths: [ConfigurationPath]) throws {
    try StrayFileArgumentCheck.refuseConfiguration(among: paths.map(\.description))
    for path in paths {
      let startsWithSection = Catalogue.section(path.components[0].name) != nil
      guard !startsWithSection, StrayFileArgumentCheck.mayBeFile("\(path)") else { continue }
      throw CommandError(
        .usage, "\"\(escaped(path.label))\" looks like a file, not a corosync key",
        hints: [StrayFileArgumentCheck.hint])
    }
  }
}
