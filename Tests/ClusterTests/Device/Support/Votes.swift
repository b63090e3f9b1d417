import TestSupport
import Testing

/// The votes as corosync-quorumtool prints them on a node.
struct Votes: Hashable, CustomStringConvertible {
  var isQuorate: Bool
  var total: Int
  var expected: Int
  var needed: Int

  var description: String {
    "\(isQuorate ? "quorate" : "not quorate"), \(total) of \(expected), \(needed) needed"
  }

  init(_ total: Int, of expected: Int, needed: Int, isQuorate: Bool = true) {
    self.total = total
    self.expected = expected
    self.needed = needed
    self.isQuorate = isQuorate
  }

  /// Reads lines of the form `Name: value`; nil if one is missing.
  init?(_ lines: [String]) {
    var values: [String: String] = [:]
    for line in lines {
      guard let colon = line.firstIndex(of: ":") else { continue }
      let value = line[line.index(after: colon)...].split(separator: " ").first
      values[String(line[..<colon])] = value.map(String.init)
    }
    guard let quorate = values["Quorate"], let total = values["Total votes"].flatMap({ Int($0) }),
      let expected = values["Expected votes"].flatMap({ Int($0) }),
      let needed = values["Quorum"].flatMap({ Int($0) })
    else { return nil }
    self.init(total, of: expected, needed: needed, isQuorate: quorate == "Yes")
  }
}

extension DeviceLab {
  func votes(of node: String) throws -> Votes? {
    Votes(try cluster.run(["corosync-quorumtool", "-s"], on: node).lines)
  }

  /// Waits until nodes have these votes, and records an issue if that takes too long.
  func expect(
    _ votes: Votes, on nodes: [String]? = nil, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    guard let other = try disagreement(with: votes, on: nodes) else { return }
    Issue.record("\(other); not \(votes)\n\(connections)", sourceLocation: sourceLocation)
  }

  /// Waits until exactly these nodes are quorate, and records an issue if that takes too long.
  func expect(
    quorate expected: Set<String>, of nodes: [String]? = nil,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    guard let other = try disagreement(withQuorate: expected, of: nodes) else { return }
    Issue.record(
      "\(other), not \(expected.sorted())\n\(connections)", sourceLocation: sourceLocation)
  }

  /// The connections as the programs of the device report them.
  private var connections: String {
    let nodes = nodes.map { node in
      let status = try? cluster.run(["corosync-qdevice-tool", "-sv"], on: node)
      let log = (try? cluster.deviceLog(of: node)) ?? []
      return "\(node): \(status.map { "\($0)" } ?? "no answer")\n"
        + log.suffix(10).joined(separator: "\n")
    }
    let host = try? cluster.run(["corosync-qnetd-tool", "-lv"], on: "qnetd")
    let hostLog = (try? cluster.log(of: "qnetd")) ?? []
    return (nodes + ["qnetd: \(host.map { "\($0)" } ?? "no answer")"] + hostLog.suffix(10))
      .joined(separator: "\n")
  }

  /// Waits until nodes have these votes.
  ///
  /// Returns nil if they do, or else the votes of the first node with others.
  func disagreement(
    with votes: Votes, on nodes: [String]? = nil, within limit: Duration = .seconds(60)
  ) throws -> String? {
    var other = ""
    let agreed = try poll(within: limit) { () -> Bool? in
      for node in nodes ?? self.nodes {
        let found = try self.votes(of: node)
        if found != votes {
          other = "\(node): \(found.map(\.description) ?? "no answer")"
          return nil
        }
      }
      return true
    }
    return agreed == nil ? other : nil
  }

  /// The nodes that are quorate.
  func quorate(_ nodes: [String]? = nil) throws -> Set<String> {
    Set(try (nodes ?? self.nodes).filter { try votes(of: $0)?.isQuorate ?? false })
  }

  /// Waits until exactly these nodes are quorate.
  ///
  /// Returns nil if they are, or else the last quorate nodes.
  func disagreement(
    withQuorate expected: Set<String>, of nodes: [String]? = nil,
    within limit: Duration = .seconds(60)
  ) throws -> String? {
    var last: Set<String> = []
    let agreed = try poll(within: limit) { () -> Bool? in
      last = try quorate(nodes)
      return last == expected ? true : nil
    }
    return agreed == nil ? "quorate: \(last.sorted())" : nil
  }
}
