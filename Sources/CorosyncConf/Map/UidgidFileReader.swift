import Glibc

/// Turns the lines of a `uidgid.d` file into keys, as the daemon's `uidgid_config_parser_cb` does.
struct UidgidFileReader {
  let document: Document
  let source: Projection.Source
  let users: UserLookup
  var store: ProjectionInProgress

  mutating func run() {
    // The number of refused sections around the current line; the keys in them are ignored.
    var refused = 0
    for (index, line) in document.lines.enumerated() {
      switch line.kind {
      case .open:
        let isForeign = refused > 0 || !isAllowed(line)
        if isForeign, refused == 0 { refuse(line, index) }
        refused += isForeign ? 1 : 0
      case .close:
        refused = max(0, refused - 1)
      case .pair:
        if refused == 0 { read(line, index) }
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
    item.storeAccess(path.starts(with: prefix) ? path.dropFirst(prefix.count) : [], users, &store)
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
    switch number.map({ .id($0) }) ?? lookUp(Array(value)) {
    case .id(UInt32.max):
      store.report(problem(isUser ? .reservedUserID : .reservedGroupID, key: path))
    case .id(let id):
      _ = store.set(prefix, Array(id.description.utf8)[...], .uint8(1), origin)
    case .missing,
      .unchecked where value.isEmpty || value.count > Self.longestName:
      if value.count > Self.longestName {
        store.report(problem(.longName, key: path))
      } else {
        store.report(problem(isUser ? .unknownUser : .unknownGroup, key: path))
      }
    case .unchecked: store.addUnresolved(prefix, name: value, origin)
    }
  }
}

/// A lookup for the names of users and groups.
///
/// The daemon looks up the names in `uidgid` sections on its host while it reads the file.
public struct UserLookup: Sendable {
  /// The result of looking up a name.
  public enum Answer: Sendable, Hashable {
    /// The id of the user or group.
    case id(UInt32)
    /// The host does not have the name, so the daemon refuses the file.
    case missing
    /// The name was not looked up: it is accepted, but its key is missing in the map.
    ///
    /// Empty names and names of more than 440 bytes are still refused.
    case unchecked
  }

  let user: @Sendable (_ name: [UInt8]) -> Answer
  let group: @Sendable (_ name: [UInt8]) -> Answer

  /// Creates a lookup from two functions that take the bytes of a name.
  public init(
    user: @escaping @Sendable (_ name: [UInt8]) -> Answer,
    group: @escaping @Sendable (_ name: [UInt8]) -> Answer
  ) {
    self.user = user
    self.group = group
  }

  /// A lookup that accepts every name, but finds no id.
  public static let unchecked = UserLookup(user: { _ in .unchecked }, group: { _ in .unchecked })
}

#if Runtime
extension UserLookup {
  /// A lookup on this host with getpwnam_r(3) and getgrnam_r(3), as the daemon does it.
  ///
  /// Gives ``Answer/unchecked`` if the lookup fails. Without the package trait `Runtime` it accepts
  /// every name, because a fully static program can't rely on the C library's lookups.
  public static let system = UserLookup(
    user: { name in
      var record = passwd()
      return answer(name) { name, buffer, size in
        var found: UnsafeMutablePointer<passwd>?
        let code = getpwnam_r(name, &record, buffer, size, &found)
        return (code, found?.pointee.pw_uid)
      }
    },
    group: { name in
      var record = Glibc.group()
      return answer(name) { name, buffer, size in
        var found: UnsafeMutablePointer<Glibc.group>?
        let code = getgrnam_r(name, &record, buffer, size, &found)
        return (code, found?.pointee.gr_gid)
      }
    })

  /// Calls `find` with a buffer that is doubled while it is too small, up to 1 MiB.
  private static func answer(
    _ name: [UInt8],
    find: (UnsafePointer<CChar>, UnsafeMutablePointer<CChar>, Int) -> (Int32, UInt32?)
  ) -> Answer {
    let name = name.map { CChar(bitPattern: $0) } + [0]
    var size = 1024
    while size <= 1 << 20 {
      var buffer = [CChar](repeating: 0, count: size)
      let (code, id) = find(name, &buffer, size)
      switch code {
      case 0: return id.map { .id($0) } ?? .missing
      case ERANGE: size *= 2
      default: return .unchecked
      }
    }
    return .unchecked
  }
}
#else
extension UserLookup {
  /// A lookup that accepts every name, because a fully static program can't rely on the C library's
  /// lookups.
  public static let system = unchecked
}
#endif
