import CorosyncConf

/// The keys of a daemon's map as the sections of a file.
struct CmapSections {
  private struct Section {
    /// The names of the section and of those around it, the outermost first.
    var names: [String]
    var lines: [[UInt8]] = []
  }

  private typealias Pair = (name: String, value: CmapValue)

  private let sections: [Section]

  /// Sorts the keys into sections.
  ///
  /// Keys that the daemon fills in by itself are left out, unless `file` has them too. Keys that it
  /// overwrites get the values of `file`. Users and groups may come from files in `uidgid.d`, so
  /// they are included only with `withUsers`.
  init(_ map: [CmapKey: CmapValue], besides file: Configuration?, withUsers: Bool) {
    var pairsBySection: [String: [Pair]] = [:]
    let daemonKeys = DaemonCreatedKeyFilter(map)
    let keys = map.keys.sorted()
    for key in keys where !key.hasPrefix("uidgid.") {
      if let file, file.projection[key] == nil, daemonKeys.isFilledIn(key) { continue }
      // The daemon has overwritten the keys that it sets itself.
      let value = daemonKeys.isMade(key) ? file?.projection.value(key) : map[key]
      guard let value, let dot = key.description.lastIndex(of: ".") else { continue }
      let name = String(key.description[key.description.index(after: dot)...])
      let sectionPath = String(key.description[..<dot])
      pairsBySection[sectionPath, default: []].append((name, value))
    }
    let settings = pairsBySection.sorted { Self.precedes($0.key, $1.key) }.map(Self.section)
    sections = settings + (withUsers ? keys.compactMap(Self.sectionOfUser) : [])
  }

  /// A file in which each section has its whole path as its name, which works for any key.
  var flatBytes: [UInt8] {
    let lines = sections.flatMap { section in
      [Array("\(section.names.joined(separator: ".")) {".utf8)] + section.lines + [[.closeBrace]]
    }
    return lines.flatMap { $0 + [.lineFeed] }
  }

  /// A file with nested sections, as people write it and as Proxmox VE requires it.
  var nestedBytes: [UInt8] {
    var bytes: [UInt8] = []
    // The names of the sections that are open at the end of `bytes`, the outermost first.
    var open: [String] = []
    func append(_ line: some Sequence<UInt8>) {
      bytes += String(repeating: "  ", count: open.count).utf8
      bytes += line
      bytes.append(.lineFeed)
    }
    func closeSections(until isDone: () -> Bool) {
      while !isDone() {
        open.removeLast()
        append([.closeBrace])
      }
    }
    for section in sections {
      // Close the sections that don't enclose this one, then open those that are missing.
      closeSections(until: { section.names.dropLast().starts(with: open) })
      for name in section.names.dropFirst(open.count) {
        append("\(name) {".utf8)
        open.append(name)
      }
      for line in section.lines { append(line) }
    }
    closeSections(until: { open.isEmpty })
    return bytes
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

  /// Returns the number that follows a prefix, such as 2 for `nodelist.node.2`; nil for other
  /// paths.
  private static func number(of path: String, below prefix: String) -> Int? {
    path.hasPrefix(prefix) ? Int(path.dropFirst(prefix.count)) : nil
  }

  /// Returns the section for a path of the map.
  ///
  /// The map has the position of a node, the number of a link and the name of a subsystem in the
  /// path. A file has no position, and has the other two as keys.
  private static func section(at path: String, with pairs: [Pair]) -> Section {
    var section = Section(names: path.split(separator: ".").map { String($0) })
    if number(of: path, below: "nodelist.node.") != nil {
      section.names.removeLast()
    } else if let link = number(of: path, below: "totem.interface.") {
      section.names.removeLast()
      section.lines.append(Array("linknumber: \(link)".utf8))
    } else if path.hasPrefix("logging.logger_subsys."), let subsystem = section.names.popLast() {
      section.lines.append(Array("subsys: \(subsystem)".utf8))
    }
    section.lines += pairs.filter { $0.name != "subsys" }.map { pair in
      Array("\(pair.name): ".utf8) + (pair.value.stringBytes ?? Array(pair.value.description.utf8))
    }
    return section
  }

  /// Returns the section for a key such as `uidgid.config.gid.189`; nil for other keys.
  private static func sectionOfUser(_ key: CmapKey) -> Section? {
    for kind in ["uid", "gid"] {
      guard let id = number(of: key.description, below: "uidgid.config.\(kind).") else { continue }
      return Section(names: ["uidgid"], lines: [Array("\(kind): \(id)".utf8)])
    }
    return nil
  }
}
