import CorosyncStore
import SystemPackage

extension GuardUnit {
  /// Removes the unit unless a change of all nodes is open; the caller must not have the lock.
  ///
  /// A unit that stays does no harm: its guard finds no change, and removes it.
  func removeIfUnused(by journal: Journal) {
    func isUnused() -> Bool {
      guard isInstalled(for: journal.directory.path),
        let open = try? journal.openEntriesOfAllFiles()
      else { return false }
      return !open.contains(where: \.isOfAllNodes)
    }
    // An agent installs the unit and records its change under the lock, which most calls don't need.
    guard isUnused(), let lock = try? journal.lock(waiting: .seconds(1)) else { return }
    defer { lock.release() }
    if isUnused() { try? remove() }
  }
}
