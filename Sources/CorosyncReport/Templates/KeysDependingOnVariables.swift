import CorosyncConf

/// The keys and sections that depend on the variables of a template.
struct KeysDependingOnVariables {
  /// Something that a rule reads; a path also stands for all paths that begin with it.
  enum PathReadByRule: Hashable {
    /// The values of keys, and whether they are there.
    case values(String)
    /// Only whether keys and sections are there.
    case presence(String)
    /// Which sections `node` are written together, but not how often.
    case kindsOfNodes
  }

  /// The paths of keys with a placeholder in their value.
  private var withPlaceholder: Set<String> = []

  /// The paths of keys and nodes that only some branches write.
  private var optional: Set<String> = []

  /// The paths, with a dot at their end, of sections in which any key may be there or not.
  private var open: Set<String> = []

  /// The paths, with a dot at their end, of the outermost sections that the text itself has.
  private var written: Set<String> = []

  /// The first tag in each section that can write any lines, by the section's path with its dot.
  private(set) var tagsForLines: [String: Range<Int>] = [:]

  /// The branches that write a node.
  private var nodeBranches: Set<Int> = []

  /// Adds what one variant of the template shows.
  mutating func add(_ variant: TemplateVariant, _ document: Document) {
    let prefixes = document.sectionPrefixes
    let branch = { (section: Int) in
      document.sections[section].openLine.map { variant.facts(of: document.lines[$0]).branch } ?? 0
    }
    for line in document.lines where line.kind != .comment {
      let facts = variant.facts(of: line)
      let prefix = prefixes[line.section]
      if facts.unknown == .everything {
        open.insert(prefix)
        if tagsForLines[prefix] == nil { tagsForLines[prefix] = facts.firstOrigin }
      }
      if line.kind == .open, let parent = document.sections[line.section].parent {
        if prefixes[parent].isEmpty { written.insert(prefix) }
        if facts.unknown == .sectionName { open.insert(prefixes[parent]) }
        if prefix == "nodelist.node." { nodeBranches.insert(facts.branch) }
        guard facts.branch != branch(parent) else { continue }
        // A node in a loop always has the same keys.
        if prefix == "nodelist.node." { optional.insert(prefix) } else { open.insert(prefix) }
      } else if line.kind == .pair {
        let path = prefix + document.text(line.name)
        if facts.unknown != .nothing { withPlaceholder.insert(path) }
        if facts.branch != branch(line.section) || facts.unknown == .linkNumber {
          optional.insert(path)
        }
      }
    }
  }

  /// Returns true if no variable can change any of the inputs.
  func areKnown(_ inputs: [PathReadByRule]) -> Bool {
    inputs.allSatisfy { input in
      switch input {
      case .kindsOfNodes: nodeBranches.count <= 1
      case .presence(let path):
        !optional.contains { $0.hasPrefix(path) } && !open.contains { canWrite(path, in: $0) }
      case .values(let path):
        areKnown([.presence(path)]) && !withPlaceholder.contains { $0.hasPrefix(path) }
      }
    }
  }

  /// A tag between the sections, such as a header, is assumed not to repeat one of them.
  private func canWrite(_ path: String, in section: String) -> Bool {
    if section.isEmpty { return !written.contains("\(path.prefix { $0 != "." }).") }
    return section.hasPrefix(path) || path.hasPrefix(section)
  }
}

extension Document {
  /// The path of each section with a dot at its end, cut off where corosync has no deeper sections.
  var sectionPrefixes: [String] {
    sections.reduce(into: []) { prefixes, section in
      let outer = section.parent.map { prefixes[$0] } ?? ""
      let isNamed = (1...4).contains(section.depth)
      prefixes.append(isNamed ? "\(outer)\(text(section.name.prefix(40)))." : outer)
    }
  }
}
