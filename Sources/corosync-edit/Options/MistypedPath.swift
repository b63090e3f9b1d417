import CorosyncConf

extension ConfigurationPath {
  /// Known keys that may have been meant by this path, best first.
  private var nearestKeys: [String] {
    guard let parent else {
      return Catalogue.keys.filter { $0.name == last.name && !$0.isLegacy && $0.origin == .file }
        .map { "\($0.section).\($0.name)" }
    }
    return Catalogue.nearestKeys(to: last.name, inSection: parent.names).map { "\(parent).\($0)" }
  }

  /// The corrected path if this one has a node's name in place of `node[name=...]`; nil otherwise.
  private var pathOfNode: String? {
    let names = components.map(\.name)
    guard names.count > 1, names[0] == "nodelist" else { return nil }
    let isNameOfNode = !["node", "nodes"].contains(names[1]) && Int(names[1]) == nil
    guard isNameOfNode else { return nil }
    return (["nodelist.node[name=\(escaped(names[1]))]"] + names[2...]).joined(separator: ".")
  }

  /// A hint at what may have been meant, for the end of a message; empty if there is no hint.
  var didYouMean: String {
    // Each hint repeats a part of the path.
    if label != description { return "" }
    if Catalogue.key(last.name, inSection: parent?.names ?? "") != nil {
      return "; for its default: \(command: "corosync-edit explain \(names)")"
    }
    if let pathOfNode { return "; did you mean \"\(pathOfNode)\"?" }
    let names = nearestKeys.prefix(3).map { "\"\($0)\"" }
    return names.isEmpty ? "" : "; did you mean \(list(names, "or"))?"
  }
}
