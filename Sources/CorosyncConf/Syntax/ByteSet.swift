/// A set of bytes that tests a whole text several times faster than a function for one byte does.
struct ByteSet: Sendable {
  static let ascii = ByteSet { $0 < 0x80 }

  /// For each byte 0 if it is in the set, otherwise 1.
  private let isMissing: [UInt8]

  init(where contains: (UInt8) -> Bool) {
    isMissing = (UInt8.min...UInt8.max).map { contains($0) ? 0 : 1 }
  }

  func containsAll(_ bytes: Span<UInt8>) -> Bool {
    // Lets the compiler leave out the check of each index.
    precondition(isMissing.count == 256)
    var missing: UInt8 = 0
    for index in bytes.indices { missing |= isMissing[Int(bytes[index])] }
    return missing == 0
  }

  func containsAll(_ text: String) -> Bool {
    let bytes = text.utf8
    return containsAll(bytes.span)
  }
}
