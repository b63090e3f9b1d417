extension ArraySlice<UInt8> {
  /// True if the text is ASCII, and has only ordinary words and small numbers.
  ///
  /// Sentences, paths, addresses and names of keys are plain; secrets hardly ever are.
  var isPlainText: Bool {
    guard allSatisfy({ $0 < 0x80 }) else { return false }
    return split { !$0.isAlphanumeric }.allSatisfy(\.isPlainWord)
  }

  /// True for a word such as `Totem`, `5405`, `ring0` or `2nodelms`.
  ///
  /// It has up to 14 letters, with up to 5 digits before and after them. Only the first letter can
  /// be a capital.
  private var isPlainWord: Bool {
    let leadingDigits = self.prefix(while: \.isDigit)
    let letters = self[leadingDigits.endIndex...].prefix { !$0.isDigit }
    let ending = self[letters.endIndex...]
    guard leadingDigits.count <= 5, letters.count <= 14, ending.count <= 5 else { return false }
    let hasInnerCapital = letters.dropFirst().contains { $0 < UInt8(ascii: "a") }
    return !hasInnerCapital && ending.allSatisfy(\.isDigit)
  }
}
