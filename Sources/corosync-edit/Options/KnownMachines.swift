import CorosyncConf
import CorosyncStore
import Glibc

/// The machines to which a command may connect.
struct KnownMachines {
  /// The labels of the nodes; never empty.
  let nodes: [String]

  /// The nodeids, and the names of machines that are not nodes.
  private var others: [String] = []

  init?(nodes: [String]) {
    if nodes.isEmpty { return nil }
    self.nodes = nodes
  }

  /// Reads the nodes and the qnetd host from a file.
  ///
  /// Returns nil unless it is a regular file with nodes; a pipe can be read only once.
  init?(file path: String) {
    guard Self.isRegularFile(path), let bytes = try? FileReader.readInTime(path) else { return nil }
    let file = Configuration(Document(bytes))
    self.init(nodes: file.nodes.map(\.label))
    others = file.nodeIDs.map { "\($0)" }
    if let host = file.quorum.device?.net.host?.value { others.append(host) }
  }

  private static func isRegularFile(_ path: String) -> Bool {
    // A call below /etc/pve can hang, and only the read has a time limit.
    if path.hasPrefix("/etc/pve/") { return true }
    var status = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
  }

  func contains(_ name: String) -> Bool { nodes.contains(name) || others.contains(name) }

  func adding(_ names: [String?]) -> KnownMachines {
    var known = self
    known.others += names.compactMap(\.self)
    return known
  }

  func adding(_ machines: KnownMachines) -> KnownMachines {
    adding(machines.nodes + machines.others)
  }
}
