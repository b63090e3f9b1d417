/// Turns the lines of a file into keys of the map, as the daemon's `main_config_parser_cb` does.
///
/// Unlike the daemon, it continues after an error.
///
/// The parser has a *handler* for each special section, such as `node` or `interface`. Any other
/// section inherits the handler of the section around it. Up to 3.1.9 the parser even treats the
/// keys and the closing brace of such a subsection as those of the special section; from 3.1.10 on,
/// `Release.separatesSubsections` is true.
struct ProjectionBuilder {
  struct OpenSection {
    /// The index in the document's sections.
    let section: Int
    /// The section's path and catalogue entry; nil if the path is too long for the daemon.
    let home: SectionPathWithFacts?
    /// The handler for the section's keys; nil if the section was refused and its keys are ignored.
    var handler: ParserSectionKind?
    /// The rules for keys that are not plain strings; nil if there are none.
    let rules: ValueParsersByKey?
    /// True if the handler belongs to this section, false if it is inherited.
    var hasOwnHandler: Bool
    /// The section that the handler belongs to: this one or an enclosing one.
    let handlerSection: Int
    /// True if the section is inside an `interface` section.
    let isInInterface: Bool

    var path: [UInt8] { home?.prefix.dropLast() ?? [] }
  }

  let document: Document
  let sections: [SectionPathWithFacts]
  let users: UserLookup
  let knet: KnetLibrary

  /// The keys and problems found so far.
  var store: ProjectionInProgress

  /// The nodes, links and other special sections found so far.
  var instances: [Projection.SectionInstance] = []

  /// The innermost open section, and those around it.
  private(set) var current: OpenSection
  private var enclosing: [OpenSection] = []

  /// The values of the open `interface` or logging section, which are stored at its closing brace.
  var link = InterfaceSectionBeingParsed()
  var logger = LoggerSectionBeingParsed()

  /// The position of the current node in the map; the closing brace of a node increments it.
  var nodePosition = 0 {
    didSet {
      // Replaces the number before the final dot in place, which saves an allocation per node.
      nodePrefix.removeSubrange("nodelist.node.".utf8.count..<nodePrefix.count - 1)
      nodePrefix.insert(contentsOf: String(nodePosition).utf8, at: nodePrefix.count - 1)
    }
  }

  /// The start of the current node's keys.
  private var nodePrefix = Array("nodelist.node.0.".utf8)

  /// The node that was last added to ``instances``.
  var notedNode: (section: Int, position: Int)?

  /// True once any `interface` section has been opened.
  var hasSeenInterface = false

  var release: Release { document.release }

  init(_ document: Document, users: UserLookup, knet: KnetLibrary) {
    self.document = document
    store = ProjectionInProgress(lines: document.lines.count)
    sections = document.fileSections
    instances.reserveCapacity(document.sections.count)
    self.users = users
    self.knet = knet
    current = OpenSection(
      section: 0, home: sections[0], handler: .plain, rules: nil, hasOwnHandler: true,
      handlerSection: 0, isInInterface: false)
  }

  mutating func run() {
    for (index, line) in document.lines.enumerated() {
      switch line.kind {
      case .open: open(line, index)
      case .pair: readKey(line, index)
      case .close: close(at: index)
      case .blank, .comment, .invalid: break
      }
    }
  }

  private mutating func readKey(_ line: Line, _ index: Int) {
    let isSectionRefused = current.handler == nil
    if isSectionRefused { return }
    if line.name.isEmpty, release.refusesEmptyKeys { return }
    guard let home = current.home, fits(line.name, in: home) else { return }
    read(KeyValueLine(prefix: home.prefix, line: line, index: index, bytes: document.bytes))
  }

  private mutating func open(_ line: Line, _ index: Int) {
    let around = current
    enclosing.append(around)
    let isInInterface = around.isInInterface || around.handler == .interface

    // A section whose path is too long is ignored, with all that is in it.
    guard let outerHome = around.home, fits(line.name, in: outerHome) else {
      current = OpenSection(
        section: line.section, home: nil, handler: nil, rules: nil, hasOwnHandler: false,
        handlerSection: around.handlerSection, isInInterface: isInInterface)
      return
    }
    let home = sections[line.section]
    if let handler = home.handler {
      current = OpenSection(
        section: line.section, home: home, handler: handler, rules: handler.valueRules,
        hasOwnHandler: true, handlerSection: line.section, isInInterface: isInInterface)
      beginSpecialSection()
    } else {
      current = OpenSection(
        section: line.section, home: home, handler: around.handler,
        rules: inheritedRules(around.handler), hasOwnHandler: false,
        handlerSection: around.handlerSection, isInInterface: isInInterface)
      refuseSubsection(line, index)
    }
  }

  /// The value rules for a section that inherits `handler`.
  private func inheritedRules(_ handler: ParserSectionKind?) -> ValueParsersByKey? {
    guard let handler, handler.reachesSubsections(in: release) else { return nil }
    return handler.valueRules
  }

  private mutating func close(at index: Int) {
    if enclosing.isEmpty { return }
    let endsSpecialSection = current.hasOwnHandler || !release.separatesSubsections
    if endsSpecialSection { endSpecialSection(at: index) }
    current = enclosing.removeLast()
  }

  /// True if the path of a section or key is short enough; a longer one is a syntax problem.
  private func fits(_ name: Range<Int>, in home: SectionPathWithFacts) -> Bool {
    // At the top level, where the prefix is empty, the daemon still counts one byte for a dot.
    max(home.prefix.count, 1) + name.count < Section.pathLimit
  }

  /// Refuses a section inside `uidgid` or `member`, as the daemon does from 3.1.10 on.
  private mutating func refuseSubsection(_ line: Line, _ index: Int) {
    guard release.separatesSubsections else { return }
    let kind: ValueProblem.Kind
    switch current.handler {
    case .uidgid: kind = .uidgidSubsection
    case .member: kind = .memberSubsection
    default: return
    }
    current.handler = nil
    report(kind, key: current.path, line: index, range: line.name)
  }

  mutating func report(
    _ kind: ValueProblem.Kind, key: [UInt8], value: [UInt8] = [], line: Int, range: Range<Int>
  ) {
    store.report(
      ValueProblem(kind: kind, key: key, value: value, line: line, range: range, source: .main))
  }
}

extension ProjectionBuilder {
  /// Stores the value of a line; some handlers keep the value and store it when the section ends.
  mutating func read(_ item: KeyValueLine) {
    switch current.handler {
    case .interface: readInterface(item)
    case .member: readMember(item)
    case .node: readNode(item)
    case .loggerSubsystem: readLogger(item, prefix: "logging.logger_subsys.", isDaemon: false)
    case .loggingDaemon: readLogger(item, prefix: "logging.logging_daemon.", isDaemon: true)
    case .uidgid: item.storeAccess(item.key, users, &store)
    default: readPlain(item)
    }
  }

  private mutating func readPlain(_ item: KeyValueLine) {
    if let value = value(item, key: item.path) { set(item.prefix, item.key, value, item) }
  }

  /// Converts a value by the rules of its section.
  ///
  /// If the daemon refuses the value, reports a problem under the name `key` and returns nil.
  private mutating func value(
    _ item: KeyValueLine, key: @autoclosure () -> [UInt8]
  ) -> CmapValue? {
    guard let rule = current.rules?[item.key] else { return .string(Array(item.value)) }
    do throws(ValueProblem.Kind) {
      return try rule.read(item.value, release: release, knet: knet)
    } catch {
      store.report(item.problem(error, key: key()))
      return nil
    }
  }

  private mutating func set(
    _ start: [UInt8], _ end: ArraySlice<UInt8>, _ value: CmapValue, _ item: KeyValueLine
  ) {
    if !store.set(start, end, value, item.origin) {
      store.report(item.problem(.unstorableName, key: start + end, isAboutKey: true))
    }
  }

  // MARK: Links

  private mutating func readInterface(_ item: KeyValueLine) {
    guard let value = value(item, key: item.path) else { return }
    let name = item.path(behind: "totem.interface.".utf8.count)
    if name.elementsEqual("linknumber".utf8) {
      if case .uint8(let number) = value { link.number = number }
      return
    }
    // Known settings wait for the link's number. An unknown key is stored at once, without it.
    guard let field = InterfaceSectionBeingParsed.Field(name: name) else {
      set(item.prefix, item.key, value, item)
      return
    }
    // The daemon drops a number that is negative in its signed variable.
    let isDropped = field.isSigned && (value.unsigned ?? 0) > UInt64(Int32.max)
    let pending = InterfaceSectionBeingParsed.PendingValue(
      field: field, name: name, value: value, origin: item.origin)
    link.take(field, isDropped ? nil : pending)
  }

  private mutating func readMember(_ item: KeyValueLine) {
    guard item.key.elementsEqual("memberaddr".utf8) else {
      store.report(item.problem(.memberItem, key: item.path, isAboutKey: true))
      return
    }
    guard current.isInInterface else {
      // The section was opened as `interface.member {`, so no `interface` is open. The daemon
      // ignores the address, but up to 3.1.9 it crashes if it has not read any `interface` before.
      if !release.separatesSubsections, !hasSeenInterface {
        store.report(item.problem(.memberOutsideInterface, key: item.path, isAboutKey: true))
      }
      return
    }
    link.members.append(
      InterfaceSectionBeingParsed.MemberAddress(value: Array(item.value), origin: item.origin))
  }

  // MARK: Nodes

  private mutating func readNode(_ item: KeyValueLine) {
    noteNode(section: current.handlerSection)
    let key = nameWithinSpecialSection(of: item, prefixLength: "nodelist.node.".utf8.count)
    let prefix = nodePrefix
    // The daemon truncates a name that is too long.
    let name = key.prefix(ProjectionInProgress.builtNameLimit - prefix.count)
    if let value = value(item, key: prefix + name) { set(prefix, name, value, item) }
  }

  /// Returns a key's name below its node or logging section.
  ///
  /// For a key `b` in a subsection `a` this is `a.b`, but only `b` up to 3.1.9.
  private func nameWithinSpecialSection(
    of item: KeyValueLine, prefixLength: Int
  ) -> ArraySlice<UInt8> {
    release.separatesSubsections ? item.path(behind: prefixLength) : item.key
  }

  /// Records that `section` is the node at the current position.
  mutating func noteNode(section: Int) {
    if let notedNode, notedNode == (section, nodePosition) { return }
    notedNode = (section, nodePosition)
    instances.append(
      Projection.SectionInstance(section: section, role: .node(position: nodePosition)))
  }

  // MARK: Logging

  private mutating func readLogger(_ item: KeyValueLine, prefix: String, isDaemon: Bool) {
    let key = nameWithinSpecialSection(of: item, prefixLength: prefix.utf8.count)
    let entry = LoggerSectionBeingParsed.KeyAndValue(
      key: Array(key), value: Array(item.value), origin: item.origin)
    if key.elementsEqual("subsys".utf8) {
      logger.subsystem = entry
    } else if isDaemon, key.elementsEqual("name".utf8) {
      logger.name = entry
    } else {
      logger.items.append(entry)
    }
  }
}
