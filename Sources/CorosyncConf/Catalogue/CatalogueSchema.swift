/// The catalogue as data for other programs: its JSON is the file `Grammar/catalogue.json`.
///
/// The top level has `format` (1; higher if the structure changes), `sections` and `keys`. The
/// facts are those of the default build of the newest version. `earlier` lists older values, each
/// with `before`, the first version that no longer had the value. Members without a value are left
/// out.
package struct CatalogueSchema: Sendable, Encodable {
  package func encode(to encoder: any Encoder) throws {
    let schema: JSONObject = [
      "format": 1, "sections": Catalogue.sections.map(\.schema),
      "keys": Catalogue.keys.map(\.schema),
    ]
    try schema.encode(to: encoder)
  }
}

extension Catalogue {
  /// The catalogue as data for other programs, in a structure that does not depend on the Swift
  /// types.
  package static var schema: CatalogueSchema { CatalogueSchema() }
}

/// Returns nil for false, so that the member is left out.
private func ifTrue(_ flag: Bool) -> Bool? { flag ? true : nil }

extension CatalogueSection {
  fileprivate var schema: JSONObject {
    var names: [String]?
    if case .identified(let keys) = repetition { names = keys }
    return [
      "name": name, "parent": parent, "summary": summary,
      "legacy": ifTrue(isLegacy), "repetition": caseName(of: repetition),
      "identifiedBy": names,
    ]
  }
}

extension CatalogueKey {
  fileprivate var schema: JSONObject {
    let limits = constraints.isEmpty ? nil : constraints.map(\.schema)
    let value = defaults.newest == .none ? nil : defaults.newest.schema
    return [
      "section": section, "name": name, "cmapKey": cmapKey,
      "type": types.newest.label, "readerType": readerType?.label,
      "constraints": limits, "zeroMeansDefault": ifTrue(zeroMeansDefault), "default": value,
      "unit": unit?.rawValue, "secret": ifTrue(isSecret),
      "transports": transports.schema, "since": since.map(\.description),
      "sinceNote": sinceNote, "retirement": retirement?.schema,
      "effect": "\(effects.newest)", "effectNote": effectNote,
      "access": "\(access.newest)", "setBy": "\(origin)", "earlier": earlier,
      "manPages": manPages.map(\.rawValue), "summary": summary,
      "note": note, "source": source,
    ]
  }

  /// The values that were different in older releases; nil if there are none.
  private var earlier: JSONObject? {
    let oldTypes = types.earlierValues(\.label)
    let oldDefaults = defaults.earlierValues(\.schema)
    let oldEffects = effects.earlierValues { "\($0)" }
    let oldAccess = access.earlierValues { "\($0)" }
    if oldTypes == nil, oldDefaults == nil, oldEffects == nil, oldAccess == nil { return nil }
    return ["type": oldTypes, "default": oldDefaults, "effect": oldEffects, "access": oldAccess]
  }
}

extension ByRelease {
  fileprivate var newest: Value { changes.last?.value ?? original }

  /// The values of older releases, oldest first; nil if the fact never changed.
  fileprivate func earlierValues(_ schema: (Value) -> some Encodable) -> [JSONObject]? {
    if changes.isEmpty { return nil }
    // `values` starts with the original value, so each value is paired with the change that ends
    // it.
    return zip(values, changes).map { value, nextChange in
      ["before": nextChange.since.description, "value": schema(value)]
    }
  }
}

extension CatalogueKey.Retirement {
  fileprivate var schema: JSONObject {
    [
      "kind": kind.rawValue, "since": since?.description,
      "replacement": replacement, "explanation": explanation,
    ]
  }
}

extension CatalogueKey.DefaultValue {
  fileprivate var schema: JSONObject {
    switch self {
    case .none, .required: ["kind": "\(self)"]
    case .literal(let value): ["kind": "literal", "value": value]
    case .computed(let words): ["kind": "computed", "words": words]
    }
  }
}

extension CatalogueKey.Constraint {
  fileprivate var schema: JSONObject {
    var word: String?
    if case .countsAs(let value) = otherwise { word = value }
    return [
      "values": values.schema, "transports": transports?.schema,
      "since": since?.description, "before": before?.description,
      "liftedByBuildOption": liftedBy?.name,
      "otherwise": caseName(of: otherwise), "countsAs": word,
    ]
  }
}

extension Set<Transport> {
  fileprivate var schema: [String] { Transport.allCases.filter(contains).map(\.rawValue) }
}

extension ValueSet {
  fileprivate var schema: JSONObject {
    let kind = caseName(of: self)
    return switch self {
    case .number(let min, let max), .anyBaseNumber(let min, let max):
      ["kind": kind, "min": min, "max": max]
    case .words(let words, let ignoringCase):
      ["kind": kind, "words": words, "ignoringCase": ignoringCase]
    case .text(let min, let max):
      ["kind": kind, "minBytes": min, "maxBytes": max]
    case .oneOf(let sets): ["kind": kind, "sets": sets.map(\.schema)]
    default: ["kind": kind]
    }
  }
}

/// The name of an enum's case, without its associated values.
private func caseName(of value: some Any) -> String { String("\(value)".prefix { $0 != "(" }) }
