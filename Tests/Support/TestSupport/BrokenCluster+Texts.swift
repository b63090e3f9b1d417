extension BrokenCluster {
  /// The text of each content, made from the file of a healthy cluster.
  public struct Texts: Sendable {
    /// The file that Debian's package installs, without its comments.
    public static let example = """
      totem {
      \tversion: 2
      \tcluster_name: debian
      \tcrypto_cipher: none
      \tcrypto_hash: none
      }

      logging {
      \tto_stderr: yes
      \tto_logfile: yes
      \tlogfile: /var/log/corosync/corosync.log
      \tto_syslog: yes
      }

      quorum {
      \tprovider: corosync_votequorum
      }

      nodelist {
      \tnode {
      \t\tname: node1
      \t\tnodeid: 1
      \t\tring0_addr: 127.0.0.1
      \t}
      }

      """

    /// The lines of the base text, with the quorum settings of the cluster.
    private let lines: [String]

    /// The same lines before the cluster's past.
    private let formerLines: [String]
    private let cluster: BrokenCluster

    /// The addresses of the host names in the texts, which are the same on all machines.
    public private(set) var hosts: [String: String] = [:]

    /// Returns the address that replaces an IPv4 address in a renumbering: 30 more in the last byte.
    public static func newAddress(for address: String) -> String {
      let bytes = address.split(separator: ".").compactMap { Int($0) }
      return (bytes.dropLast() + [(bytes.last ?? 0) + 30]).map(String.init).joined(separator: ".")
    }

    fileprivate init(
      of cluster: BrokenCluster, base: String, deviceHost: String, formerNetwork: String
    ) {
      self.cluster = cluster
      var quorum: [String] = []
      if cluster.hasTwoNode { quorum = ["two_node: 1"] }
      if cluster.hasDevice {
        quorum = [
          "device {", "  model: net", "  votes: 1", "  net {", "    host: \(deviceHost)",
          "    algorithm: ffsplit", "  }", "}",
        ]
      }
      var all = base.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        .replacingLine(of: "provider") { ["provider: \($0)"] + quorum }
      if cluster.usesUdpu {
        for (key, value) in [
          ("transport", "udpu"), ("crypto_cipher", "none"), ("crypto_hash", "none"),
        ] {
          all = all.replacingLine(of: key) { _ in ["\(key): \(value)"] }
        }
      }
      var lines = all
      if cluster.past == .nodeRemoved {
        lines.removeSubrange(all.block(ofNode: cluster.machines.count))
      }
      self.lines = lines
      formerLines = all.replacingLine(of: "ring0_addr") { address in
        let former = formerNetwork + (address.split(separator: ".").last ?? "")
        return ["ring0_addr: \(cluster.past == .linkMoved ? former : address)"]
      }
      for link in 0..<cluster.linkCount where cluster.usesHostNames {
        for address in all.compactMap({ $0.value(of: "ring\(link)_addr") }) {
          hosts["ring\(link)-\(address.suffix(1))"] = address
        }
      }
    }

    /// Returns the text of a content on the machine at a position, counted from 0.
    public func text(of content: Content, on machine: Int) -> String {
      let result: [String] =
        switch content {
        case .current: version(5, token: 3000)
        case .older: version(4, token: 2000)
        case .newer: version(6, token: 4000)
        case .edited: version(5, token: 3000, adding: ["max_messages: 20"])
        case .renumbered: renumbered
        case .ancestor: stamped(formerLines, version: 1, settings: ["token: 3000"])
        case .moreNodes: moreNodes
        case .fewerNodes: fewerNodes
        case .moreVotes:
          version(6, token: 3000).replacingLine(of: "nodeid") { id in
            ["nodeid: \(id)"] + (id == "1" ? ["quorum_votes: 3"] : [])
          }
        case .fewerLinks: version(6, token: 3000).replacingLine(of: "ring1_addr") { _ in [] }
        case .unversioned: version(5, token: 3000).replacingLine(of: "config_version") { _ in [] }
        case .broken: broken
        case .invalid: version(6, token: 3000).replacingLine(of: "version") { _ in ["version: 3"] }
        case .foreign: foreign(on: machine)
        case .example: [Self.example]
        }
      return withHostNames(result).joined(separator: "\n")
    }

    private func withHostNames(_ lines: [String]) -> [String] {
      ["ring0_addr", "ring1_addr"].reduce(lines) { lines, key in
        lines.replacingLine(of: key) { address in
          ["\(key): \(hosts.first { $0.value == address }?.key ?? address)"]
        }
      }
    }

    private func version(_ version: Int, token: Int, adding more: [String] = []) -> [String] {
      stamped(
        lines, version: version + (cluster.past == nil ? 0 : 20),
        settings: ["token: \(token)"] + more)
    }

    private func stamped(_ lines: [String], version: Int, settings: [String]) -> [String] {
      lines.replacingLine(of: "config_version") { _ in
        (cluster.hasVersions ? ["config_version: \(version)"] : []) + settings
      }
    }

    /// The text that `apply` gets for ``Past/linkMoved`` and ``Past/nodeRemoved``.
    public var afterPast: String {
      stamped(lines, version: 1, settings: ["token: 3000"]).joined(separator: "\n")
    }

    private var moreNodes: [String] {
      var lines = version(6, token: 3000)
      let block = lines.block(ofNode: cluster.machines.count { !$0.isRemoved })
      var node = Array(lines[block]).replacingLine(of: "name") { _ in ["name: spare"] }
        .replacingLine(of: "nodeid") { _ in ["nodeid: 9"] }
      for key in ["ring0_addr", "ring1_addr"] {
        node = node.replacingLine(of: key) { ["\(key): \($0.dropLast())9"] }
      }
      lines.insert(contentsOf: node, at: block.upperBound)
      return lines
    }

    private var fewerNodes: [String] {
      var lines = version(6, token: 3000).replacingLine(of: "two_node") { _ in [] }
      lines.removeSubrange(lines.block(ofNode: cluster.machines.count))
      return lines
    }

    private var renumbered: [String] {
      ["ring0_addr", "ring1_addr"].reduce(version(6, token: 3000)) { lines, key in
        lines.replacingLine(of: key) { ["\(key): \(Self.newAddress(for: $0))"] }
      }
    }

    private var broken: [String] {
      var lines = version(5, token: 3000)
      if let brace = lines.lastIndex(of: "}") { lines.remove(at: brace) }
      return lines
    }

    private func foreign(on machine: Int) -> [String] {
      let node = lines[lines.block(ofNode: machine + 1)]
      let name = node.compactMap { $0.value(of: "name") }.joined()
      let address = node.compactMap { $0.value(of: "ring0_addr") }.joined()
      let text = Self.example
        .replacing("cluster_name: debian", with: "cluster_name: other\n\tconfig_version: 9")
        .replacing("cipher: none", with: "cipher: aes256")
        .replacing("hash: none", with: "hash: sha256")
        .replacing("node1", with: name)
        .replacing("127.0.0.1", with: address)
      return [text]
    }
  }

  /// Returns the texts of this cluster's files.
  ///
  /// - Parameters:
  ///   - base: A file with this cluster's nodes and links, IPv4 addresses, encryption and a
  ///     `config_version`, but no `token`, `two_node` or quorum device.
  ///   - deviceHost: The address of corosync-qnetd.
  ///   - formerNetwork: The first three bytes of link 0 before ``Past/linkMoved``, with the dot.
  /// - Returns: The texts.
  public func texts(from base: String, deviceHost: String, formerNetwork: String) -> Texts {
    Texts(of: self, base: base, deviceHost: deviceHost, formerNetwork: formerNetwork)
  }
}

extension String {
  /// The value in this line of a file; nil unless the line sets the key.
  fileprivate func value(of key: String) -> String? {
    let line = drop(while: \.isWhitespace)
    return line.hasPrefix("\(key): ") ? String(line.dropFirst(key.count + 2)) : nil
  }
}

extension [String] {
  /// Returns the lines of the section of a node, with its braces.
  fileprivate func block(ofNode id: Int) -> Range<Int> {
    guard let line = firstIndex(where: { $0.value(of: "nodeid") == "\(id)" }),
      let start = self[..<line].lastIndex(where: { $0.hasSuffix("{") }),
      let end = self[line...].firstIndex(where: { $0.hasSuffix("}") })
    else { preconditionFailure("the file has no node \(id)") }
    return start..<end + 1
  }

  /// Replaces each line that sets a key with lines made from its value, and keeps the indentation.
  fileprivate func replacingLine(of key: String, with new: (String) -> [String]) -> [String] {
    flatMap { line in
      guard let value = line.value(of: key) else { return [line] }
      return new(value).map { line.prefix(while: \.isWhitespace) + $0 }
    }
  }
}
