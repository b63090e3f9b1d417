import CorosyncConf
import CorosyncStore
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// A model of how the cluster file system of Proxmox VE distributes `corosync.conf`.
///
/// As with the real one, each node gets a copy unless its own copy has a higher version, and a
/// single reload follows.
final class TwinPmxcfs: Sendable {
  struct State: Sendable {
    /// The copies of the other nodes; the copy of this node is a real file.
    var others: [UInt32: [UInt8]] = [:]
    var seen: [UInt8] = []

    /// True if a reload follows after each change.
    var reloads = true

    /// The nodes that get new content only after the reload.
    var late: Set<UInt32> = []

    /// The lines of the cluster's log.
    var log: [String] = []
  }

  private let live: String

  /// The path of this node's copy.
  let copy: String
  let state: Mutex<State>

  init(live: String, copy: String) throws {
    (self.live, self.copy) = (live, copy)
    let bytes = try CommandFile.read(live)
    try CommandFile.write(bytes, to: copy)
    state = Mutex(State(others: [2: bytes, 3: bytes], seen: bytes))
  }

  var backend: ConfigurationBackend {
    .pmxcfs(Pmxcfs(root: FilePath(live).removingLastComponent(), nodeCopy: FilePath(copy)))
  }

  func change(_ body: (inout State) -> Void) { state.withLock { body(&$0) } }

  /// The content that each node's daemon reads.
  var copies: [UInt32: [UInt8]] {
    var copies = state.withLock { $0.others }
    copies[1] = (try? CommandFile.read(copy)) ?? []
    return copies
  }

  /// Copies changed content to the nodes; returns true if a reload follows.
  func distribute() -> Bool {
    guard let bytes = try? CommandFile.read(live) else { return false }
    let (isNew, reloads, late) = state.withLock { state in
      defer { state.seen = bytes }
      return (state.seen != bytes, state.reloads, state.late)
    }
    guard isNew, let version = Self.version(bytes) else { return false }
    for (node, copy) in copies where version >= Self.version(copy) ?? 0 && !late.contains(node) {
      if node == 1 {
        try? CommandFile.write(bytes, to: self.copy)
      } else {
        change { $0.others[node] = bytes }
      }
    }
    return reloads
  }

  /// The number in the first `config_version: NUMBER` anywhere, even in a comment.
  private static func version(_ bytes: [UInt8]) -> UInt64? {
    let text = String(decoding: bytes, as: UTF8.self)
    return text.firstMatch(of: /config_version\s*:\s*(\d+)/).flatMap { UInt64($0.1) }
  }

  /// The cluster's log, with users before their texts.
  var log: ProxmoxClusterLogWriter {
    ProxmoxClusterLogWriter { text, login in self.change { $0.log.append("\(login): \(text)") } }
  }

  /// A reader that returns the copies of other nodes as if by ssh.
  var reader: ProxmoxCopyReader {
    ProxmoxCopyReader { _, nodes, _ in
      nodes.map { node in
        .success(self.copies[node.id?.value.rawValue ?? 0])
      }
    }
  }
}
