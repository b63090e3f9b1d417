import CorosyncConf
import CorosyncStore

extension [NodeConnection] {
  /// Asks the nodes what the rollback of their unfinished change would cost.
  ///
  /// Each node sees only its own links. One that does not answer in time reports no harm, and its
  /// connection stays open for the rollback.
  func rollbackHarm(timedBy clock: any StoreClock) -> RollbackHarm {
    // A node needs up to three seconds to find out that a network is dead.
    let patience = Duration.seconds(6)
    let start = clock.uptime()
    let answers = ask(.look(isDryRun: true, onlyRollbackHarm: true), within: patience * 2) { _ in
      clock.uptime() - start > patience
    }
    var harm = RollbackHarm()
    for case (_, .rollbackHarm(let reported)) in answers { harm.merge(reported) }
    return harm
  }
}

extension RollbackHarm {
  /// Throws unless the user has overridden all of the harm.
  func refuse(unlessForced forced: Set<CheckName>) throws(SafeEditError) {
    let objections = (losses + removedMembers).filter { !forced.overrides($0) }
    if objections.isEmpty { return }
    throw .objected(objections.map { $0.prefixed("a rollback would do harm now") })
  }
}
