/// The checks that are skipped, because they have already run for the work as a whole.
///
/// A later step, a recovery or a rollback must not fail because DNS or the network has changed since
/// the work began. `--force` can't skip these checks.
struct AlreadyChecked: OptionSet, Sendable {
  let rawValue: UInt8

  /// The ``LinkPreflight``.
  static let links = AlreadyChecked(rawValue: 1 << 0)

  /// The ``NameLookupCheck``.
  static let nameLookups = AlreadyChecked(rawValue: 1 << 1)

  static let all: AlreadyChecked = [.links, .nameLookups]
}

// Messages and records have no field for this. They list it among the names of the forced checks,
// which is where the job records of earlier releases have it.
extension AlreadyChecked {
  private static let linksName = "links-checked"
  private static let nameLookupsName = "name-lookups-checked"

  /// Picks the ``encodedNames`` out of the forced checks of a message or a record.
  init(among names: Set<String>) {
    self = []
    if names.contains(Self.linksName) { insert(.links) }
    if names.contains(Self.nameLookupsName) { insert(.nameLookups) }
  }

  /// The names that stand for these checks in a message or a record.
  var encodedNames: Set<String> {
    var names: Set<String> = []
    if contains(.links) { names.insert(Self.linksName) }
    if contains(.nameLookups) { names.insert(Self.nameLookupsName) }
    return names
  }
}
