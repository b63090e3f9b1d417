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

  /// All names of all interfaces.
  var names: Set<String> { Set(interfaces.values.flatMap(\.names)) }

  /// Returns the names of the NICs below some interfaces, sorted; empty if any of them is unknown.
  func nics(below indices: [UInt32]) -> [String] {
    var names: [String] = []
    for interface in stack(from: indices) {
      guard let interface else { return [] }
      switch interface.kind {
      case .nic: names.append(interface.name)
      case .child, .bridge, .bond: continue
      case .tunnel, .other: return []
      }
    }
    return names.sorted()
  }

  /// Returns the bonds below some interfaces that still work, but not with all of their members.
  func degradedBonds(below indices: [UInt32]) -> [DegradedBond] {
    stack(from: indices).compactMap { interface in
      guard let interface, case .bond = interface.kind else { return nil }
      let members = ports[interface.index] ?? []
      let dead = members.filter { !$0.hasCarrier }.map(\.name)
      if dead.isEmpty || dead.count == members.count { return nil }
      return DegradedBond(name: interface.name, membersWithoutCarrier: dead.sorted())
    }
  }

  /// Returns some interfaces and all below them; nil stands for one that is not in the table.
  private func stack(from indices: [UInt32]) -> [KernelInterface?] {
    var stack: [KernelInterface?] = []
    var pending = indices
    var seen: Set<UInt32> = []
    while let index = pending.popLast() {
      guard seen.insert(index).inserted else { continue }
      stack.append(interfaces[index])
      pending += interfaces[index].map(lowerIndices) ?? []
    }
    return stack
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
