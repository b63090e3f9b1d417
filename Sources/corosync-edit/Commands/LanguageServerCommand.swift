import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import Glibc
import SystemPackage

struct LanguageServerCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lsp", abstract: "Run a language server, for diagnostics in your editor.",
    discussion: """
      Your editor starts this command, and talks to it with the Language Server Protocol. \
      Documentation/editors.md has the settings.
      """)

  @OptionGroup var layout: FileLayoutOptions
  @OptionGroup var target: ReleaseOptions

  /// Has no effect; it is accepted because some editors pass it to every language server.
  @Flag(help: .hidden)
  var stdio = false

  func validate() throws {
    if isatty(STDIN_FILENO) == 1 {
      throw ValidationError(
        "lsp is started by an editor; to check a file yourself use \"corosync-edit lint FILE\"")
    }
  }

  func run() throws {
    let chooser = LSPLintChecksChooser(given: target.corosync, release: target.release)
    var server = LanguageServer(
      layout: { RepositorySettings().layout(of: $0, chosen: layout.indent) },
      standard: { chooser.standard(for: $0) })
    var piece = [UInt8](repeating: 0, count: 1 << 16)
    while !server.hasEnded {
      // Waiting input may change the text, so all input is read before the next check.
      if server.hasWork, !hasInput {
        StandardOutput.write(server.judge())
        continue
      }
      let count = try piece.withUnsafeMutableBytes {
        try FileDescriptor.standardInput.read(into: $0)
      }
      let hasInputEnded = count == 0
      if hasInputEnded { break }
      StandardOutput.write(server.receive(piece[..<count]))
      try StandardOutput.check()
    }
    if !server.hasEndedWell { throw ExitStatus.refused.code }
  }

  /// True if there is something to read, or the input has ended.
  private var hasInput: Bool {
    var input = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
    return poll(&input, 1, 0) > 0
  }
}

/// Chooses the checks for files that an editor opens.
struct LSPLintChecksChooser {
  /// The corosync release that was given as an option; nil for none.
  let given: Release?

  /// The corosync release to use if no settings file names another one.
  let release: Release

  /// The checks for the file at a path; the path is nil for a text without a file.
  func standard(for path: String?) -> EditorCheckMode {
    let path = path.map { FilePath($0) }
    return path.flatMap { replacement($0) } ?? .lint(linter(path))
  }

  /// The checks for a copy of a live file that ``WorkingCopy`` made; nil for other files.
  private func replacement(_ copy: FilePath) -> EditorCheckMode? {
    let origin = copy.removingLastComponent().appending(UnfinishedEditCopy.originName)
    guard let base = try? InputReader.readIfPresent("\(copy).base"),
      let pathOfLiveFile = try? InputReader.readIfPresent(origin.string),
      let live = try? StoreAndDaemon(
        path: String(decoding: pathOfLiveFile, as: UTF8.self), command: CurrentUser.command)
    else { return nil }
    return .replacement(
      of: Configuration(Document(base, release: release)),
      RuleOptions(profile: live.store.backend.distributes ? .proxmox : nil),
      isRunning: live.cluster != nil)
  }

  /// Returns the linter for a file with its settings file; without settings if they are faulty.
  private func linter(_ path: FilePath?) -> Linter {
    var options = LintOptions()
    options.release = given ?? release
    guard let path else { return Linter(options) }
    options.rules.profile = .here(of: path.string)
    do {
      var run = try LintRun(Linter(options))
      run.overrides.release = given
      return try run.linter(for: path.string)
    } catch {
      Console().complain("warning: \(error)")
      return Linter(options)
    }
  }
}
