/// A `totem.key` that is added to the file of Proxmox VE.
///
/// Elsewhere, a file that gets a secret is closed to other users. But pmxcfs writes each node's local
/// copy anew after every change, with mode 0644.
enum KeyExposedOnProxmoxHazard: HazardRule {
  static let ids: [Hazard.ID] = [.keyExposedOnProxmox]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.options.profile == .proxmox, subject.old.totem.crypto.key == nil,
      let key = subject.new.totem.crypto.key
    else { return [] }
    return [
      hazard(
        "every user of every node could read totem.key, because Proxmox VE copies the file to "
          + "/etc/corosync/corosync.conf with mode 0644",
        advice: "keep the key in a key file; to replace it there: corosync-edit key renew",
        at: key.range)
    ]
  }
}
