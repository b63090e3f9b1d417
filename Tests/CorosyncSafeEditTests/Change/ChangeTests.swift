import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import TestSupport
import Testing

@Suite struct ChangeTests {
  @Test func isWrittenLoadedAndProvedInThisOrder() throws {
    let bench = try TwinBench()
    let outcome = try bench.setToken()
    #expect(outcome.result == .verified)
    #expect(outcome.version == 8)
    #expect(outcome.warnings.isEmpty)
    #expect(bench.witness.events == ["confirm", "written", "reloading", "proving 8"])
    #expect(try bench.text() == TwinBench.content(token: 5000, version: 8))
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(bench.cluster.reloads.count == 1)
    #expect(try bench.stages() == [.verified])
    #expect(try bench.names() == ["corosync.conf"])
  }

  @Test func `a program needs to name only the change`() throws {
    let bench = try TwinBench()
    let outcome = try bench.editor().apply(SetKey("totem.token", to: "5000")).single
    #expect(outcome.result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 5000, version: 8))
    #expect(try bench.store().journal.list().entries.map(\.change.command) == ["tests"])
  }

  /// Up to 3.1.10 corosync computes pings from the former token, unless the file sets their timers.
  @Test func isReloadedTwiceWherePingsGoByTheFormerToken() throws {
    let bench = try TwinBench()
    bench.cluster.whenReloaded { $0.showPings(token: $0.reloads.count == 1 ? 3650 : 5650) }
    let outcome = try bench.setToken()
    #expect(outcome.result == .verified)
    #expect(outcome.warnings.isEmpty)
    #expect(bench.cluster.reloads.count == 2)
    #expect(
      bench.witness.events
        == ["confirm", "written", "reloading", "proving 8", "reloading again", "proving 8"])
    #expect(try bench.editor().compareWithCluster()?.verification.failures == [])
  }

  @Test func aLossOfQuorumIsProvedWhereItIsForced() throws {
    var bench = try TwinBench()
    bench.options.verificationLimit = .seconds(1)
    bench.cluster.whenReloaded { cluster in cluster.change { $0.isQuorate = false } }
    bench.options.forced = ["quorum-lost"]
    let outcome = try bench.setToken()
    #expect(outcome.result == .verified)
    #expect(outcome.warnings == ["the cluster is not quorate"])
  }

  @Test func saysThatPingsGoByOtherTimersWhereASecondReloadDoesNotHelp() throws {
    let bench = try TwinBench()
    bench.cluster.whenReloaded { $0.showPings(token: 3650) }
    let outcome = try bench.setToken()
    #expect(outcome.result == .verified)
    #expect(
      outcome.warnings == [
        "link 0 still uses the previous ping timers; run \"corosync-edit reload\""
      ])
    #expect(bench.cluster.reloads.count == 2)
    #expect(
      try bench.editor().compareWithCluster()?.verification.failures == [.pingsDiffer(.lowest)])
  }

  /// If several lines set one key, the daemon uses the last.
  @Test(arguments: [
    ("totem.cluster_name: z\n", "totem.cluster_name", 30),
    ("nodelist {\nnode {\nname: x1\n}\n}\n", "nodelist.node[nodeid=1].name", 32),
  ]) func isRefusedWhereAnotherLineOverridesIt(more: String, path: String, line: Int) throws {
    let bench = try TwinBench(TwinBench.old + more)
    let set = SetKey(try bench.path(path), to: "other")
    #expect { try bench.run(.operations([set]), withCluster: false) } throws: { error in
      "\(error)".hasPrefix("corosync uses line \(line) for \(path)")
    }
  }

  @Test func isOnlyWrittenWithoutACluster() throws {
    let bench = try TwinBench()
    let outcome = try bench.setToken(withCluster: false)
    #expect(outcome.result == .written)
    #expect(outcome.state == nil)
    #expect(bench.witness.events == ["confirm", "written"])
    #expect(bench.cluster.reloads.isEmpty)
    #expect(try bench.stages() == [.completed])
  }

  @Test func isNotWrittenOnADryRun() throws {
    var bench = try TwinBench()
    bench.options.isDryRun = true
    let before = try bench.identity()
    let outcome = try bench.setToken()
    #expect(outcome.result == .dryRun)
    #expect(outcome.edit.bytes == Array(TwinBench.content(token: 5000, version: 8).utf8))
    #expect(bench.witness.events.isEmpty)
    #expect(try bench.identity() == before)
    #expect(try bench.folder.names() == ["corosync.conf"])
  }

  @Test func isNotWrittenWhereNothingChanges() throws {
    let bench = try TwinBench()
    let before = try bench.identity()
    #expect(try bench.setToken(3000).result == .unchanged)
    #expect(bench.witness.events.isEmpty)
    #expect(try bench.identity() == before)
  }

  @Test func isNotWrittenWhereThePersonSaysNo() throws {
    let bench = try TwinBench()
    let before = try bench.identity()
    bench.witness.whenAsked { false }
    #expect { try bench.setToken() } throws: { error in
      if case SafeEditError.declined = error { true } else { false }
    }
    #expect(try bench.identity() == before)
    #expect(try bench.stages().isEmpty)
    #expect(bench.cluster.reloads.isEmpty)
  }

  @Test func getsAVersionAboveThatOfEveryMember() throws {
    var bench = try TwinBench()
    bench.options.forced = ["version"]
    bench.cluster.change { $0.nodes[2].version = 30 }
    #expect(try bench.setToken().version == 31)
  }

  @Test func keepsAVersionThatThePersonRaisedFurther() throws {
    let bench = try TwinBench()
    let candidate = Array(TwinBench.content(token: 5000, version: 90).utf8)
    let outcome = try bench.run(.candidate(candidate, base: Array(TwinBench.old.utf8)))
    #expect(outcome.result == .verified)
    #expect(outcome.version == 90)
  }

  /// After such a version no change would be possible, not even a rollback.
  @Test(arguments: [UInt64.max, UInt64(Int64.max) + 1])
  func aVersionThatLeavesNoRoomIsRefused(version: UInt64) throws {
    let bench = try TwinBench()
    let before = try bench.identity()
    let candidate = Array(TwinBench.content(token: 5000, version: version).utf8)
    let contents: [EditRequest.Content] = [
      .candidate(candidate, base: Array(TwinBench.old.utf8)),
      .operations([SetKey(try bench.path("totem.config_version"), to: "\(version)")]),
    ]
    for content in contents {
      #expect { try bench.run(content) } throws: { error in
        if case SafeEditError.edit(.refused(_, instead: "use a number slightly above 7")) = error {
          true
        } else {
          false
        }
      }
    }
    #expect(try bench.identity() == before)
  }

  @Test func isRefusedWhereTheVersionIsTheHighestPossible() throws {
    let bench = try TwinBench(
      TwinBench.old.replacing("config_version: 7", with: "config_version: \(UInt64.max)"))
    let before = try bench.identity()
    #expect { try bench.setToken() } throws: { error in
      if case SafeEditError.edit(.versionAtMaximum(.max)) = error { true } else { false }
    }
    #expect(try bench.identity() == before)
  }

  @Test func isRefusedWhereTheDaemonCannotBeAsked() throws {
    let bench = try TwinBench()
    let before = try bench.identity()
    bench.cluster.change { $0.isGone = true }
    #expect { try bench.setToken() } throws: { error in
      if case SafeEditError.cluster = error { true } else { false }
    }
    #expect(try bench.identity() == before)
    #expect(try bench.stages().isEmpty)
  }

  @Test func pushesTheOldestOutOfTheJournal() throws {
    var bench = try TwinBench()
    bench.options.historyLength = 2
    for token in [4000, 5000, 6000] { try bench.setToken(token) }
    #expect(try bench.store().journal.list().entries.map(\.change.newVersion) == ["10", "9"])
  }

  @Test func isUndoneByRestoreWithAHigherVersion() throws {
    let bench = try TwinBench()
    let id = try #require(try bench.setToken().entry)
    let outcome = try bench.run(.restore(id))
    #expect(outcome.result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
  }
}
