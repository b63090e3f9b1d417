extension ProjectionBuilder {
  /// Handles the opening brace of a section that has its own handler, as the daemon does.
  mutating func begin() {
    switch frame.handler {
    case .interface:
      link.begin()
      hasSeenInterface = true
    case .member where frame.isInInterface:
      let count = link.members.count
      link.memberSections.append((frame.section, count..<count))
    case .loggerSubsystem, .loggingDaemon: logger.begin()
    case .nodelist: nodePosition = 0
    case .node:
      notedNode = nil
      noteNode(section: frame.section)
    case .uidgid: note(.uidgid)
    default: break
    }
  }

  /// Handles a closing brace, as the daemon does; `brace` is the index of its line.
  ///
  /// Up to 3.1.9 the closing brace of a subsection is handled as if it closed the enclosing
  /// section.
  mutating func end(at brace: Int) {
    switch frame.handler {
    case .interface: storeLink(at: brace)
    case .loggerSubsystem: storeSubsystem(at: brace)
    case .loggingDaemon: storeDaemon(at: brace)
    case .node: nodePosition += 1
    case .member: endMember()
    default: break
    }
  }

  private mutating func report(_ kind: ValueProblem.Kind, at brace: Int) {
    report(kind, key: frame.path, line: brace, range: document.lines[brace].content)
  }

  private mutating func endMember() {
    guard frame.isOwn, let last = link.memberSections.indices.last else { return }
    let start = link.memberSections[last].addresses.lowerBound
    link.memberSections[last].addresses = start..<link.members.count
  }

  // MARK: Links

  private mutating func storeLink(at brace: Int) {
    defer { link.free() }
    if link.isFreed {
      report(.nestedInterface, at: brace)
      link.begin()
      return
    }
    let prefix = Array("totem.interface.\(link.number.description).".utf8)
    for held in link.fields { _ = store.set(prefix, held.name, held.value, held.origin) }
    // The daemon adds each address at the head of its list, so the last one has the number 0.
    for (number, member) in link.members.reversed().enumerated() {
      _ = store.set(
        prefix, Array("member.\(number)".utf8)[...], .string(member.value), member.origin)
    }
    noteLink(section: frame.owner)
  }

  private mutating func noteLink(section: Int) {
    // Up to 3.1.9 the closing brace of a subsection stores the same link again.
    let instance = Projection.SectionInstance(
      section: section, role: .interface(link: link.number))
    if instance != instances.last { instances.append(instance) }
    for member in link.memberSections {
      let count = link.members.count
      let numbers = count - member.addresses.upperBound..<count - member.addresses.lowerBound
      instances.append(
        Projection.SectionInstance(
          section: member.section, role: .member(link: link.number, numbers: numbers)))
    }
  }

  // MARK: Logging

  private mutating func storeSubsystem(at brace: Int) {
    guard let subsystem = logger.subsystem else {
      return refuse(.loggerWithoutSubsystem, at: brace)
    }
    if logger.isFreed { return refuse(.nestedLogger, at: brace) }
    let prefix = Array("logging.logger_subsys.".utf8) + subsystem.value + [UInt8(ascii: ".")]
    storeLogger(prefix: prefix, [subsystem], at: brace)
    note(.loggerSubsystem(name: subsystem.value))
  }

  private mutating func storeDaemon(at brace: Int) {
    guard let name = logger.name else { return refuse(.daemonWithoutName, at: brace) }
    if logger.isFreed { return refuse(.nestedLogger, at: brace) }
    let dot = UInt8(ascii: ".")
    let isCorosync = name.value.elementsEqual("corosync".utf8)
    let subsystem = logger.subsystem
    var prefix = Array("logging.".utf8)
    if !isCorosync {
      prefix += Array("logging_daemon.".utf8) + name.value + [dot]
    } else if subsystem != nil {
      prefix += Array("logger_subsys.".utf8)
    }
    if let subsystem { prefix += subsystem.value + [dot] }
    storeLogger(prefix: prefix, [subsystem, isCorosync ? nil : name].compactMap(\.self), at: brace)
    note(.loggingDaemon(name: name.value, subsystem: subsystem?.value))
  }

  private mutating func note(_ role: Projection.SectionInstance.Role) {
    instances.append(Projection.SectionInstance(section: frame.owner, role: role))
  }

  private mutating func refuse(_ kind: ValueProblem.Kind, at brace: Int) {
    report(kind, at: brace)
    logger.begin()
  }

  /// Stores the items of a section, from the last line to the first, and then `names`, the keys
  /// that identify the section.
  ///
  /// Reports only the first key that the map can't store: the section's name is usually at fault,
  /// and that name is part of every key.
  private mutating func storeLogger(
    prefix: [UInt8], _ names: [LoggerSectionBeingParsed.KeyAndValue], at brace: Int
  ) {
    defer { logger.free() }
    for item in logger.items.reversed() + names {
      let name = Array((prefix + item.key).prefix(ProjectionInProgress.builtNameLimit))
      if store.set([], name[...], .string(item.value), item.origin) { continue }
      report(.unstorableName, key: name, value: item.value, line: brace, range: item.origin.range)
      return
    }
  }
}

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

/// The values of an open `logger_subsys` or `logging_daemon` section, which are stored at its
/// closing brace.
struct LoggerSectionBeingParsed {
  /// A key, without the path of its section, and its value.
  struct KeyAndValue {
    let key: [UInt8]
    let value: [UInt8]
    let origin: Projection.Origin
    /// True if the daemon freed the item at an earlier closing brace.
    var isFreed = false
  }

  var name: KeyAndValue?
  var subsystem: KeyAndValue?
  var items: [KeyAndValue] = []
  private var itemsAreFreed = false

  /// True if the daemon would use freed memory at the next closing brace.
  var isFreed: Bool {
    itemsAreFreed || name?.isFreed == true || subsystem?.isFreed == true
  }

  /// Removes everything, as the daemon does at the start of a section.
  mutating func begin() { self = LoggerSectionBeingParsed() }

  /// Marks everything as freed, as the daemon does at a closing brace.
  ///
  /// This matters up to 3.1.9, where the closing brace of a subsection frees the values before the
  /// section ends.
  mutating func free() {
    name?.isFreed = true
    subsystem?.isFreed = true
    itemsAreFreed = itemsAreFreed || !items.isEmpty
    items = []
  }
}
