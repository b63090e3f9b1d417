import TestSupport
import Testing

/// A real cluster of one shape, on whose last node the commands are typed.
struct ShapedLab {
  private let shape: ClusterShape
  private let lab: LabCluster

  init(_ shape: ClusterShape) throws {
    self.shape = shape
    let options = ["--nodes", shape[.nodes], "--networks", "4"]
    lab = try .withSSH(options + (shape[.addresses] == "ipv6" ? ["--ipv6"] : []), file: shape.file)
  }

  func tryAllChanges() throws {
    defer { lab.takeDown() }
    let joins = try lab.joinCounts(on: "uno")
    try succeed(["set", "totem.version", "2", "--yes"])
    #expect(try Set(lab.files(of: shape.hosts)) == [shape.file], "\(shape)")
    try forceRollback()
    try succeed(["set", "totem.token", "4000", "--yes"])
    try expectOnAllNodes("totem.token", toBe: "4000")
    if shape[.transport] == "knet" {
      for (verb, link, network) in [("move", shape.links[0], 2), ("add", "5", 3)] {
        try followingAdvice(["link", verb, link, "--yes"], network: network)
        let address = shape[.addresses] == "ipv6" ? "fd00:10:\(network)::1" : "10.10.\(network).1"
        try expectOnAllNodes("nodelist.node.0.ring\(link)_addr", toBe: address)
      }
    }
    try succeed(["verify"])
    #expect(try lab.joinCounts(on: "uno") == joins, "\(shape)")
  }

  /// Forces a value past the checks, so that the daemons refuse the reload.
  private func forceRollback() throws {
    let force = ["--force", "timer-too-low", "--force", "daemon-refuses"]
    let result = try edit(["set", "totem.merge", "1", "--yes"] + force)
    #expect(result.status == 4, "\(shape): \(result)")
    try expectOnAllNodes("totem.merge", toBe: nil)
  }

  /// Runs a command; if it is refused, checks that nothing was written, and follows the advice.
  private func followingAdvice(_ command: [String], network: Int) throws {
    var arguments = command + ["--network", shape.network(network)]
    let before = try lab.files(of: shape.hosts)
    let result = try edit(arguments)
    if result.status == 0 { return }
    try #require(result.status == 1, "\(shape): \(result)")
    #expect(try lab.files(of: shape.hosts) == before, "\(shape): \(result)")
    for advice in result.errors.matches(of: /first run on (\w+): ([^;\n]+)/) {
      #expect(try lab.run(["sh", "-c", String(advice.2)], on: String(advice.1)).status == 0)
    }
    if result.errors.contains("no name") {
      let names = shape.hosts.enumerated().map { "nodelist.node[\($0)].name=\($1)" }
      try succeed(["set", "--yes"] + names)
    }
    if result.errors.contains("--addr NAME=ADDRESS") {
      let names = before[0].matches(of: /\sname: (\S+)/).map(\.1)
      arguments += names.enumerated().flatMap { ["--addr", "\($1)=10.10.\(network).\($0 + 1)"] }
    }
    try succeed(arguments)
  }

  private func expectOnAllNodes(_ key: String, toBe value: String?) throws {
    #expect(try Set(lab.files(of: shape.hosts)).count == 1, "\(shape)")
    for host in shape.hosts { #expect(try lab.value(key, on: host) == value, "\(host), \(shape)") }
  }

  private func succeed(_ arguments: [String]) throws {
    let result = try edit(arguments)
    try #require(result.status == 0, "\(shape): \(arguments): \(result)")
  }

  private func edit(_ arguments: [String]) throws -> CommandResult {
    try lab.edit(arguments, on: shape.hosts.last ?? "uno")
  }
}
