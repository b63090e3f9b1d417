/// Any JSON value, before its meaning is known.
enum JSONValue {
  case null
  case boolean(Bool)
  case integer(UInt64)
  /// A number that no argument accepts: negative, too large, or with a fraction or an exponent.
  case otherNumber
  case string(String)
  case array([JSONValue])
  case object([String: JSONValue])
}
