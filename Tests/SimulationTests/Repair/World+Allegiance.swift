import MemoryFiles
import TestSupport

/// The cluster to which a machine belongs, as far as its files and its daemon show it.
enum Allegiance {
  case own

  /// It has the file and the key of another cluster, and must be left alone.
  case stranger

  /// It has parts of both clusters, so a repair may take it or leave it.
  case unclear
}

extension World.State {
  func allegiance(of node: Int) -> Allegiance {
    if site?.machines[node].cloneOf != nil { return .unclear }
    let corosync = nodes[node].corosync
    let hasForeignFile = load(nodes[node].content)?.name == "other"
    let runsForeignFile = corosync.isRunning && corosync.loaded?.name == "other"
    if runsCluster(node) {
      return hasForeignFile && corosync.members.count == 1 ? .unclear : .own
    }
    guard hasForeignFile else { return runsForeignFile ? .unclear : .own }
    let key = nodes[node].files.bytes(at: Node.key)
    return key != nil && key != BrokenCluster.otherKey(of: node) ? .unclear : .stranger
  }
}
