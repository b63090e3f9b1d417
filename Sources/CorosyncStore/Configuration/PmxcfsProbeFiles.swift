import SystemPackage

/// The files in `/run` that the probes of all processes share; only root can use them.
struct PmxcfsProbeFiles {
  /// What one process tells the next ones, so that they need not wait as long.
  enum Note: String, CaseIterable {
    /// A probe has got no answer.
    case hang = "hung"

    /// That was so even with ``PmxcfsPatience``.
    case confirmedHang = "confirmed"
  }

  /// The device of the mount, so that a new pmxcfs is not blamed for the hang of the old one.
  let device: UInt64

  /// The seconds for which a hang counts as recent.
  private static let memory: Int64 = 30

  private let files = LocalFileSystem()

  init(device: UInt64) { self.device = device }

  private func path(_ name: String) -> FilePath {
    FilePath("/run/corosync-edit-probe.\(device).\(name)")
  }

  /// Returns the file that lets one child at a time into a scope; nil if it can't be created.
  ///
  /// A child that can't be killed keeps the lock. Those of later commands wait for the lock, where
  /// they can be killed, so they don't pile up.
  func lock(for scope: String) -> FilePath? {
    guard let file = try? files.open(path(scope), for: .locking) else { return nil }
    files.close(file)
    return file.path
  }

  func write(_ note: Note) {
    // Without the note, the next process only waits longer.
    if let file = try? files.open(path(note.rawValue), for: .rewriting) { files.close(file) }
  }

  func removeNotes() {
    for note in Note.allCases where hasRecent(note) { try? files.removeFile(path(note.rawValue)) }
  }

  func hasRecent(_ note: Note) -> Bool {
    guard let status = try? files.status(at: path(note.rawValue)) else { return false }
    let age = SystemClock().now().secondsSince1970 - status.modified.components.seconds
    return (0...Self.memory).contains(age)
  }
}
