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
      .objections(to: edit.intermediateContents, after: edit.live)
    guard objections.isEmpty else { throw .objected(objections) }
  }

  /// Returns this machine's objections to the first step that has any.
  ///
  /// `daemonObjection` returns the objection of the installed corosync to a content.
  func objections(
    to contents: [[UInt8]], after live: Configuration,
    daemonObjection: ([UInt8]) -> Objection? = { _ in nil }
  ) -> [Objection] {
    var previous = live
    for (index, content) in contents.enumerated() {
      let next = check.configuration(content)
      var objections = check.objectionsOfMachine(to: next, over: previous)
      if objections.isEmpty, let objection = daemonObjection(content) { objections = [objection] }
      if !objections.isEmpty { return objections.map { $0.prefixed("step \(index + 1)") } }
      previous = next
    }
    return []
  }
}
