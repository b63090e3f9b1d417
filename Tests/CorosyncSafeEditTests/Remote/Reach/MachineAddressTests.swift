import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// The addresses at which a node is looked for.
struct MachineAddressTests {
  /// Has the addresses 127.0.0.1, ::1, 192.0.2.2 and 2001:db8::2, and three host names.
  private static let certificate = """
    -----BEGIN CERTIFICATE-----
    MIIBzjCCAYCgAwIBAgIUEl4ZEHUJiljCQagp2Js2xvPnPxMwBQYDK2VwMA4xDDAK
    BgNVBAMMA2RvczAeFw0yNjEyMzEyMDUxMzhaFw0yNzAxMzAyMDUxMzhaMA4xDDAK
    BgNVBAMMA2RvczAqMAUGAytlcAMhAOpfxabYexsebdB/mjAsmCZdxoPl+jHm+JNa
    NSskZUxWo4HvMIHsMB0GA1UdDgQWBBQ6WexNQ6cJZC8d6RRGG/B32AcdCzAfBgNV
    HSMEGDAWgBQ6WexNQ6cJZC8d6RRGG/B32AcdCzAPBgNVHRMBAf8EBTADAQH/MIGY
    BgNVHREBAf8EgY0wgYqHBH8AAAGHEAAAAAAAAAAAAAAAAAAAAAGCCWxvY2FsaG9z
    dIcEwAACAocQIAENuAAAAAAAAAAAAAAAAoIDZG9zgkhkb3MuYWFhYWFhYWFhYWFh
    YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh
    LmV4YW1wbGUwBQYDK2VwA0EA7ibAYWVesvhXnozoeIjiHLP2udY3SUUKvDonBsYK
    +8yvfNEm6ZnX6BhirP2wKclA6Eb7fsjs+NjZ5stYmMGABw==
    -----END CERTIFICATE-----
    """

  private func targets(by reach: NodeReach) -> [String] {
    reach.destination(label: "dos", id: NodeID(rawValue: 2), name: "dos", addresses: ["10.0.0.2"])
      .targets.map(\.description)
  }

  @Test func theCertificateHasTheManagementAddresses() throws {
    let certificate = try #require(ProxmoxNodeCertificate(pem: Array(Self.certificate.utf8)))
    var reach = NodeReach()
    reach.machine = TwinMachine(certified: certificate.addresses)
    #expect(targets(by: reach) == ["dos", "192.0.2.2", "2001:db8::2", "10.0.0.2"])
  }

  @Test func aDamagedCertificateDoesNoHarm() throws {
    let lines = Self.certificate.split(separator: "\n")
    let bytes = Array(try #require(Data(base64Encoded: lines.dropFirst().dropLast().joined())))
    func addresses(in bytes: [UInt8]) -> [IPAddress] {
      let text = "\(lines[0])\n\(Data(bytes).base64EncodedString())"
      return ProxmoxNodeCertificate(pem: Array(text.utf8))?.addresses ?? []
    }
    for index in bytes.indices {
      #expect([[], addresses(in: bytes)].contains(addresses(in: Array(bytes[..<index]))))
      for byte: UInt8 in [0, 0x80, 0x83, 0xFF] {
        var damaged = bytes
        damaged[index] = byte
        #expect(addresses(in: damaged).count <= 3)
      }
    }
  }

  @Test func aRecordedTargetComesFirstAndAGivenOneIsTheOnlyOne() {
    var reach = TwinMachine.reach
    reach.logins.recall(["2": "ann@10.0.9.2:2222", "dos": "-oProxyCommand=x"])
    #expect(targets(by: reach) == ["ann@10.0.9.2:2222", "dos", "10.0.0.2"])
    reach.targets["dos"] = SSHTarget("10.0.8.2")
    #expect(targets(by: reach) == ["10.0.8.2"])
  }

  @Test func anAddressThatTheFileHasLostIsStillTried() {
    let reach = TwinMachine.reach
    reach.logins.note(SSHTarget("10.0.7.2"), of: "dos")
    #expect(targets(by: reach) == ["dos", "10.0.0.2", "10.0.7.2"])
    #expect(reach.loginsToRecord == ["dos": "10.0.7.2"])
  }
}
