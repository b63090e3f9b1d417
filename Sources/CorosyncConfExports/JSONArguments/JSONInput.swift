import CorosyncConf

/// A value in a JSON argument, with its place there.
///
/// Errors name the place and the expected type, but never the value, which may be a secret.
struct JSONInput {
  let value: JSONValue

  /// The way to the value, such as `operations[2].addresses`.
  let place: String

  /// Returns the error for a value that is not what `expected` describes.
  func mismatch(_ expected: String) -> Failure { .invalid("\(place) must be \(expected)") }

  func string() throws(Failure) -> String {
    guard case .string(let text) = value else { throw mismatch("a string") }
    guard text.utf8.count <= Argument.textLimit else {
      throw .invalid("\(place) has more than \(Argument.textLimit) bytes")
    }
    return text
  }

  /// Returns a string, or the digits of a number, as for a node that is given by name or nodeid.
  func stringOrDigits() throws(Failure) -> String {
    switch value {
    case .integer(let number): return String(number)
    case .string: return try string()
    default: throw mismatch("a string or an unsigned integer")
    }
  }

  func boolean() throws(Failure) -> Bool {
    guard case .boolean(let flag) = value else { throw mismatch("true or false") }
    return flag
  }

  func integer<Number: FixedWidthInteger>(in range: ClosedRange<Number> = .min ... .max)
    throws(Failure) -> Number
  {
    guard case .integer(let wide) = value, let number = Number(exactly: wide),
      range.contains(number)
    else { throw mismatch("an integer from \(range.lowerBound) to \(range.upperBound)") }
    return number
  }

  /// Returns the case of an enumeration whose raw value is this string.
  func word<Word: CaseIterable & RawRepresentable<String>>() throws(Failure) -> Word {
    guard case .string(let text) = value, let word = Word(rawValue: text) else {
      throw mismatch("one of " + Word.allCases.map(\.rawValue).joined(separator: ", "))
    }
    return word
  }

  func elements() throws(Failure) -> [JSONInput] {
    guard case .array(let elements) = value else { throw mismatch("a list") }
    return elements.enumerated().map { index, element in
      JSONInput(value: element, place: "\(place)[\(index)]")
    }
  }

  func nonEmptyElements() throws(Failure) -> [JSONInput] {
    let elements = try elements()
    if elements.isEmpty { throw .invalid("\(place) must not be empty") }
    return elements
  }

  /// Returns the members of an object whose names the caller chooses, sorted by name.
  func members() throws(Failure) -> [(name: String, input: JSONInput)] {
    guard case .object(let members) = value else { throw mismatch("an object") }
    guard members.keys.allSatisfy({ $0.utf8.count <= Argument.textLimit }) else {
      throw .invalid("a name in \(place) has more than \(Argument.textLimit) bytes")
    }
    return members.sorted { $0.key < $1.key }.map { name, member in
      (name, JSONInput(value: member, place: "\(place).\(redacted(name))"))
    }
  }

  /// Returns an object whose members are strings.
  func strings() throws -> [String: String] {
    Dictionary(uniqueKeysWithValues: try members().map { ($0.name, try $0.input.string()) })
  }

  /// Reads an object with fixed names; throws if it has a member for which `read` does not ask.
  func object<Value>(_ read: (JSONFields) throws -> Value) throws -> Value {
    let fields = JSONFields(try members(), place: place)
    let value = try read(fields)
    try fields.refuseUnknownMembers()
    return value
  }
}

/// The types of the configuration.
extension JSONInput {
  func link() throws(Failure) -> LinkNumber {
    LinkNumber(rawValue: try integer(in: 0...LinkNumber.highest.rawValue))
  }

  func milliseconds() throws(Failure) -> Milliseconds { Milliseconds(rawValue: try integer()) }

  func path() throws(Failure) -> ConfigurationPath { try Argument.path(parsing: string()) }

  func network() throws(Failure) -> IPNetwork {
    let text = try string()
    do {
      return try IPNetwork(withoutHostPart: text)
    } catch {
      throw .invalid("\(place): \(error)")
    }
  }

  func newNode() throws -> NewNode {
    try object { fields in
      NewNode(
        name: try fields.required("name").string(),
        addresses: try fields.required("addresses").nonEmptyElements().map { try $0.string() })
    }
  }

  /// Returns a list of the names of errors and hazards that the caller accepts.
  func forcedNames() throws -> Set<RuleID> {
    let names = try elements().map { element in
      let name = RuleID(rawValue: try element.string())
      guard CheckedChange.canForce(name) else {
        throw element.mismatch(
          "the name of a check that can be overridden, as the refusal gives it")
      }
      return name
    }
    return Set(names)
  }
}
