import CorosyncConf

/// The members of a JSON object with fixed names, of which it remembers those that were asked for.
final class JSONFields {
  private var unread: [String: JSONInput]
  private var known: [String] = []
  let place: String

  init(_ members: [(name: String, input: JSONInput)], place: String) {
    unread = Dictionary(uniqueKeysWithValues: members.map { ($0.name, $0.input) })
    self.place = place
  }

  /// Takes a member; nil if it is missing or null.
  subscript(name: String) -> JSONInput? {
    known.append(name)
    guard let member = unread.removeValue(forKey: name) else { return nil }
    if case .null = member.value { return nil }
    return member
  }

  func required(_ name: String) throws(Failure) -> JSONInput {
    guard let member = self[name] else { throw .invalid("\(place).\(name) is missing") }
    return member
  }

  /// Takes a boolean that is false by default.
  func flag(_ name: String) throws(Failure) -> Bool { try self[name]?.boolean() ?? false }

  func refuseUnknownMembers() throws(Failure) {
    guard let name = unread.keys.min() else { return }
    throw .invalid(
      "\(place) has the unknown member \"\(redacted(name))\"; it can have \(list(known))")
  }
}
