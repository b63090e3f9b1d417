import CorosyncConf
import CorosyncStore
import SystemPackage

/// The record of the values with which corosync has started, for a reload that the journal lacks.
///
/// After a reload, the daemon's map shows new values that the daemon does not use yet.
struct SettingsInUse {
  private let state: StateDirectory
  private var path: FilePath { state.path.appending("started.conf") }

  init(in state: StateDirectory) { self.state = state }

  /// Returns the recorded content; nil if there is none from a daemon that started at this time.
  func content(since start: Duration) -> [UInt8]? {
    guard let written = try? state.fileSystem.status(at: path).modified, written > start else {
      return nil
    }
    return try? state.fileSystem.contentIfPresent(of: path)
  }

  func record(_ content: [UInt8]) throws {
    try state.prepare()
    try state.fileSystem.putWhole(content, at: path, permissions: 0o600)
  }
}
