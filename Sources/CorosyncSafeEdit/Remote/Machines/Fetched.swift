import CorosyncConf

/// A part of a ``NodeState`` or a ``MachineState`` that is read only on request.
enum Fetched<Value: Sendable>: Sendable {
  case notAsked
  indirect case known(Value)
  indirect case failed(Objection)

  init(_ result: Result<Value, Objection>) {
    switch result {
    case .success(let value): self = .known(value)
    case .failure(let reason): self = .failed(reason)
    }
  }

  /// The value, for checks that are skipped without it; nil if it is not known.
  var value: Value? { if case .known(let value) = self { value } else { nil } }

  /// The reason why the part could not be read; nil if it is known or was not asked for.
  var failure: Objection? { if case .failed(let reason) = self { reason } else { nil } }

  /// The value, or the reason why there is none.
  var result: Result<Value, Objection> {
    value.map { .success($0) } ?? .failure(failure ?? Objection(message: "it was not asked"))
  }

  /// Returns the ``result``, whose failure names the machine with this label.
  func result(of label: String) -> Result<Value, Objection> {
    result.mapError { Objection(node: label, message: printable($0.message)) }
  }

  /// Returns the value, or throws why it could not be read; traps if it was not requested.
  func get() throws(Objection) -> Value {
    if let failure { throw failure }
    return required
  }

  /// The value; traps unless the caller has requested it and handled its ``failure``.
  var required: Value {
    guard let value else { preconditionFailure("\(Value.self) is read, but is \(self)") }
    return value
  }
}

extension Fetched: Equatable where Value: Equatable {}
extension Fetched: Hashable where Value: Hashable {}
extension Fetched: Codable where Value: Codable {}
