extension Configuration {
  /// Returns advice on the timers with which this configuration would meet a condition.
  ///
  /// The condition must hold for every token timeout below one for which it holds.
  func adviceOnToken(toMeet condition: (Configuration) -> Bool) -> String {
    guard let token = highestToken(where: condition) else {
      return "lower totem.token_coefficient, or other timers that the file raises"
    }
    return "use a totem.token of at most \(token)"
  }

  /// Returns the highest `totem.token`, in steps of 100 ms, that meets a condition.
  ///
  /// Nil if that is below the default, because so short a timeout risks false failures.
  private func highestToken(where condition: (Configuration) -> Bool) -> Int? {
    let tokens = Array(stride(from: 3000, through: 60_000, by: 100))
    let count = tokens.prefixCount { token in
      guard let changed = try? SetKey("totem.token", to: "\(token)").apply(to: document) else {
        return false
      }
      return condition(Configuration(changed))
    }
    return tokens.prefix(count).last
  }
}
