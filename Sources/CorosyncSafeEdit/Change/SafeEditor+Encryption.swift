import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Makes a change after the user has confirmed it, and loses no node that is slow while the
  /// encryption changes.
  ///
  /// A change of the encryption is followed by a second change, which removes the timers of
  /// ``SlowNodeProtection``.
  func runKeepingSlowNodes(_ request: EditRequest) throws(SafeEditError) -> EditOutcome {
    guard let (protection, protected) = try protecting(request) else {
      return try runOnce(request, isConfirmed: false)
    }
    let first = try runOnce(protected, isConfirmed: false)
    guard first.result == .unchanged else { return ending(protection, after: first, request) }
    // An earlier run of this command was interrupted between its two changes.
    let ending = protection.ending(in: first.edit.live)
    return ending.isEmpty
      ? first : try runOnce(request.with(.operations(ending)), isConfirmed: false)
  }

  /// Returns the timers that a change needs, and the request that includes them; nil if it needs
  /// none.
  private func protecting(
    _ request: EditRequest
  ) throws(SafeEditError) -> (SlowNodeProtection, EditRequest)? {
    // A change that waits for confirmation ends with the user's decision, so no second change could
    // follow.
    guard cluster != nil, !options.isDryRun, options.confirmWithin == nil else { return nil }
    let live = configuration(try rethrowing(store.read()).bytes)
    if case .operations(let operations) = request.content,
      let (command, before) = interruptedEncryptionChange(leaving: live),
      command == request.command,
      let wanted = try? before.document.applying(operations)
    {
      return (SlowNodeProtection(insteadOf: Configuration(wanted)), request)
    }
    // Most changes don't touch the encryption, and the first test shows that without asking the
    // cluster.
    guard concernsEncryption(request, live), let edit = try? prepare(request),
      changesEncryption(edit)
    else { return nil }
    let protection = SlowNodeProtection(insteadOf: edit.candidate)
    if protection.beginning.isEmpty { return nil }
    return extended(request, edit, by: protection.beginning).map { (protection, $0) }
  }

  /// Returns the change of the encryption that left its short timers in the file, with the content
  /// before it; nil if the file has no such timers, or if this node has no record of them.
  func interruptedEncryptionChange(
    leaving live: Configuration
  ) -> (command: String, before: Configuration)? {
    guard live.hasShortTimers else { return nil }
    let journal = store.journal
    for entry in (try? journal.list().entries) ?? [] where entry.file == store.file.realPath {
      guard let old = (try? journal.oldBytes(of: entry.id)).map(configuration),
        let new = (try? journal.newBytes(of: entry.id)).map(configuration)
      else { return nil }
      if old.hasShortTimers { continue }
      return SlowNodeProtection.isAdded(from: old, to: new) ? (entry.change.command, old) : nil
    }
    return nil
  }

  /// Removes the short timers after a change of the encryption was verified or rolled back.
  ///
  /// - Returns: The outcome of both changes together; a failure of the second one is a warning.
  func ending(
    _ protection: SlowNodeProtection, after first: EditOutcome, _ request: EditRequest
  ) -> EditOutcome {
    if case .uncertain = first.result { return first }
    guard let live = (try? store.read()).map({ configuration($0.bytes) }),
      case let operations = protection.ending(in: live), !operations.isEmpty
    else { return first }
    let warning = protection.warning(about: live)
    do throws(SafeEditError) {
      let last = try observed(by: CleanupObserver(base: observer))
        .runOnce(request.with(.operations(operations)))
      if last.result != .verified { return first.adding([warning]) }
      var edit = first.edit
      if first.result == .verified {
        edit = check(
          last.edit.candidate, over: edit.live, edit.snapshot, edit.state, addedLine: nil)
      }
      return EditOutcome(
        result: first.result, edit: edit, entry: first.entry, version: last.version,
        nodes: last.nodes, state: last.state, warnings: first.warnings + last.warnings)
    } catch {
      return first.adding(["the short timers could not be removed: \(error)", warning])
    }
  }

  /// True if a change of a running cluster's file gives an encryption setting another value.
  private func concernsEncryption(_ request: EditRequest, _ old: Configuration) -> Bool {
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

/// The observer of the change that removes the short timers.
///
/// For the user this is part of the change before it, so it has no id of its own and can't be
/// interrupted.
private struct CleanupObserver: EditObserver {
  let base: any EditObserver

  func confirm(_ edit: PreparedEdit) -> Bool { true }
  func confirm(_ migration: PreparedMigration) -> Bool { false }
  func goOn(with step: SeriesStep) -> Bool { false }
  func willWrite() { base.willWrite() }

  func report(_ event: EditEvent) {
    switch event {
    case .reached, .written: break
    default: base.report(event)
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
