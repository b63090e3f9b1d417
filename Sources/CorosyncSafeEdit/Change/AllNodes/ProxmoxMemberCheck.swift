import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Refuses a change that starts on a member without pmxcfs, in a cluster of Proxmox VE.
///
/// Such a member, often a small machine that only adds a vote, can neither lock nor write the shared
/// file. The change would reach just the local copies, and the next `pvecm add` would start from the
/// old file.
struct ProxmoxMemberCheck {
  /// The members that have pmxcfs, with their local copies.
  let members: [(label: String, file: Data?)]

  /// Throws unless the store has the shared file, or the members have the new content already, as
  /// with `sync --from` one of them.
  func refuse(_ edit: PreparedEdit, of store: ConfigurationStore) throws(SafeEditError) {
    if store.isOfProxmox { return }
    guard let member = members.first(where: { $0.file != Data(edit.bytes) }) else { return }
    throw .objected([
      Objection(
        message:
          "this node has no pmxcfs, so it can't change \(Pmxcfs().sharedFile), which other members use",
        advice: "run the command on \(escaped(member.label))")
    ])
  }
}
