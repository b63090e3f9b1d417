import CorosyncConf
import CorosyncStore

/// The effect on quorum if only two votes are left after nodes or the device are removed.
struct TwoNodesLeft {
  static let meaning =
    "note: either of the two nodes can go on alone, which needs fencing; after a start each waits until "
    + "it has seen the other (wait_for_all)"

  /// True if the removal switches `two_node` on.
  private(set) var getsTwoNode = false

  /// The notes for the user before the change; empty if more or fewer votes are left.
  private(set) var notes: [String] = []

  init(after removals: [any EditOperation], _ workspace: Workspace) {
    guard let old = try? workspace.configuration() else { return }
    var document = old.document
    document.isOfProxmox = workspace.store.isOfProxmox
    guard let new = try? QuorumSettings(Configuration(document.applying(removals))) else { return }
    getsTwoNode = new.twoNode && !QuorumSettings(old).twoNode
    if getsTwoNode {
      notes = ["note: two_node is switched on, since two nodes are left", Self.meaning]
    } else if new.needsTwoNode {
      let program = workspace.store.isOfProxmox ? "pvecm" : "corosync-edit"
      notes = [
        "note: neither of the two nodes that are left has quorum alone; a third vote helps: "
          + "\(program) qdevice setup ADDRESS"
      ]
    }
  }
}
