import SystemPackage

/// Finds the stanzas of ifupdown and ifupdown2 that a boot skips; see interfaces(5).
///
/// In doubt, a stanza counts as applied.
struct IfupdownFilter {
  private typealias Passage = ConfiguredAddresses.Passage

  /// The lines from one keyword such as `iface` or `auto` to the next.
  private struct Stanza {
    let file: FilePath
    var lines: [Substring] = []

    /// The words of each line.
    var words: [[Substring]] = []

    var head: [Substring] { words.first ?? [] }
    var keyword: Substring { head.first ?? "" }
    var options: ArraySlice<[Substring]> { words.dropFirst() }

    /// The name after `iface`, without the label of an alias; nil for other stanzas.
    var interface: Substring? {
      guard keyword == "iface" else { return nil }
      return head.dropFirst().first.map(withoutLabel)
    }

    var isStartLine: Bool { keyword == "auto" || keyword.hasPrefix("allow-") }
  }

  private static let mainFile: FilePath = "/etc/network/interfaces"

  /// Proxmox VE keeps changes here until they are applied, or until the next boot.
  private static let pendingFile: FilePath = "/etc/network/interfaces.new"
  private static let sdnFile: FilePath = "/etc/network/interfaces.d/sdn"

  private static let keywords: Set<Substring> = [
    "iface", "auto", "mapping", "rename", "source", "source-directory", "vlan",
  ]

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

  private let stanzas: [Stanza]
  private let byInterface: [Substring?: [Stanza]]

  /// Returns the stanzas of all files, each with its obstacle.
  static func passages(below root: String, interfaces: Set<String>) throws
    -> [ConfiguredAddresses.Passage]
  {
    let current = try IfupdownFilter(reading: mainFile, below: root)
    let pending = try IfupdownFilter(reading: pendingFile, below: root)
    // `pending` has the stanzas of the SDN file even if there is no pending file.
    let hasPendingFile = pending.stanzas.contains { $0.file == pendingFile }
    guard hasPendingFile else {
      return current.passages(of: mainFile, interfaces: interfaces)
    }
    let replaced = Passage(
      place: mainFile.string, lines: current.stanzas.flatMap(\.lines),
      obstacle: BootObstacle(file: mainFile.string, reason: .pendingReplacement))
    // The pending file may use names that the NICs get only at the next boot.
    return pending.passages(of: pendingFile, interfaces: nil) + [replaced]
  }

  /// Returns a passage for each stanza.
  ///
  /// `interfaces` are the names of the machine's interfaces at the next boot; nil if they are
  /// unknown.
  private func passages(of place: FilePath, interfaces: Set<String>?) -> [Passage] {
    let isPredictable = !stanzas.contains(where: Self.computesNames)
    let started = startedInterfaces
    let missing = interfaces.map(missingInterfaces(besides:)) ?? []
    return stanzas.map { stanza in
      var passage = Passage(place: place.string, lines: stanza.lines)
      guard let name = stanza.interface else { return passage }
      passage.usesDHCP = stanza.head.dropFirst(2).starts(with: ["inet", "dhcp"])
      guard isPredictable, Self.isValidName(name) else { return passage }
      let file = stanza.file.string
      if missing.contains(name) {
        passage.obstacle = BootObstacle(file: file, reason: .missingInterface(String(name)))
      } else if !started.contains(name) {
        passage.obstacle = BootObstacle(file: file, reason: .noAutoLine(interface: String(name)))
      }
      return passage
    }
  }

  // MARK: What a boot starts

  /// The interfaces of the `auto` and `allow-` lines, and all that these need.
  private var startedInterfaces: Set<Substring> {
    // Every word is taken for the name of an interface; a keyword among them does no harm.
    var toVisit = stanzas.filter(\.isStartLine).flatMap { $0.words.joined() }
    var started: Set<Substring> = []
    while let name = toVisit.popLast().map(withoutLabel) {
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
    guard stanza.isStartLine else { return false }
    let names = stanza.words.joined().dropFirst().map(withoutLabel)
    return !names.allSatisfy(isValidName)
  }

  private static func isValidName(_ name: Substring) -> Bool {
    // The kernel's limit, IFNAMSIZ, is 16 bytes with the final NUL.
    guard name.utf8.count < 16 else { return false }
    return name.allSatisfy { $0.isLetter || $0.isNumber || "._-".contains($0) }
  }

  // MARK: Reading

  /// Reads a file, and all that it includes.
  private init(reading first: FilePath, below root: String) throws {
    var reader = NetworkFileReader(root: root)
    var stanzas: [Stanza] = []
    // The SDN file of Proxmox VE is read even if no file includes it.
    var toRead = [Self.sdnFile, first]
    while let pattern = toRead.popLast() {
      let found = try reader.files(matching: pattern).flatMap(Self.stanzas(in:))
      stanzas += found
      toRead += found.flatMap(Self.inclusions(by:))
    }
    self.stanzas = stanzas
    byInterface = Dictionary(grouping: stanzas, by: \.interface)
  }

  private static func stanzas(in file: NetworkFileReader.File) -> [Stanza] {
    var stanzas: [Stanza] = []
    for line in file.lines {
      let words = line.split { $0.isWhitespace || "\"\0;".contains($0) }
      guard let first = words.first else { continue }
      if stanzas.isEmpty || keywords.contains(first) || first.hasPrefix("allow-") {
        stanzas.append(Stanza(file: file.path))
      }
      stanzas[stanzas.count - 1].lines.append(line)
      stanzas[stanzas.count - 1].words.append(words)
    }
    return stanzas
  }

  /// Returns the patterns of the files that a stanza includes.
  private static func inclusions(by stanza: Stanza) -> [FilePath] {
    guard stanza.keyword == "source" || stanza.keyword == "source-directory" else { return [] }
    let directory = stanza.file.removingLastComponent()
    return stanza.head.dropFirst().map { word in
      let path = directory.pushing(FilePath(String(word))).lexicallyNormalized()
      return stanza.keyword == "source" ? path : path.appending("*")
    }
  }
}

/// Returns `eno1` for the alias `eno1:0`; ifupdown2 starts both together.
private func withoutLabel(_ name: Substring) -> Substring { name.prefix { $0 != ":" } }
