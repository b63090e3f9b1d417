import CorosyncConf
import CorosyncStore
import SystemPackage

/// The edits that the members have on disk, and have not loaded.
extension Diagnosis {
  /// The kinds of cause that such an edit leads to.
  private static let symptoms: Set<Cause.Kind> = [
    .fileNotLoaded, .versionNotLoaded, .fileRefused, .copyOutdated,
  ]

  /// The file that this machine's partition runs, as a change would find it; nil if there is no edit.
  var runningFile: RunningFile? {
    guard plan.hasWork || plan.target == nil, let machine = here.flatMap({ survey[$0] }),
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

  /// Adds the command that finishes each of the ``unloadedEdits``; returns true if an edit is a cause.
  ///
  /// An edit that all members have was meant to be loaded, so it is reported in place of its symptoms.
  /// An edit on some of them may be a mistake, and only gets a note.
  func explainEdits(in findings: inout [Finding]) -> Bool {
    // Every change is refused while the key files differ.
    if plan.machines.contains(where: \.replacesKey) { return false }
    // A change would start from what this node runs, and not from what the cluster does.
    if let here, let running = plan.target?.original ?? plan.target?.file,
      survey[here]?.runningVersion ?? 0 > running.version
    {
      return false
    }
    let symptoms = findings.filter { Self.symptoms.contains($0.cause.kind) && !$0.cause.isNote }
    if unloadedEdits.count == 1, let edit = unloadedEdits.first, edit.isEverywhere,
      let symptom = symptoms.map(\.cause.kind).min(by: <), let cause = edit.cause(kind: symptom)
    {
      findings.removeAll { Self.symptoms.contains($0.cause.kind) && !$0.cause.isNote }
      findings.insert(Finding(node: nil, cause: cause), at: 0)
      return true
    }
    guard !symptoms.isEmpty || plan.incomplete != nil else { return false }
    for var cause in unloadedEdits.compactMap({ $0.cause(kind: .fileNotLoaded) }) {
      cause.isNote = true
      findings.append(Finding(node: nil, cause: cause))
    }
    return false
  }
}

extension UnloadedEdit {
  /// Returns nil if no command on this node finishes the edit; `kind` is for an applicable one.
  fileprivate func cause(kind: Cause.Kind) -> Cause? {
    switch verdict {
    case .applicable(let command, _):
      let message = isEverywhere ? summary : "to apply the edit of \(place) instead"
      return Cause(kind: kind, message: message, commands: [command])
    case .wrong(let reason, let correction?):
      return Cause(
        kind: .fileRefused, message: "\(place) has an edit that can't be loaded: \(reason)",
        commands: [correction])
    case .wrong, .blocked, nil: return nil
    }
  }
}
