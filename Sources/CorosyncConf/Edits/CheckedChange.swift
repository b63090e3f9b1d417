/// A change of a file that no cluster runs, with the follow-up edits and checks of the commands.
///
/// Unlike ``Document/change(_:)-(EditOperation...)``, it lets the caller accept what it
/// refuses.
package struct CheckedChange {
  private let operations: [any EditOperation]

  /// The errors and hazards that are accepted; each must pass ``canForce(_:)``.
  private let forced: Set<RuleID>

  /// True to leave `config_version` to the caller.
  private let keepsVersion: Bool

  package init(_ operations: [any EditOperation], forced: Set<RuleID>, keepsVersion: Bool) {
    self.operations = operations
    self.forced = forced
    self.keepsVersion = keepsVersion
  }

  /// Returns true for the name of a hazard, or of a rule about a file that corosync can parse.
  package static func canForce(_ id: RuleID) -> Bool {
    if HazardRuleSet.standard.rules.contains(where: { $0.ids.contains(id) }) { return true }
    return RuleSet.standard.stage(of: id).map { $0 != .parse } ?? false
  }

  /// The way in which the operations write the file.
  package var writing: Document.WritingCommandKind {
    operations.contains { $0 is FormatDocument } ? .rewrite : .edit
  }

  /// Applies the operations in order, and checks the result.
  package func attempt(on document: Document) throws(EditError) -> Document.ChangeAttempt {
    var document = document
    // As with the commands, the layout alone does not make it a file of Proxmox VE.
    document.isOfProxmox = false
    let index = DocumentIndex(document)
    let edited = try index.applying(operations)
    // Like "fmt", a new layout alone needs no new version.
    if operations.allSatisfy({ $0 is FormatDocument }) {
      return edited.bytes == document.bytes ? .unchanged : .changed(edited)
    }

    let old = index.configuration
    var new = Configuration(try keepingInterfaces(in: edited, asIn: old))
    for case let set as SetKey in operations { try set.requireEffect(in: new) }
    guard new.document.bytes != document.bytes else { return .unchanged }
    if let version = try nextVersion(of: new, after: old) {
      new = Configuration(try version.apply(to: new.document))
    }

    let subject = RuleSubject(
      new, base: keepsVersion ? nil : old, options: RuleOptions(profile: document.profile))
    let mistakes = NewMistakes(in: subject, since: old, by: operations, forced: forced)
    return mistakes.map { .mistaken($0) } ?? .changed(new.document)
  }

  private func keepingInterfaces(in edited: Document, asIn old: Configuration) throws(EditError)
    -> Document
  {
    // A conversion decides itself which sections stay.
    guard old.document.mayBeForProxmox, !operations.contains(where: { $0 is ConvertToKnet })
    else { return edited }
    return try KeepInterfaces(asIn: old).apply(to: edited)
  }

  /// Returns nil if `config_version` stays as the operations have left it; the rules then judge it.
  private func nextVersion(of new: Configuration, after old: Configuration) throws(EditError)
    -> SetConfigVersion?
  {
    if keepsVersion { return nil }
    try old.requireReadableVersion(unlessCorrectedTo: new.totem.configVersion?.value)
    let highest = old.totem.configVersion?.value ?? 0
    guard let own = new.totem.configVersion?.value else {
      let isInvalid = new.index.pair(.configVersion) != nil
      return isInvalid ? nil : try SetConfigVersion.after([highest])
    }
    let isSet = operations.contains { ($0 as? SetKey)?.path == .configVersion }
    guard isSet || own > highest else { return try SetConfigVersion.after([highest]) }
    guard own <= max(highest, UInt64(Int64.max)) else {
      throw .refused(
        "config_version \(own) is too high to leave room for later changes",
        instead: "use a number slightly above \(highest)")
    }
    return nil
  }
}
