/// A kind of section that can occur several times in a file, such as one for each node.
package struct RepeatableSection {
  /// The keys that identify one section of this kind, the best one first.
  package let identifyingKeys: [String]

  /// True if the daemon merges sections whose identifying keys are equal.
  package let isMerged: Bool

  /// Finds a kind by its path, such as `nodelist.node`; nil if the path is not of such a kind.
  package init?(names: String) {
    isMerged = names == "totem.interface" || names == "logging.logger_subsys"
    switch names {
    case "nodelist.node": identifyingKeys = ["name", "nodeid", "ring0_addr"]
    case "totem.interface": identifyingKeys = ["linknumber"]
    case "totem.interface.member": identifyingKeys = ["memberaddr"]
    case "logging.logger_subsys": identifyingKeys = ["subsys"]
    case "logging.logging_daemon": identifyingKeys = ["name"]
    default: return nil
    }
  }
}

extension DocumentIndex {
  /// Returns one path for each section, with a selector that chooses it.
  ///
  /// Two sections share a path only if the daemon merges them.
  package func distinguish(
    _ sections: [Int], of path: ConfigurationPath, _ kind: RepeatableSection
  ) -> [ConfigurationPath] {
    for key in kind.identifyingKeys {
      let values = sections.compactMap { identity(key, of: $0) }
      guard values.count == sections.count else { continue }
      if kind.isMerged || Set(values).count == values.count {
        return values.map { path.selecting(.value(key: key, value: $0)) }
      }
    }
    let all = self.sections(path.names)
    return sections.map { section in
      path.selecting(.position(all.prefixCount { $0 < section }))
    }
  }

  private func identity(_ key: String, of section: Int) -> String? {
    if key == "linknumber" { return linkNumber(ofInterface: section).map { String($0) } }
    return value(key, inSection: section).map { String(decoding: $0, as: UTF8.self) }
  }
}
