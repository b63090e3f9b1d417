import CorosyncConf
import CorosyncStore
import SystemPackage

/// The files that `lint` finds at some paths, without the templates in directories.
package struct FilesToFormat {
  package let files: [String]

  /// The reasons why directories were not searched, or have no configuration.
  package let failures: [String]

  package init(at paths: [String], _ settings: RepositorySettings) {
    let search = ConfigurationFileSearch(paths, settings: settings.finder, scope: .named)
    // A template that the user has named stays, so that it is refused with the reason.
    let named = Set(paths)
    files = search.files.filter { named.contains($0) || !Self.isTemplate($0) }
    failures = search.unsearched.compactMap(\.failure)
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
    guard (try? files.status(at: FilePath(path)))?.kind == .symbolicLink,
      var target = try? files.resolve(FilePath(path)), let here = try? files.resolve("."),
      target.removePrefix(here)
    else { return path }
    return target.string
  }
}
