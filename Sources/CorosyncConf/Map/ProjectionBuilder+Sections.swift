extension ProjectionBuilder {
  /// Handles the opening brace of a section that has its own handler, as the daemon does.
  mutating func beginSpecialSection() {
    switch current.handler {
    case .interface:
      link.begin()
      hasSeenInterface = true
    case .member where current.isInInterface:
      // The section's range of addresses starts empty; `endMember()` extends it.
      let count = link.members.count
      link.memberSections.append((current.section, count..<count))
    case .loggerSubsystem, .loggingDaemon: logger.begin()
    case .nodelist: nodePosition = 0
    case .node:
      notedNode = nil
      noteNode(section: current.section)
    case .uidgid: note(.uidgid)
    default: break
    }
  }

  /// Handles a closing brace, as the daemon does; `brace` is the index of its line.
  ///
  /// Up to 3.1.9 the closing brace of a subsection is handled as if it closed the enclosing
  /// section.
  mutating func endSpecialSection(at brace: Int) {
    switch current.handler {
    case .interface: storeLink(at: brace)
    case .loggerSubsystem: storeSubsystem(at: brace)
    case .loggingDaemon: storeDaemon(at: brace)
    case .node: nodePosition += 1
    case .member: endMember()
    default: break
    }
  }

  private mutating func report(_ kind: ValueProblem.Kind, at brace: Int) {
    report(kind, key: current.path, line: brace, range: document.lines[brace].content)
  }

  /// Assigns the addresses that were read since its opening brace to the last `member` section.
  private mutating func endMember() {
    guard current.hasOwnHandler, let last = link.memberSections.indices.last else { return }
    let start = link.memberSections[last].addresses.lowerBound
    link.memberSections[last].addresses = start..<link.members.count
  }

  // MARK: Links

  private mutating func storeLink(at brace: Int) {
    defer { link.free() }
    // Up to 3.1.9 the closing brace of a subsection frees the link's values in the daemon, which
    // then uses the freed memory at this brace. That is reported, and the values are discarded.
    if link.isFreed {
      report(.nestedInterface, at: brace)
      link.begin()
      return
    }
    let prefix = Array("totem.interface.\(link.number.description).".utf8)
    // `set` fails only for a name that the map can't store, and all names here are valid.
    for field in link.fields { _ = store.set(prefix, field.name, field.value, field.origin) }
    // The daemon adds each address at the head of its list, so the last one has the number 0.
    for (number, member) in link.members.reversed().enumerated() {
      _ = store.set(
        prefix, Array("member.\(number)".utf8)[...], .string(member.value), member.origin)
    }
    noteLink(section: current.handlerSection)
  }

  private mutating func noteLink(section: Int) {
    // Up to 3.1.9 a link is also stored at the closing brace of each subsection, but it is listed
    // only once.
    let instance = Projection.SectionInstance(
      section: section, role: .interface(link: link.number))
    if instance != instances.last { instances.append(instance) }
    for member in link.memberSections {
      // The numbers run backwards: of 5 addresses, those at 0..<2 have the numbers 3..<5.
      let count = link.members.count
      let numbers = (count - member.addresses.upperBound)..<(count - member.addresses.lowerBound)
      instances.append(
        Projection.SectionInstance(
          section: member.section, role: .member(link: link.number, numbers: numbers)))
    }
  }

  // MARK: Logging

  private mutating func storeSubsystem(at brace: Int) {
    guard let subsystem = logger.subsystem else {
      return discardLogger(.loggerWithoutSubsystem, at: brace)
    }
    if logger.isFreed { return discardLogger(.nestedLogger, at: brace) }
    let prefix = Array("logging.logger_subsys.".utf8) + subsystem.value + [UInt8(ascii: ".")]
    storeLogger(prefix: prefix, [subsystem], at: brace)
    note(.loggerSubsystem(name: subsystem.value))
  }

  private mutating func storeDaemon(at brace: Int) {
    guard let name = logger.name else { return discardLogger(.daemonWithoutName, at: brace) }
    if logger.isFreed { return discardLogger(.nestedLogger, at: brace) }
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
    instances.append(Projection.SectionInstance(section: current.handlerSection, role: role))
  }

  /// Reports a problem of a logging section, and discards its values.
  private mutating func discardLogger(_ kind: ValueProblem.Kind, at brace: Int) {
    report(kind, at: brace)
    logger.begin()
  }

  /// Stores the items of a logging section, from the last line to the first, and then `names`, the
  /// keys that identify the section.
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
