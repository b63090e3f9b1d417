import CorosyncConf

/// The interfaces of a machine, with the ways from each down to the NICs.
struct InterfaceTable {
  private let interfaces: [UInt32: KernelInterface]

  /// The ports of bridges and bonds, by the index of their master.
  private let ports: [UInt32?: [KernelInterface]]

  /// Returns nil if the dump is incomplete, since a missing port could change any answer.
  init?(_ dump: [NetlinkMessage] = KernelInterface.dump()) {
    let all = dump.compactMap(KernelInterface.init)
    guard NetlinkMessage.isCompleteDump(dump), all.count == dump.count - 1 else { return nil }
    interfaces = all.keyed(by: \.index)
    ports = Dictionary(grouping: all.filter { !$0.leadsToGuest }, by: \.master)
  }

  subscript(index: UInt32) -> KernelInterface? { interfaces[index] }

  /// Returns the names of the NICs below some interfaces, sorted; empty if any of them is unknown.
  func nics(below indices: [UInt32]) -> [String] {
    var names: [String] = []
    var pending = indices
    var seen: Set<UInt32> = []
    while let index = pending.popLast() {
      guard seen.insert(index).inserted else { continue }
      guard let interface = interfaces[index] else { return [] }
      switch interface.kind {
      case .nic: names.append(interface.name)
      case .child, .bridge, .bond: pending += lowerIndices(of: interface)
      case .tunnel, .other: return []
      }
    }
    return names.sorted()
  }

  /// Returns the bond through which all packets of some interfaces pass; nil if there is none.
  func bond(below indices: [UInt32]) -> Bond? {
    var level = indices
    var seen: Set<UInt32> = []
    while level.count == 1, let interface = interfaces[level[0]], seen.insert(level[0]).inserted {
      if case .bond(let bond) = interface.kind { return bond }
      level = lowerIndices(of: interface)
    }
    return nil
  }

  private func lowerIndices(of interface: KernelInterface) -> [UInt32] {
    switch interface.kind {
    case .child(let parent): [parent]
    case .bridge, .bond: ports[interface.index]?.map(\.index) ?? []
    case .nic, .tunnel, .other: []
    }
  }
}
