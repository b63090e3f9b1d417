import SystemPackage

/// Finds the stanzas of ifupdown and ifupdown2 that a boot skips; see interfaces(5).
///
/// In doubt, a stanza counts as applied.
struct IfupdownFilter {
  private typealias Passage = ConfiguredAddresses.Passage
  private typealias Stanza = IfupdownStanzas.Stanza

  private static let mainFile: FilePath = "/etc/network/interfaces"

  /// Proxmox VE keeps changes here until they are applied, or until the next boot.
  private static let pendingFile: FilePath = "/etc/network/interfaces.new"

  /// The options with commands, which name interfaces without starting them.
  private static let hooks: Set<Substring> = [
    "pre-up", "up", "post-up", "pre-down", "down", "post-down",
  ]

  /// The options that only configure an interface that exists.
  ///
  /// Any other option may create its interface, as `bridge-ports` and `pre-up` do.
  private static let optionsOfExistingInterface: Set<Substring> = [
    "address", "netmask", "network", "broadcast", "gateway", "metric", "mtu", "hwaddress",
    "dns-nameservers", "dns-search", "up", "post-up", "pre-down", "down", "post-down",
  ]

  /// The options that make an interface a bridge or a bond.
  private static let optionsOfVirtualInterface: Set<Substring> = [
    "bridge-ports", "bridge_ports", "bond-slaves", "bond_slaves",
  ]

  private let stanzas: [Stanza]
  private let skippedStanzas: [Stanza]
  private let byInterface: [Substring?: [Stanza]]
  private let isIfupdown2: Bool

  /// The keywords of the `auto` and `allow-` lines that name each interface.
  private var startKeywords: [Substring: Set<Substring>] = [:]

  private init(reading first: FilePath, below root: String) throws {
    let reader = NetworkFileReader(root: root)
    // The configuration of ifupdown2 stays if the classic package replaces it.
    isIfupdown2 = try reader.exists("/etc/network/ifupdown2") && !reader.exists("/lib/ifupdown")
    let all = try IfupdownStanzas(reading: first, below: root, checksNames: !isIfupdown2)
    stanzas = all.read
    skippedStanzas = all.skipped
    byInterface = Dictionary(grouping: all.read, by: \.interface)
    for stanza in all.read {
      for name in Self.namesStarted(by: stanza) {
        startKeywords[name, default: []].insert(stanza.keyword)
      }
    }
  }

  /// Returns the stanzas of all files, each with its obstacle.
  static func passages(below root: String, interfaces: Set<String>, isOfProxmox: Bool) throws
    -> [ConfiguredAddresses.Passage]
  {
    let current = try IfupdownFilter(reading: mainFile, below: root)
    let pending = isOfProxmox ? try IfupdownFilter(reading: pendingFile, below: root) : nil
    // `pending` has the stanzas of the SDN file even if there is no pending file.
    guard let pending, pending.stanzas.contains(where: { $0.file == pendingFile }) else {
      return current.passages(of: mainFile, interfaces: interfaces)
    }
    let replaced = Passage(
      place: mainFile.string, lines: current.stanzas.flatMap(\.lines).map(\.text),
      obstacle: BootObstacle(file: mainFile.string, reason: .pendingReplacement))
    // The pending file may use names that the NICs get only at the next boot.
    return pending.passages(of: pendingFile, interfaces: nil) + [replaced]
  }

  /// Returns the passages of all stanzas.
  ///
  /// `interfaces` are the names of the machine's interfaces at the next boot; nil if they are
  /// unknown.
  private func passages(of place: FilePath, interfaces: Set<String>?) -> [Passage] {
    let isPredictable = !stanzas.contains(where: Self.computesNames)
    let started = startedInterfaces
    let missing = interfaces.map(missingInterfaces(besides:)) ?? []
    let read = stanzas.flatMap { stanza -> [Passage] in
      guard let name = stanza.interface, isPredictable, Self.isValidName(name) else {
        return passages(of: stanza, in: place, obstacle: nil)
      }
      let file = stanza.file.string
      var obstacle: BootObstacle?
      if missing.contains(name) {
        obstacle = BootObstacle(file: file, reason: .missingInterface(String(name)))
      } else if !started.contains(name) {
        obstacle = obstacleToStart(of: name, in: file)
      }
      return passages(of: stanza, in: place, obstacle: obstacle)
    }
    return read
      + skippedStanzas.flatMap { stanza in
        let obstacle = BootObstacle(file: stanza.file.string, reason: .nameInSourceDirectory)
        return passages(of: stanza, in: place, obstacle: obstacle)
      }
  }

  /// Returns the passage of a stanza, and one for its addresses that a comment spoils.
  private func passages(of stanza: Stanza, in place: FilePath, obstacle: BootObstacle?) -> [Passage]
  {
    func isSpoiled(_ line: Stanza.Line) -> Bool {
      isIfupdown2 && line.hasComment && line.words[0] == "address"
    }
    let usesDHCP =
      stanza.interface != nil && stanza.head.dropFirst(2).starts(with: ["inet", "dhcp"])
    let comment = BootObstacle(file: stanza.file.string, reason: .commentAfterAddress)
    return [
      Passage(
        place: place.string, lines: stanza.lines.filter { !isSpoiled($0) }.map(\.text),
        obstacle: obstacle, usesDHCP: usesDHCP),
      Passage(
        place: place.string, lines: stanza.lines.filter(isSpoiled).map(\.text),
        obstacle: obstacle ?? comment),
    ]
  }

  // MARK: What a boot starts

  /// Returns the reason why no line starts an interface.
  private func obstacleToStart(of name: Substring, in file: String) -> BootObstacle {
    let keywords = startKeywords[name] ?? []
    if keywords.contains("auto") {
      return BootObstacle(file: file, reason: .autoLineBelowStanza(interface: String(name)))
    }
    if keywords.contains("allow-hotplug"), isBridgeOrBond(name) {
      return BootObstacle(file: file, reason: .onlyHotplug(interface: String(name)))
    }
    return BootObstacle(file: file, reason: .noAutoLine(interface: String(name)))
  }

  /// Returns the words of an `auto` or `allow-` line; a keyword among them does no harm.
  private static func namesStarted(by stanza: Stanza) -> [Substring] {
    stanza.isStartLine ? stanza.words.joined().map(IfupdownStanzas.withoutLabel) : []
  }

  /// The interfaces that the `auto` and `allow-` lines start themselves.
  private var interfacesOfStartLines: [Substring] {
    guard isIfupdown2 else { return stanzas.flatMap(Self.namesStarted) }
    var started: [Substring] = []
    // ifupdown2 decides about a stanza when it reads it, so only the auto lines above it count.
    var automatic: Set<Substring> = []
    for stanza in stanzas {
      let names = Self.namesStarted(by: stanza)
      if let name = stanza.interface {
        if automatic.contains(name) || automatic.contains("all") { started.append(name) }
      } else if stanza.keyword == "auto" {
        automatic.formUnion(names)
        started += names.filter { byInterface[$0] == nil }
      } else if stanza.keyword == "allow-hotplug" {
        started += names.filter { !isBridgeOrBond($0) }
      } else {
        started += names
      }
    }
    return started
  }

  private func isBridgeOrBond(_ name: Substring) -> Bool {
    let options = (byInterface[name] ?? []).flatMap(\.options)
    return options.contains { Self.optionsOfVirtualInterface.contains($0[0]) }
  }

  /// The interfaces of the `auto` and `allow-` lines, and all that these need.
  private var startedInterfaces: Set<Substring> {
    var toVisit = interfacesOfStartLines
    var started: Set<Substring> = []
    while let name = toVisit.popLast().map(IfupdownStanzas.withoutLabel) {
      guard started.insert(name).inserted else { continue }
      // A VLAN such as `eno1.10` starts its parent.
      if let dot = name.lastIndex(of: "."), Self.isValidName(name) { toVisit.append(name[..<dot]) }
      for stanza in byInterface[name] ?? [] {
        toVisit += stanza.options.filter(Self.mayStartInterface).joined()
      }
    }
    return started
  }

  /// True for any option but a hook, and for a hook that runs ifup.
  private static func mayStartInterface(_ option: [Substring]) -> Bool {
    guard let name = option.first, hooks.contains(name) else { return true }
    return option.contains { $0.hasSuffix("ifup") }
  }

  /// Returns the interfaces that have a stanza, but that neither exist nor would be created.
  private func missingInterfaces(besides existing: Set<String>) -> Set<Substring> {
    var creatable: Set<Substring> = []
    for stanza in stanzas {
      for option in stanza.options where !Self.optionsOfExistingInterface.contains(option[0]) {
        // The option may create the stanza's interface, or any that one of its words names.
        creatable.formUnion(option + [stanza.interface].compactMap(\.self))
      }
    }
    return Set(stanzas.compactMap(\.interface)).subtracting(creatable).filter { name in
      let isVirtual = name.contains(".") || ["vlan", "bond"].contains { name.hasPrefix($0) }
      return !isVirtual && !existing.contains(String(name))
    }
  }

  /// True if the stanza maps, renames or includes interfaces, or has a pattern or template for them.
  private static func computesNames(_ stanza: Stanza) -> Bool {
    if stanza.keyword == "mapping" || stanza.keyword == "rename" { return true }
    if stanza.head.contains("inherits") { return true }
    return !namesStarted(by: stanza).dropFirst().allSatisfy(isValidName)
  }

  private static func isValidName(_ name: Substring) -> Bool {
    // The kernel's limit, IFNAMSIZ, is 16 bytes with the final NUL.
    guard name.utf8.count < 16 else { return false }
    return name.allSatisfy { $0.isLetter || $0.isNumber || "._-".contains($0) }
  }
}
