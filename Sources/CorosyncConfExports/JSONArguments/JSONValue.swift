/// Any JSON value, before its meaning is known.
enum JSONValue {
  case null
  case boolean(Bool)
  case integer(UInt64)
  /// A number that no argument accepts: a negative one, a fraction, or one with more than 64 bits.
  case otherNumber
  case string(String)
  case array([JSONValue])
  case object([String: JSONValue])
}

extension JSONValue: Decodable {
  /// The most arrays and objects around a value; it bounds the recursion.
  private static let depthLimit = 8

  private struct MemberName: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }

    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
  }

  init(from decoder: any Decoder) throws {
    guard decoder.codingPath.count <= Self.depthLimit else {
      throw Failure.invalid("the JSON text has more than \(Self.depthLimit) levels of nesting")
    }
    // A decoder tells the type of a value only by failing for the other types.
    let value = try decoder.singleValueContainer()
    if value.decodeNil() {
      self = .null
    } else if let text = try? value.decode(String.self) {
      self = .string(text)
    } else if let object = try? decoder.container(keyedBy: MemberName.self) {
      var members: [String: JSONValue] = [:]
      for name in object.allKeys {
        members[name.stringValue] = try object.decode(JSONValue.self, forKey: name)
      }
      self = .object(members)
    } else if var array = try? decoder.unkeyedContainer() {
      var elements: [JSONValue] = []
      while !array.isAtEnd { elements.append(try array.decode(JSONValue.self)) }
      self = .array(elements)
    } else if let number = try? value.decode(UInt64.self) {
      self = .integer(number)
    } else if let flag = try? value.decode(Bool.self) {
      self = .boolean(flag)
    } else {
      _ = try value.decode(Double.self)
      self = .otherNumber
    }
  }
}
