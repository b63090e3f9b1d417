/// Turns the lines of a `uidgid.d` file into keys, as the daemon's `uidgid_config_parser_cb` does.
struct UidgidFileReader {
  let document: Document
  let source: Projection.Source
  let users: UserLookup
  var store: ProjectionInProgress

  mutating func run() {
    // The number of refused sections around the current line; the keys in them are ignored.
    var refusedDepth = 0
    for (index, line) in document.lines.enumerated() {
      switch line.kind {
      case .open where refusedDepth > 0:
        refusedDepth += 1
      case .open:
        if isAllowed(line) { continue }
        refuse(line, index)
        refusedDepth = 1
      case .close:
        refusedDepth = max(0, refusedDepth - 1)
      case .pair:
        if refusedDepth == 0 { read(line, index) }
      case .blank, .comment, .invalid: break
      }
    }
  }

  private func isAllowed(_ line: Line) -> Bool {
    document.sections[line.section].depth == 1 && document[line.name].elementsEqual("uidgid".utf8)
  }

  private mutating func refuse(_ line: Line, _ index: Int) {
    store.report(
      ValueProblem(
        kind: .uidgidForeignSection, key: Array(document[line.name]), value: [], line: index,
        range: line.name, source: source))
  }

  /// Stores the user or group of a line.
  ///
  /// The daemon compares full paths, so `uidgid.uid` at the top level counts too.
  private mutating func read(_ line: Line, _ index: Int) {
    if line.name.isEmpty, document.release.refusesEmptyKeys { return }
    let length = document.sections[line.section].pathLength + line.name.count
    guard length + 1 < Section.pathLimit else { return }
    let prefix = Array("uidgid.".utf8)
    let item = KeyValueLine(
      prefix: line.section == 0 ? [] : prefix, line: line, index: index, bytes: document.bytes,
      source: source)
    let path = item.path
    let name = path.starts(with: prefix) ? path.dropFirst(prefix.count) : []
    item.storeAccess(name, users, &store)
  }
}

extension KeyValueLine {
  /// The length in bytes of the longest user or group name that the daemon can report.
  ///
  /// With a longer name, the daemon's message overflows a buffer.
  private static let longestName = 440

  /// Stores the user or group from a line of a `uidgid` section as allowed to connect.
  ///
  /// `name` is the key without the path of its section.
  func storeAccess(
    _ name: ArraySlice<UInt8>, _ users: UserLookup, _ store: inout ProjectionInProgress
  ) {
    let isUser = name.elementsEqual("uid".utf8)
    guard isUser || name.elementsEqual("gid".utf8) else {
      return store.report(problem(.uidgidItem, key: path, isAboutKey: true))
    }
    // A number is used as it is, even if no user or group has it. Anything else is a name.
    let number = ParsedCInteger(value)?.signed.flatMap { UInt32(exactly: $0) }
    let lookUp = isUser ? users.user : users.group
    let prefix = Array("uidgid.config.\(isUser ? "uid" : "gid").".utf8)
    let answer: UserLookup.Answer = if let number { .id(number) } else { lookUp(Array(value)) }
    switch answer {
    case .id(UInt32.max):
      store.report(problem(isUser ? .reservedUserID : .reservedGroupID, key: path))
    case .id(let id):
      _ = store.set(prefix, Array(id.description.utf8)[...], .uint8(1), origin)
    case _ where value.count > Self.longestName:
      store.report(problem(.longName, key: path))
    case .unchecked where !value.isEmpty:
      store.addUnresolved(prefix, name: value, origin)
    case .missing, .unchecked:
      store.report(problem(isUser ? .unknownUser : .unknownGroup, key: path))
    }
  }
}
