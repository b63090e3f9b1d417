/// A section of a configuration file of Proxmox VE: `TYPE: ID`, and indented properties below it.
struct ProxmoxSection {
  let type: String
  let id: String

  /// The values by their names; a flag that is written without a value has an empty one.
  private(set) var properties: [String: String] = [:]

  /// Returns the sections of a file in their order; none if it is missing.
  static func all(in path: String, _ files: WorkloadFileReader) -> [ProxmoxSection] {
    var sections: [ProxmoxSection] = []
    for line in files.lines(of: path) {
      let words = line.split(whereSeparator: \.isWhitespace)
      guard let first = words.first, !first.hasPrefix("#") else { continue }
      if line.first?.isWhitespace == true {
        guard let last = sections.indices.last else { continue }
        sections[last].properties[String(first)] = words.dropFirst().joined(separator: " ")
      } else if let colon = line.firstIndex(of: ":") {
        let id = line[line.index(after: colon)...].filter { !$0.isWhitespace }
        sections.append(ProxmoxSection(type: line[..<colon].lowercased(), id: String(id)))
      }
    }
    return sections
  }

  /// Returns the value of a boolean property; nil if it is missing, or has an unusual value.
  func flag(_ name: String) -> Bool? { properties[name].flatMap(Self.boolean) }

  /// Returns the meaning of a boolean value; nil if it is unusual.
  static func boolean(_ value: String) -> Bool? {
    switch value.lowercased() {
    case "", "1", "on", "yes", "true": true
    case "0", "off", "no", "false": false
    default: nil
    }
  }

  /// Returns true unless the property `nodes` leaves the node out.
  func applies(to node: String) -> Bool {
    let nodes = elements(of: "nodes")
    return nodes.isEmpty || nodes.contains(node)
  }

  /// Returns the elements of a property that is a list; empty if it is missing.
  func elements(of name: String) -> [String] {
    (properties[name] ?? "").split { ",; ".contains($0) }.map(String.init)
  }
}
