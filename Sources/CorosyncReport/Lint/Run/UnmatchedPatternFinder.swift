import CorosyncConf
import CorosyncStore
import SystemPackage

/// Finds the patterns of a settings file that have no effect.
enum UnmatchedPatternFinder {
  /// Returns a warning for each pattern that matches nothing below the settings file's directory.
  static func warnings(about settings: LintSettings, in home: FilePath) -> [String] {
    let fileSystem = BoundedFileSystem()
    var files = settings.files
    var excluded = settings.excluded
    var waiting = [FilePath()]
    while !files.isEmpty || !excluded.isEmpty, let directory = waiting.popLast() {
      // The search for files reports the directories that can't be listed.
      let names = (try? fileSystem.names(in: home.pushing(directory))) ?? []
      for name in names {
        let path = directory.appending(name)
        excluded.removeAll { $0.matches(path.name) }
        if (try? fileSystem.status(at: home.pushing(path)))?.kind != .directory {
          files.removeAll { $0.matches(path.name) }
        } else if name != ".git" {
          waiting.append(path)
        }
      }
    }
    let place = escaped(home.appending(LintSettings.fileName).name)
    return files.map { "\(place): \"\(escaped($0.text))\" in \"files\" matches no file" }
      + excluded.map { "\(place): \"\(escaped($0.text))\" in \"exclude\" matches nothing" }
  }
}
