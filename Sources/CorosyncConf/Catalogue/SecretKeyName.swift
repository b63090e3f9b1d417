/// The names of the keys whose values are secrets, and their misspellings.
enum SecretKeyName {
  /// The names, without the paths of their sections.
  static let all = ["key"]

  private static let bytesBesidesKAndY = ByteSet { !"kKyY".utf8.contains($0) }

  /// A quick test with which most lines are skipped: true if a text has the letter `k` or `y`.
  ///
  /// Every name that ``resembles(_:)`` accepts has one of them.
  static func mayOccur(in text: Span<UInt8>) -> Bool { !bytesBesidesKAndY.containsAll(text) }

  static func isExact(_ name: ArraySlice<UInt8>) -> Bool {
    all.contains { name.elementsEqual($0.utf8) }
  }

  /// True if the last part of a key's path ends in the name of a secret, or is one typo away from it.
  static func resembles(_ path: ArraySlice<UInt8>) -> Bool {
    var name = path
    if let dot = path.lastIndex(of: UInt8(ascii: ".")) { name = path[(dot + 1)...] }
    guard mayOccur(in: name.span) else { return false }
    return all.contains { secret in
      ends(name, in: secret.utf8) || isOneTypo(name, awayFrom: secret.utf8)
    }
  }

  private static func ends(_ name: ArraySlice<UInt8>, in secret: String.UTF8View) -> Bool {
    name.suffix(secret.count).elementsEqual(secret) { written, wanted in
      written.lowercased == wanted
    }
  }

  private static func isOneTypo(_ name: ArraySlice<UInt8>, awayFrom secret: String.UTF8View) -> Bool
  {
    guard abs(name.count - secret.count) <= 1 else { return false }
    let oneTypo = EditDistance.unit
    return EditDistance.between(name.map(\.lowercased), Array(secret), limit: oneTypo) != nil
  }
}
