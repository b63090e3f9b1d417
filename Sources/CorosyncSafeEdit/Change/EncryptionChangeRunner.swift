import CorosyncConf
import CorosyncStore

/// Adds the short timers of ``ShortTimers`` to a change of the encryption, and removes them
/// afterwards.
struct EncryptionChangeRunner: UsesEditContext {
  let context: EditContext
  let mode: PerChangeOptions

  private var single: SingleChange { SingleChange(context: context, mode: mode) }

  /// Makes a change after the user has confirmed it, and loses no node that is slow while the
  /// encryption changes.
  ///
  /// A change of the encryption is followed by a second change, which removes the timers of
  /// ``ShortTimers``.
  func run(_ request: EditRequest) throws(SafeEditError) -> EditOutcome {
    guard let (protection, protected) = try protecting(request) else {
      return try single.run(request, isConfirmed: false)
    }
    let first = try single.run(protected, isConfirmed: false)
    guard first.result == .unchanged else {
      return removeTimers(of: protection, after: first, request)
    }
    // An earlier run of this command was interrupted between its two changes.
    let ending = protection.ending(in: first.edit.live)
    return ending.isEmpty
      ? first : try single.run(request.with(.operations(ending)), isConfirmed: false)
  }

  /// Returns the timers that a change needs, and the request that includes them; nil if it needs
  /// none.
  private func protecting(
    _ request: EditRequest
  ) throws(SafeEditError) -> (ShortTimers, EditRequest)? {
    // A change that waits for confirmation ends with the user's decision, so no second change could
    // follow.
    guard cluster != nil, !options.isDryRun, mode.confirmWithin == nil else { return nil }
    let live = try liveConfiguration()
    if case .operations(let operations) = request.content,
      let (command, before) = interrupted(leaving: live),
      command == request.command,
      let wanted = try? before.document.applying(operations)
    {
      return (ShortTimers(insteadOf: Configuration(wanted)), request)
    }
    // Most changes don't touch the encryption, and the first test shows that without asking the
    // cluster.
    guard concernsEncryption(request, live),
      let edit = try? ChangePreparation(context: context, mode: mode).prepare(request),
      edit.changesEncryptionOfMembers
    else { return nil }
    // A failed check of the cluster may pass a moment later, and then the change needs the timers.
    guard edit.objections.findings.isEmpty, edit.objections.hazards.isEmpty else { return nil }
    let protection = ShortTimers(insteadOf: edit.candidate)
    let timers = protection.beginning
    if timers.isEmpty { return nil }
    if case .operations(let operations) = request.content {
      return (protection, request.with(.operations(operations + timers)))
    }
    guard let protected = try? edit.candidate.document.applying(timers) else { return nil }
    return (protection, request.with(.candidate(protected.bytes, base: edit.snapshot.bytes)))
  }

  /// Returns the change of the encryption that left its short timers in the file, with the content
  /// before it; nil if the file has no such timers, or if this node has no record of them.
  func interrupted(
    leaving live: Configuration
  ) -> (command: String, before: Configuration)? {
    guard live.hasShortTimers else { return nil }
    let journal = store.journal
    for entry in (try? store.entries()) ?? [] {
      guard let old = (try? journal.oldBytes(of: entry.id)).map(configuration),
        let new = (try? journal.newBytes(of: entry.id)).map(configuration)
      else { return nil }
      if old.hasShortTimers { continue }
      return ShortTimers.isAdded(from: old, to: new) ? (entry.change.command, old) : nil
    }
    return nil
  }

  /// Removes the short timers after a change of the encryption was verified or rolled back.
  ///
  /// - Returns: The outcome of both changes together; a failure of the second one is a warning.
  func removeTimers(
    of protection: ShortTimers, after first: EditOutcome, _ request: EditRequest
  ) -> EditOutcome {
    if case .uncertain = first.result { return first }
    guard let live = try? liveConfiguration(),
      case let operations = protection.ending(in: live), !operations.isEmpty
    else { return first }
    let warning = protection.warning(about: live)
    do throws(SafeEditError) {
      let context = context.with(
        observer: AutoConfirmingObserver(base: observer, isPartOfChange: true))
      let last = try SingleChange(context: context, mode: mode).run(
        request.with(.operations(operations)))
      if last.result != .verified { return first.adding([warning]) }
      var edit = first.edit
      if first.result == .verified {
        edit = RuleAndHazardCheck(context: context, mode: mode).check(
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
    if case .copy = request.content { return false }
    let new = try? request.bytes(over: old.document, store.journal)
    return new.map { old.encryptsDifferently(than: configuration($0)) } ?? false
  }
}
