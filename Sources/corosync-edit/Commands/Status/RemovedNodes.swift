import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The names of nodes that the running cluster still lists and the file no longer has.
struct RemovedNodes {
  private var names: [NodeID: String] = [:]

  init() {}

  /// Searches for the names in the running configuration, then in the former contents of the file,
  /// the newest first.
  init(missingIn view: ClusterView, _ workspace: Workspace) {
    let listed = Set(view.configuration.nodes.compactMap(\.id?.value))
    var missing = Set(view.state?.members.map(\.id) ?? []).subtracting(listed)
    func search(_ document: Document) {
      for node in Configuration(document).nodes {
        guard let id = node.id?.value, let name = node.name?.value, missing.remove(id) != nil
        else { continue }
        names[id] = name
      }
    }
    guard !missing.isEmpty else { return }
    if let map = try? workspace.cluster?.configuration(within: Workspace.askLimit) {
      search(RunningDocument(map, release: workspace.release).document)
    }
    let journal = workspace.store.journal
    for entry in (try? journal.list().entries) ?? []
    where entry.file == workspace.store.file.realPath {
      guard !missing.isEmpty else { return }
      if let bytes = try? journal.oldBytes(of: entry.id) {
        search(Document(bytes, release: workspace.release))
      }
    }
  }

  subscript(id: UInt32) -> String? { names[NodeID(rawValue: id)] }
}
