/// A message of the kernel about a NIC, from its driver or from its bond.
struct NICLogLine {
  /// The texts with which a lost carrier is logged; other kinds of devices use some of them too.
  static let carrierLossTexts = [
    "Link is Down",  // Intel, bnx2, and the drivers that use phylib
    "Link is down",  // tg3, skge
    "Link down",  // mlx5, ionic
    "Link Down",  // mlx4
    "link down",  // sfc, forcedeth
    "Link DOWN",  // enic
    "carrier off",  // r8152
    speedChangeText, bondText,
  ]

  /// atlantic logs every change of the speed, which is 0 without a carrier.
  private static let speedChangeText = "link change old "
  private static let bondText = "link status definitely down"

  private let text: Substring
  private let words: [Substring]

  /// `text` is the part of a line after "kernel: ".
  init(_ text: Substring) {
    self.text = text
    words = text.split { " :(),".contains($0) }
  }

  /// For a line with one of the ``carrierLossTexts``: false if it is about a SATA port or the like.
  var isCarrierLoss: Bool {
    if text.contains(Self.speedChangeText) { return text.hasSuffix(" new 0") }
    // RDMA reports the ports of its devices, which is no carrier of a network interface.
    if text.contains(/Port: \d+ Link/) { return false }
    return interface != nil || words.contains("NIC")
  }

  /// The name of the interface, which for a bond is the member; nil if none is recognized.
  var interface: String? {
    let name = memberOfBond?.name ?? nameAfterPCIAddress ?? words.first(where: Self.isUsualName)
    return name.map { String($0.prefix(15)) }
  }

  /// The name of the bond that has lost the ``interface``; nil for other lines.
  var bond: String? { memberOfBond.map { String($0.bond.prefix(15)) } }

  private var memberOfBond: (bond: Substring, name: Substring)? {
    guard text.contains(Self.bondText) else { return nil }
    let current = /(?<bond>[^ :]+): \(slave (?<name>[^ )]+)\)/
    let ofOlderKernels =
      /(?<bond>[^ :]+): link status definitely down for [a-z ]*interface (?<name>[^ ,]+)/
    let match = text.firstMatch(of: current) ?? text.firstMatch(of: ofOlderKernels)
    return match.map { (bond: $0.bond, name: $0.name) }
  }

  /// The name in the prefix "DRIVER ADDRESS NAME:", which may be any that the user has chosen.
  private var nameAfterPCIAddress: Substring? {
    text.firstMatch(of: /[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7] ([^ :(]+):/)?.1
  }

  private static func isUsualName(_ word: Substring) -> Bool {
    guard word.count < 16, word.contains(where: \.isNumber) else { return false }
    if ["en", "eth", "ib", "bond", "net", "nic", "em"].contains(where: word.hasPrefix) {
      return true
    }
    // biosdevname has names such as p2p1.
    guard word.hasPrefix("p"), let slot = word.dropFirst().first else { return false }
    return slot.isNumber
  }
}
