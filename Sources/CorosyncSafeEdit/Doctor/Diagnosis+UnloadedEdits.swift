import CorosyncConf
import CorosyncStore
import SystemPackage

/// The edits that the members have on disk, and have not loaded.
extension Diagnosis {
  /// The member from which the edits are seen: this machine if it is one.
  private var observer: SurveyedMachine? {
    guard let members = plan.target?.working?.machines else { return here.flatMap { survey[$0] } }
    return members.first { $0.label == here } ?? members.first
  }

  /// True if a change on this machine would start from the ``runningFile``.
  var canApplyEdits: Bool {
    guard let observer, observer.label == here else { return false }
    guard let target = plan.target else { return true }
    let running = target.original ?? target.file
    return observer.runningVersion <= running.version
  }

  /// Returns the file that the members run, as a change would find it; nil if there is no edit.
  func findRunningFile() -> RunningFile? {
    guard plan.hasWork || plan.incomplete != nil, let machine = observer,
      let daemon = machine.daemon, let own = machine.sharedFile ?? machine.file
    else { return nil }
    let partition = survey.partition(of: machine)
    let isShared = machine.sharedFile != nil
    var files = MemberFiles(
      own: own, path: isShared ? Pmxcfs().sharedFile.string : machine.state.path, isShared: isShared
    )
    let members = [daemon] + partition.machines.compactMap(\.daemon).filter { $0.id != daemon.id }
    if partition.unreachedMembers.isEmpty {
      files.members = members
    } else {
      files.unreachable = survey.unreachable.filter {
        partition.unreachedMembers.contains($0.label)
      }
      if isShared {
        files.copies = members.compactMap { member in member.file.map { (member.label, $0) } }
      }
    }
    let known = KnownContents(survey)
    let labels = Set(members.map(\.label))
    let contents = known.running().filter { labels.contains($0.label) }
    return RunningFile(files, contents, isVerified: known.isVerified)
  }

  /// The contents that somebody has written on members, and that have never been in effect.
  var edits: [UnloadedEdit] { runningFile?.edits.filter { !$0.isOutdated } ?? [] }

  /// The only edit, if all members that were asked have it; it was then meant to be loaded.
  var editOfAllMembers: UnloadedEdit? {
    guard edits.count == 1, let edit = edits.first, edit.isEverywhere, let observer else {
      return nil
    }
    let others = survey.partition(of: observer).machines.filter { $0.sharedFile == nil }
    return others.allSatisfy { $0.state.bytes == edit.bytes } ? edit : nil
  }

  /// The note against a restart with one of the ``edits``; nil if no harm is known.
  var noteAgainstRestart: Finding? {
    for edit in edits where edit.file.isUsable {
      let running = Configuration(Document(ofClusterNode: edit.running))
      guard let text = RestartWarning.text(for: edit.file, running: running) else { continue }
      return Finding(node: nil, cause: Cause(kind: .fileNotLoaded, message: text, isNote: true))
    }
    return nil
  }

  /// Returns the finding that stands for the symptoms of the ``editOfAllMembers``; nil for none.
  func findingOfEdit(explaining findings: [Finding]) -> Finding? {
    // Without a working partition only this machine would see the edit, and the faults must not
    // depend on the machine.
    if let target = plan.target, target.working == nil { return nil }
    guard let edit = editOfAllMembers, let observer else { return nil }
    let members = Set(survey.partition(of: observer).machines.map(\.label))
    let symptoms = findings.filter { $0.cause.isSymptomOfEdit && $0.machines.isSubset(of: members) }
    guard let kind = symptoms.map(\.cause.kind).min(by: <) else { return nil }
    let cause =
      if edit.file.isUsable {
        Cause(kind: kind, message: edit.summary, cure: .unloadedEdit, details: edit.difference)
      } else {
        Cause(
          kind: .fileRefused, message: "\(edit.place) has an edit that can't be loaded",
          cure: .unloadedEdit, details: edit.difference)
      }
    return Finding(node: nil, cause: cause, concerned: members)
  }
}
