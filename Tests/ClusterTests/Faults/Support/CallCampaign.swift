import TestSupport
import Testing

/// Changes the token repeatedly while calls to corosync fail.
///
/// After each change the program's last message is compared with what all nodes run.
struct CallCampaign {
  /// The version and the token that a node runs.
  struct Content: Hashable {
    let version: String?
    let token: String?
  }

  let lab: LabCluster
  let library: FaultyLibrary
  private let live: String
  private(set) var hits = 0

  /// The content that the nodes ran after the last change; nil if it has to be read again.
  private var known: [Content]?

  init(_ lab: LabCluster, _ library: FaultyLibrary) throws {
    self.lab = lab
    self.library = library
    live = try lab.configuration(of: "uno")
  }

  /// Makes a change in which only the calls in `former` fail; returns the names of all its calls.
  mutating func calls(failing former: [Int] = []) throws -> [String] {
    try run(.refused, former)
    return library.calls
  }

  /// Makes a change in which these calls fail.
  ///
  /// The change counts as a hit if it reached the last of them.
  mutating func run(_ fault: FaultyLibrary.Fault, _ numbers: [Int]) throws {
    let before = (text: try CommandFile.text(live), nodes: try known ?? contents())
    // The difference is so large that the ping timers need a second reload.
    let token = before.nodes.first?.token == "5000" ? 7000 : 5000
    let words =
      try library.prefix(fault, numbers) + LabCluster.program
      + ["set", "totem.token", "\(token)", "--yes", "--timeout", "3"]
    let result = try lab.run(words)
    let calls = library.calls
    let isHit = numbers.last.map { $0 <= calls.count } ?? false
    if isHit { hits += 1 }
    let place = numbers.map { $0 <= calls.count ? "\($0) \(calls[$0 - 1])" : "\($0)" }
    let comment: Comment = "\(fault) \(place): \(result)"
    let now = try contents()
    known = result.status == 5 ? nil : now
    let version = result.lines.last?.split(separator: " ").last.map(String.init)
    let text = try CommandFile.text(live)
    switch result.status {
    case 0:
      #expect(now == all(Content(version: version, token: "\(token)")), comment)
      #expect(text.contains("token: \(token)\n"), comment)
    case 4:
      #expect(now == all(Content(version: version, token: before.nodes.first?.token)), comment)
      #expect(text.contains("config_version: \(version ?? "")\n"), comment)
    case 5:
      #expect(text.contains("config_version: \(version ?? "")\n"), comment)
      let recovered = try lab.edit("recover")
      #expect([0, 4].contains(recovered.status), "\(comment), then \(recovered)")
      #expect(Set(try contents()).count == 1, "\(comment), then \(recovered)")
    default:
      #expect([1, 3].contains(result.status), comment)
      #expect(now == before.nodes, comment)
      #expect(text == before.text, comment)
    }
  }

  private func all(_ content: Content) -> [Content] { [content, content, content] }

  private func contents() throws -> [Content] {
    try ["uno", "dos", "tres"].map { node in
      let map = try lab.map("totem.", on: node)
      func value(_ key: String) -> String? {
        map.first { $0.hasPrefix("\(key) ") }?.split(separator: " ").last.map(String.init)
      }
      return Content(version: value("totem.config_version"), token: value("totem.token"))
    }
  }
}
