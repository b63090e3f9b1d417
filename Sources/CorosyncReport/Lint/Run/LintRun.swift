import CorosyncConf
import CorosyncStore
import Dispatch
import Synchronization
import SystemPackage

/// Finds the files at some paths, checks them in parallel, and repairs them if that is requested.
package struct LintRun: Sendable {
  /// The highest number of files that are in memory at the same time.
  package static let batch = 256

  /// The choices of the command line, which override those of settings files.
  package var overrides = LintSettings()

  /// The kind of repairs that are wanted; nil if the files are only checked.
  package var repair: FileRepairResult.Request?

  /// True if files that are named directly are skipped unless a search would find them.
  package var discovers = false

  /// The linter whose options apply unless a settings file changes them.
  private var defaultLinter: Linter
  private let settings: LintSettingsFinder

  /// The argument of `--base`: a revision, a directory or a file; nil if no change is checked.
  private let baseName: String?

  /// The baseline that has to be written; nil if there is none, or if it stays.
  private var newBaselineFile: String?

  /// The directory to which the paths in fingerprints are relative.
  private let home: FilePath

  /// Reads the baseline; throws if it can't be used.
  ///
  /// Unless it only shows repairs, a run writes the baseline if it is missing, or with
  /// `updatesBaseline`. With `needsBaseline`, as in CI, only `updatesBaseline` creates it,
  /// because a new baseline would hide all findings.
  package init(
    _ linter: Linter, base: String? = nil, baselineFile: String? = nil,
    updatesBaseline: Bool = false, needsBaseline: Bool = false
  ) throws {
    defaultLinter = linter
    settings = LintSettingsFinder(linter.ruleNames)
    home = settings.absolute(baselineFile.map { FilePath(name: $0).removingLastComponent() } ?? ".")
    if let baselineFile {
      let stored = try Baseline(file: baselineFile)
      if stored == nil, needsBaseline, !updatesBaseline {
        throw InputError(
          "the baseline \"\(escaped(baselineFile))\" is missing, and in CI a new one would hide all findings; "
            + "write it with --update-baseline, and commit it")
      }
      defaultLinter.baseline = updatesBaseline ? nil : stored
      if updatesBaseline || stored == nil { newBaselineFile = baselineFile }
    }
    baseName = base
  }

  /// Lints the files at the paths; calls `progress` with the numbers of finished and of all files.
  package func lint(
    _ paths: [String], progress: (_ done: Int, _ count: Int) -> Void = { _, _ in }
  ) throws -> LintResult {
    let search = ConfigurationFileSearch(
      paths, settings: settings, scope: discovers ? .discovered : .named)
    var files = search.files
    let base = try baseName.map { try LintBase($0, for: files, at: paths, settings: settings) }
    if case .directory(let directory) = base { files = directory.files }
    var result = LintResult()
    result.unsearched = search.unsearched + search.emptiedByExclusions
    result.excludedCount = search.excludedCount
    result.releases = Set(files.compactMap { try? linter(for: $0).options.release })
    for start in stride(from: 0, to: files.count, by: Self.batch) {
      let batch = files[start...].prefix(Self.batch)
      if case .revision(let revision) = base { revision.load(batch) }
      let checked = checkInParallel(batch, against: base)
      result.files += checked.map(\.report)
      result.repairs += checked.compactMap(\.repairs)
      progress(start + batch.count, files.count)
    }
    if base != nil {
      result.uncomparedCount = result.files.count { $0.failure == nil && !$0.hasBase }
    }
    if case .revision(let revision) = base {
      result.isComparedWithItself =
        revision.isCheckedOut && !result.files.contains(where: \.isChanged)
    }
    result.warnings = search.patternWarnings + result.repairs.flatMap(\.warnings)
    completeAcrossFiles(&result.files)
    let onlyShowsRepairs = repair?.isWritten == false
    if let newBaselineFile, !onlyShowsRepairs {
      let found = Baseline(result.files)
      result.warnings += try found.write(to: newBaselineFile)
      result.recordedCount = found.count
      result.files = result.files.map(\.withoutFindings)
    }
    return result
  }

  /// The linter for a file, with the settings of its directory; throws if these can't be used.
  package func linter(for file: String) throws -> Linter {
    let entries = settings.entries(for: LintSettingsFinder.folder(of: FilePath(name: file).name))
    if let failure = entries.last?.failure { throw InputError(failure) }
    var linter = defaultLinter
    var nearest = entries.first?.settings ?? LintSettings()
    // Requirements are inherited. One that an inner file repeats is reported once.
    for inherited in entries.dropFirst().flatMap(\.settings.requirements)
    where !nearest.requirements.contains(where: inherited.hasSameCondition) {
      nearest.requirements.append(inherited)
    }
    linter.options.apply(nearest)
    linter.options.apply(overrides)
    // An editor asks about any file that it opens, even an excluded one; no rule is selected then.
    if file != "-", !entries.isEmpty, settings.excludes(FilePath(name: file)) {
      linter.options.selected = []
    }
    return linter
  }

  private func source(_ file: String) throws -> LintSource {
    var path = settings.absolute(FilePath(name: file))
    // The path of a file outside of `home` stays absolute.
    _ = path.removePrefix(home)
    let identity = file == "-" ? file : path.name
    let bytes = try InputReader.content(of: file)
    return LintSource(name: file, identity: identity, bytes: bytes)
  }

  private typealias CheckedFile = (report: FileReport, repairs: FileRepairResult?)

  /// Returns the results in the order of the files.
  private func checkInParallel(_ files: ArraySlice<String>, against base: LintBase?)
    -> [CheckedFile]
  {
    let slots = Mutex([CheckedFile?](repeating: nil, count: files.count))
    DispatchQueue.concurrentPerform(iterations: files.count) { offset in
      let checked = check(files[files.startIndex + offset], against: base)
      slots.withLock { $0[offset] = checked }
    }
    return slots.withLock { filled in filled.compactMap { $0 } }
  }

  private func check(_ file: String, against base: LintBase?) -> CheckedFile {
    do {
      let linter = try linter(for: file)
      var source = try source(file)
      if let base { source = try base.completing(source) }
      // The repairs change `source`, so the report has the findings that remain.
      let repairs = repair.map { request in FileRepairResult.repair(&source, with: linter, request)
      }
      return (linter.lint(source), repairs)
    } catch {
      return (FileReport(file: file, failure: "\(error)"), nil)
    }
  }

  private func completeAcrossFiles(_ reports: inout [FileReport]) {
    let files = reports.map(\.file)
    CrossFileCheck(reports).complete(&reports) { index in
      // The standard input can't be read a second time.
      files[index] == "-" ? nil : try? source(files[index])
    } linter: { index in
      (try? linter(for: files[index])) ?? defaultLinter
    }
  }
}

extension Baseline {
  /// Reads the baseline in a file; nil if there is no such file.
  fileprivate init?(file path: String) throws {
    guard let bytes = try InputReader.readIfPresent(path) else { return nil }
    do {
      try self.init(parsing: LintSettingsText.decoded(bytes))
    } catch {
      throw InputError("\(escaped(path)):\(error.line): \(error)")
    }
  }

  /// Makes or replaces a file; returns the problems that remain although it is written.
  fileprivate func write(to path: String) throws(InputError) -> [String] {
    let bytes = Array(text.utf8)
    do throws(StoreError) {
      do throws(StoreError) {
        let file = try ConfigurationFile(path: FilePath(name: path))
        return try file.replace(with: bytes, over: file.read()).map(\.description)
      } catch .call(let error) where error.errno == .noSuchFileOrDirectory {
        try ConfigurationFile.make(FilePath(name: path), with: bytes, permissions: 0o644)
        return []
      }
    } catch .call(let error) {
      throw InputError("cannot write \"\(escaped(path))\": \(error.errno)")
    } catch {
      throw InputError(error.description)
    }
  }
}
