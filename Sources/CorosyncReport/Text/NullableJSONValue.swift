/// A member of a `JSONObject` that is null if it has no value, instead of being left out.
struct NullableJSONValue<Value: Encodable>: Encodable {
  private let value: Value?

  init(_ value: Value?) { self.value = value }

  func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
}
