import CorosyncConf

extension SafeEditor {
  /// Returns the changes that dead programs have left on other members, by the labels of those.
  ///
  /// Only members that have answered before are asked, because the others are reported anyway.
  func unattendedChanges(on labels: [String]) -> [(node: String, change: UnattendedEntry)] {
    let others = (options.reach?.keptConnections(to: labels) ?? []).filter { $0.target != nil }
    return others.unattendedChanges().map { node, change in (node.label, change) }
  }
}

extension UnattendedEntry {
  /// Returns the problem with its solution; `node` is nil for this one.
  func message(on node: String?) -> String {
    let recover = WayOut(.settle).plainCommand
    let advice =
      node.map { CommandPlace(name: $0, shell: nil).advice(toRun: recover) }
      ?? "run: \(here: recover)"
    return "change \(escaped(name)) was left unfinished; \(advice)"
  }
}
