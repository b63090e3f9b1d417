import Glibc

/// An interface with its place among VLANs, bridges and bonds, as `ip -details link` shows it.
struct KernelInterface {
  enum Kind: Equatable {
    /// Hardware, or what stands for it in a container.
    case nic
    /// A VLAN or macvlan on the interface with this index.
    case child(of: UInt32)
    case bridge
    case bond(Bond)
    /// A VPN, or the port of a virtual machine.
    case tunnel
    /// An interface whose way to the hardware is not visible, such as one of Open vSwitch.
    case other
  }

  /// The numbers of the `IFLA_` attributes in `linux/if_link.h`.
  private enum Attribute: UInt16 {
    case hardwareAddress = 1
    case name = 3
    case mtu = 4
    case parent = 5
    case master = 10
    case details = 18
    case filter = 29
    case namespaceOfParent = 37
    case alternativeNames = 52
  }

  /// The attributes within ``Attribute/details``.
  private enum Detail: UInt16 {
    case kind = 1
    case settings = 2
  }

  /// The size of `ifinfomsg`, which precedes the attributes.
  private static let headerSize = 16

  /// The kinds of interfaces that wrap their packets in others.
  private static let tunnelKinds: Set<String?> = [
    "tun", "wireguard", "vxlan", "geneve", "gre", "gretap", "ip6gre", "ip6gretap", "ipip", "ip6tnl",
    "sit", "vti", "vti6", "xfrm",
  ]

  let index: UInt32
  let name: String
  let kind: Kind
  let mtu: Int
  private let flags: UInt32
  private let attributes: [Attribute: NetlinkBytes]

  /// The index of the bridge or bond of which this is a port; nil if there is none.
  let master: UInt32?

  /// Asks the kernel for all interfaces.
  static func dump() -> [NetlinkMessage] {
    let withoutStatistics: UInt32 = 8
    let filter = NetlinkBytes.attribute(Attribute.filter, withoutStatistics.nativeBytes)
    return NetlinkMessage.dump(.getLink, repeatElement(0, count: headerSize) + filter)
  }

  init?(_ message: NetlinkMessage) {
    let attributes = message.body.dropFirst(Self.headerSize).attributes(Attribute.self)
    guard message.kind == .link else { return nil }
    // The fields ifi_index and ifi_flags of the header.
    guard let index: UInt32 = message.body.number(at: 4),
      let flags: UInt32 = message.body.number(at: 8)
    else { return nil }
    guard let name = attributes[.name]?.text, let mtu: UInt32 = attributes[.mtu]?.number() else {
      return nil
    }
    self.index = index
    self.name = name
    self.mtu = Int(mtu)
    self.flags = flags
    self.attributes = attributes
    master = attributes[.master]?.number()
    let isLoopback = flags & UInt32(IFF_LOOPBACK) != 0
    kind = isLoopback ? .other : Self.kind(of: name, attributes)
  }

  var isUp: Bool { flags & UInt32(IFF_UP) != 0 }
  var isLoopback: Bool { flags & UInt32(IFF_LOOPBACK) != 0 }

  /// False also while the interface is down.
  var hasCarrier: Bool { flags & UInt32(IFF_RUNNING) != 0 }

  var isTunnel: Bool { Self.tunnelKinds.contains(kindName) }

  /// True if the interface only holds addresses, whose packets have to leave through others.
  var onlyHoldsAddresses: Bool { isLoopback || kindName == "dummy" || kindName == "vrf" }

  /// The kernel's name for the kind of interface; nil for hardware.
  private var kindName: String? { attributes[.details]?.attributes(Detail.self)[.kind]?.text }

  /// The Ethernet address; nil if the interface has none.
  var hardwareAddress: String? {
    attributes[.hardwareAddress]?.ethernetAddress.map { hardwareAddressText($0) }
  }

  /// The name, and the alternative ones that `ip link` shows as `altname`.
  var names: [String] {
    // Each name is a nested attribute, behind 4 bytes with its length and type.
    let others = attributes[.alternativeNames]?.records(lengthType: UInt16.self, headerSize: 4)
    return [name] + (others ?? []).map { $0.dropFirst(4).text }
  }

  /// True for a port of a bridge that leads to a virtual machine or a container.
  ///
  /// Only its name tells the port of a container from a NIC inside a container.
  var leadsToGuest: Bool {
    kind == .tunnel || ["veth", "fwpr", "fwln"].contains(where: name.hasPrefix)
  }

  private static func kind(of name: String, _ attributes: [Attribute: NetlinkBytes]) -> Kind {
    let details = attributes[.details]?.attributes(Detail.self) ?? [:]
    // In a container, an interface whose parent or peer is in another namespace stands for the NIC.
    let leavesNamespace = attributes[.namespaceOfParent] != nil
    switch details[.kind]?.text {
    case nil: return .nic
    case "veth": return leavesNamespace ? .nic : .other
    case "vlan", "macvlan":
      if leavesNamespace { return .nic }
      return attributes[.parent]?.number().map(Kind.child) ?? .other
    case "bridge": return .bridge
    case "bond":
      return details[.settings].flatMap { Bond(name, settings: $0) }.map(Kind.bond) ?? .other
    case "tun", "wireguard": return .tunnel
    default: return .other
    }
  }
}
