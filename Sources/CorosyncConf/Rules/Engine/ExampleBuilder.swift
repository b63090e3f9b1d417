/// Builds the complete configurations of explanations: a valid one with a single fault added.
package struct ExampleBuilder {
  package init() {}

  package var head: [String] = []
  package var totem = [
    "version: 2", "config_version: 1", "cluster_name: example", "transport: knet",
    "crypto_cipher: aes256", "crypto_hash: sha256",
  ]
  package var interfaces: [[String]] = []
  package var nodes = (1...3).map { ExampleBuilder.node($0) }
  package var quorum = ["provider: corosync_votequorum"]
  package var device: [String] = []
  package var net: [String] = []
  package var heuristics: [String] = []
  package var tail: [String] = []

  /// Returns the valid configuration after a change.
  package static func with(_ change: (inout ExampleBuilder) -> Void) -> String {
    var example = ExampleBuilder()
    change(&example)
    return example.text
  }

  /// Returns the valid configuration with transport udp or udpu, and so without encryption, after a
  /// change.
  package static func udp(_ transport: String, _ change: (inout ExampleBuilder) -> Void) -> String {
    with { file in
      file.setTotem("transport", transport)
      file.removeCrypto()
      change(&file)
    }
  }

  /// Returns the valid configuration with additional lines in section `totem`.
  package static func totem(_ lines: String...) -> String { with { $0.totem += lines } }

  /// Returns the valid configuration with additional lines in section `quorum`.
  package static func quorum(_ lines: String...) -> String { with { $0.quorum += lines } }

  /// Returns the valid configuration with a quorum device, and a line in its section `net`.
  package static func device(_ line: String) -> String {
    with { file in
      file.addDevice("lms")
      file.net.append(line)
    }
  }

  /// Returns the valid configuration with additional lines at its end.
  package static func tail(_ lines: String...) -> String { with { $0.tail = lines } }

  /// Returns the lines of a node: `uno`, `dos`, `tres` and so on, with an address for each link.
  package static func node(_ number: Int, links: ClosedRange<Int> = 0...0) -> [String] {
    let names = ["uno", "dos", "tres", "cuatro", "cinco", "seis", "siete", "ocho"]
    let name = number <= names.count ? names[number - 1] : "node\(number)"
    return ["name: \(name)", "nodeid: \(number)"]
      + links.map { "ring\($0)_addr: 10.\($0).0.\(number)" }
  }

  /// Sets a key of `totem` to a value; nil removes the key.
  package mutating func setTotem(_ key: String, _ value: String?) {
    totem.removeAll { $0.hasPrefix("\(key):") }
    if let value { totem.append("\(key): \(value)") }
  }

  package mutating func removeCrypto() { totem.removeAll { $0.hasPrefix("crypto_") } }

  /// Adds a quorum device with additional lines in its section.
  package mutating func addDevice(_ algorithm: String, _ lines: String...) {
    device = ["model: net"] + lines
    net = ["host: qnetd.example.org", "algorithm: \(algorithm)"]
  }

  /// The text of the configuration.
  package var text: String {
    var lines = head
    lines += Self.section("totem", totem + interfaces.flatMap { Self.section("interface", $0) })
    lines += Self.section("nodelist", nodes.flatMap { Self.section("node", $0) })
    var device = device
    if !net.isEmpty { device += Self.section("net", net) }
    if !heuristics.isEmpty { device += Self.section("heuristics", heuristics) }
    var quorum = quorum
    if !device.isEmpty { quorum += Self.section("device", device) }
    lines += Self.section("quorum", quorum)
    return (lines + tail).map { $0 + "\n" }.joined()
  }

  private static func section(_ name: String, _ lines: [String]) -> [String] {
    ["\(name) {"] + lines.map { "  " + $0 } + ["}"]
  }
}
