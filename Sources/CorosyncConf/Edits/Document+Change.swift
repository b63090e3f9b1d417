extension Document {
  /// Makes changes one after the other, and raises `config_version` if the file has changed.
  ///
  /// ```swift
  /// var document = Document(bytes)
  /// if try document.change(SetKey("totem.token", to: "5000")) { save(document.bytes) }
  /// ```
  ///
  /// The nodes use `config_version` to tell which of two files is newer. If one of the changes sets
  /// a higher `config_version`, that value stays.
  ///
  /// - Returns: True if the file is different.
  /// - Throws: ``EditError`` if one of the changes can't be made, or if corosync would ignore the
  ///   value that it sets. The document is as before then.
  @discardableResult
  public mutating func change(_ operations: any EditOperation...) throws(EditError) -> Bool {
    try change(operations)
  }

  /// Makes changes like ``change(_:)-(EditOperation...)``, from a list.
  @discardableResult
  public mutating func change(_ operations: [any EditOperation]) throws(EditError) -> Bool {
    var document = try applying(operations)
    let changed = Configuration(document)
    for case let set as SetKey in operations { try set.requireEffect(in: changed) }
    guard document.bytes != bytes else { return false }
    let version = Configuration(self).totem.configVersion?.value ?? 0
    if changed.totem.configVersion?.value ?? 0 <= version {
      document = try SetConfigVersion.after([version]).apply(to: document)
    }
    self = document
    return true
  }

  /// Returns the document after changes, made one after the other.
  package func applying(_ operations: [any EditOperation]) throws(EditError) -> Document {
    var document = self
    for operation in operations { document = try operation.apply(to: document) }
    return document
  }
}
