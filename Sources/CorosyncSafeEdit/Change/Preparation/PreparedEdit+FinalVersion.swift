import CorosyncConf

extension PreparedEdit {
  /// The `config_version` after the last reload of the change; nil if it is not known beforehand.
  ///
  /// Each reload raises the number, so the candidate's is that of the first one.
  package var finalVersion: UInt64? {
    // The repair at the end of a renumbering chooses a number of its own.
    guard let first = candidate.configVersion, !delivery.isOfRenumbering else { return nil }
    let laterReloads = max(steps.count - 1, 0) + (usesShortTimers ? 1 : 0)
    if laterReloads == 0 { return first }
    // A higher number was typed by the user, or skips one that some node has used.
    let isNextNumber = first > 0 && first - 1 == live.version
    let (last, isTooHigh) = first.addingReportingOverflow(UInt64(laterReloads))
    return isNextNumber && !isTooHigh ? last : nil
  }

  /// The content after the last reload; without a ``finalVersion``, that of the candidate.
  package var finalBytes: [UInt8] {
    guard let finalVersion, finalVersion != candidate.configVersion else { return bytes }
    return candidate.withVersion(finalVersion)?.document.bytes ?? bytes
  }
}
