import CorosyncConf

/// The addresses that occur anywhere in the network configuration of this machine.
///
/// A search for words covers all network managers, and commands such as `post-up ip address add`.
/// Small filters leave out what the next boot certainly does not apply. The files can hold secrets,
/// so nothing else of them is kept.
struct ConfiguredAddresses {
  /// Lines that a boot applies or skips together: a stanza of ifupdown, or else a whole file.
  struct Passage {
    /// The file or directory to which the user would add the address of another interface.
    let place: String
    let lines: [Substring]

    /// Nil unless the next boot skips the lines.
    var obstacle: BootObstacle?
    var usesDHCP = false
  }

  /// What a boot applies from one ``Passage/place``.
  struct Place {
    let name: String
    var addresses: Set<IPAddress> = []
    var usesDHCP = false

    /// The interfaces of the machine that are named where DHCP is turned on.
    var dhcpInterfaces: Set<String> = []
  }

  /// The places of the network managers come before those of scripts.
  private(set) var places: [Place] = []

  /// The addresses in passages that the next boot skips; others may still have them.
  private var skipped: [IPAddress: BootObstacle] = [:]

  /// Reads the files below `root`; throws if one is unreadable, because it could have any address.
  ///
  /// `interfaces` has all names of the machine's interfaces.
  init(root: String = "", interfaces: Set<String>, isOfProxmox: Bool) throws {
    var passages = try IfupdownFilter.passages(
      below: root, interfaces: interfaces, isOfProxmox: isOfProxmox)
    passages += try ProfileFilter.passages(below: root, interfaces: interfaces)
    for passage in passages { add(passage, interfaces: interfaces) }
  }

  func isApplied(_ address: IPAddress) -> Bool {
    places.contains { $0.addresses.contains(address) }
  }

  /// Returns nil if the next boot applies the address, or if no file has it.
  func obstacle(to address: IPAddress) -> BootObstacle? {
    isApplied(address) ? nil : skipped[address]
  }

  private mutating func add(_ passage: Passage, interfaces: Set<String>) {
    let addresses = passage.words { character in character.isHexDigit || ".:".contains(character) }
      .compactMap { IPAddress($0) }
    if let obstacle = passage.obstacle {
      for address in addresses where skipped[address] == nil { skipped[address] = obstacle }
      return
    }
    if places.last?.name != passage.place { places.append(Place(name: passage.place)) }
    let last = places.count - 1
    places[last].addresses.formUnion(addresses)
    guard passage.usesDHCP else { return }
    let names = passage.words { $0.isLetter || $0.isNumber || "._-".contains($0) }
    places[last].usesDHCP = true
    places[last].dhcpInterfaces.formUnion(names.map { String($0) }.filter(interfaces.contains))
  }
}

extension ConfiguredAddresses.Passage {
  fileprivate func words(of isPart: (Character) -> Bool) -> [Substring] {
    lines.flatMap { line in line.split { !isPart($0) } }
  }
}
