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

  private enum Attribute: UInt16 {
    case name = 3
    case mtu = 4
    case parent = 5
    case master = 10
    case details = 18
    case filter = 29
    case namespaceOfParent = 37
  }

  private enum Detail: UInt16 {
    case kind = 1
    case settings = 2
  }

  /// The size of `ifinfomsg`, which precedes the attributes.
  private static let headerSize = 16

  let index: UInt32
  let name: String
  let kind: Kind
  let mtu: Int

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
    guard message.kind == .link, let index: UInt32 = message.body.number(at: 4),
      let flags: UInt32 = message.body.number(at: 8), let name = attributes[.name]?.text,
      let mtu: UInt32 = attributes[.mtu]?.number()
    else { return nil }
    self.index = index
    self.name = name
    self.mtu = Int(mtu)
    master = attributes[.master]?.number()
    kind = flags & UInt32(IFF_LOOPBACK) != 0 ? .other : Self.kind(of: name, attributes)
  }

  /// True for a port of a bridge that leads to a virtual machine or a container.
  ///
  /// Only its name tells the port of a container from a NIC inside a container.
  var leadsToGuest: Bool {
    kind == .tunnel || ["veth", "fwpr", "fwln"].contains(where: name.hasPrefix)
  }

  private static func kind(of name: String, _ attributes: [Attribute: NetlinkBytes]) -> Kind {
    let details = attributes[.details]?.attributes(Detail.self) ?? [:]
    // The index of a parent in another namespace means nothing in this one.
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
