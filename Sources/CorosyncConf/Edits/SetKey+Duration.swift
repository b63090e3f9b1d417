extension Milliseconds {
  /// Parses a duration with its unit, such as `500ms`, `1.5s`, `2m` or `2min`.
  ///
  /// Returns nil without a unit, for fractions of a millisecond, and for more than 32 bits.
  package init?(withUnit text: String) {
    let number = text.prefix { character in
      let isDigit = character.isASCII && character.isNumber
      return isDigit || character == "."
    }
    let unit = String(text.dropFirst(number.count).drop { $0 == " " })
    let factors: [String: UInt64] = ["ms": 1, "s": 1000, "m": 60_000, "min": 60_000]
    guard let factor = factors[unit], let thousandths = Self.thousandths(of: number) else {
      return nil
    }
    let microseconds = thousandths * factor
    guard microseconds.isMultiple(of: 1000), let value = UInt32(exactly: microseconds / 1000)
    else { return nil }
    self.init(rawValue: value)
  }

  /// Returns 1500 for `1.5`; nil if the text is not a number with at most three decimals.
  private static func thousandths(of number: Substring) -> UInt64? {
    let parts = number.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count <= 2, let whole = UInt32(parts[0]) else { return nil }
    let decimals = parts.count == 2 ? String(parts[1]) : ""
    guard decimals.count <= 3, let fraction = UInt64((decimals + "000").prefix(3)) else {
      return nil
    }
    return UInt64(whole) * 1000 + fraction
  }

  /// The duration in seconds; nil if that is not an integer.
  package var wholeSeconds: UInt32? { rawValue.isMultiple(of: 1000) ? rawValue / 1000 : nil }
}

extension CatalogueKey {
  /// Returns a duration such as `10s` in the unit of this timer; nil for other keys and values.
  package func number(ofDuration text: String) -> String? {
    guard let duration = Milliseconds(withUnit: text) else { return nil }
    return switch unit {
    case .milliseconds: "\(duration.rawValue)"
    case .seconds: duration.wholeSeconds?.description
    default: nil
    }
  }
}

extension SetKey {
  /// Returns this change with a duration such as `10s` converted to the unit of its timer.
  ///
  /// corosync reads only plain numbers. Other keys and values stay as they are.
  package func translatingDuration() -> SetKey {
    Catalogue.key(at: path)?.number(ofDuration: value).map { SetKey(path, to: $0) } ?? self
  }
}
