import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The nodes as `/etc/pve/.members` lists them, which is readable without quorum too.
struct ProxmoxMembers: Decodable {
  private struct Member: Decodable { let ip: String? }

  private let nodelist: [String: Member]

  /// Returns nil if the bytes have no list of nodes.
  init?(_ bytes: [UInt8]) {
    guard let members = try? JSONDecoder().decode(Self.self, from: Data(bytes)) else { return nil }
    self = members
  }

  /// Returns the list of this machine; nil if it has no pmxcfs that answers.
  static func here() -> ProxmoxMembers? {
    guard (try? LocalFileSystem().status(at: Pmxcfs.database)) != nil else { return nil }
    return (try? FileContent.readInTime("/etc/pve/.members")).flatMap { ProxmoxMembers($0) }
  }

  /// Returns the management address of a node; nil if it has not told one since pmxcfs started here.
  func address(of node: String) -> String? {
    nodelist[node]?.ip.flatMap { IPAddress($0) }?.description
  }
}
