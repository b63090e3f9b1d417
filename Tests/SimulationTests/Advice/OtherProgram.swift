import MemoryFiles
import SystemPackage

@testable import CorosyncSafeEdit

/// A command line that the simulation carries out without `corosync-edit`.
struct OtherProgram {
  let run: (inout World.State) throws -> Void

  /// Returns nil for a command that is not simulated.
  init?(_ words: [String], on node: Int, in state: World.State) {
    let run =
      switch words.first {
      case "systemctl" where words == ["systemctl", "restart", "pve-cluster"]:
        Self.restartOfPmxcfs(on: node)
      case "systemctl": Self.systemctl(words, on: node)
      case "scp": Self.copy(words.filter { !$0.hasPrefix("-") }, from: node)
      case "cp": Self.copyOfSharedFile(words, on: state.nodes[node])
      case "corosync-edit": Self.correction(words, of: state.nodes[node])
      default: nil as ((inout World.State) throws -> Void)?
      }
    guard let run else { return nil }
    self.run = run
  }

  private static func restartOfPmxcfs(on node: Int) -> ((inout World.State) throws -> Void)? {
    { try $0.restartPmxcfs(on: node) }
  }

  /// Starts, stops or enables simulated services.
  private static func systemctl(_ words: [String], on node: Int)
    -> ((inout World.State) throws -> Void)?
  {
    let known: [SystemService.Action] = [.start, .stop, .restart, .enable, .disable]
    guard let action = known.first(where: { words.starts(with: ["systemctl", "\($0)"]) }) else {
      return nil
    }
    let names = words.dropFirst(2).filter { $0 != "--now" }
    let services = [SystemService.corosync, .device, .pacemaker].filter { names.contains($0.name) }
    guard services.count == names.count else { return nil }
    let actions =
      words.contains("--now") ? [action, action == .enable ? .start : .stop] : [action]
    return { state in
      for service in services {
        for action in actions { try state.perform(action, service, on: node) }
      }
    }
  }

  /// Copies files to the same folder on another machine.
  private static func copy(_ words: [String], from node: Int)
    -> ((inout World.State) throws -> Void)?
  {
    guard let name = words.last?.prefix(while: { $0 != ":" }) else { return nil }
    return { state in
      guard let target = state.site?.machine(at: String(name), from: node),
        state.hasSSH(from: node, to: target)
      else { throw Errno.hostIsDown }
      if words.contains(QdeviceStatusReader.certificateFolder) {
        guard state.hasCertificates(node) else { throw Errno.noSuchFileOrDirectory }
        state.site?.machines[target].hasCertificates = true
        return
      }
      for path in words.dropFirst().dropLast().map({ FilePath($0) }) {
        guard let bytes = state.nodes[node].files.bytes(at: path) else {
          throw Errno.noSuchFileOrDirectory
        }
        state.nodes[target].files.put(path, bytes, permissions: path == Node.key ? 0o400 : 0o644)
      }
    }
  }

  /// Replaces the local copy of a Proxmox VE host with the file in its `/etc/pve`.
  private static func copyOfSharedFile(_ words: [String], on node: Node)
    -> ((inout World.State) throws -> Void)?
  {
    guard words.suffix(2) == ["/etc/pve/corosync.conf", Node.file.string],
      let shared = node.pmxcfs?.content
    else { return nil }
    return { _ in node.files.put(Node.file, shared) }
  }

  /// Corrects the braces or the version in a machine's own file, as `lint --fix` or a person would.
  private static func correction(_ words: [String], of node: Node)
    -> ((inout World.State) throws -> Void)?
  {
    let isCorrection = words.contains(["edit", "--here"]) || words.contains(["lint", "--fix"])
    guard isCorrection else { return nil }
    if node.content.hasWrongTotemVersion {
      let corrected = node.content.replacing(" version: 3\n".utf8, with: " version: 2\n".utf8)
      return { _ in node.files.put(Node.file, corrected) }
    }
    let braces = (["{", "}"] as [Unicode.Scalar]).map { brace in
      node.content.count { $0 == UInt8(ascii: brace) }
    }
    guard braces[0] == braces[1] + 1 else { return nil }
    return { _ in node.files.put(Node.file, node.content + "}\n".utf8) }
  }
}
