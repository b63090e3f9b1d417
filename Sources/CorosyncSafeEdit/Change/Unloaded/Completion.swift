import CorosyncConf

/// The first step of a change if the running file lacks settings that only the user can supply.
///
/// Such a file can't be put back, and no rollback can return to it. So the missing settings are taken
/// from the user's file and loaded first. That is a change of its own, with hazards. The rest of the
/// change then starts from a file that the cluster is seen to run.
struct Completion {
  /// The running file, with stand-ins for the missing settings.
  private let incomplete: Configuration
  private let reconstruction: Reconstruction

  /// The running file with the user's settings.
  let file: Configuration

  /// True if the user's file is the ``file``, so that no other step follows.
  let isWholeChange: Bool

  /// Takes the missing settings from `wanted`, or throws; nil if no setting is missing.
  ///
  /// The result is also nil for a file with which corosync can't start, which every change refuses
  /// with a better reason.
  init?(of running: RunningFile, by wanted: Configuration?) throws(SafeEditError) {
    guard let reconstruction = running.incomplete else { return nil }
    if let wanted, wanted.startFault != nil { return nil }
    guard let wanted, let file = reconstruction.completing(running.configuration, by: wanted) else {
      throw .objected([reconstruction.objection])
    }
    incomplete = running.configuration
    self.reconstruction = reconstruction
    self.file = file
    isWholeChange = file.document.bytes == wanted.document.bytes
  }

  /// Returns the warning that describes the step; throws if it has hazards that are not accepted.
  ///
  /// The rules and the state of the cluster are checked with the rest of the change.
  func check(in context: EditContext) throws(SafeEditError) -> String {
    guard context.perChange.confirmWithin == nil else {
      throw .impossible(
        "--confirm-within could not roll this change back: \(reconstruction.problem)",
        instead: "leave the option out")
    }
    let before = worstCase
    let planning = context.planning(from: before)
    var step = planning.contentCheck.check(
      file, over: before, try planning.readFile(), try planning.clusterState(), addedLine: nil)
    step.objections = Objections(findings: [], hazards: step.objections.hazards, preflight: [])
    guard step.objections.isEmpty else { throw .refused(step) }
    try WritePreflight.refuseToCutOff(step, leavingOthers: context.options.leavesOthers)

    let effects =
      differences + PlanText(step.plan, from: before, to: file, width: .max).votes
      + step.plan.hazards.map { "\($0.message) [\($0.id)]" }
    return "corosync does not reveal \(reconstruction.missingText), so a first step loads your "
      + "settings without a rollback: \(effects.joined(separator: "; "))"
  }

  /// The running file with another cipher than the user's, if the cipher is unknown.
  private var worstCase: Configuration {
    let standIn = incomplete.totem.crypto.effectiveCipher
    guard reconstruction.lacksCipher, standIn == file.totem.crypto.effectiveCipher,
      let other = try? SetKey("totem.crypto_cipher", to: "aes128").apply(to: incomplete.document)
    else { return incomplete }
    return Configuration(other)
  }

  /// The keys that the user supplies, and those that the daemon uses and the user leaves out.
  private var differences: [String] {
    let draft = reconstruction.draft
    let supplied = draft.describedChanges(to: file)
    // `secauth` can take the place of a cipher, and the hazards say what becomes of the encryption.
    let standIns = Set(draft.changes(to: incomplete).map(\.name))
      .subtracting(Configuration.encryptionKeys)
    let removed = incomplete.changes(to: file).filter {
      $0.new == nil && standIns.contains($0.name)
    }
    return supplied + removed.map { "\($0.label): in use -> unset" }
  }
}
