import CorosyncConf
import CorosyncReport

extension PreparedEdit {
  /// The number of warnings that `lint` shows both before and after the change.
  ///
  /// ``oldFindings`` can have more: `lint` obeys suppressions and settings files, and has one
  /// finding for all leftovers of an old release.
  package var oldLintWarningCount: Int {
    guard oldFindings.contains(where: { $0.severity == .warning }) else { return 0 }
    var options = LintOptions()
    options.release = live.document.release
    if live.document.isOfProxmox == true { options.rules.profile = .proxmox }
    // With a broken settings file lint shows no findings either.
    guard let linter = try? LintRun(Linter(options)).linter(for: path) else { return 0 }
    let before = linter.diagnostics(in: LintSource(name: path, bytes: live.document.bytes))
    let after = linter.diagnostics(in: LintSource(name: path, bytes: candidate.document.bytes))
    return after.separated(known: before).old.count { $0.severity == .warning }
  }
}
