import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The state of the cluster file system on a node of Proxmox VE.
struct ProxmoxState: Codable, Sendable, Hashable {
  /// True if the file system is mounted at `/etc/pve`.
  let isMounted: Bool

  /// True if the file system is mounted, but its program hangs or has ended; nil means false.
  var isDead: Bool?

  /// The process id of pmxcfs if it was started for this node alone, with `pmxcfs -l`; nil
  /// otherwise.
  let localProcess: Int32?

  /// The content of the shared file; nil if there is none or it can't be read.
  var file: Data?

  /// The names of the nodes whose pmxcfs takes no part in the file system; nil if that is not known.
  var offlineNodes: [String]?

  /// The part of `/etc/pve/.members` that says which nodes take part.
  private struct Members: Decodable {
    struct Node: Decodable { let online: Int }

    let nodelist: [String: Node]
  }

  /// Returns the state of this node; nil if the machine has no pmxcfs database.
  static func here() -> ProxmoxState? {
    let files = BoundedFileSystem()
    guard (try? files.status(at: Pmxcfs.database)) != nil else { return nil }
    let backend = try? ConfigurationBackend(holding: "/etc/pve/corosync.conf", in: files)
    let isMounted = backend?.distributes ?? false
    var state = ProxmoxState(
      isMounted: isMounted, localProcess: isMounted ? processStartedAlone() : nil, file: nil)
    // The file is only read if a request for its status succeeds.
    do throws(FileSystemError) {
      _ = try files.status(at: "/etc/pve/corosync.conf")
      let file = isMounted ? try? FileContent.readInTime("/etc/pve/corosync.conf") : nil
      state.file = file.map { Data($0) }
      let members = file.flatMap { _ in try? FileContent.readInTime("/etc/pve/.members") }
        .flatMap { try? JSONDecoder().decode(Members.self, from: Data($0)) }
      state.offlineNodes = members?.nodelist.filter { $0.value.online == 0 }.map(\.key).sorted()
    } catch {
      state.isDead = isMounted && error.isOfDeadFileSystem
    }
    return state
  }

  private static func processStartedAlone() -> Int32? {
    guard let id = try? FileContent.read("/run/pve-cluster.pid", limit: 64),
      let number = Int32(String(decoding: id.prefix { $0 != 0x0A }, as: UTF8.self)),
      let words = try? FileContent.read("/proc/\(number)/cmdline", limit: 1 << 16)
    else { return nil }
    let isAlone = words.split(separator: 0).contains { word in
      word.elementsEqual("-l".utf8) || word.elementsEqual("--local".utf8)
    }
    return isAlone ? number : nil
  }
}
