package import CorosyncConf

/// The difference between two files in a few words, without any values.
package struct ChangeSummary {
  /// The number of actions that are named; the rest is only counted.
  private static let limit = 2

  /// Such as `move link 0` or `set totem.token`; links and nodes come before keys.
  private let actions: [String]

  package init(from old: Configuration, to new: Configuration) {
    let moved = old.links(movedIn: new)
    let movedKeys = moved.map { ".ring\($0)_addr" }
    let items = ConfigurationDifference(from: old, to: new).items.filter { item in
      guard case .key = item.kind, let name = item.changes.first?.name else { return true }
      return name != ConfigurationPath.configVersion.names
        && !movedKeys.contains(where: name.hasSuffix)
    }
    let ofSettings = moved.map { "move link \($0)" } + items.map(Self.action)
    let changesComments = old.document.comments != new.document.comments
    actions = ofSettings.isEmpty && changesComments ? ["change comments"] : ofSettings
  }

  /// Nil if neither settings nor comments differ.
  package var text: String? {
    if actions.isEmpty { return nil }
    guard actions.count > Self.limit else { return actions.joined(separator: ", ") }
    return "\(actions[0]) and \(actions.count - 1) more"
  }

  private static func action(_ item: ConfigurationDifference.Item) -> String {
    switch item.kind {
    case .nodeAdded(let node): return "add node \(redacted(node.label))"
    case .nodeRemoved(let node): return "remove node \(redacted(node.label))"
    case .nodeRenumbered(_, let node): return "change the nodeid of \(redacted(node.label))"
    case .linkAdded(let link, _): return "add link \(link)"
    case .linkRemoved(let link, _): return "remove link \(link)"
    case .key:
      let verb = item.changes.allSatisfy { $0.new == nil } ? "unset" : "set"
      return "\(verb) \(list(item.changes.map(\.label)))"
    }
  }
}
