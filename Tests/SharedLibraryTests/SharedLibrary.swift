import Glibc
import TestSupport
import Testing

/// The library that `Tests/Scripts/build-tests` has linked, and a directory in which programs use it.
struct SharedLibrary {
  static let soname = "libcorosync-conf.so.1"
  static let example = Repository.path("Examples/corosync.conf")
  static let hasJSONSchema =
    (try? CommandProcess.run([python, "-c", "import jsonschema"]))?.status == 0

  /// The system's Python, which has the modules of Debian's packages.
  private static let python = "/usr/bin/python3"

  let folder: CommandFolder
  let path: String

  init() throws {
    folder = try CommandFolder()
    path = try CommandProcess.path(ofProduct: Self.soname)
  }

  /// Compiles a C file of `Programs`, and returns the path of the program.
  func compile(_ name: String) throws -> String {
    try run(
      "gcc", "-std=c11", "-Wall", "-Wextra", "-Werror", "-pthread", "-o", folder[name],
      "-I", Repository.path("Sources/CCorosyncConf"), Self.program("\(name).c"), path)
    return folder[name]
  }

  /// Runs a Python file of `Programs` with the module of this repository.
  func python(_ name: String, _ arguments: [String] = []) throws {
    try run([Self.python, Self.program(name)] + arguments)
  }

  /// Runs a program that finds the library and the module; fails unless it succeeds.
  @discardableResult
  func run(_ arguments: String...) throws -> CommandResult { try run(arguments) }

  @discardableResult
  func run(_ arguments: [String]) throws -> CommandResult {
    var environment = CommandProcess.plainEnvironment
    environment["LD_LIBRARY_PATH"] = try CommandProcess.buildDirectory()
    environment["PYTHONPATH"] = Repository.path("Packaging/python")
    environment["PYTHONDONTWRITEBYTECODE"] = "1"
    let result = try CommandProcess.run(arguments, environment: environment, within: .seconds(1800))
    try #require(result.status == 0, "\(result)")
    return result
  }

  /// Writes files of the corpus into the directory, and returns their paths.
  func write(_ entries: [Corpus.Entry]) throws -> [String] {
    try entries.map { try folder.write($0.name.replacing("/", with: "-"), $0.bytes) }
  }

  private static func program(_ name: String) -> String {
    Repository.path("Tests/SharedLibraryTests/Programs/\(name)")
  }
}

extension Trait where Self == ConditionTrait {
  /// Leaves a test out of plain `swift test`, which does not link the shared library.
  static var needsSharedLibrary: ConditionTrait {
    .enabled("needs the shared library; \"make quick\" links it") {
      try TestRun.level != .quick
        || access(CommandProcess.path(ofProduct: SharedLibrary.soname), F_OK) == 0
    }
  }
}
