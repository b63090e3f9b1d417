/// The start of each UDP datagram of a rehearsal; zeros pad a request to the size that is tested.
struct RehearsalDatagram: Equatable {
  enum Kind: UInt8 {
    case request = 1
    case reply = 2
  }

  static let size = 15

  /// The random number of the rehearsal, which its nodes have received over ssh.
  let token: UInt64
  let kind: Kind

  /// The number of the request on its path.
  let number: UInt16

  /// The time between the arrival of the request and this reply, in microseconds.
  var delay: UInt32 = 0

  var bytes: [UInt8] {
    var bytes = token.bigEndian.nativeBytes
    bytes.append(kind.rawValue)
    bytes += number.bigEndian.nativeBytes
    bytes += delay.bigEndian.nativeBytes
    return bytes
  }
}

extension RehearsalDatagram {
  init?(_ bytes: [UInt8]) {
    guard bytes.count >= Self.size, let kind = Kind(rawValue: bytes[8]) else { return nil }
    func field<Number: FixedWidthInteger>(_ range: Range<Int>) -> Number {
      bytes[range].reduce(0) { $0 << 8 | Number($1) }
    }
    self.init(token: field(0..<8), kind: kind, number: field(9..<11), delay: field(11..<15))
  }
}
