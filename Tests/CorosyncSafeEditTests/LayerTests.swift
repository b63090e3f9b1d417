import CorosyncStore
import SystemPackage
import TestSupport
import Testing

/// The folders of the module use each other in one direction.
struct LayerTests {
  /// A folder may use only the types of its own layer, and of those before it.
  private static let layers = [
    ["Advice", "Host", "Proxmox", "Records", "Workloads"], ["Screen"], ["Cluster", "Checks"],
    ["Remote"], ["Change"], ["Doctor", "Status"], ["Jobs"], ["Agent"], ["EntryPoints"],
  ]
  private static let module = "Sources/CorosyncSafeEdit"

  @Test func `every folder is in a layer`() throws {
    #expect(Set(try names(in: Self.module)) == Set(Self.layers.joined() + ["Documentation.docc"]))
  }

  @Test func `no folder names a type of a later one`() throws {
    var files: [(path: String, layer: Int, code: [Substring])] = []
    for (layer, folders) in Self.layers.enumerated() {
      for path in try folders.flatMap({ try sources(in: "\(Self.module)/\($0)") }) {
        let code = try Repository.lines(path).filter { !$0.drop { $0 == " " }.hasPrefix("//") }
        files.append((path, layer, code))
      }
    }
    var owners: [Substring: Int] = [:]
    for file in files {
      for name in file.code.compactMap(topLevelType) { owners[name] = file.layer }
    }
    #expect(owners["SafeEditor"] == Self.layers.firstIndex(of: ["Change"]))
    let violations = files.flatMap { file in
      // A name after a dot is a member of another type.
      let words = file.code.flatMap { $0.split { !$0.isLetter && !$0.isNumber && $0 != "." } }
      return Set(words.map { $0.prefix { $0 != "." } }).sorted().compactMap { name in
        owners[name].flatMap {
          $0 > file.layer ? "\(file.path) uses \(name) of \(Self.layers[$0])" : nil
        }
      }
    }
    for violation in violations { Issue.record("\(violation)") }
  }

  /// Returns the name of the type that a line declares for the whole module; nil for other lines.
  private func topLevelType(_ line: Substring) -> Substring? {
    guard !line.hasPrefix(" ") else { return nil }
    let words = line.split { !$0.isLetter && !$0.isNumber }
      .drop { ["public", "package", "final", "indirect"].contains($0) }
    let kinds: [Substring?] = ["struct", "class", "enum", "actor", "protocol", "typealias"]
    return kinds.contains(words.first) ? words.dropFirst().first : nil
  }

  private func sources(in folder: String) throws -> [String] {
    try names(in: folder).sorted().map { "\(folder)/\($0)" }
      .flatMap { $0.hasSuffix(".swift") ? [$0] : try sources(in: $0) }
  }

  private func names(in folder: String) throws -> [String] {
    try LocalFileSystem().names(in: FilePath(Repository.path(folder))).map(\.string)
  }
}
