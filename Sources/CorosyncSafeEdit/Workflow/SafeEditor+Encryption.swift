import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Makes a change after the user has confirmed it, and loses no node that is slow while the
  /// encryption changes.
  ///
  /// A change of the encryption is followed by a second change, which removes the timers of
  /// ``SlowNodeProtection``.
  func runKeepingSlowNodes(_ request: EditRequest) throws(SafeEditError) -> EditOutcome {
    // Most changes don't touch the encryption, and the first test shows that without asking the
    // cluster.
    guard try concernsEncryption(request), let edit = try? prepare(request), changesEncryption(edit)
    else { return try runOnce(request, isConfirmed: false) }
    let protection = SlowNodeProtection(insteadOf: edit.candidate)
    guard !protection.beginning.isEmpty,
      let extended = extended(request, edit, by: protection.beginning)
    else { return try runOnce(request, isConfirmed: false) }
    let first = try runOnce(extended, isConfirmed: false)
    guard first.result == .verified else { return first }
    let warning = protection.warning(about: first.edit.candidate)
    do throws(SafeEditError) {
      let live = configuration(try rethrowing(store.read()).bytes)
      let last = try runOnce(request.with(.operations(protection.ending(in: live))))
      if last.result != .verified { return first.adding([warning]) }
      let whole = check(
        last.edit.candidate, over: first.edit.live, first.edit.snapshot, first.edit.state,
        addedLine: nil)
      return EditOutcome(
        result: .verified, edit: whole, entry: first.entry, version: last.version,
        nodes: last.nodes, state: last.state, warnings: first.warnings + last.warnings)
    } catch {
      return first.adding(["\(error)", warning])
    }
  }

  /// True if a change of a running cluster's file gives an encryption setting another value.
  private func concernsEncryption(_ request: EditRequest) throws(SafeEditError) -> Bool {
    // A change that waits for confirmation ends with the user's decision, so no second change could
    // follow.
    guard cluster != nil, !options.isDryRun, options.confirmWithin == nil else { return false }
    let old = configuration(try rethrowing(store.read()).bytes)
    let new: [UInt8]?
    switch request.content {
    case .operations(let operations):
      new = (try? old.document.applying(operations))?.bytes
    case .candidate(let bytes, _): new = bytes
    case .restore(let id): new = try? store.journal.oldBytes(of: id)
    case .copy: new = nil
    }
    return new.map { old.encryptsDifferently(than: configuration($0)) } ?? false
  }

  /// True if several running nodes will load another encryption together.
  private func changesEncryption(_ edit: PreparedEdit) -> Bool {
    let ids = Hazard.ID.harmlessTogether.union(["encryption-switched-off"])
    return edit.objections.isEmpty && (edit.state?.joined.count ?? 0) > 1
      && edit.plan.hazards.contains { ids.contains($0.id) }
  }

  /// Returns a request with further operations; nil if that is not possible.
  private func extended(
    _ request: EditRequest, _ edit: PreparedEdit, by more: [any EditOperation]
  ) -> EditRequest? {
    switch request.content {
    case .operations(let operations): return request.with(.operations(operations + more))
    case .candidate, .restore:
      return (try? edit.candidate.document.applying(more)).map {
        request.with(.candidate($0.bytes, base: edit.snapshot.bytes))
      }
    case .copy: return nil
    }
  }
}

extension Configuration {
  /// True if an encryption setting has another value in `other`.
  func encryptsDifferently(than other: Configuration) -> Bool {
    ["crypto_model", "crypto_cipher", "crypto_hash", "secauth", "keyfile", "key"].contains {
      projection["totem.\($0)"]?.value != other.projection["totem.\($0)"]?.value
    }
  }
}

extension EditRequest {
  /// Returns a request for another content, by the same user with the same command.
  func with(_ content: Content) -> EditRequest {
    EditRequest(content, command: command, user: user, login: login)
  }
}
