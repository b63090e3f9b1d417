/// A JSON object, written as a literal; members whose value is nil are left out.
package struct JSONObject: Encodable, ExpressibleByDictionaryLiteral {
  private struct Member: Encodable {
    let value: any Encodable

    func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
  }

  private let members: [String: Member]

  package init(dictionaryLiteral members: (String, (any Encodable)?)...) {
    self.members = Dictionary(
      uniqueKeysWithValues: members.compactMap { name, value in
        value.map { (name, Member(value: $0)) }
      })
  }

  private init(_ members: [String: Member]) { self.members = members }

  /// Returns the members of both objects; for a name that is in both, the value of `other` is used.
  package func adding(_ other: JSONObject) -> JSONObject {
    JSONObject(members.merging(other.members) { _, new in new })
  }

  package func encode(to encoder: any Encoder) throws { try members.encode(to: encoder) }
}
