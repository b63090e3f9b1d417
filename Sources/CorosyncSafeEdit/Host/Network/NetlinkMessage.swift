import Glibc

/// A message from or to the kernel's routing socket.
///
/// Source: netlink(7) and rtnetlink(7). Glibc does not have their constants.
struct NetlinkMessage {
  enum Kind: UInt16 {
    case error = 2
    case done = 3
    case link = 16
    case getLink = 18
    case address = 20
    case getAddress = 22
    case route = 24
    case getRoute = 26
  }

  /// The size of `nlmsghdr`.
  private static let headerSize = 16

  private static let isRequest: UInt16 = 0x1
  private static let isOfInterruptedDump: UInt16 = 0x10
  private static let isDump: UInt16 = 0x300

  let kind: Kind
  let body: NetlinkBytes
  private var flags: UInt16 = 0

  /// Returns the messages in the bytes of a reply, without those of other kinds.
  static func all(in reply: [UInt8]) -> [NetlinkMessage] {
    NetlinkBytes(reply[...]).records(lengthType: UInt32.self, headerSize: headerSize).compactMap {
      record in
      guard let kind = record.number(at: 4).flatMap(Kind.init) else { return nil }
      return NetlinkMessage(
        kind: kind, body: record.dropFirst(headerSize), flags: record.number(at: 6) ?? 0)
    }
  }

  /// Asks the kernel for one object; nil if it can't be asked.
  static func reply(to kind: Kind, _ body: [UInt8]) -> NetlinkMessage? {
    exchange(kind, body, flags: isRequest).first
  }

  /// Asks the kernel for all objects of a kind; see ``isCompleteDump(_:)``.
  static func dump(_ kind: Kind, _ body: [UInt8]) -> [NetlinkMessage] {
    // A guest that starts or stops meanwhile interrupts the dump.
    var messages: [NetlinkMessage] = []
    for _ in 1...3 where !isCompleteDump(messages) {
      messages = exchange(kind, body, flags: isRequest | isDump)
    }
    return messages
  }

  /// Returns false if objects may be missing from a dump.
  static func isCompleteDump(_ messages: [NetlinkMessage]) -> Bool {
    guard let last = messages.last, last.kind == .done, last.body.number(at: 0) == Int32(0) else {
      return false
    }
    return messages.allSatisfy { $0.flags & isOfInterruptedDump == 0 }
  }

  private static func exchange(_ kind: Kind, _ body: [UInt8], flags: UInt16) -> [NetlinkMessage] {
    guard let socket = Socket(family: AF_NETLINK, type: SOCK_RAW) else { return [] }
    var request = UInt32(headerSize + body.count).nativeBytes
    request += kind.rawValue.nativeBytes + flags.nativeBytes
    // The sequence number and the port are not needed.
    request += repeatElement(0, count: 8)
    request += body
    guard socket.send(request) else { return [] }

    // The kernel queues the first datagram during `send`, and each further one during `recv`.
    var messages: [NetlinkMessage] = []
    while let datagram = socket.receive(upTo: 1 << 16) {
      guard datagram.size == datagram.bytes.count else { return [] }
      messages += all(in: datagram.bytes)
    }
    return messages
  }
}
