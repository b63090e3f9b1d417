package import CorosyncConf
import CorosyncStore
import Glibc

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

  /// Returns the networks in which this machine has an address.
  package static func networks() -> [IPNetwork] { all().flatMap(\.addresses).compactMap(\.network) }

  /// Returns the interfaces of this machine in the order of the kernel; empty if they can't be
  /// read.
  static func all() -> [NetworkInterface] {
    var interfaces: [NetworkInterface] = []
    var places: [String: Int] = [:]
    forEachEntry { entry in
      let name = String(cString: entry.ifa_name)
      let place = places[name] ?? interfaces.count
      places[name] = place
      if place == interfaces.count {
        let flags = entry.ifa_flags
        interfaces.append(
          NetworkInterface(
            name: name, isUp: flags & UInt32(IFF_UP) != 0,
            hasCable: flags & UInt32(IFF_RUNNING) != 0,
            isLoopback: flags & UInt32(IFF_LOOPBACK) != 0, mtu: mtu(of: name)))
      }
      if let address = entry.ifa_addr, Int32(address.pointee.sa_family) == AF_PACKET {
        // This is a `sockaddr_ll`; see packet(7).
        let bytes = UnsafeRawBufferPointer(start: address, count: 18)
        if bytes[11] == 6 { interfaces[place].hardwareAddress = hardwareAddressText(bytes[12...]) }
      }
      if let address = IPAddress(socket: entry.ifa_addr) {
        let length = IPAddress(socket: entry.ifa_netmask)?.number.nonzeroBitCount ?? 0
        interfaces[place].addresses.append(Address(text: "\(address)", prefixLength: length))
      }
    }
    return interfaces
  }

  /// Returns all addresses, including loopback ones; empty if they can't be read.
  ///
  /// `onlyUnplugged` leaves out the interfaces that are up and have a cable.
  package static func addresses(onlyUnplugged: Bool = false) -> [IPAddress] {
    var found: [IPAddress] = []
    forEachEntry { entry in
      guard !onlyUnplugged || entry.ifa_flags & UInt32(IFF_RUNNING) == 0,
        let address = IPAddress(socket: entry.ifa_addr)
      else { return }
      found.append(address)
    }
    return found.uniqued()
  }

  /// Calls `body` with each entry of getifaddrs(3), whose pointers are valid only during the call.
  private static func forEachEntry(_ body: (ifaddrs) -> Void) {
    var first: UnsafeMutablePointer<ifaddrs>?
    guard getifaddrs(&first) == 0, let first else { return }
    defer { freeifaddrs(first) }
    for entry in sequence(first: first, next: \.pointee.ifa_next) { body(entry.pointee) }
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

  /// Returns the MTU of an interface in bytes; 0 if it can't be read.
  private static func mtu(of name: String) -> Int {
    let file = socket(AF_INET, Int32(SOCK_DGRAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
    guard file >= 0 else { return 0 }
    defer { close(file) }
    var request = ifreq()
    withUnsafeMutableBytes(of: &request.ifr_ifrn) { $0.copyBytes(from: name.utf8.prefix(15)) }
    return ioctl(file, UInt(SIOCGIFMTU), &request) == 0 ? Int(request.ifr_ifru.ifru_mtu) : 0
  }
}

extension [NetworkInterface] {
  /// Returns the first interface that has an address; nil if none has it.
  func first(with address: IPAddress) -> NetworkInterface? {
    first { $0.addresses.contains { $0.address == address } }
  }
}
