import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Whether the addresses of a ``RecordedHost`` will last, with various network configurations.
struct AddressOriginTests {
  private let interfaces = [
    "network/interfaces": "auto vmbr0\niface vmbr0 inet static\n  address 10.0.0.1/24\n"
  ]

  /// `files` has the contents by their paths below `/etc`.
  private func origin(of prefix: String, _ files: [String: String], isProxmox: Bool = false) throws
    -> AddressOrigin
  {
    let names = try #require(try RecordedHost().snapshot()).interfaces.names
    let configured = try ConfiguredAddresses.reading(files, interfaces: names, isProxmox: isProxmox)
    let snapshot = try #require(
      try RecordedHost().snapshot(configured: configured, isProxmox: isProxmox))
    return snapshot.origin(of: try #require(snapshot.addresses.first { $0.text.hasPrefix(prefix) }))
  }

  @Test func `an unreadable file is named as the reason for a doubt`() throws {
    let root = try CommandFolder()
    let path = "etc/systemd/network/old.network"
    _ = try CommandProcess.run(["mkdir", "-p", root["etc/systemd/network"]])
    _ = try CommandProcess.run(["ln", "-s", "old.network", root[path]])
    let failure = #expect(throws: NetworkFileReader.Failure.self) {
      try ConfiguredAddresses(root: root.path, interfaces: [], isOfProxmox: false)
    }
    var snapshot = try #require(try RecordedHost().snapshot())
    snapshot.readFailure = failure?.description
    let endpoint = snapshot.endpoint(for: .init(link: 0, address: "10.0.2.1"))
    #expect(endpoint?.doubt?.hasPrefix("cannot read /\(path) (") == true)
  }

  @Test(arguments: [true, false])
  func `an address is in doubt if no known manager configures the machine`(isKnown: Bool) throws {
    let files = isKnown ? interfaces : ["newnet.conf": "10.0.0.1"]
    let configured = try ConfiguredAddresses.reading(files, interfaces: ["vmbr0"])
    let snapshot = try #require(try RecordedHost().snapshot(configured: configured))
    let endpoint = try #require(snapshot.endpoint(for: .init(link: 0, address: "10.0.2.1")))
    #expect((endpoint.doubt == nil) == isKnown)
  }

  @Test(arguments: [
    ["network/interfaces": "post-up ip address add 10.0.2.1/24 dev eno1\r\n"],
    [
      "network/interfaces": "source /etc/network/*.d/*\nsource interfaces",
      "network/a.d/b": "10.0.2.1",
    ],
    ["network/interfaces": "source-directory more", "network/more/eno1": "address 10.0.2.1"],
    ["NetworkManager/system-connections/eno1": "address1=10.0.2.1/24,10.0.2.254"],
    ["netplan/50.yaml": "addresses: [\"10.0.2.1/24\"]"],
    ["systemd/network/eno1.network.d/a.conf": "Address=10.0.2.1/24"],
    ["sysconfig/network/ifcfg-eno1": "IPADDR='10.0.2.1/24'\nSTARTMODE='auto'"],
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

  @Test(arguments: [
    ("network/interfaces.new", "auto vmbr0\niface vmbr0\naddress 10.0.0.1", "replaces"),
    ("sysconfig/network-scripts/ifcfg-eno1", "ONBOOT=\"no\"\nIPADDR=10.0.2.1", "has ONBOOT=no"),
    ("sysconfig/network-scripts/ifcfg-eno1.rpmsave", "IPADDR=10.0.2.1", "because of its name"),
    ("sysconfig/network/ifcfg-eno1", "STARTMODE='off'\nIPADDR=10.0.2.1", "has STARTMODE=off"),
  ])
  func aFileThatTheBootSkipsIsNamed(path: String, content: String, reason: String) throws {
    var files = interfaces
    files[path] = content
    if path.hasSuffix(".new") {
      files["network/interfaces"] = "auto eno1\niface eno1\naddress 10.0.2.1"
    }
    let origin = try origin(of: "10.0.2.1", files, isProxmox: path.hasSuffix(".new"))
    #expect(origin.transience?.contains(reason) == true)
  }

  private static let stanza = "iface eno1 inet static\n address 10.0.2.1/24"
  private static let bridge = "iface br1 inet static\n bridge-ports eno1\n address 10.0.2.1/24"

  /// The warning is nil where the address comes back.
  @Test(
    arguments: [
      ("\(stanza)\nauto eno1", "comes after its stanza"),
      ("source more\nauto eno1", "comes after its stanza"), ("auto eno1\nsource more", nil),
      ("\(stanza)\nauto eno1\niface eno1 inet6 auto", nil),
      ("auto eno1\n\(stanza) # cluster", "takes the comment"),
      ("auto eno1\n\(stanza)\n# address 10.0.2.1/24\n mtu 9000", nil),
      ("allow-hotplug br1\n\(bridge)", "only allow-hotplug"),
      ("allow-hotplug eno1\n\(stanza)", nil),
      ("auto br1\nallow-hotplug br1\n\(bridge)", nil),
      ("auto all\n\(stanza)", nil), ("\(stanza)\nauto all", "no auto line"),
    ] as [(String, String?)])
  func ifupdown2HasRulesOfItsOwn(text: String, warning: String?) throws {
    var files = ["network/interfaces": "auto vmbr0\niface vmbr0\n address 10.0.0.1/24\n\(text)"]
    files["network/more"] = Self.stanza
    if !text.contains("auto all") { try expect(nil, about: files) }
    files["network/ifupdown2/ifupdown2.conf"] = ""
    try expect(warning, about: files)
  }

  private static let dhcpForAll = "[Match]\nName=eno*\n[Network]\nDHCP=yes"
  private static let network = "[Match]\nName=eno1\n[Network]\nAddress=10.0.2.1/24"
  private static let ifcfg = "IPADDR=10.0.2.1"

  @Test(
    arguments: [
      (["sysconfig/network/ifcfg-eno1": ifcfg], "has no STARTMODE"),
      (["NetworkManager/system-connections/a-public": "address1=10.0.2.1/24"], "other users"),
      (["sysconfig/network-scripts/ifcfg-eno1.old": ifcfg, "NetworkManager/a.conf": ""], nil),
      (
        ["sysconfig/network-scripts/ifcfg-eno1.bak": ifcfg, "NetworkManager/a.conf": ""], "its name"
      ),
      (
        ["systemd/network/10.network": dhcpForAll, "systemd/network/20.network": network],
        "10.network matches its interface first"
      ),
      (["systemd/network/30.network": dhcpForAll, "systemd/network/20.network": network], nil),
      (
        [
          "systemd/network/10.network": "[Match]\nName=eno*\nDriver=igb",
          "systemd/network/20.network": network,
        ], nil
      ),
    ] as [([String: String], String?)])
  func profilesThatTheBootSkipsAreNamed(files: [String: String], warning: String?) throws {
    try expect(warning, about: interfaces.merging(files) { first, _ in first })
  }

  @Test(
    arguments: [
      ("source-directory d", "skips /etc/network/d/eno1.cfg"), ("source d/*", nil),
      ("source-directory d\nsource d/*.cfg", nil),
    ] as [(String, String?)])
  func aNameWithADotNeedsSource(line: String, warning: String?) throws {
    var files = interfaces.mapValues { $0 + line }
    files["network/d/eno1.cfg"] = "auto eno1\n\(Self.stanza)"
    try expect(warning, about: files)
  }

  @Test func onlyProxmoxReplacesItsInterfacesAtBoot() throws {
    let files = [
      "network/interfaces": "auto eno1\n\(Self.stanza)",
      "network/interfaces.new": "auto vmbr0\niface vmbr0\n address 10.0.0.1/24",
    ]
    try expect(nil, about: files)
  }

  private func expect(
    _ warning: String?, about files: [String: String], at place: SourceLocation = #_sourceLocation
  ) throws {
    let origin = try origin(of: "10.0.2.1", files)
    let isAsExpected =
      warning.map { origin.transience?.contains($0) == true } ?? (origin == .configured)
    #expect(isAsExpected, "\(origin)", sourceLocation: place)
  }

  @Test(arguments: [
    "allow-vmbr2 eno1", "auto /eno*", "auto eno[0-3]", "mapping eno0\n script /bin/choose",
    "auto eno0\niface eno0 inet manual\n post-up /sbin/ifup eno1",
    "auto eno0\niface eno0 inet manual\n bond-master eno1",
  ])
  func aStanzaThatMayStartIsTrusted(start: String) throws {
    let files = ["network/interfaces": "\(start)\niface eno1 inet static\n address 10.0.2.1"]
    #expect(try origin(of: "10.0.2.1", files) == .configured)
  }

  @Test func aPendingFileMayUseTheNamesAfterTheBoot() throws {
    let files = ["network/interfaces.new": "auto nic1\niface nic1 inet static\n address 10.0.2.1"]
    #expect(try origin(of: "10.0.2.1", files, isProxmox: true) == .configured)
  }

  @Test(arguments: [
    ("network/interfaces", "allow-hotplug eno0\niface eno0 inet dhcp", "network/interfaces"),
    ("netplan/50.yaml", "eno0:\n  dhcp4: true", "netplan"),
    (
      "NetworkManager/system-connections/a", "[ipv4]\nmethod=auto",
      "NetworkManager/system-connections"
    ),
  ])
  func anAddressWithoutALeaseIsNamedBesideDHCP(path: String, content: String, place: String) throws
  {
    #expect(try origin(of: "10.0.3.1", [path: content]) == .notConfigured(file: "/etc/\(place)"))
    #expect(try origin(of: "10.0.12.1", [path: content]) == .unknown)
  }

  @Test func anEndlessLeaseIsNoAddressByHand() throws {
    let files = ["network/interfaces": "auto bond0\niface bond0 inet dhcp"]
    #expect(try origin(of: "10.0.3.1", files) == .unknown)
  }

  @Test func anAddressOfTheOtherFamilyShowsThatTheFilesCount() throws {
    let origin = try origin(of: "fd00:7::1", interfaces)
    #expect(origin == .notConfigured(file: "/etc/network/interfaces"))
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
    #expect(try origin(of: "fd00:7::1", [:]) == .unknown)
    var files = interfaces
    files["rc.local"] = String(repeating: "x", count: 5 << 20)
    #expect(try origin(of: "10.0.2.1", files) == .unknown)
  }
}
