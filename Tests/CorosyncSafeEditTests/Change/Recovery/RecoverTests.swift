import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage
import TestSupport
import Testing

/// Changes whose program died before they were finished.
@Suite struct RecoverTests {
  private static let new = TwinBench.content(token: 5000, version: 8)

  /// A bench with a change whose program died at a stage.
  ///
  /// `members` are the nodes that had to load the new file; nil if none had to.
  private func bench(diedAt stage: Stage, members: [UInt32]? = [1, 2, 3]) throws -> TwinBench {
    let bench = try TwinBench()
    let store = try bench.store(1)
    let lock = try store.lock()
    defer { lock.release() }
    let held = try store.write(
      Array(Self.new.utf8), over: try store.read(),
      as: Change(
        command: "set totem.token 5000", oldVersion: "7", newVersion: "8", user: 0,
        members: members),
      under: lock
    ).entry
    try held.advance(to: stage)
    held.release()
    return bench
  }

  private static let open: [Stage] = [.prepared, .written, .reloaded]

  @Test(arguments: [Stage.prepared, .written], [true, false])
  func aChangeThatIsNotInPlaceIsClosed(stage: Stage, withCluster: Bool) throws {
    let bench = try bench(diedAt: stage)
    try bench.overwrite(TwinBench.old)
    let recoveries = try bench.editor(withCluster: withCluster).recover()
    #expect(recoveries.map(\.result) == [.notWritten])
    #expect(recoveries.map(\.entry.stage) == [stage])
    #expect(try bench.stages() == [.abandoned])
    #expect(try bench.text() == TwinBench.old)
    #expect(bench.cluster.reloads.isEmpty)
  }

  @Test(arguments: open, [true, false])
  func aChangeThatOthersOvertookIsClosed(stage: Stage, withCluster: Bool) throws {
    let bench = try bench(diedAt: stage)
    let theirs = TwinBench.content(token: 9000, version: 12)
    try bench.overwrite(theirs)
    #expect(try bench.editor(withCluster: withCluster).recover().map(\.result) == [.overtaken])
    #expect(try bench.stages() == [.abandoned])
    #expect(try bench.text() == theirs)
    #expect(bench.cluster.reloads.isEmpty)
  }

  @Test(arguments: open)
  func aChangeInPlaceIsProved(stage: Stage) throws {
    let bench = try bench(diedAt: stage)
    #expect(try bench.editor().recover().map(\.result) == [.verified])
    #expect(try bench.stages() == [.verified])
    #expect(try bench.text() == Self.new)
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(bench.cluster.reloads.count == 1)
  }

  /// The dead program may already have had the new content loaded, so the old one needs a reload.
  @Test func aChangeThatMayBeLoadedIsTakenBackByAReload() throws {
    let bench = try bench(diedAt: .reloaded)
    bench.cluster.setVersion(8)
    bench.cluster.answer(.fail)
    _ = try bench.editor().recover()
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
    #expect(bench.cluster.versions == [9, 9, 9])
    #expect(try bench.stages() == [.verified, .rolledBack])
  }

  @Test(arguments: open, [true, false])
  func aChangeThatNoDaemonHadToLoadIsCompleted(stage: Stage, withCluster: Bool) throws {
    let bench = try bench(diedAt: stage, members: nil)
    #expect(try bench.editor(withCluster: withCluster).recover().map(\.result) == [.completed])
    #expect(try bench.stages() == [.completed])
    #expect(try bench.text() == Self.new)
    #expect(bench.cluster.reloads.isEmpty)
  }

  // MARK: Without a running corosync

  /// The nodes start with the old content, and then the change is closed.
  @Test(arguments: [(Stage.prepared, UInt64(7)), (.written, 7), (.reloaded, 7), (.followed, 9)])
  func aChangeWaitsForTheDaemonThatHadToLoadIt(stage: Stage, version: UInt64) throws {
    let bench = try bench(diedAt: stage)
    let old = TwinBench.content(token: 3000, version: version)
    for _ in 1...2 {
      let results = try bench.editor(withCluster: false).recover().map(\.result)
      #expect(!results.isEmpty)
      for result in results {
        guard case .waiting(.old, _) = result else {
          Issue.record("not waiting but \(result)")
          continue
        }
      }
      #expect(try bench.text() == old)
      #expect(try bench.stages() == [.written, stage], "they stay open")
    }
    bench.cluster.setVersion(version)
    #expect(try bench.editor().recover().map(\.result) == [.verified, .rolledBack(reasons: [])])
    #expect(try bench.text() == old)
    #expect(try bench.stages() == [.verified, .rolledBack])
  }

  @Test func theNextChangeIsRefusedUntilTheDaemonWasAsked() throws {
    let bench = try bench(diedAt: .reloaded)
    #expect { try bench.setToken(6000, withCluster: false) } throws: { error in
      if case SafeEditError.unfinished = error { true } else { false }
    }
    #expect(try bench.text() == TwinBench.old)
    let kept = try bench.editor(withCluster: false).recover(isKeeping: true).map(\.result)
    #expect(kept == [.kept(reasons: []), .kept(reasons: [])])
    #expect(try bench.text() == TwinBench.old)
    #expect(try bench.setToken(6000, withCluster: false).result == .written)
  }

  @Test func aChangeIsClosedAsItIsWhereAPersonWantsIt() throws {
    let bench = try bench(diedAt: .reloaded)
    let results = try bench.editor(withCluster: false).recover(isKeeping: true).map(\.result)
    #expect(results == [.kept(reasons: [])])
    #expect(try bench.text() == Self.new)
    #expect(try bench.stages() == [.abandoned])
  }

  /// `--no-reload` applies only to the new change.
  @Test func aChangeIsProvedBeforeOneThatIsNotToBeLoaded() throws {
    var bench = try bench(diedAt: .written)
    bench.options.isLoaded = false
    #expect(try bench.setToken(6000).result == .written)
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(try bench.stages() == [.completed, .verified])
  }

  // MARK: With absent nodes

  /// One node alone does not know what the others run.
  @Test func aChangeIsNotProvedWhileNodesAreAwayThatWereThere() throws {
    let bench = try bench(diedAt: .reloaded)
    bench.cluster.change { state in
      for index in 1...2 { state.nodes[index].isJoined = false }
    }
    bench.cluster.answer(.acceptAlone, .acceptAlone)
    guard case .failed(let reasons)? = try bench.editor().recover().first?.result else {
      Issue.record("not failed")
      return
    }
    #expect(reasons.first == "dos is no longer a member")
    #expect(try bench.text() == TwinBench.old)
    bench.cluster.change { state in
      for index in 1...2 { state.nodes[index].isJoined = true }
    }
    #expect(try bench.editor().recover().map(\.result) == [.verified, .rolledBack(reasons: [])])
    #expect(bench.cluster.versions == [7, 7, 7])
  }

  /// The members may run the new content although the file has the old one.
  @Test func anOldContentThatSomeoneElsePutBackIsLoaded() throws {
    let bench = try bench(diedAt: .reloaded)
    try bench.overwrite(TwinBench.old)
    bench.cluster.setVersion(8)
    guard case .waiting? = try bench.editor(withCluster: false).recover().first?.result else {
      Issue.record("not waiting")
      return
    }
    #expect(try bench.editor().recover().map(\.result) == [.rolledBack(reasons: [])])
    #expect(bench.cluster.versions == [7, 7, 7])
  }

  @Test(arguments: open)
  func aChangeInPlaceThatCannotBeProvedIsUndone(stage: Stage) throws {
    let bench = try bench(diedAt: stage)
    bench.cluster.answer(.refuse)
    let result = try #require(try bench.editor().recover().first?.result)
    guard case .rolledBack(let reasons) = result else {
      Issue.record("not rolled back but \(result)")
      return
    }
    #expect(reasons == ["corosync on this node refused the reload; see its log for the reason"])
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
    #expect(bench.cluster.versions == [9, 9, 9])
    #expect(try bench.stages() == [.verified, .rolledBack])
  }

  @Test func aLinkThatIsDownMayBeSoBecauseOfTheChange() throws {
    let bench = try bench(diedAt: .reloaded)
    bench.cluster.change { $0.downLinks = [.lowest] }
    bench.cluster.whenReloaded { cluster in
      cluster.change { if $0.reloads.count == 2 { $0.downLinks = [] } }
    }
    let result = try #require(try bench.editor().recover().first?.result)
    guard case .rolledBack = result else {
      Issue.record("not rolled back but \(result)")
      return
    }
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
  }

  @Test func aChangeThatCanBeNeitherProvedNorUndoneStaysOpen() throws {
    let bench = try bench(diedAt: .written)
    bench.cluster.answer(.acceptWith(2), .acceptWith(2))
    let result = try #require(try bench.editor().recover().first?.result)
    guard case .failed = result else {
      Issue.record("not failed but \(result)")
      return
    }
    #expect(try bench.stages().contains { !$0.isFinal })
    // Once the node follows, the next attempt succeeds.
    let again = try bench.editor().recover()
    #expect(!again.isEmpty)
    #expect(try bench.stages().filter { !$0.isFinal } == [])
    #expect(Set(bench.cluster.versions).count == 1)
  }

  /// A rollback is not undone, because that would bring the change back.
  @Test func aWayBackThatCannotBeProvedDoesNotBringTheChangeBack() throws {
    let bench = try bench(diedAt: .written)
    // The answers to the change, to the rollback, and to the second attempt of the rollback.
    bench.cluster.answer(.acceptWith(2), .acceptWith(2), .acceptWith(2))
    for _ in 1...2 {
      let result = try #require(try bench.editor().recover().first?.result)
      guard case .failed = result else {
        Issue.record("not failed but \(result)")
        return
      }
      #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
    }
    let results = try bench.editor().recover().map(\.result)
    #expect(results == [.verified, .rolledBack(reasons: [])])
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
  }

  /// A link that can't be repaired right now does not block changes forever.
  @Test func aLinkThatIsDownDoesNotKeepAWayBackFromBeingSettled() throws {
    let bench = try bench(diedAt: .reloaded)
    bench.cluster.change { $0.downLinks = [.lowest] }
    guard case .rolledBack? = try bench.editor().recover().first?.result else {
      Issue.record("not rolled back")
      return
    }
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
    #expect(try bench.editor().recover().isEmpty)
  }

  @Test func temporaryFilesGo() throws {
    let bench = try bench(diedAt: .prepared)
    try bench.overwrite(TwinBench.old)
    let name = try #require(try bench.store().journal.list().entries.first).temporaryName.string
    try bench.folder.write(name, "half of")
    let recovery = try #require(try bench.editor().recover().first)
    #expect(recovery.removedFiles == [bench.folder[name]])
    #expect(try bench.names() == ["corosync.conf"])
  }

  @Test func theNextChangeRecoversFirst() throws {
    let bench = try bench(diedAt: .written)
    let outcome = try bench.run(.operations([SetKey(try bench.path("totem.join"), to: "60")]))
    #expect(outcome.result == .verified)
    #expect(
      bench.witness.events == [
        "recovering", "reloading", "proving 8", "confirm", "written", "reloading", "proving 9",
      ])
    #expect(try bench.stages() == [.verified, .verified])
    #expect(try bench.text().contains("token: 5000"))
  }

  @Test func theNextChangeIsRefusedWhereThatFails() throws {
    let bench = try bench(diedAt: .written)
    bench.cluster.answer(.acceptWith(2), .acceptWith(2), .acceptWith(2))
    #expect { try bench.setToken(6000) } throws: { error in
      if case SafeEditError.unfinished = error { true } else { false }
    }
    #expect(!bench.witness.events.contains("confirm"))
  }

  @Test func aLivingProgramKeepsItsChange() throws {
    let bench = try bench(diedAt: .written)
    let store = try bench.store(1)
    let id = try #require(try store.journal.list().entries.first).id
    let held = try #require(try store.journal.hold(id))
    defer { held.release() }
    #expect(try bench.editor().recover().map(\.result) == [.inProgress])
    #expect(try bench.stages() == [.written])
  }

  @Test func aChangeThatSomeoneElseEndsMeanwhileIsToldAsItEnded() throws {
    let bench = try bench(diedAt: .written)
    let store = try bench.store(1)
    let first = try #require(try store.journal.list().entries.first).id
    let lock = try store.lock()
    let second = try store.write(
      Array(TwinBench.content(token: 6000, version: 9).utf8), over: try store.read(),
      as: Change(
        command: "a test", oldVersion: "8", newVersion: "9", user: 0, members: [1, 2, 3]),
      under: lock
    ).entry
    try second.advance(to: .written)
    second.release()
    lock.release()
    bench.cluster.whenReloaded { _ in
      guard let held = try? store.journal.hold(first) else { return }
      try? held.advance(to: .verified)
      held.release()
    }
    #expect(try bench.editor().recover().map(\.result) == [.verified, .verified])
  }

  /// Without the record of the undone change the rollback can't be proved, but the user can keep
  /// the current file.
  @Test func aDamagedRecordHoldsNothingUpForEver() throws {
    let bench = try bench(diedAt: .reloaded)
    _ = try bench.editor(withCluster: false).recover()
    let undone = try #require(try bench.store().journal.list().entries.last).id
    try bench.folder.write("state/entries/\(undone)/old.conf", "half of")
    let result = try #require(try bench.editor().recover().first?.result)
    guard case .failed(let reasons) = result else {
      Issue.record("not failed but \(result)")
      return
    }
    #expect(reasons.first?.contains("old.conf") == true, "\(reasons)")
    let kept = try bench.editor().recover(isKeeping: true).map(\.result)
    #expect(kept == [.kept(reasons: reasons)])
    #expect(try bench.text() == TwinBench.old)
    #expect(try bench.setToken(6000).result == .verified)
  }

  @Test func nothingIsNothing() throws {
    let bench = try TwinBench()
    try bench.setToken()
    #expect(try bench.editor().recover().isEmpty)
  }
}
