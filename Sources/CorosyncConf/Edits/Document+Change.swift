extension Document {
  /// Applies operations in order, and raises `config_version` if the file has changed.
  ///
  /// ```swift
  /// var document = Document(bytes)
  /// if try document.change(SetKey("totem.token", to: "5000")) { save(document.bytes) }
  /// ```
  ///
  /// The nodes use `config_version` to tell which of two files is newer. If one of the changes sets
  /// a higher `config_version`, that value stays.
  ///
  /// The result must not have a new error, such as `token: abc` or a nodeid that two nodes have. Nor
  /// may it have what the commands refuse in any file: a new key or value that corosync ignores,
  /// or a harmful setting. So give keys that only work together in one call.
  /// Mistakes that the file already has don't count. To make a change without these checks, use
  /// ``EditOperation/apply(to:)``.
  ///
  /// - Returns: True if the file is different.
  /// - Throws: ``EditError`` if one of the changes can't be made, makes a new mistake, or sets a
  ///   value that corosync would ignore; also if `config_version` is not a number, and no change
  ///   corrects it. The document is then unchanged.
  @discardableResult
  public mutating func change(_ operations: any EditOperation...) throws(EditError) -> Bool {
    try change(operations)
  }

  /// Applies operations like ``change(_:)-(EditOperation...)``, from a list.
  @discardableResult
  public mutating func change(_ operations: [any EditOperation]) throws(EditError) -> Bool {
    switch try attempt(operations) {
    case .unchanged: return false
    case .changed(let document):
      self = document
      return true
    case .mistaken(let mistakes): throw mistakes.error
    }
  }

  /// The result of operations that could be applied.
  package enum ChangeAttempt {
    case unchanged
    /// The new content, with its final `config_version`.
    case changed(Document)
    case mistaken(NewMistakes)
  }

  /// Does the work of ``change(_:)-(EditOperation...)``, but returns the findings behind a refusal.
  package func attempt(_ operations: [any EditOperation], keepingVersion: Bool = false)
    throws(EditError) -> ChangeAttempt
  {
    let index = DocumentIndex(self)
    let document = try index.applying(operations)
    let changed = Configuration(document)
    for case let set as SetKey in operations { try set.requireEffect(in: changed) }
    guard document.bytes != bytes else { return .unchanged }
    let old = index.configuration
    let subject = RuleSubject(changed, options: RuleOptions(profile: profile))
    if let mistakes = NewMistakes(in: subject, since: old, by: operations) {
      return .mistaken(mistakes)
    }
    if keepingVersion { return .changed(document) }
    try old.requireReadableVersion(unlessCorrectedTo: changed.totem.configVersion?.value)
    let version = old.totem.configVersion?.value ?? 0
    if (changed.totem.configVersion?.value ?? 0) > version { return .changed(document) }
    return .changed(try SetConfigVersion.after([version]).apply(to: document))
  }

  /// Returns the document after changes, made one after the other.
  package func applying(_ operations: [any EditOperation]) throws(EditError) -> Document {
    try DocumentIndex(self).applying(operations)
  }
}

extension DocumentIndex {
  /// Like ``Document/applying(_:)``; the first change shares this index with the caller.
  func applying(_ operations: [any EditOperation]) throws(EditError) -> Document {
    guard let first = operations.first else { return document }
    var changed = try first.apply(in: self)
    for operation in operations.dropFirst() { changed = try operation.apply(to: changed) }
    return changed
  }
}
