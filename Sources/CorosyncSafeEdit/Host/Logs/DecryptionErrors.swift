import CorosyncConf

/// The packets that corosync has failed to decrypt.
///
/// They show that the network delivers the sender's packets, and that the sender has another key.
struct DecryptionErrors: Codable, Hashable, Sendable {
  var count = 0

  /// The addresses of the senders; empty with versions of libknet that don't log them.
  var senders: Set<String> = []

  /// True if packets from an address may be among them.
  func include(_ sender: IPAddress) -> Bool {
    guard count > 0 else { return false }
    let areSendersUnknown = senders.isEmpty
    return areSendersUnknown || senders.contains { IPAddress($0) == sender }
  }
}

extension DecryptionErrors {
  private static let messages = [
    "Digest does not match", "Unable to decrypt", "(decrypt) failed", "Unable to finalize decrypt",
  ]

  /// Finds them among the errors in corosync's log.
  init(in errors: [String]) {
    for line in errors where Self.messages.contains(where: { line.contains($0) }) {
      count += 1
      guard let start = line.firstRange(of: " packet from ")?.upperBound else { continue }
      let addressAndPort = line[start...].prefix { $0 != " " }
      let address = addressAndPort.lastIndex(of: ":").flatMap { IPAddress(addressAndPort[..<$0]) }
      if let address { senders.insert(address.description) }
    }
  }
}
