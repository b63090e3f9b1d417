import CorosyncConf

/// The lab's configuration as text, to be edited by hand.
struct LabFile: Sendable {
  var text: String

  /// The configuration as the installed daemon's release reads it.
  var configuration: Configuration {
    Configuration(Document(Array(text.utf8), release: .debian12))
  }

  /// A copy with these lines after the line of the transport.
  func totem(_ lines: String...) -> LabFile {
    LabFile(
      text: text.replacing(/transport: \w+\n/, maxReplacements: 1) {
        "\($0.output)\(lines.joined(separator: "\n"))\n"
      })
  }

  /// A copy with another transport, and so without encryption.
  func transport(_ name: String) -> LabFile {
    replacing("transport: knet", with: "transport: \(name)").without("crypto_")
  }

  /// A copy with debug messages in the log.
  func debug() -> LabFile { replacing("logging {\n", with: "logging {\ndebug: on\n") }

  /// A copy with a limit for a resource of the host.
  func limit(_ resource: String, _ value: String) -> LabFile {
    end("resources {\nsystem {\n\(resource) {\nmax: \(value)\n}\n}\n}")
  }

  /// A copy with a section `interface` for a link.
  func interface(_ link: Int, _ lines: String...) -> LabFile {
    totem("interface {\nlinknumber: \(link)\n\(lines.joined(separator: "\n"))\n}")
  }

  /// A copy with these lines after the provider of quorum.
  func quorum(_ lines: String...) -> LabFile {
    let provider = "provider: corosync_votequorum\n"
    return replacing(provider, with: provider + lines.joined(separator: "\n") + "\n")
  }

  /// A copy with this number of votes for each node.
  func votes(_ votes: Int) -> LabFile {
    replacing("ring0_addr", with: "quorum_votes: \(votes)\n\t\tring0_addr")
  }

  /// A copy with this number of votes for one node.
  func votes(_ votes: Int, of node: Int) -> LabFile {
    replacing("nodeid: \(node)\n", with: "nodeid: \(node)\n\t\tquorum_votes: \(votes)\n")
  }

  /// A copy with these lines at the start of the section `system`.
  func system(_ lines: String...) -> LabFile {
    replacing("system {\n", with: "system {\n\(lines.joined(separator: "\n"))\n")
  }

  /// A copy with another node before the others.
  func node(_ lines: String...) -> LabFile {
    replacing("nodelist {\n", with: "nodelist {\nnode {\n\(lines.joined(separator: "\n"))\n}\n")
  }

  /// A copy with text added at the end.
  func end(_ text: String) -> LabFile { LabFile(text: self.text + text + "\n") }

  /// A copy with every occurrence of a text replaced.
  func replacing(_ old: String, with new: String) -> LabFile {
    LabFile(text: text.replacing(old, with: new))
  }

  /// A copy without the lines that contain a text.
  func without(_ part: String) -> LabFile {
    LabFile(
      text: text.split(separator: "\n", omittingEmptySubsequences: false)
        .filter { !$0.contains(part) }.joined(separator: "\n"))
  }

  /// A copy without the section of a node.
  func withoutNode(_ name: String) -> LabFile {
    section(of: name).map { replacing($0, with: "") } ?? self
  }

  /// A copy with the sections of two nodes swapped.
  func swapping(_ first: String, _ second: String) -> LabFile {
    guard let one = section(of: first), let two = section(of: second) else { return self }
    return replacing(one, with: "%").replacing(two, with: one).replacing("%", with: two)
  }

  private func section(of name: String) -> String? {
    let sections = text.matches(of: /\tnode \{\n[^}]*\}\n/).map { String($0.output) }
    return sections.first { $0.contains("name: \(name)\n") }
  }

  /// A copy with another version.
  func version(_ number: Int) -> LabFile {
    LabFile(text: text.replacing(/config_version: \d+/, with: "config_version: \(number)"))
  }
}
