import Glibc

extension UInt8 {
  package static let tab: UInt8 = 0x09
  package static let lineFeed: UInt8 = 0x0A
  package static let carriageReturn: UInt8 = 0x0D
  package static let space: UInt8 = 0x20
  package static let numberSign: UInt8 = 0x23
  package static let colon: UInt8 = 0x3A
  package static let semicolon: UInt8 = 0x3B
  package static let openBrace: UInt8 = 0x7B
  package static let closeBrace: UInt8 = 0x7D

  package var isBlank: Bool { self == .space || self == .tab }

  /// True for the bytes that isspace(3) accepts, and that `\s` matches in Perl.
  var isWhitespace: Bool { self == .space || (0x09...0x0D).contains(self) }

  /// True for `0` to `9`; the subtraction wraps around for lower bytes, so one comparison is
  /// enough.
  package var isDigit: Bool { self &- UInt8(ascii: "0") < 10 }

  /// True for an ASCII letter: with the bit 0x20, which makes a capital letter small, it is one of
  /// the 26 from `a` on.
  package var isLetter: Bool { (self | 0x20) &- UInt8(ascii: "a") < 26 }

  package var isAlphanumeric: Bool { isDigit || isLetter }

  /// The small letter for a capital ASCII letter; any other byte stays.
  package var lowercased: UInt8 { isLetter ? self | 0x20 : self }
}

extension [UInt8] {
  /// The index of the first `byte` in `range`, or nil if there is none.
  package func firstIndex(of byte: UInt8, in range: Range<Int>) -> Int? {
    withUnsafeBytes { bytes in
      guard range.upperBound <= bytes.count, let start = bytes.baseAddress,
        let found = memchr(start + range.lowerBound, Int32(byte), range.count)
      else { return nil }
      return start.distance(to: UnsafeRawPointer(found))
    }
  }

  /// True if `byte` occurs; many times faster than `contains`.
  func containsByte(_ byte: UInt8) -> Bool { firstIndex(of: byte, in: indices) != nil }
}

extension Span<UInt8> {
  /// Reads the decimal digits from `index` on and moves `index` past them; returns `.max` for a
  /// number of more than 64 bits.
  func number(at index: inout Int) -> UInt64 {
    var number: UInt64 = 0
    while index < count, self[index].isDigit {
      let (product, exceeds) = number.multipliedReportingOverflow(by: 10)
      let digit = UInt64(self[index] - UInt8(ascii: "0"))
      let (sum, exceedsBySum) = product.addingReportingOverflow(digit)
      number = exceeds || exceedsBySum ? .max : sum
      index += 1
    }
    return number
  }

  /// True if the bytes from `start` on begin with a word; inlined, so that the word is a constant.
  @inline(__always)
  func has(_ word: StaticString, at start: Int = 0) -> Bool {
    let letters = word.utf8Start
    let length = word.utf8CodeUnitCount
    guard start >= 0, start + length <= count else { return false }
    return withUnsafeBytes { bytes in
      guard let base = bytes.baseAddress else { return true }
      return memcmp(base + start, letters, length) == 0
    }
  }

  /// The eight bytes from `start` on as a number, the first one highest; 0 for those behind the end.
  @inline(__always)
  func eight(at start: Int) -> UInt64 {
    guard start < count else { return 0 }
    if count >= 8 {
      // One load reads eight bytes. Near the end it has to begin before `start`, and the bytes in
      // between are shifted out.
      let loadStart = Swift.min(start, count - 8)
      let number = bytes.unsafeLoadUnaligned(fromByteOffset: loadStart, as: UInt64.self)
      let bytesBeforeStart = start &- loadStart
      return number.bigEndian &<< (8 &* bytesBeforeStart)
    }
    // A text that is too short for one load is read byte by byte. Then the byte at `start` is
    // shifted to the top.
    var number: UInt64 = 0
    for index in indices { number = number << 8 | UInt64(self[index]) }
    let unusedBytes = 8 &- count
    return number &<< (8 &* (unusedBytes &+ start))
  }

  /// Compares the bytes of two texts: negative if this one sorts first, 0 if they are equal.
  func order(to other: Span<UInt8>) -> Int {
    let order = withUnsafeBytes { left in
      other.withUnsafeBytes { right in
        guard let first = left.baseAddress, let second = right.baseAddress else { return 0 }
        return Int(memcmp(first, second, Swift.min(left.count, right.count)))
      }
    }
    // If one text begins with the other, the shorter one sorts first.
    return order == 0 ? count - other.count : order
  }

  /// A hash of the bytes; with `ignoringCase` it is the same for small and capital ASCII letters.
  package func code(ignoringCase: Bool = false) -> UInt64 {
    // The bit 0x20 in each byte makes capital letters small.
    let lowerCaseBits: UInt64 = ignoringCase ? 0x2020_2020_2020_2020 : 0
    var code = UInt64(truncatingIfNeeded: count)
    let wordCount = (count + 7) / 8
    for word in 0..<wordCount { code = code.mixed(with: eight(at: 8 &* word) | lowerCaseBits) }
    return code
  }
}

extension UInt64 {
  /// A hash of two numbers.
  ///
  /// The factors only spread the bits: they are the prime of FNV, and 2^64 by the golden ratio.
  func mixed(with other: UInt64) -> UInt64 {
    let product = ((self &* 0x100_0000_01B3) ^ other).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
    return product.high ^ product.low
  }
}

extension String {
  /// A hash of the bytes, the same as for a span of them.
  func code(ignoringCase: Bool = false) -> UInt64 {
    let bytes = utf8
    return bytes.span.code(ignoringCase: ignoringCase)
  }
}

extension Collection<UInt8> {
  /// True if there is at least one byte and every byte is an ASCII digit.
  var isNumber: Bool { !isEmpty && allSatisfy(\.isDigit) }
}

extension [UInt64] {
  /// True if a number occurs more than once; takes O(*n* log *n*) time.
  var hasRepetition: Bool {
    let sorted = sorted()
    return sorted.indices.dropFirst().contains { sorted[$0] == sorted[$0 - 1] }
  }
}

extension RandomAccessCollection where Index == Int {
  /// The number of leading elements for which `isBefore` holds, found by binary search.
  ///
  /// The elements for which `isBefore` is true must come before all others.
  package func prefixCount(where isBefore: (Element) -> Bool) -> Int {
    var low = startIndex
    var high = endIndex
    while low < high {
      let middle = (low + high) / 2
      if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low - startIndex
  }
}
