import CorosyncConf
import CorosyncStore
import SystemPackage

/// The configuration files at some paths, and in the directories among them.
struct ConfigurationFileSearch {
  /// The treatment of a file that is given directly, not through its directory.
  enum Scope {
    /// The file may have any name and content.
    case named
    /// The file is skipped unless a search of the working directory would find it.
    case discovered
    /// Like `named`, but the settings exclude nothing.
    case everything
  }

  /// The paths of the files without repetitions, with the standard input first.
  ///
  /// If several paths lead to one file, the list has the path without symbolic links, or else the
  /// first path.
  private(set) var files: [String] = []

  /// The reports about directories that could not be searched.
  private var failures: [FileReport] = []

  /// The searched directories that have no configuration file, not even an excluded one.
  private var emptyFolders: [String] = []

  /// The searched directories in which the settings exclude something, and no file is left.
  private var fullyExcludedFolders: [String] = []

  /// The number of files and directories that settings files exclude.
  private(set) var excludedCount = 0

  /// True if a symbolic link was found, which can lead to a file that was found elsewhere too.
  private var hasLinks = false

  private let fileSystem = BoundedFileSystem()
  private let settings: LintSettingsFinder
  private let scope: Scope

  /// The settings of the searched directories and the working directory, by their directories.
  private var usedSettings: [String: LintSettings] = [:]

  /// Finds the files at the paths.
  init(_ paths: [String], settings: LintSettingsFinder, scope: Scope) {
    self.settings = settings
    self.scope = scope
    var found: Set<String> = []
    for path in paths {
      if scope == .discovered, !isDiscovered(path) { continue }
      if path == "-" {
        found.insert(path)
      } else if isExcluded(FilePath(name: path)) {
        // Hooks name the changed files, so the settings apply to named files too.
        excludedCount += 1
      } else if kind(of: FilePath(name: path)) == .directory {
        found.formUnion(searchNotingIfEmpty(path))
      } else {
        found.insert(path)
      }
    }
    let standardInput = found.remove("-").map { [$0] } ?? []
    let sorted = standardInput + found.sorted(by: Self.isBefore)
    let mayHaveRepetitions = paths.count > 1 || hasLinks
    files = mayHaveRepetitions ? distinct(sorted) : sorted
  }

  /// Returns the files in a directory; if there are none, records the directory with the reason.
  private mutating func searchNotingIfEmpty(_ folder: String) -> [String] {
    let excludedBefore = excludedCount
    let found = search(FilePath(name: folder))
    guard found.isEmpty else { return found }
    let hasExcludedSome = excludedCount > excludedBefore
    if hasExcludedSome { fullyExcludedFolders.append(folder) } else { emptyFolders.append(folder) }
    return []
  }

  /// The directories without files and those that can't be searched, as reports of unreadable
  /// files.
  var unsearched: [FileReport] {
    emptyFolders.map {
      FileReport(file: $0, failure: "there is no configuration file in \"\(escaped($0))\"")
    } + failures
  }

  /// If no file was found at all, the directories in which all were excluded, as reports of
  /// unreadable files.
  var emptiedByExclusions: [FileReport] {
    guard files.isEmpty else { return [] }
    return fullyExcludedFolders.map { folder in
      FileReport(
        file: folder,
        failure: "there is no configuration file in \"\(escaped(folder))\" that is not excluded")
    }
  }

  /// A warning for each pattern in the settings that matches nothing.
  var patternWarnings: [String] {
    usedSettings.sorted { $0.key < $1.key }.flatMap { home, settings in
      UnmatchedPatternFinder.warnings(about: settings, in: FilePath(name: home))
    }
  }

  private func isExcluded(_ path: FilePath) -> Bool {
    scope != .everything && settings.excludes(path)
  }

  /// Returns true if a search would find a file; also true for a directory and the standard input.
  private func isDiscovered(_ text: String) -> Bool {
    let path = FilePath(name: text)
    guard text != "-", let name = path.lastComponent,
      (try? fileSystem.status(at: path))?.kind != .directory
    else { return true }
    var directory = settings.absolute(path).removingLastComponent()
    let entry = settings.entry(for: directory.name)
    // This makes `directory` relative if it is in the working directory.
    let isInWorkingDirectory = directory.removePrefix(settings.absolute("."))
    let isHidden =
      isInWorkingDirectory && directory.components.contains { $0.string.hasPrefix(".") }
    if isHidden { return false }
    // A settings file that can't be read may ask for any file, so it is kept, and its error shown.
    let isBrokenSettings = entry.failure != nil && name.string == LintSettings.fileName
    return isBrokenSettings || isWanted(path, name, entry)
  }

  /// The paths, with only one of those that lead to the same file.
  ///
  /// That is the first path without a symbolic link, or else the first path.
  private func distinct(_ paths: [String]) -> [String] {
    var choices: [FilePath: (path: String, hasLink: Bool)] = [:]
    for path in paths {
      let named = settings.absolute(FilePath(name: path))
      let resolved: FilePath? = path == "-" ? "-" : try? fileSystem.resolve(FilePath(name: path))
      let real = resolved ?? named
      let hasLink = named != real
      if let earlier = choices[real] {
        let isBetter = earlier.hasLink && !hasLink
        guard isBetter else { continue }
      }
      choices[real] = (path, hasLink)
    }
    let chosen = Set(choices.values.map(\.path))
    return paths.filter { chosen.contains($0) }
  }

  /// True if `left` is sorted before `right`.
  ///
  /// Slashes come before all other bytes, so that the files of a directory stay together.
  private static func isBefore(_ left: String, _ right: String) -> Bool {
    func rank(_ byte: UInt8) -> UInt8 { byte == UInt8(ascii: "/") ? 0 : byte }
    let leftText = left.utf8
    let rightText = right.utf8
    let left = leftText.span
    let right = rightText.span
    for index in 0..<min(left.count, right.count) where left[index] != right[index] {
      return rank(left[index]) < rank(right[index])
    }
    return left.count < right.count
  }

  /// The kind of file at a path, with symbolic links followed; nil if there is none.
  private func kind(of path: FilePath) -> FileKind? {
    guard let real = try? fileSystem.resolve(path) else { return nil }
    return try? fileSystem.status(at: real).kind
  }

  private mutating func search(_ top: FilePath) -> [String] {
    var found: [String] = []
    var waiting = [top]
    while let folder = waiting.popLast() {
      let names: [FilePath.Component]
      do {
        names = try fileSystem.names(in: folder)
      } catch {
        failures.append(FileReport(file: folder.name, failure: error.description))
        continue
      }
      let entry = settings.entry(for: folder.name)
      // `home` is the directory with the settings file that applies to `folder`.
      if let home = entry.home, [folder, "."].map(settings.absolute).contains(home) {
        usedSettings[home.name] = entry.settings
      }
      for name in names {
        let path = folder == "." ? FilePath(root: nil, components: name) : folder.appending(name)
        guard let status = try? fileSystem.status(at: path) else { continue }
        let isCandidate =
          status.kind == .directory ? !name.string.hasPrefix(".") : isWanted(path, name, entry)
        guard isCandidate else { continue }
        let hasSettingsFile = entry.home != nil
        if hasSettingsFile, isExcluded(path) {
          excludedCount += 1
          continue
        }
        switch status.kind {
        case .directory: waiting.append(path)
        case .regular: found.append(path.name)
        case .symbolicLink:
          hasLinks = true
          // Links to folders are not followed, because they may lead in a circle. A link that leads
          // nowhere is kept, so that it is reported as a file that can't be read.
          let target = kind(of: path)
          if target == .regular || target == nil { found.append(path.name) }
        default: break
        }
      }
    }
    return found
  }

  private func isWanted(
    _ path: FilePath, _ name: FilePath.Component, _ entry: LintSettingsFinder.FolderSettings
  ) -> Bool {
    if ConfigurationFileRecognizer.isStandardName(name.string) || isListed(path, in: entry) {
      return true
    }
    return ConfigurationFileRecognizer.isPossibleName(name.string) && kind(of: path) == .regular
      && ConfigurationFileRecognizer.hasConfiguration(at: path)
  }

  private func isListed(_ path: FilePath, in entry: LintSettingsFinder.FolderSettings) -> Bool {
    guard let home = entry.home, !entry.settings.files.isEmpty else { return false }
    var relative = settings.absolute(path)
    return relative.removePrefix(home)
      && entry.settings.files.contains { $0.matches(relative.name) }
  }
}
