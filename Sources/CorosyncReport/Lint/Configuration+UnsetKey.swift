package import CorosyncConf

extension Configuration {
  /// Returns the value that corosync uses for a key that the file does not set, with its unit.
  ///
  /// Returns nil if the key is unknown or has no default, or if its node, link or quorum device
  /// does not exist.
  package func valueInEffect(ofUnsetKey path: ConfigurationPath) -> String? {
    guard let key = Catalogue.key(at: path), !key.isWildcard else { return nil }
    var link: Int?
    switch key.section {
    case "totem.interface":
      guard case .value("linknumber", let number)? = path.parent?.last.selector,
        links.contains(where: { $0.description == number })
      else { return nil }
      link = Int(number)
    case "nodelist.node":
      if index.sections(path.parent).isEmpty { return nil }
    default:
      // Subsystems and daemons inherit their logging settings, so the defaults don't apply.
      if RepeatableSection(names: key.section) != nil { return nil }
      if key.section.hasPrefix("quorum.device"), quorum.device == nil { return nil }
    }
    var value = computedValue(of: key, link: link)
    if value == nil, case .literal(let standard) = key.defaultValue(in: document.release) {
      value = standard
    }
    return value.map { key.unit == .milliseconds ? "\($0) ms" : redacted($0) }
  }
}
