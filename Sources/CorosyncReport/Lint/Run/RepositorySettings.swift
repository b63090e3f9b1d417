package import CorosyncConf
import SystemPackage

/// What the settings files say to the commands that format or change a file.
///
/// Most settings are for `lint`, so a mistake in them does not stop the work on a file that the user
/// has named. The valid lines still apply.
package struct RepositorySettings: Sendable {
  /// The settings may name the rules of a team's own linter, which don't matter here.
  let finder = LintSettingsFinder(.unchecked)

  package init() {}

  /// The tool or platform that a file is for.
  package func profile(of file: String) -> Profile? { settings(of: file).profile }

  /// The layout of a file, unless an indentation is chosen.
  package func layout(of file: String?, chosen: Layout.Indentation?) -> Layout {
    guard let indentation = chosen ?? file.map(settings)?.indentation else { return Layout() }
    return Layout(indentation: indentation)
  }

  /// The first mistake in the settings of a file; nil if they have none.
  package func mistake(for file: String) -> String? { entry(for: file).failure }

  private func settings(of file: String) -> LintSettings {
    let entry = entry(for: file)
    guard entry.failure != nil, let path = entry.home?.appending(LintSettings.fileName),
      let bytes = try? InputReader.readIfPresent(path.name)
    else { return entry.settings }
    return LintSettings(validLinesOf: bytes)
  }

  private func entry(for file: String) -> LintSettingsFinder.FolderSettings {
    finder.entry(for: LintSettingsFinder.folder(of: FilePath(name: file).name))
  }
}
