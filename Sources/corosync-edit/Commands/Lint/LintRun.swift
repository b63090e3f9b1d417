import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import Dispatch
import Glibc
import Subprocess
import Synchronization
import SystemPackage

/// Checks files in parallel, and repairs them if that is requested.
struct LintRun {
  enum Repair: Equatable {
    case none
    case write(unsafe: Bool)
    case show(unsafe: Bool)

    var isUnsafe: Bool { self == .write(unsafe: true) || self == .show(unsafe: true) }
  }

  struct Outcome {
    var report: FileReport
    var repairs: [FixRun.Applied] = []

    /// The repaired content of the standard input; nil for other files.
    var repaired: [UInt8]?
    var difference: [String] = []

    /// The reason why no repair is tried on the file's content; nil if repairs are allowed.
    var hindrance: EditError?

    /// The reason why the file was not repaired; `isFailure` is true for an error of the file
    /// system.
    var refusal: (reason: String, isFailure: Bool)?
  }

  /// The highest number of files that are in memory at the same time.
  private static let batch = 256

  /// The options that apply unless a settings file changes them.
  let defaults: LintOptions

  let selection: LintSelection
  let settings: SettingsFinder
  let baseline: Baseline?

  /// The folder to which the paths in fingerprints are relative.
  let home: FilePath

  let base: LintBase?
  let repair: Repair
  let ownFiles: OwnFiles?
  let console: Console

  func outcomes(_ files: [String]) -> [Outcome] {
    var outcomes: [Outcome] = []
    outcomes.reserveCapacity(files.count)
    while outcomes.count < files.count {
      let start = outcomes.count
      let count = min(Self.batch, files.count - start)
      let slots = Mutex([Outcome?](repeating: nil, count: count))
      DispatchQueue.concurrentPerform(iterations: count) { offset in
        let outcome = outcome(files[start + offset])
        slots.withLock { $0[offset] = outcome }
      }
      outcomes += slots.withLock { $0.compactMap { $0 } }
      if files.count > Self.batch {
        console.progress("\(outcomes.count) of \(counted(files.count, "file"))")
      }
    }
    if files.count > Self.batch { console.endProgress() }
    return outcomes
  }

  /// The linter for a file, with the settings of its folder; throws if these can't be used.
  func linter(for file: String) throws -> Linter {
    let entry = settings.entry(for: SettingsFinder.folder(of: FilePath(file).string))
    if let failure = entry.failure { throw Failure(.files, failure) }
    var options = defaults
    options.apply(entry.settings)
    selection.apply(to: &options)
    return Linter(options, baseline: baseline)
  }

  func source(_ file: String, bytes: [UInt8]) throws -> LintSource {
    LintSource(
      name: file, identity: identity(of: file), bytes: bytes, base: try base?.content(for: file))
  }

  private func identity(of file: String) -> String {
    if file == "-" { return file }
    var path = SettingsFinder.absolute(FilePath(file))
    _ = path.removePrefix(home)
    return path.string
  }

  private func outcome(_ file: String) -> Outcome {
    do {
      let linter = try linter(for: file)
      let source = try source(file, bytes: try InputFile.read(file))
      return repair == .none
        ? Outcome(report: linter.lint(source)) : repaired(source, linter)
    } catch {
      return Outcome(report: FileReport(file: file, failure: "\(error)"))
    }
  }

  private func repaired(_ source: LintSource, _ linter: Linter) -> Outcome {
    let run = FixRun(source, with: linter, allowingUnsafe: repair.isUnsafe)
    var outcome = Outcome(report: linter.lint(source))
    if source.name == "-", case .write = repair { outcome.repaired = run.bytes }
    guard run.bytes != source.bytes else {
      outcome.hindrance = run.objection
      return outcome
    }
    if case .show = repair {
      outcome.difference =
        LineDifference(from: source.bytes, to: run.bytes).unified(path: source.name)
    } else {
      outcome.refusal = write(run.bytes, over: source)
      if outcome.refusal != nil { return outcome }
    }
    outcome.repairs = run.applied
    outcome.report = linter.lint(source.replacing(run.bytes))
    return outcome
  }

  /// Puts the content in place; returns the reason if that is not possible, and nil if it worked.
  private func write(
    _ bytes: [UInt8], over source: LintSource
  ) -> (reason: String, isFailure: Bool)? {
    if source.name == "-" { return nil }
    do {
      let file = try ConfigurationFile(path: FilePath(source.name))
      if let objection = ownFiles?.objection(to: file) { return (objection, false) }
      let now = try file.read()
      guard now.bytes == source.bytes else { throw StoreError.changedMeanwhile(now: now) }
      console.complain(try file.replace(with: bytes, over: now).map { "warning: \($0)" })
      return nil
    } catch {
      return ("\(error)", true)
    }
  }
}

/// The files that the running cluster uses, which `lint --fix` must not change.
///
/// Only commands that also load and verify a change may write them.
struct OwnFiles {
  private let daemonFile: FilePath?

  init() {
    daemonFile = Daemon.find()?.realPath
  }

  /// The reason why a file must not be changed here, with advice; nil if it may be.
  func objection(to file: ConfigurationFile) -> String? {
    guard file.realPath == daemonFile || file.realPath.starts(with: "/etc/pve") else { return nil }
    let path = file.path.string
    return
      "\"\(escaped(path))\" is the file of the running cluster, and was not changed; repair a copy: "
      + "\(command: "corosync-edit lint --fix - <\(path) >NEW"); then: corosync-edit apply NEW"
  }
}

/// The former contents with which the linted files are compared.
enum LintBase {
  case content([UInt8])
  /// A revision in the repository of each file.
  case revision(String)

  /// Reads the text as the path of a file if there is one, or else as a revision.
  init(_ text: String) throws {
    if let bytes = try InputFile.readIfPresent(text) {
      self = .content(try InputFile.withinLimit(bytes, of: text))
    } else {
      self = .revision(text)
    }
  }

  /// The former content of the file at `path`; nil if the revision does not have this file.
  func content(for path: String) throws -> [UInt8]? {
    switch self {
    case .content(let bytes): bytes
    case .revision(let revision): try Self.show(revision, FilePath(path))
    }
  }

  private static func show(_ revision: String, _ path: FilePath) throws -> [UInt8]? {
    // For a symbolic link git has only the path to which it leads, and not the content there.
    let path = (try? BoundedFileSystem().resolve(path)) ?? path
    guard let name = path.lastComponent?.string else { return nil }
    let folder = path.removingLastComponent()
    if let bytes = try git(["show", "\(revision):./\(name)"], in: folder).bytes {
      return try InputFile.withinLimit(bytes, of: "\(revision):\(path)")
    }
    let check = try git(["rev-parse", "--verify", "--quiet", "\(revision)^{commit}"], in: folder)
    guard check.bytes == nil else { return nil }
    // Before the first commit HEAD names a branch that does not exist yet, and every file is new.
    if revision == "HEAD", try git(["symbolic-ref", "--quiet", "HEAD"], in: folder).bytes != nil {
      return nil
    }
    let detail = check.reason.isEmpty ? "" : " (git: \(check.reason))"
    let reason = "there is no such revision and no such file\(detail)"
    throw Failure(
      .files, "cannot read \"\(escaped(revision))\" for \"\(escaped(path.string))\": \(reason)")
  }

  /// The output of git; nil if it failed, with the reason.
  private static func git(
    _ arguments: [String], in folder: FilePath
  ) throws -> (bytes: [UInt8]?, reason: String) {
    do {
      return try blocking {
        let result = try await run(
          .name("git"), arguments: Arguments(arguments),
          workingDirectory: folder.isEmpty ? "." : folder,
          output: .bytes(limit: ConfigurationFile.sizeLimit), error: .string(limit: 4096))
        let reason = result.standardError.split(separator: "\n").first ?? ""
        return (
          result.terminationStatus.isSuccess ? result.standardOutput : nil, escaped(String(reason))
        )
      }
    } catch {
      throw Failure(.files, "cannot run git: \(error)")
    }
  }
}
