import FoundationEssentials

/// The certificate of a node's authority, followed by its own, from ``DeviceTask/readCertificates(cluster:)``.
struct CertificateChain: Hashable {
  /// The certificates in PEM, without whitespace.
  private let text: [UInt8]

  init(_ output: some Sequence<UInt8>) { text = output.filter { $0 > UInt8(ascii: " ") } }

  /// True if the node has no valid certificate.
  var isEmpty: Bool { text.isEmpty }

  /// Returns true if the chain begins with an authority, which is given in PEM.
  func isSigned(by authority: [UInt8]) -> Bool {
    let authority = CertificateChain(authority)
    return !authority.isEmpty && text.starts(with: authority.text)
  }

  /// Returns true if the chain has a certificate, which is given in DER.
  func has(_ certificate: [UInt8]) -> Bool {
    !certificate.isEmpty && text.contains(Array(Data(certificate).base64EncodedString().utf8))
  }
}
