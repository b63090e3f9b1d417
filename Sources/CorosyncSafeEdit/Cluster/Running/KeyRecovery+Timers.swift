import CorosyncConf

/// The keys of `totem` whose values the daemon shows in `runtime.config.totem.*`.
extension KeyRecovery {
  /// The settings in which the daemon differs from the file, with the daemon's values.
  private var differences: [String: String] {
    var differences: [String: String] = [:]
    for setting in file.runtimeSettings.settings {
      let name = String(setting.name)
      guard let seen = observed.totem[name], seen != setting.value.description else { continue }
      differences[name] = seen
    }
    return differences
  }

  /// The daemon shows only the sum of `token` and the part that `token_coefficient` adds.
  var token: [Correction] {
    guard let sum = differences["token"].flatMap({ Int($0) }) else { return [] }
    let surcharge = Int(file.timers.tokenSurcharge.rawValue)
    let base = Int(file.timers.token.rawValue) - surcharge
    let nodesAboveTwo = file.nodes.count { $0.addresses[.lowest] != nil } - 2
    let hasToken = map["totem.token"] != nil
    // People raise the token and lower the coefficient, so a lower sum points to the coefficient.
    let isLikelyCoefficient = hasToken || sum < base + surcharge
    let lacksCoefficient = map["totem.token_coefficient"] == nil
    if lacksCoefficient, isLikelyCoefficient,
      let coefficient = Self.coefficient(raising: base, to: sum, nodesAboveTwo: nodesAboveTwo)
    {
      return [Correction("totem.token_coefficient", coefficient)]
    }
    if hasToken { return [] }
    if sum > surcharge { return [Correction("totem.token", sum - surcharge)] }
    return [Correction(["totem.token": "\(sum)", "totem.token_coefficient": "0"])]
  }

  /// Returns the `token_coefficient` that turns a `token` into `sum`; nil if no whole number does.
  private static func coefficient(raising token: Int, to sum: Int, nodesAboveTwo: Int) -> Int? {
    guard nodesAboveTwo > 0, sum >= token else { return nil }
    let added = sum - token
    return added.isMultiple(of: nodesAboveTwo) ? added / nodesAboveTwo : nil
  }

  var retransmits: [Correction] { totemKeys { $0 == "token_retransmits_before_loss_const" } }

  var retransmitTimeout: [Correction] { totemKeys { $0 == "token_retransmit" } }

  var otherTotemSettings: [Correction] { totemKeys { $0 != "token" && !Self.isOfLink($0) } }

  /// The ping timers, which prove nothing against a file.
  ///
  /// Up to corosync 3.1.10 a reload derives them from the former token, and some refused reloads show
  /// those of the refused file. So only timers that no token leads to count as deleted.
  func pingTimers(besides refused: Configuration?) -> [Correction] {
    file.links.flatMap { link -> [Correction] in
      let prefix = "interface.\(link).knet_ping_"
      let interval = observed.totem[prefix + "interval"].flatMap { Int($0) }
      let timeout = observed.totem[prefix + "timeout"].flatMap { Int($0) }
      guard let interval, let timeout, interval != timeout / 2 else { return [] }
      return totemKeys { $0.hasPrefix(prefix) && refused?.projection["totem.\($0)"] == nil }
    }
  }

  /// The ping timers that the next reload of the file changes, such as
  /// `totem.interface.0.knet_ping_timeout: 1500 -> 1825`.
  var changingPingTimers: [String] {
    file.runtimeSettings.settings.compactMap { setting in
      guard Self.isOfLink(setting.name), let seen = differences[String(setting.name)] else {
        return nil
      }
      return "totem.\(setting.name): \(escaped(seen)) -> \(setting.value)"
    }
  }

  private static func isOfLink(_ name: some StringProtocol) -> Bool { name.hasPrefix("interface.") }

  private func totemKeys(named isWanted: (String) -> Bool) -> [Correction] {
    differences.filter { isWanted($0.key) }.map { name, value in
      guard RuntimeSettings.switches.contains(name) else {
        return Correction("totem.\(name)", value)
      }
      return Correction("totem.\(name)", value == "0" ? "no" : "yes")
    }
  }
}
