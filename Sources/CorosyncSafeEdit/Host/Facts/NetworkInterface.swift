package import CorosyncConf
import CorosyncStore

/// A network interface with its settings.
package struct NetworkInterface: Codable, Sendable, Hashable {
  struct Address: Codable, Sendable, Hashable {
    let text: String
    let prefixLength: Int

    var address: IPAddress? { IPAddress(text) }
    var network: IPNetwork? {
      address.flatMap { IPNetwork(containing: $0, prefixLength: prefixLength) }
    }
  }

  let name: String
  var addresses: [Address] = []

  /// True if the interface is switched on.
  var isUp: Bool

  /// True if a cable is connected; false while the interface is switched off.
  var hasCable: Bool
  var isLoopback = false

  /// The size of the largest packet, in bytes.
  var mtu: Int

  /// The Ethernet address; nil if the interface has none.
  var hardwareAddress: String?

  func has(_ address: IPAddress) -> Bool { addresses.contains { $0.address == address } }

  /// Returns the interfaces of this machine in the order of the kernel; empty if they can't be
  /// read.
  static func all() -> [NetworkInterface] { indexed().map(\.interface) }

  /// Returns the same, each with its index in the kernel.
  static func indexed() -> [(index: UInt32, interface: NetworkInterface)] {
    let assigned = Dictionary(grouping: AssignedAddress.all(), by: \.interfaceIndex)
    return KernelInterface.dump().compactMap(KernelInterface.init).map { found in
      let addresses = assigned[found.index, default: []].map {
        Address(text: $0.text, prefixLength: $0.prefixLength)
      }
      let interface = NetworkInterface(
        name: found.name, addresses: addresses, isUp: found.isUp, hasCable: found.hasCarrier,
        isLoopback: found.isLoopback, mtu: found.mtu, hardwareAddress: found.hardwareAddress)
      return (found.index, interface)
    }
  }

  /// Returns all addresses, including loopback ones; empty if they can't be read.
  ///
  /// `onlyUnplugged` leaves out the interfaces that are up and have a cable.
  package static func addresses(onlyUnplugged: Bool = false) -> [IPAddress] {
    guard onlyUnplugged else { return AssignedAddress.all().compactMap(\.address).uniqued() }
    return all().filter { !$0.hasCable }.flatMap(\.addresses).compactMap(\.address).uniqued()
  }

  /// Returns the bytes that each interface has received and sent, by its name.
  static func traffic() -> [String: (received: Double, sent: Double)] {
    let table = (try? FileReader.read("/proc/net/dev", limit: 1 << 22)) ?? []
    var traffic: [String: (received: Double, sent: Double)] = [:]
    for line in String(decoding: table, as: UTF8.self).split(separator: "\n") {
      let fields = line.split { $0 == " " || $0 == ":" }
      guard fields.count > 9, let received = Double(fields[1]), let sent = Double(fields[9])
      else { continue }
      traffic[String(fields[0])] = (received, sent)
    }
    return traffic
  }
}

extension [NetworkInterface] {
  /// Returns the first interface that has an address; nil if none has it.
  func first(with address: IPAddress) -> NetworkInterface? {
    first { $0.has(address) }
  }
}
