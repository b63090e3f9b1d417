import CorosyncConf
import CorosyncStore

/// Turns a request into a change of the running file, while this node's file has an unloaded edit.
struct RequestRebaser {
  struct Rebased {
    /// The file that the request asks for; nil if it can't be made.
    let wanted: Configuration?

    /// The request to plan.
    let request: EditRequest
  }

  let request: EditRequest

  /// The unloaded edit in this node's file; nil if only other nodes have one.
  let own: Configuration?

  /// True if operations are to be applied to ``own``, and not to the running file.
  let isOwnChosen: Bool
  let journal: Journal

  func rebase(onto base: Configuration) throws(SafeEditError) -> Rebased {
    let bytes = try rethrowing(request.bytes(over: base.document, journal))
    let onBase = bytes.map { Configuration(base.document.withContent($0)) }
    let unchanged = Rebased(wanted: onBase, request: request)

    switch request.content {
    case .copy, .restore: return unchanged
    case .candidate(let candidate, let origin):
      // The content on disk is preferred, because it may already have its `config_version`.
      if let own, own.document.unversionedBytes == onBase?.document.unversionedBytes {
        return asking(for: own, over: base)
      }
      guard let origin, isCurrent(origin, besides: base) else { return unchanged }
      var rebased = request.with(.candidate(candidate, base: base.document.bytes))
      rebased.versionRole = request.versionRole
      return Rebased(wanted: onBase, request: rebased)
    case .operations(let operations):
      guard let own else { return unchanged }
      if isOwnChosen {
        let edited = try rethrowing(own.document.applying(operations), as: SafeEditError.edit)
        return asking(for: Configuration(edited), over: base)
      }
      // If the file on disk leads to the same settings, it is used for the sake of its comments.
      let onOwn = try? Configuration(own.document.applying(operations))
      for case let file? in [onOwn, own] where file.isUsable {
        if file.changes(to: onBase ?? base).isEmpty { return asking(for: file, over: base) }
      }
      return unchanged
    }
  }

  /// True if a candidate was made from this node's file, or from the running configuration.
  private func isCurrent(_ origin: [UInt8], besides base: Configuration) -> Bool {
    if origin == own?.document.bytes { return true }
    return Configuration(base.document.withContent(origin)).runsLike(base, isExact: true)
  }

  private func asking(for file: Configuration, over base: Configuration) -> Rebased {
    Rebased(
      wanted: file,
      request: request.with(.candidate(file.document.bytes, base: base.document.bytes)))
  }
}
