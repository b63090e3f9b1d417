extension CatalogueKey {
  /// Returns the value that corosync uses if a configuration has this one, or none.
  ///
  /// All spellings with the same meaning give the same text. Nil if the default is not known.
  func valueInEffect(_ written: CmapValue?, in configuration: Configuration) -> String? {
    guard let text = written?.text, text != "0" || !zeroMeansDefault else {
      return defaultText(in: configuration)
    }
    // votequorum takes any number but 0 for "on".
    if section == "quorum", case .uint8(let number)? = written { return number == 0 ? "0" : "1" }
    for constraint in constraints(in: configuration.document.release) {
      if case .countsAs(let meaning) = constraint.otherwise,
        constraint.values.contains(text) == false
      {
        return meaning
      }
    }
    return text
  }

  /// Returns the default; of computed ones, only those whose change would need a restart.
  private func defaultText(in configuration: Configuration) -> String? {
    if case .literal(let text) = defaultValue(in: configuration.document.release) { return text }
    let transport = configuration.totem.transport
    return switch cmapKey {
    case "totem.ip_version": transport == .udp ? "ipv4" : "ipv6-4"
    case "totem.netmtu": transport == .knet ? "65536" : "1500"
    case "quorum.wait_for_all": configuration.quorum.twoNode?.value == true ? "1" : "0"
    case "system.state_dir": Configuration.usualStateDirectory
    default: nil
    }
  }
}
