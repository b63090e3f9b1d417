/// The two addresses between which knet sends, from and to the same port.
struct UDPPath: Codable, Hashable, Sendable {
  struct End: Codable, Hashable, Sendable {
    let address: String
    let port: UInt16
  }

  let local: String
  let remote: String
  let port: UInt16

  var localEnd: End { End(address: local, port: port) }
  var reversed: UDPPath { UDPPath(local: remote, remote: local, port: port) }
}
