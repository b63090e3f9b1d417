import FoundationEssentials

/// Decodes the JSON that a command has printed; throws with the whole output if it does not fit.
public func decode<Value: Decodable>(_ type: Value.Type, _ result: CommandResult) throws -> Value {
  do {
    return try JSONDecoder().decode(type, from: Data(result.outputBytes))
  } catch {
    throw CommandFailure("not the JSON that was expected: \(error); \(result)")
  }
}
