import CorosyncConf

/// The warning against a restart with an edit that the running nodes have not loaded.
///
/// After a reload that had no effect, the Proxmox VE guide tells its readers to restart corosync.
enum RestartWarning {
  /// Returns the warning as one clause; nil if the edit keeps the addresses and the encryption.
  static func text(for edit: Configuration, running: Configuration) -> String? {
    guard running.nodes.count > 1 else { return nil }
    let subject: String
    if !running.links(movedIn: edit).isEmpty {
      subject = "addresses"
    } else if running.encryptionText() != edit.encryptionText() {
      subject = "encryption"
    } else {
      return nil
    }
    return
      "don't restart corosync or reboot: with the edited \(subject), a node may be unable to rejoin"
  }
}
