/// A problem of the file that this node's daemon reads in place of the shared one.
struct ProxmoxCopyFault {
  /// The name of the node.
  let node: String

  /// The problem, as one clause.
  let reason: String

  let advice: Referral

  /// The `config_version` that Proxmox VE finds in the copy; 0 if it finds none.
  let version: UInt64

  /// The content of the copy; nil if it is missing.
  let copy: [UInt8]?

  /// True if the copy has a higher `config_version` than the shared file, so the node keeps the
  /// copy.
  var isNewer = false

  /// True if the copy has at least the `config_version` of the shared file, and so never came from it.
  var isEdited = false

  var message: String { "\(reason); \(advice.text)" }
}
