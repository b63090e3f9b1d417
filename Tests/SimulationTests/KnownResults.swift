import Synchronization

/// The results of computations that depend on nothing but their input, such as parsing a file.
///
/// The simulated daemons load the same few contents in thousands of runs, which share the results.
struct KnownResults: Sendable {
  /// Keeps no result.
  static let none = KnownResults(tables: nil)

  /// The number of results of one kind at which all of them are forgotten.
  private static let limit = 5000

  private final class Table<Input: Hashable & Sendable, Value: Sendable>: Sendable {
    let values = Mutex<[Input: Value]>([:])
  }

  private final class Tables: Sendable {
    let byType = Mutex<[ObjectIdentifier: any AnyObject & Sendable]>([:])
  }

  private let tables: Tables?

  private init(tables: Tables?) { self.tables = tables }

  /// Creates a value that keeps results; its copies share them.
  init() { tables = Tables() }

  /// Returns the known result for an input, or computes it.
  ///
  /// The types of the input and of the result together tell one computation from another.
  func value<Input: Hashable & Sendable, Value: Sendable, Failure>(
    for input: Input, _ compute: () throws(Failure) -> Value
  ) throws(Failure) -> Value {
    guard let tables else { return try compute() }
    let table = tables.byType.withLock { tables in
      let kind = ObjectIdentifier(Table<Input, Value>.self)
      if let table = tables[kind] as? Table<Input, Value> { return table }
      let table = Table<Input, Value>()
      tables[kind] = table
      return table
    }
    if let value = table.values.withLock({ $0[input] }) { return value }
    let value = try compute()
    table.values.withLock { values in
      if values.count >= Self.limit { values = [:] }
      values[input] = value
    }
    return value
  }
}
