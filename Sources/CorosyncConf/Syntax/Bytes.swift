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

  package var isDigit: Bool { self &- UInt8(ascii: "0") < 10 }

  /// True for an ASCII letter or digit.
  package var isAlphanumeric: Bool { isDigit || (self | 0x20) &- UInt8(ascii: "a") < 26 }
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

  func has(_ word: StaticString, at start: Int = 0) -> Bool {
    let length = word.utf8CodeUnitCount
    guard start >= 0, start + length <= count else { return false }
    for index in 0..<length where self[start + index] != word.utf8Start[index] { return false }
    return true
  }

  /// Compares the bytes of two texts from `start` on: negative if this one sorts first, 0 if they
  /// are equal.
  func order(to other: Span<UInt8>, from start: Int = 0) -> Int {
    let end = Swift.min(count, other.count)
    var index = start
    while index < end {
      if self[index] != other[index] { return Int(self[index]) - Int(other[index]) }
      index += 1
    }
    return count - other.count
  }
}

extension Collection<UInt8> {
  /// True if there is at least one byte and every byte is an ASCII digit.
  var isNumber: Bool { !isEmpty && allSatisfy(\.isDigit) }
}

extension Sequence<UInt8> {
  /// A 64-bit hash of the bytes (FNV-1a), equal in every run.
  var code: UInt64 { reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 } }
}

extension [UInt64] {
  /// True if a number occurs more than once; takes O(*n* log *n*) time.
  var hasRepetition: Bool {
    let sorted = sorted()
    return zip(sorted, sorted.dropFirst()).contains(where: ==)
  }
}

extension RandomAccessCollection where Index == Int {
  /// The number of leading elements for which `isBefore` holds, found by binary search.
  ///
  /// The elements for which `isBefore` is true must come before all others.
  package func prefixCount(where isBefore: (Element) -> Bool) -> Int {
    var (low, high) = (startIndex, endIndex)
    while low < high {
      let middle = (low + high) / 2
      if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low - startIndex
  }
}
