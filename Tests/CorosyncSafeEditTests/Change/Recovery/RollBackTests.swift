import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Synchronization
import TestSupport
import Testing

@Suite struct RollBackTests {
  let bench: TwinBench

  init() throws { bench = try TwinBench() }

  private func reasons(of outcome: EditOutcome) -> [String] {
    switch outcome.result {
    case .rolledBack(let reasons), .uncertain(let reasons), .held(let reasons): reasons
    case .unchanged, .dryRun, .written, .verified, .unconfirmed: []
    }
  }

  private func isRolledBack(_ outcome: EditOutcome) -> Bool {
    if case .rolledBack = outcome.result { true } else { false }
  }

  private func isUncertain(_ outcome: EditOutcome) -> Bool {
    if case .uncertain = outcome.result { true } else { false }
  }

  /// Expects the old content in the file and on all nodes, with a version higher than all before.
  private func expectOldContent(_ outcome: EditOutcome, version: UInt64) throws {
    #expect(isRolledBack(outcome), "\(outcome.result)")
    #expect(outcome.version == version)
    #expect(try bench.text() == TwinBench.content(token: 3000, version: version))
    #expect(bench.cluster.versions == [version, version, version])
    #expect(try bench.names() == ["corosync.conf"])
  }

  @Test func bringsTheOldContentBackAfterARefusedReload() throws {
    bench.cluster.answer(.refuse)
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(
      bench.witness.events == [
        "confirm", "written", "reloading", "rolling back", "reloading", "proving 9",
      ])
    #expect(
      reasons(of: outcome) == [
        "corosync on this node refused the reload; see its log for the reason"
      ])
    #expect(try bench.stages() == [.verified, .rolledBack])
  }

  @Test func bringsTheOldBytesBackWhereNoReloadWasAskedFor() throws {
    bench.cluster.answer(.fail)
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 7)
    #expect(bench.cluster.reloads.isEmpty)
    #expect(try bench.stages() == [.completed, .rolledBack])
  }

  @Test func takesTheProofForALostAnswer() throws {
    bench.cluster.answer(.acceptUnheard)
    #expect(try bench.setToken().result == .verified)
    #expect(bench.cluster.reloads.count == 1)
  }

  @Test func goesBackWhereAnUnheardReloadDidNotHappen() throws {
    bench.cluster.answer(.loseUnheard)
    let outcome = try bench.setToken()
    // If no member answers, not even this node, that does not mean that the others have their own
    // files.
    try expectOldContent(outcome, version: 9)
  }

  @Test func goesBackWhereOneMemberDoesNotFollow() throws {
    bench.cluster.answer(.acceptWith(2))
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(reasons(of: outcome) == ["tres runs config_version 7, not 8"])
  }

  @Test func isUncertainWhereAMemberNeverFollows() throws {
    bench.cluster.answer(.acceptWith(2), .acceptWith(2), .acceptWith(2))
    let outcome = try bench.setToken()
    #expect(isUncertain(outcome), "\(outcome.result)")
    #expect(outcome.version == 9)
    #expect(reasons(of: outcome).last == "tres runs config_version 7, not 9")
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
    #expect(try bench.stages() == [.followed, .followed], "they stay open for recover")
  }

  @Test func bringsTheExactBytesBackWhereTheOthersHaveFilesOfTheirOwn() throws {
    bench.cluster.answer(.acceptAlone, .acceptAlone)
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 7)
    #expect(try bench.text() == TwinBench.old)
    #expect(bench.cluster.reloads.count == 2, "no version between them is tried out")
    #expect(reasons(of: outcome).last?.contains("--no-reload") == true)
  }

  @Test func goesBackWhereALinkIsLost() throws {
    bench.cluster.whenReloaded { cluster in
      cluster.change { $0.downLinks = $0.reloads.count == 1 ? [.lowest] : [] }
    }
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(
      reasons(of: outcome) == [
        "link 0 to dos is not connected", "link 0 to tres is not connected",
      ])
  }

  @Test func goesBackWhereAMemberLeavesAndComesBack() throws {
    bench.cluster.whenReloaded { cluster in
      cluster.change { if $0.reloads.count == 1 { $0.nodes[1].joinCount = 2 } }
    }
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(reasons(of: outcome) == ["dos left the cluster and rejoined"])
  }

  @Test func goesBackWhereTheClusterIsNotQuorateAnyMore() throws {
    bench.cluster.whenReloaded { cluster in
      cluster.change { $0.isQuorate = $0.reloads.count != 1 }
    }
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(reasons(of: outcome) == ["the cluster is no longer quorate"])
  }

  @Test func goesBackWhereARunningValueIsNotTheFiles() throws {
    bench.cluster.whenReloaded { cluster in
      cluster.change { if $0.reloads.count == 1 { $0.map["totem.token"] = .uint32(1) } }
    }
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(
      reasons(of: outcome) == [
        "the running value of \"totem.token\" differs from the file"
      ])
  }

  @Test func goesBackWhereTheDaemonCouldNotApplyEverything() throws {
    bench.cluster.whenReloaded { cluster in
      cluster.change { $0.message = $0.reloads.count == 1 ? "no \u{1B}crypto" : nil }
    }
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(reasons(of: outcome) == ["corosync could not apply everything: \"no \\x1Bcrypto\""])
  }

  @Test func overwritesNothingOfOthers() throws {
    let theirs = TwinBench.content(token: 9000, version: 20)
    let live = bench.live
    bench.cluster.answer(.acceptWith(2))
    bench.cluster.whenReloaded { _ in
      do {
        try CommandFile.write(Array(theirs.utf8), to: live)
      } catch {
        Issue.record(error)
      }
    }
    let outcome = try bench.setToken()
    #expect(isUncertain(outcome), "\(outcome.result)")
    #expect(reasons(of: outcome).last?.contains("could not be restored") == true)
    #expect(try bench.text() == theirs)
  }

  /// Without the daemon it is unknown if other nodes loaded the new content.
  @Test func putsTheOldContentInTheFileForTheNextStartWhereTheDaemonIsGone() throws {
    bench.cluster.whenReloaded { $0.change { $0.isGone = true } }
    let outcome = try bench.setToken()
    #expect(isUncertain(outcome), "\(outcome.result)")
    #expect(outcome.state == nil, "what ran before is not what runs now")
    #expect(outcome.version == 7)
    #expect(try bench.text() == TwinBench.old)
    #expect(try bench.stages() == [.written, .reloaded], "they stay open for recover")
  }

  /// If another member loaded the new content, this node must not start with a lower version.
  @Test func theContentForTheNextStartHasAHigherVersionWhereAnotherMemberFollowed() throws {
    bench.cluster.answer(.acceptWith(2))
    bench.cluster.whenAsked { [cluster = bench.cluster] _ in
      // The daemon answers once after the reload, and then never again.
      cluster.change { $0.isGone = $0.reloads.count == 1 && $0.hasBeenSeen }
      cluster.change { $0.hasBeenSeen = $0.reloads.count == 1 }
    }
    let outcome = try bench.setToken()
    #expect(isUncertain(outcome), "\(outcome.result)")
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
    #expect(try bench.stages() == [.written, .followed])
  }

  /// All nodes loaded the file at the first reload, so they have to load the old content too.
  @Test func aSecondReloadThatIsRefusedIsTakenBackOnAllNodes() throws {
    bench.cluster.whenReloaded { $0.showPings(token: 3650) }
    bench.cluster.answer(.accept, .refuse)
    try expectOldContent(try bench.setToken(), version: 9)
  }

  @Test func aSecondReloadThatCannotBeAskedForLeavesTheContentProved() throws {
    bench.cluster.whenReloaded { $0.showPings(token: 3650) }
    bench.cluster.answer(.accept, .fail)
    let outcome = try bench.setToken()
    #expect(outcome.result == .verified)
    #expect(outcome.warnings.count == 2, "\(outcome.warnings)")
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(try bench.text() == TwinBench.content(token: 5000, version: 8))
  }

  // MARK: Interrupted

  @Test func isTakenBackWhereItIsGivenUpDuringTheProof() throws {
    bench.witness.whenTold { [witness = bench.witness] event in
      if case .verifying = event { witness.interrupt() }
    }
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(reasons(of: outcome) == ["stopped"])
  }

  @Test func anInterruptionWaitsForMembersThatAreStillLoading() throws {
    bench.cluster.answer(.acceptAlone)
    bench.cluster.whenReloaded { [witness = bench.witness] _ in witness.interrupt() }
    bench.cluster.whenAsked { [cluster = bench.cluster] _ in
      guard cluster.reloads.count == 1 else { return }
      if cluster.facts.withLock({ $0.hasBeenSeen }) { cluster.setVersion(8) }
      cluster.change { $0.hasBeenSeen = true }
    }
    let outcome = try bench.setToken()
    try expectOldContent(outcome, version: 9)
    #expect(reasons(of: outcome) == ["stopped"])
  }

  @Test func isNotLoadedWhereItIsGivenUpBeforeTheReload() throws {
    bench.witness.whenTold { [witness = bench.witness] event in
      if case .written = event { witness.interrupt() }
    }
    try expectOldContent(try bench.setToken(), version: 7)
    #expect(bench.cluster.reloads.isEmpty)
  }

  @Test func isTakenBackInTheClusterIfAnotherProgramHasReloaded() throws {
    bench.witness.whenTold { [witness = bench.witness, cluster = bench.cluster] event in
      guard case .written = event else { return }
      _ = try? cluster.reload(within: .seconds(5))
      witness.interrupt()
    }
    try expectOldContent(try bench.setToken(), version: 9)
    #expect(bench.cluster.versions == [9, 9, 9])
  }

  @Test func isNotWrittenWhereItIsGivenUpBefore() throws {
    bench.witness.interrupt()
    #expect { try bench.setToken() } throws: { error in
      if case SafeEditError.interrupted("stopped") = error { true } else { false }
    }
    #expect(try bench.text() == TwinBench.old)
    #expect(try bench.stages() == [])
  }
}
