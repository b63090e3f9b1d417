public import CorosyncConf

/// The explanation of a rule, of keys, or of messages in a log.
public enum Explanation: Sendable {
  /// A rule of `lint`.
  case rule(RuleDescription)
  /// All keys with one name, or all keys of a section; at least one.
  case keys([KeyExplanation])
  /// The messages that a line of a log may contain, the best match first; at least one.
  case messages([DaemonMessage])

  /// Finds the explanation of a text; nil for an unknown text.
  public init?(_ text: String, release: Release = .newest) {
    let text = String(text.trimming(" \t\n".contains))
    if let rule = RuleDescription(RuleID(rawValue: text)) {
      self = .rule(rule)
      return
    }
    let keys = Self.keys(text)
    if !keys.isEmpty {
      self = .keys(keys.map { KeyExplanation($0, in: release) })
      return
    }
    let messages = DaemonMessage.find(text)
    if !messages.isEmpty {
      self = .messages(Array(messages.prefix(3)))
      return
    }
    // A line from the file: the key is before the colon, and the section before the brace.
    let name = text.prefix { $0 != ":" && $0 != "{" }
    guard name.utf8.count < text.utf8.count, let inner = Explanation(String(name), release: release)
    else { return nil }
    self = inner
  }

  /// Returns names that a text was probably meant to be, the best one first; may be empty.
  public static func nearest(to text: String) -> [String] {
    let names = Catalogue.keys.lazy.flatMap { [$0.name, $0.fullName] }
    return (LintRules.nearest(to: text) + Catalogue.nearest(to: text, in: names))
      .filter { !$0.hasSuffix("*") }.uniqued()
  }

  /// Returns the keys that a text names.
  ///
  /// The text may be the path of one key, the path of a section (for all its keys), or a bare name
  /// (for the keys of that name in any section). The last part of a section's path is enough.
  private static func keys(_ text: String) -> [CatalogueKey] {
    guard let path = try? ConfigurationPath(parsing: text) else { return [] }
    if let key = Catalogue.key(at: path), !key.isWildcard { return [key] }
    if let section = Catalogue.section(path.names), !section.keys.isEmpty { return section.keys }
    guard path.parent == nil else { return [] }
    let alike = Catalogue.sections.compactMap { section in
      Catalogue.key(path.last.name, inSection: section.name).flatMap { $0.isWildcard ? nil : $0 }
    }
    guard alike.isEmpty else { return alike }
    return Catalogue.sections.filter { $0.name.hasSuffix(".\(path.last.name)") }.flatMap(\.keys)
  }
}
