import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Whether the addresses of a ``RecordedHost`` will last, with various network configurations.
struct AddressOriginTests {
  private let interfaces = [
    "network/interfaces": "iface vmbr0 inet static\n  address 10.0.0.1/24\n"
  ]

  /// `files` has the contents by their paths below `/etc`.
  private func origin(of prefix: String, _ files: [String: String], isProxmox: Bool = false) throws
    -> AddressOrigin
  {
    let root = try CommandFolder()
    defer { withExtendedLifetime(root) {} }
    for (path, content) in files {
      _ = try CommandProcess.run(["install", "-D", "/dev/null", root["etc/\(path)"]])
      try root.write("etc/\(path)", content)
    }
    let snapshot = try #require(
      try RecordedHost().snapshot(
        configured: ConfiguredAddresses(root: root.path), isProxmox: isProxmox))
    return snapshot.origin(of: try #require(snapshot.addresses.first { $0.text.hasPrefix(prefix) }))
  }

  @Test(arguments: [
    ["network/interfaces.new": "post-up ip address add 10.0.2.1/24 dev eno1\r\n"],
    [
      "network/interfaces": "source /etc/network/*.d/*\nsource interfaces",
      "network/a.d/b": "10.0.2.1",
    ],
    ["network/interfaces": "source-directory more", "network/more/eno1": "address 10.0.2.1"],
    ["NetworkManager/system-connections/eno1": "address1=10.0.2.1/24,10.0.2.254"],
    ["netplan/50.yaml": "addresses: [\"10.0.2.1/24\"]"],
    ["systemd/network/eno1.network.d/a.conf": "Address=10.0.2.1/24"],
    ["sysconfig/network/ifcfg-eno1": "IPADDR='10.0.2.1/24'"],
  ])
  func everyManagerIsRead(files: [String: String]) throws {
    #expect(try origin(of: "10.0.2.1", files) == .configured)
  }

  @Test(arguments: [
    ["rc.local": "# ip address add 10.0.2.1/24"], ["rc.local": "10.0.2.11 110.0.2.1"],
    ["network/interfaces.d/not-included": "address 10.0.2.1"],
  ])
  func aMissingAddressIsNamedBesideAConfiguredOne(files: [String: String]) throws {
    let all = interfaces.merging(files) { first, _ in first }
    #expect(try origin(of: "10.0.2.1", all) == .notConfigured(file: "/etc/network/interfaces"))
  }

  @Test func leasesCountBesideStaticAddressesAndOnProxmox() throws {
    #expect(try origin(of: "10.0.12.1", interfaces) == .leased)
    #expect(try origin(of: "10.0.12.1", [:]) == .unknown)
    #expect(try origin(of: "10.0.12.1", [:], isProxmox: true) == .leased)
  }

  @Test func addressesOfIPv6AreComparedByValue() throws {
    #expect(try origin(of: "fd00:7::1", ["rc.local": "FD00:7:0::0001/64"]) == .configured)
    #expect(try origin(of: "fd00:7::", [:]) == .temporary)
  }

  @Test func withoutEvidenceNothingIsClaimed() throws {
    #expect(try origin(of: "10.0.10.1", interfaces) == .unknown)
    #expect(try origin(of: "fd00:7::1", interfaces) == .unknown)
    var files = interfaces
    files["rc.local"] = String(repeating: "x", count: 5 << 20)
    #expect(try origin(of: "10.0.2.1", files) == .unknown)
  }
}
