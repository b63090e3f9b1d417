import CorosyncConf

/// A rule of a team, from a line of its settings such as `require: totem.token >= 5000`.
struct LintRequirement: Sendable, Hashable {
  static let id: RuleID = "requirement-not-met"

  enum KeyOrCount: Sendable, Hashable {
    /// The value in effect of a key, in each of the sections that can have it.
    case key(CatalogueKey, name: String)
    case nodeCount
    case linkCount
  }

  enum Comparison: String, Sendable, CaseIterable {
    case equal = "=="
    case unequal = "!="
    case atLeast = ">="
    case atMost = "<="
    case above = ">"
    case below = "<"
    case among = "in"

    var needsNumbers: Bool { ![.equal, .unequal, .among].contains(self) }
  }

  let subject: KeyOrCount

  /// Nil if the key only has to have a value.
  let comparison: Comparison?

  /// The values to compare with: several for `in`, otherwise one or none.
  let values: [String]

  /// The team's reason, which the finding shows; may be empty.
  let reason: String

  /// True if two requirements differ at most in their reasons.
  func hasSameCondition(as other: LintRequirement) -> Bool {
    subject == other.subject && comparison == other.comparison && values == other.values
  }

  /// Returns a finding for each place at which the configuration does not meet the requirement.
  func findings(in configuration: Configuration) -> [Diagnostic] {
    actualValues(in: configuration).filter { !isMet(by: $0.value) }.map { actual in
      let wanted = comparison.map { "\($0.rawValue) \(escaped(values.joined(separator: ", ")))" }
      var message = "\(actual.description), but the settings require \(wanted ?? "it")"
      if !reason.isEmpty { message += ": \(escaped(reason))" }
      return Diagnostic(Self.id, .error, at: actual.range, message)
    }
  }

  /// The keys of a template that must be free of variables for this requirement to be judged.
  ///
  /// These are the key itself, and those from which corosync computes its value in effect.
  var inputs: [KeysDependingOnVariables.PathReadByRule] {
    guard case .key(let key, let name) = subject else { return RuleReach.nodeCount }
    let own = [KeysDependingOnVariables.PathReadByRule.values("\(key.section).\(name)")]
    if name.hasPrefix("crypto_") { return RuleReach.crypto }
    if key.section == "quorum", name != "provider" { return RuleReach.votes }
    if key.section == "totem.interface" {
      return RuleReach.timers + RuleReach.transport + [.values(key.section)]
    }
    let isTimer = key.section == "totem" && key.unit == .milliseconds
    return isTimer ? own + RuleReach.timers : own
  }

  /// `value` is nil for a key that is not set, which only meets `!=`.
  private func isMet(by value: String?) -> Bool {
    guard let value else { return comparison == .unequal }
    guard let comparison else { return true }
    switch comparison {
    case .equal, .among: return isListed(value)
    case .unequal: return !isListed(value)
    case .atLeast: return compare(value, by: >=)
    case .atMost: return compare(value, by: <=)
    case .above: return compare(value, by: >)
    case .below: return compare(value, by: <)
    }
  }

  /// Returns true if one of `values` is the same text, or means the same to corosync.
  private func isListed(_ value: String) -> Bool {
    if values.contains(value) { return true }
    if isAcceptedWord(value) {
      let meaning = OnOffWord(value)
      return values.contains { wanted in
        wanted.lowercased() == value.lowercased()
          || (meaning != nil && OnOffWord(wanted) == meaning)
      }
    }
    guard let number = Int128(value) else { return false }
    return values.contains { Int128($0) == number }
  }

  /// True if the key has a list of words with this one; `secauth` has `on`, but not `yes`.
  private func isAcceptedWord(_ value: String) -> Bool {
    guard case .key(let key, _) = subject else { return false }
    let allowed = key.meantValues(in: .newest)
    guard case .words = allowed else { return false }
    return allowed.contains(value) == true
  }

  /// Compares a value with the required one; false if either is no number.
  private func compare(_ value: String, by holds: (Int128, Int128) -> Bool) -> Bool {
    guard let number = Int128(value), let limit = values.first.flatMap({ Int128($0) }) else {
      return false
    }
    return holds(number, limit)
  }

  private func actualValues(in configuration: Configuration) -> [Configuration.ValueInEffect] {
    guard case .key(let key, let name) = subject else {
      let count = subject == .nodeCount ? configuration.nodes.count : configuration.links.count
      let noun = subject == .nodeCount ? "node" : "link"
      return [
        Configuration.ValueInEffect(
          value: "\(count)", range: configuration.place(ofSection: "nodelist"),
          description: "the cluster has \(counted(count, noun))")
      ]
    }
    return configuration.valuesInEffect(of: key, named: name)
  }
}

extension LintRequirement {
  private static let form = "use one such as \"totem.token >= 5000\" or \"links >= 2\""

  /// Reads the text after `require:`.
  init(parsing text: String) throws(InputError) {
    // The text has the form `PATH OPERATOR VALUES # REASON`.
    let parts = Array(text.utf8).split(
      separator: .numberSign, maxSplits: 1, omittingEmptySubsequences: false)
    reason = parts.dropFirst().map { String(decoding: $0.trimmed, as: UTF8.self) }.joined()
    let condition = parts[0]
    let path = condition.prefix { $0.isOfWord || $0 == UInt8(ascii: ".") }
    subject = try Self.subject(String(decoding: path, as: UTF8.self))

    let afterPath = condition[path.endIndex...].trimmed
    comparison = Self.comparison(atStartOf: afterPath)
    let operands =
      if comparison == .among {
        afterPath.dropFirst("in".utf8.count)
      } else {
        afterPath.drop { "=!<>".utf8.contains($0) }
      }
    let words = LintSettingsText.words(String(decoding: operands, as: UTF8.self))
    if case .key(let key, _) = subject {
      // A duration with a unit becomes the number that the key would have for it.
      values = words.map { key.number(ofDuration: $0) ?? $0 }
    } else {
      values = words
    }

    let hasUnknownOperator = ["=>", "=<", "<>"].contains(where: condition.includes)
    guard hasRightNumberOfValues, !hasUnknownOperator else {
      throw InputError(
        "\"\(redacted(condition.trimmed))\" is not a valid requirement; \(Self.form)")
    }
    for value in values { try check(value) }
  }

  /// Returns the operator with which a text begins; a single `=` means `==`.
  private static func comparison(atStartOf text: ArraySlice<UInt8>) -> Comparison? {
    if let exact = Comparison.allCases.first(where: { text.has($0.rawValue) }) { return exact }
    return text.has("=") ? .equal : nil
  }

  private var hasRightNumberOfValues: Bool {
    switch comparison {
    // Only a key can be required without a comparison.
    case nil: values.isEmpty && subject != .nodeCount && subject != .linkCount
    case .among: !values.isEmpty
    default: values.count == 1
    }
  }

  private static func subject(_ path: String) throws(InputError) -> KeyOrCount {
    if path == "nodes" { return .nodeCount }
    if path == "links" { return .linkCount }
    let names = path.split(separator: ".").map(String.init)
    let name = names.last ?? ""
    guard let key = Catalogue.key(name, inSection: names.dropLast().joined(separator: ".")),
      !key.isWildcard, !key.section.isEmpty
    else {
      let keys = Catalogue.keys.filter(\.isForFiles)
      let near =
        keys.first { $0.name == name }?.fullName
        ?? Catalogue.nearest(to: path, in: keys.map(\.fullName) + ["nodes", "links"]).first
      throw InputError(
        "there is no key \"\(escaped(path))\"; \(near.map { "did you mean \"\($0)\"?" } ?? form)")
    }
    if key.isSecret { throw InputError("\"\(path)\" is a secret, and can't be required") }
    return .key(key, name: name)
  }

  /// Throws if no configuration can have the value.
  private func check(_ value: String) throws(InputError) {
    // The counts of nodes and links are always numbers.
    var needsNumber = true
    if case .key(let key, let name) = subject {
      let allowed = key.meantValues(in: .newest)
      if case .words(let words, _) = allowed, allowed.contains(value) == false {
        throw LintSettings.wrongValue(value, of: name, taking: words)
      }
      let isNumber = if case .number = allowed { true } else { false }
      needsNumber = isNumber || comparison?.needsNumbers == true
    }
    if needsNumber, Int128(value) == nil {
      throw InputError("\"\(escaped(value))\" is not an integer; \(Self.form)")
    }
  }
}
