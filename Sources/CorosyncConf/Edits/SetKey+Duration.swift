extension Milliseconds {
  /// Parses a duration with its unit, such as `500ms`, `1.5s`, `2m` or `2min`.
  ///
  /// Returns nil without a unit, for fractions of a millisecond, and for more than 32 bits.
  package init?(withUnit text: String) {
    let number = text.prefix { $0.isASCII && ($0.isNumber || $0 == ".") }
    let factors: [String: UInt64] = ["ms": 1, "s": 1000, "m": 60_000, "min": 60_000]
    let unit = String(text.dropFirst(number.count).drop { $0 == " " })
    let parts = number.split(separator: ".", omittingEmptySubsequences: false)
    let decimals = parts.count == 2 ? parts[1] : ""
    guard let factor = factors[unit], parts.count <= 2, decimals.count <= 3,
      let whole = UInt32(parts[0]),
      let thousandths = UInt64((String(decimals) + "000").prefix(3))
    else { return nil }
    let microseconds = (UInt64(whole) * 1000 + thousandths) * factor
    guard microseconds.isMultiple(of: 1000), let value = UInt32(exactly: microseconds / 1000)
    else { return nil }
    self.init(rawValue: value)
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
  /// The number that the token timeout is set to, if it is so low that it must be meant as seconds.
  package var tokenMeantAsSeconds: UInt32? {
    guard path.names == "totem.token", let number = UInt32(value) else { return nil }
    return (1...99).contains(number) ? number : nil
  }

  /// Returns this change with a duration such as `10s` converted to the unit of its timer.
  ///
  /// corosync reads only plain numbers. Other keys and values stay as they are.
  package func translatingDuration() -> SetKey {
    Catalogue.key(at: path)?.number(ofDuration: value).map { SetKey(path, to: $0) } ?? self
  }
}
