import CorosyncConf
import CorosyncStore
import Glibc
import Synchronization
import SystemPackage

/// Finds and reads the settings for directories.
///
/// The settings file is in the directory itself or in the nearest one above it, up to the top of
/// the repository or of the file system.
final class LintSettingsFinder: Sendable {
  /// The settings of a directory; a class, because many directories have the same ones.
  final class FolderSettings: Sendable {
    let settings: LintSettings

    /// The absolute path of the directory with the settings file; nil if there is none.
    let home: FilePath?

    /// The reason why the settings file can't be used; nil if it can, or if there is none.
    let failure: String?

    init(settings: LintSettings = LintSettings(), home: FilePath? = nil, failure: String? = nil) {
      self.settings = settings
      self.home = home
      self.failure = failure
    }
  }

  /// The cached entries by directory; each is stored under the given path and under the absolute
  /// path.
  private let known = Mutex<[String: FolderSettings]>([:])

  private let workingDirectory = (try? BoundedFileSystem().resolve(".")) ?? "/"
  private let ruleNames: KnownRuleNames

  init(_ ruleNames: KnownRuleNames) { self.ruleNames = ruleNames }

  /// Returns the nearest settings, and caches them for every directory on the way up to them.
  func entry(for folder: String) -> FolderSettings {
    if let entry = known.withLock({ $0[folder] }) { return entry }
    var passed = [folder]
    var entry = FolderSettings()
    var current = absolute(FilePath(name: folder)).name
    while true {
      passed.append(current)
      if let found = known.withLock({ $0[current] }) ?? read(in: current) {
        entry = found
        break
      }
      let above = Self.folder(of: current)
      if above.isEmpty || isRepositoryTop(current) { break }
      current = above
    }
    let result = entry
    known.withLock { for folder in passed { $0[folder] = result } }
    return result
  }

  /// Returns true if a settings file above a path excludes it, or one of the directories that it is
  /// in.
  func excludes(_ path: FilePath) -> Bool {
    let path = absolute(path)
    for entry in entries(for: Self.folder(of: path.name)) {
      var relative = path
      guard let home = entry.home, relative.removePrefix(home) else { break }
      while !relative.isEmpty {
        if entry.settings.excluded.contains(where: { $0.matches(relative.name) }) { return true }
        relative.removeLastComponent()
      }
    }
    return false
  }

  /// Returns the settings files in and above a directory within its repository, the nearest first.
  ///
  /// The list ends with settings that can't be read, since their file system may hang.
  func entries(for folder: String) -> [FolderSettings] {
    let nearest = entry(for: folder)
    guard let home = nearest.home?.name else { return [] }
    let above = Self.folder(of: home)
    let isLast = nearest.failure != nil || above.isEmpty || isRepositoryTop(home)
    return isLast ? [nearest] : [nearest] + entries(for: above)
  }

  /// The path of the parent directory; empty for `/`, and for a name without a slash.
  static func folder(of path: String) -> String {
    guard let slash = path.utf8.lastIndex(of: UInt8(ascii: "/")), path != "/" else { return "" }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  /// Reads the settings file in a directory itself; nil if it has none.
  private func read(in folder: String) -> FolderSettings? {
    let path = folder == "/" ? "/\(LintSettings.fileName)" : "\(folder)/\(LintSettings.fileName)"
    let names = try? BoundedFileSystem().names(in: FilePath(name: folder)).map(\.string)
    if let other = misnamedFile(in: folder, among: names ?? []) {
      let failure =
        "\"\(escaped(other))\" is ignored; move the settings to a file named "
        + "\"\(LintSettings.fileName)\", as \"key: value\" lines"
      return FolderSettings(home: FilePath(name: folder), failure: failure)
    }
    // `names` is nil if the folder can't be listed; it may still have the file then.
    if let names, !names.contains(LintSettings.fileName) { return nil }
    do {
      guard let bytes = try InputReader.readIfPresent(path) else { return nil }
      return FolderSettings(
        settings: try LintSettings(parsing: bytes, ruleNames), home: FilePath(name: folder))
    } catch let error as LintSettingsError {
      return FolderSettings(
        home: FilePath(name: folder), failure: "\(escaped(path)):\(error.line): \(error)")
    } catch {
      return FolderSettings(home: FilePath(name: folder), failure: "\(error)")
    }
  }

  /// The path of a file that was meant as a settings file, but has another name; nil if none has.
  private func misnamedFile(in folder: String, among names: [String]) -> String? {
    let paths = names.filter(Self.isNearName).map { FilePath(name: folder).appending($0).name }
    return paths.sorted().first { path in
      guard let bytes = try? InputReader.readIfPresent(path) else { return false }
      let isBaseline = LintSettingsText.lines(of: bytes).first { !$0.isEmpty }?.has(Baseline.header)
      return isBaseline != true
    }
  }

  /// Returns true for names such as `.corosync_edit` and `.corosync-edit.yml`.
  private static func isNearName(_ name: String) -> Bool {
    guard name.hasPrefix("."), name != LintSettings.fileName else { return false }
    let letters = name.lowercased().filter { !"._-".contains($0) }
    let endings = ["", "yml", "yaml", "toml", "json", "ini", "cfg", "conf", "config", "rc", "txt"]
    return endings.contains { letters == "corosyncedit\($0)" }
  }

  private func isRepositoryTop(_ folder: String) -> Bool {
    (try? BoundedFileSystem().status(at: FilePath(name: "\(folder)/.git"))) != nil
  }

  /// A path from the root, without `.` and `..`.
  func absolute(_ path: FilePath) -> FilePath {
    (path.isAbsolute ? path : workingDirectory.pushing(path)).lexicallyNormalized()
  }
}
