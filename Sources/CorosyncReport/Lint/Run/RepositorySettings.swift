package import CorosyncConf
import SystemPackage

/// What the settings files say to the commands that format or change a file.
package struct RepositorySettings: Sendable {
  /// The settings may name the rules of a team's own linter, which don't matter here.
  let finder = LintSettingsFinder(.unchecked)

  package init() {}

  /// The tool or platform that a file is for; throws if its settings can't be used.
  package func profile(of file: String) throws -> Profile? { try settings(of: file).profile }

  /// The layout of a file, unless an indentation is chosen; throws if its settings can't be used.
  package func layout(of file: String?, chosen: Layout.Indentation?) throws -> Layout {
    // The settings are read in any case, because broken ones may be meant to exclude the file.
    let stated = try file.map(settings)?.indentation
    return (chosen ?? stated).map { Layout(indentation: $0) } ?? Layout()
  }

  private func settings(of file: String) throws -> LintSettings {
    let entry = finder.entry(for: LintSettingsFinder.folder(of: FilePath(file).string))
    if let failure = entry.failure { throw InputError(failure) }
    return entry.settings
  }
}
