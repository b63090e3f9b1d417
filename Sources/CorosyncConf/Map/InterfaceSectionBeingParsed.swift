/// The values of an open `interface` section, which are stored at its closing brace.
struct InterfaceSectionBeingParsed {
  /// The keys whose values are stored at the closing brace.
  enum Field: String, CaseIterable {
    case bindnetaddr, mcastaddr, broadcast, mcastport, ttl
    case priority = "knet_link_priority"
    case pingInterval = "knet_ping_interval"
    case pingTimeout = "knet_ping_timeout"
    case pingPrecision = "knet_ping_precision"
    case pongCount = "knet_pong_count"
    case transport = "knet_transport"

    private static let all = allCases
    private static let names = NameToIndexTable(all.map(\.rawValue))

    init?(name: ArraySlice<UInt8>) {
      guard let number = Self.names[name] else { return nil }
      self = Self.all[number]
    }

    /// True if the daemon keeps the value in a signed integer.
    ///
    /// Large numbers become negative there, and the daemon stores no negative ones.
    var isSigned: Bool {
      switch self {
      case .pingInterval, .pingTimeout, .pingPrecision, .pongCount: true
      default: false
      }
    }
  }

  struct PendingValue {
    let field: Field
    let name: ArraySlice<UInt8>
    let value: CmapValue
    let origin: Projection.Origin
  }

  struct MemberAddress {
    let value: [UInt8]
    let origin: Projection.Origin
  }

  var number: UInt8 = 0

  /// The values so far, at most one for each field.
  private(set) var fields: [PendingValue] = []
  var members: [MemberAddress] = []

  /// The `member` sections, each with the indices of its addresses in ``members``.
  var memberSections: [(section: Int, addresses: Range<Int>)] = []

  private var transportIsFreed = false
  private var membersAreFreed = false

  /// True if the daemon would use freed memory at the next closing brace.
  var isFreed: Bool { transportIsFreed || membersAreFreed }

  /// Removes everything, as the daemon does at the start of a section.
  mutating func begin() { self = InterfaceSectionBeingParsed() }

  /// Replaces the value of a field; `held` is nil if the daemon drops the new value.
  mutating func take(_ field: Field, _ held: PendingValue?) {
    fields.removeAll { $0.field == field }
    if let held { fields.append(held) }
    if field == .transport { transportIsFreed = false }
  }

  /// Removes the strings and addresses, which the daemon frees at a closing brace; numbers stay.
  mutating func free() {
    transportIsFreed = fields.contains { $0.field == .transport }
    membersAreFreed = membersAreFreed || !members.isEmpty
    fields.removeAll { $0.value.type == .string }
    members = []
    memberSections = []
  }
}
