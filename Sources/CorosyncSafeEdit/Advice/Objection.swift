package import CorosyncConf

/// A reason why a change or a job is refused, or why a machine did not carry out a request.
public struct Objection: Error, Hashable, CustomStringConvertible {
  /// The name of the node that objects; empty if the objection is not about one node.
  public private(set) var node: String

  /// The name of the check or hazard, which `--force` accepts if ``isForcible`` is true; empty if
  /// it has none.
  public let id: String

  /// The problem, as one clause without a full stop.
  public private(set) var message: String

  /// Advice on solving the problem, or the risk of overriding it, as one clause; empty if none is
  /// known.
  public let advice: String

  /// True if the user can override the objection.
  public let isForcible: Bool

  /// The risk of overriding the objection, as one clause; empty if none is known.
  package internal(set) var risk = ""

  /// The path of the key in the new file that a node objects to; nil if it is about no single key.
  package private(set) var key: String?

  /// The form of `doctor` that the advice names; nil if it names none.
  var referral: Referral.Target?

  /// The address at which sshd has refused the login, if that is the objection; it is not encoded.
  var refusedLogin: SSHTarget?

  /// Creates an objection; text of users or other machines in `message` must be escaped already.
  package init(
    node: String = "", id: String = "", message: String, advice: String = "",
    isForcible: Bool = false
  ) {
    self.node = node
    self.id = id
    self.message = message
    self.advice = advice
    self.isForcible = isForcible
  }

  /// The message, after the name of the node if there is one.
  public var description: String { node.isEmpty ? message : "\(escaped(node)): \(message)" }

  /// The description, followed by the id in brackets.
  package var headline: String { id.isEmpty ? description : "\(description) [\(id)]" }

  /// Returns this objection as that of a node.
  func on(_ node: String) -> Objection {
    var objection = self
    objection.node = node
    return objection
  }

  /// This objection for a situation in which no `--force` should be offered.
  package var withoutOverride: Objection {
    guard isForcible else { return self }
    var objection = Objection(node: node, id: id, message: message, advice: advice)
    objection.referral = referral
    return objection
  }

  /// This objection with neither advice nor an offer of `--force`.
  var withoutAdvice: Objection { Objection(node: node, id: id, message: message) }

  /// Returns this objection with the risk of overriding it.
  func risking(_ risk: String) -> Objection {
    var objection = self
    objection.risk = risk
    return objection
  }

  /// Returns this objection with a text before its message.
  func prefixed(_ text: String) -> Objection {
    var objection = self
    objection.message = "\(text): \(message)"
    return objection
  }

  /// Returns true if the values of `--force` override this objection.
  package func isOverridden(by forced: some Sequence<String>) -> Bool {
    isForcible && forced.contains(id)
  }
}

extension Objection {
  /// Describes any error.
  init(_ error: any Error) { self = error as? Objection ?? Objection(message: "\(error)") }

  init(
    node: String = "", id: String = "", message: String, referral: Referral,
    isForcible: Bool = false
  ) {
    self.init(node: node, id: id, message: message, advice: referral.text, isForcible: isForcible)
    self.referral = referral.target
  }

  /// Creates the objection of a check, whose name `--force` accepts.
  init(forcedBy check: some RawRepresentable<String>, _ message: String, advice: String) {
    self.init(id: check.rawValue, message: message, advice: advice, isForcible: true)
  }

  init(_ finding: Diagnostic) { self.init(id: finding.rule.rawValue, message: finding.message) }

  package init(_ hazard: Hazard) {
    self.init(
      id: hazard.id.rawValue, message: hazard.message, advice: hazard.advice,
      isForcible: hazard.kind == .accepted)
    risk = hazard.risk
    if hazard.refersToDoctor { referral = .diagnosis }
  }

  /// Creates the objection to a new file, with the key if the hazard is about a node's address.
  init(_ hazard: Hazard, in file: Configuration) {
    self.init(hazard)
    for node in file.nodes {
      guard let id = node.id?.value else { continue }
      for (link, address) in node.addresses where address.range == hazard.range {
        key = ConfigurationPath(node: id).appending("ring\(link)_addr").description
      }
    }
  }
}

// Nodes send their objections without their own name.
extension Objection: Codable {
  private enum CodingKeys: CodingKey { case node, id, message, advice, isForcible, key, referral }

  /// Reads an objection; a missing `node` is empty.
  public init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init(
      node: try fields.decodeIfPresent(String.self, forKey: .node) ?? "",
      id: try fields.decode(String.self, forKey: .id),
      message: try fields.decode(String.self, forKey: .message),
      advice: try fields.decode(String.self, forKey: .advice),
      isForcible: try fields.decode(Bool.self, forKey: .isForcible))
    key = try fields.decodeIfPresent(String.self, forKey: .key)
    referral = try fields.decodeIfPresent(Referral.Target.self, forKey: .referral)
  }

  /// Writes the objection, without an empty `node`.
  public func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    if !node.isEmpty { try fields.encode(node, forKey: .node) }
    try fields.encode(id, forKey: .id)
    try fields.encode(message, forKey: .message)
    // The risk has no field of its own, and stands in for missing advice.
    try fields.encode(advice.isEmpty ? risk : advice, forKey: .advice)
    try fields.encode(isForcible, forKey: .isForcible)
    try fields.encodeIfPresent(key, forKey: .key)
    try fields.encodeIfPresent(referral, forKey: .referral)
  }
}
