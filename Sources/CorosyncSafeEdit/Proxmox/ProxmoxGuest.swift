import CorosyncConf

/// A virtual machine or container of Proxmox VE, whose file is in the directory of its node.
struct ProxmoxGuest: Codable, Hashable, Sendable, CustomStringConvertible {
  /// The raw values are the names of the subdirectories.
  enum Kind: String, Codable, CaseIterable {
    case virtualMachine = "qemu-server"
    case container = "lxc"
  }

  let kind: Kind
  let id: UInt32

  var description: String { "\(kind == .container ? "CT" : "VM") \(id)" }

  static func all(of node: String, in files: WorkloadFileReader) -> [ProxmoxGuest] {
    Kind.allCases.flatMap { kind in
      let names = files.names(in: kind.directory(of: node)).filter { $0.hasSuffix(".conf") }
      let ids = names.compactMap { name in UInt32(name.prefix { $0 != "." }) }
      return ids.uniqued().sorted().map { ProxmoxGuest(kind: kind, id: $0) }
    }
  }

  func path(on node: String) -> String { "\(kind.directory(of: node))/\(id).conf" }
}

extension ProxmoxGuest.Kind {
  func directory(of node: String) -> String { "/etc/pve/nodes/\(node)/\(rawValue)" }
}

extension [ProxmoxGuest] {
  /// The guests as a list in a sentence.
  var names: String { list(map(\.description)) }

  /// Returns the command that moves the guests' files to the directory of another node.
  func move(from old: String, to new: String) -> ShellCommand {
    ShellCommand(
      inOrder: map(\.kind).uniqued().map { kind -> ShellCommand in
        let target = kind.directory(of: new)
        return "mkdir -p \(target) && mv \(kind.directory(of: old))/*.conf \(target)"
      })
  }
}
