import CorosyncConf

/// Checks the files between the first and the last step of a series, before any of them is written.
///
/// The state of the cluster at that time is not known yet; each step checks it when its turn comes.
struct IntermediateFileCheck {
  let check: RuleAndHazardCheck

  /// Throws the objections to the steps of a change; without `asksMachine` only those of the rules.
  func refuse(_ edit: PreparedEdit, asksMachine: Bool) throws(SafeEditError) {
    var check = check
    check.asksMachine = asksMachine
    let objections = Self(check: check)
      .objections(to: edit.intermediateContents, of: edit)
    guard objections.isEmpty else { throw .objected(objections) }
  }

  /// Returns this machine's objections to the first step that has any.
  ///
  /// `daemonObjection` returns the objection of the installed corosync to a content.
  func objections(
    to contents: [[UInt8]], of edit: PreparedEdit,
    daemonObjection: ([UInt8]) -> Objection? = { _ in nil }
  ) -> [Objection] {
    guard let first = contents.first.map(check.configuration) else { return [] }
    // The files alone don't show that a pinned address is the one in use.
    let pinned = check.namesPinned(from: edit.live, to: first, edit.state)
    var previous = edit.live.replacingHostNames(with: pinned)
    for (index, content) in contents.enumerated() {
      let next = index == 0 ? first : check.configuration(content)
      var objections = check.objectionsOfMachine(to: next, over: previous)
      if objections.isEmpty, let objection = daemonObjection(content) { objections = [objection] }
      if !objections.isEmpty { return objections.map { $0.prefixed("step \(index + 1)") } }
      previous = next
    }
    return []
  }
}
