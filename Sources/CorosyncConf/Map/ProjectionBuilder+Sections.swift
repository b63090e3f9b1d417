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
    // Up to 3.1.9 the closing brace of a subsection has already freed the values.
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
      // The numbers run backwards, from the last address to the first.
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
    // The keys of the daemon "corosync" count as those of `logging` or of a `logger_subsys`.
    var prefix = Array("logging.".utf8)
    if !isCorosync {
      prefix += Array("logging_daemon.".utf8) + name.value + [dot]
    } else if subsystem != nil {
      prefix += Array("logger_subsys.".utf8)
    }
    if let subsystem { prefix += subsystem.value + [dot] }
    let identifyingKeys = [subsystem, isCorosync ? nil : name].compactMap(\.self)
    storeLogger(prefix: prefix, identifyingKeys, at: brace)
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
