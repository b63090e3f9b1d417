/// An interface of the bonding driver.
struct Bond: Codable, Hashable, Sendable {
  /// The modes in the order of their numbers in the kernel.
  enum Mode: String, Codable, CaseIterable, Sendable {
    case roundRobin = "balance-rr"
    case activeBackup = "active-backup"
    case xor = "balance-xor"
    case broadcast
    case lacp = "802.3ad"
    case transmitBalancing = "balance-tlb"
    case adaptiveBalancing = "balance-alb"
  }

  private enum Setting: UInt16 {
    case mode = 1
    case lacpRate = 21
  }

  let name: String
  let mode: Mode

  /// True for LACP at the default rate, which notices a silent port after 90 seconds.
  let isSlowLACP: Bool

  init?(_ name: String, settings bytes: NetlinkBytes) {
    let settings = bytes.attributes(Setting.self)
    guard let number: UInt8 = settings[.mode]?.number(), number < Mode.allCases.count else {
      return nil
    }
    self.name = name
    mode = Mode.allCases[Int(number)]
    isSlowLACP = mode == .lacp && settings[.lacpRate]?.number() == UInt8(0)
  }

  /// Source: the Proxmox VE Administration Guide, "Corosync Over Bonds".
  var isDiscouragedByProxmox: Bool {
    switch mode {
    case .roundRobin, .xor, .transmitBalancing, .adaptiveBalancing: true
    case .lacp: isSlowLACP
    case .activeBackup, .broadcast: false
    }
  }
}

/// A bond that has lost some of its members.
struct DegradedBond: Codable, Hashable, Sendable {
  let name: String
  let membersWithoutCarrier: [String]
}
