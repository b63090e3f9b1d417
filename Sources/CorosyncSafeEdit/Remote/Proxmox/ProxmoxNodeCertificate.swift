import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The certificate that Proxmox VE makes for a node, which has its management address.
///
/// Unlike `/etc/pve/.members`, it also has the address of a node that is offline. It may be outdated,
/// and its signature is not checked: ssh's host key decides if the right machine answers.
struct ProxmoxNodeCertificate {
  /// The encoded object identifier of the extension `subjectAltName` (RFC 5280, 4.2.1.6).
  private static let alternativeNames: [UInt8] = [0x06, 0x03, 0x55, 0x1D, 0x11]

  /// The number of addresses that count; Proxmox VE writes one.
  private static let limit = 4

  /// The IP addresses among the alternative names, without those that lead to no other machine.
  let addresses: [IPAddress]

  /// Reads the first certificate of a PEM file; nil if it is damaged, or has no alternative names.
  init?(pem: [UInt8]) {
    let lines = String(decoding: pem, as: UTF8.self).split(whereSeparator: \.isNewline)
    let body = lines.drop { $0 != "-----BEGIN CERTIFICATE-----" }.dropFirst()
      .prefix { !$0.hasPrefix("-") }
    guard let bytes = Data(base64Encoded: body.joined()).map({ [UInt8]($0) }),
      let start = bytes.firstRange(of: Self.alternativeNames)?.upperBound,
      let value = DERValue.all(in: bytes[start...]).first(where: { $0.tag == .octetString }),
      let names = DERValue.all(in: value.content).first
    else { return nil }
    let all = DERValue.all(in: names.content).compactMap(\.address)
    addresses = Array(all.filter { $0.specialKind == nil }.prefix(Self.limit))
  }

  /// Reads the certificate of a node in `/etc/pve`; nil if it has none, or was removed from the cluster.
  init?(of node: String) {
    let path = "\(Pmxcfs().root.string)/nodes/\(node)/pve-ssl.pem"
    guard SSHTarget(node)?.host == node, Self.isListed(node),
      let pem = try? FileReader.readInTime(path)
    else { return nil }
    self.init(pem: pem)
  }

  /// `.members` has the nodes that corosync runs with, which may come from a stale local copy.
  private static func isListed(_ node: String) -> Bool {
    guard let members = ProxmoxMembers.here() else { return false }
    if members.mayHave(node) { return true }
    guard let shared = try? FileReader.readInTime(Pmxcfs().sharedFile.string) else { return false }
    return Configuration(Document(shared)).nodes.contains { $0.name?.value == node }
  }
}

/// A value in the encoding of certificates (ITU-T X.690).
private struct DERValue {
  enum Tag: UInt8 {
    case octetString = 0x04
    case ipAddress = 0x87
  }

  let tag: Tag?
  let content: ArraySlice<UInt8>

  /// Returns the values that follow each other, up to the first damaged one.
  static func all(in bytes: ArraySlice<UInt8>) -> [DERValue] {
    var rest = bytes
    var values: [DERValue] = []
    while let tag = rest.popFirst(), let first = rest.popFirst() {
      var length = Int(first)
      if first >= 0x80 {
        let digits = length - 0x80
        guard digits <= 3 else { break }
        length = rest.prefix(digits).reduce(0) { $0 << 8 | Int($1) }
        rest = rest.dropFirst(digits)
      }
      guard length <= rest.count else { break }
      values.append(DERValue(tag: Tag(rawValue: tag), content: rest.prefix(length)))
      rest = rest.dropFirst(length)
    }
    return values
  }

  var address: IPAddress? {
    guard tag == .ipAddress else { return nil }
    switch content.count {
    case 4: return .v4(content.reduce(0) { $0 << 8 | UInt32($1) })
    case 16: return .v6(content.reduce(0) { $0 << 8 | UInt128($1) })
    default: return nil
    }
  }
}
