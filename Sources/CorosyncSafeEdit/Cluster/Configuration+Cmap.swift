package import CorosyncConf

/// The configuration that a daemon has loaded, and its comparison with a file.
extension Configuration {
  /// The sections that can be compared with a file; `resources` has keys of the daemon itself.
  package static let comparableSections: Set<String> = [
    "logging", "nodelist", "nozzle", "quorum", "system", "totem",
  ]

  /// True if the ``comparableSections`` are equal; `isExact` includes `config_version`.
  func runsLike(_ other: Configuration, isExact: Bool = false) -> Bool {
    ConfigurationDifference(from: self, to: other, in: Self.comparableSections).changes
      .allSatisfy { !isExact && $0.name == ConfigurationPath.configVersion.names }
  }

  /// Writes a daemon's map as a file, only to compare it: comments, order and layout are lost.
  ///
  /// Keys that the daemon fills in by itself are left out, unless `file` has them too. Keys that
  /// it overwrites get the values of `file`.
  package convenience init(
    cmap map: [CmapKey: CmapValue], release: Release, besides file: Configuration? = nil
  ) {
    var sections: [String: [(name: String, value: CmapValue)]] = [:]
    let own = DaemonCreatedKeyFilter(map)
    // These keys may come from files in `uidgid.d`, which are not available here.
    for key in map.keys.sorted() where !key.hasPrefix("uidgid.") {
      if let file, file.projection[key] == nil, own.isFilledIn(key) { continue }
      guard let value = own.isMade(key) ? file?.projection.value(key) : map[key],
        let dot = key.description.lastIndex(of: ".")
      else { continue }
      let name = String(key.description[key.description.index(after: dot)...])
      sections[String(key.description[..<dot]), default: []].append((name, value))
    }
    let bytes = sections.sorted { Self.precedes($0.key, $1.key) }.flatMap(Self.text)
    self.init(Document(ofClusterNode: bytes, release: release))
  }

  /// Sorts nodes by their numbers and all other sections by name.
  private static func precedes(_ left: String, _ right: String) -> Bool {
    if let first = number(of: left, below: "nodelist.node."),
      let second = number(of: right, below: "nodelist.node.")
    {
      return first < second
    }
    return left < right
  }

  private static func number(of path: String, below prefix: String) -> Int? {
    path.hasPrefix(prefix) ? Int(path.dropFirst(prefix.count)) : nil
  }

  private static func text(
    of path: String, _ pairs: [(name: String, value: CmapValue)]
  ) -> [UInt8] {
    var names = path.split(separator: ".").map { String($0) }
    var lines: [[UInt8]] = []
    if number(of: path, below: "nodelist.node.") != nil {
      names.removeLast()
    } else if let link = number(of: path, below: "totem.interface.") {
      names.removeLast()
      lines.append(Array("linknumber: \(link)".utf8))
    } else if path.hasPrefix("logging.logger_subsys."), let subsystem = names.popLast() {
      lines.append(Array("subsys: \(subsystem)".utf8))
    }
    lines += pairs.filter { $0.name != "subsys" }.map { pair in
      Array("\(pair.name): ".utf8)
        + (pair.value.stringBytes ?? Array(pair.value.description.utf8))
    }
    // One section with the whole path, because a second `nodelist` would number its nodes from 0
    // again.
    let opened = Array("\(names.joined(separator: ".")) {".utf8)
    return Array(([opened] + lines + [[.closeBrace]]).joined(separator: [.lineFeed])) + [.lineFeed]
  }
}
