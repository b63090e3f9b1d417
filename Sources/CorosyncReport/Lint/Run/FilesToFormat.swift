import CorosyncConf
import CorosyncStore
import SystemPackage

/// The files that the user has named, and those that `lint` finds in the named directories.
///
/// Templates and excluded paths are skipped only in directories, or with `discovers`.
package struct FilesToFormat {
  /// The named files in their order, then those of the directories.
  package let files: [String]

  /// The reasons why directories were not searched, have no configuration, or had files left out.
  package let failures: [String]

  /// The mistakes in the settings of the named files.
  package let warnings: [String]

  package init(at paths: [String], _ settings: RepositorySettings, discovers: Bool = false) {
    var named: [String] = []
    var searched: [String] = []
    for path in paths {
      let isStandardInput = path == "-"
      if isStandardInput {
        named.append(path)
      } else if Self.isDirectory(path) || discovers {
        searched.append(path)
      } else {
        named.append(path)
      }
    }
    let search = ConfigurationFileSearch(
      searched, settings: settings.finder, scope: discovers ? .discovered : .named)
    let realPathsOfNamed = Set(named.map(Self.realPath))
    var found: [String] = []
    var mistakes: Set<String> = []
    for path in search.files {
      if realPathsOfNamed.contains(Self.realPath(path)) || Self.isTemplate(path) { continue }
      if let mistake = settings.mistake(for: path) {
        // The broken line may be meant to exclude the file.
        mistakes.insert(mistake)
      } else {
        found.append(path)
      }
    }
    files = named + found
    failures = search.unsearched.compactMap(\.failure) + mistakes.sorted()
    warnings = Set(named.compactMap(settings.mistake)).subtracting(mistakes).sorted()
  }

  private static func realPath(_ path: String) -> FilePath {
    (try? BoundedFileSystem().resolve(FilePath(name: path))) ?? FilePath(name: path)
  }

  private static func isDirectory(_ path: String) -> Bool {
    (try? BoundedFileSystem().status(at: realPath(path)))?.kind == .directory
  }

  private static func isTemplate(_ path: String) -> Bool {
    if TemplateCheck.withoutExtension(path) != nil { return true }
    // A file that can't be read is reported when it is formatted.
    guard let bytes = try? InputReader.content(of: path) else { return false }
    let document = Document(bytes)
    if document.isWellFormed, document.objection(to: .rewrite) == nil { return false }
    let report = Linter().lint(LintSource(name: path, bytes: bytes))
    return report.isTemplate || report.findings.contains { $0.rule == TemplateCheck.id }
  }

  /// The path for a diff: `patch` refuses a symbolic link, so it gets the file behind one.
  package static func pathForPatch(_ path: String) -> String {
    let files = BoundedFileSystem()
    guard (try? files.status(at: FilePath(name: path)))?.kind == .symbolicLink,
      var target = try? files.resolve(FilePath(name: path)), let here = try? files.resolve("."),
      target.removePrefix(here)
    else { return path }
    return target.name
  }
}
