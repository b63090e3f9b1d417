extension SetKey {
  /// The keys that are switched with the numbers 1 and 0.
  private static let numericSwitches: Set<String> = [
    "quorum.two_node", "quorum.wait_for_all", "quorum.auto_tie_breaker", "quorum.last_man_standing",
    "quorum.allow_downscale", "quorum.expected_votes_tracking", "quorum.device.master_wins",
  ]

  /// Returns this change with the key's own word for the value `true` or `false`.
  ///
  /// YAML makes these two values of `on`, `off`, `yes` and `no`, but most keys take only one of the
  /// pairs. Throws ``EditError`` if the key has no such word.
  package func translatingBoolean() throws(EditError) -> SetKey {
    guard let isOn = Bool(value) else { return self }
    if Self.numericSwitches.contains(path.names) { return SetKey(path, to: isOn ? "1" : "0") }
    let words = Catalogue.key(at: path)?.constraints.flatMap(\.values.words) ?? []
    guard let word = words.first(where: (isOn ? ["on", "yes"] : ["off", "no"]).contains) else {
      throw .refused(
        "\"\(path.label)\" does not accept the boolean \(value)",
        instead: "check the key name; in YAML, quote strings such as \"no\"")
    }
    return SetKey(path, to: word)
  }
}
