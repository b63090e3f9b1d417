import CorosyncConf
import CorosyncStore
import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Other programs that change the file at the same time.
@Suite struct ContentionTests {
  private static let theirs = TwinBench.old
    .replacing("cluster_name: demo", with: "cluster_name: other")
    .replacing("config_version: 7", with: "config_version: 8")

  private static func write(_ text: String, to path: String) {
    do {
      try CommandFile.write(Array(text.utf8), to: path)
    } catch {
      Issue.record(error)
    }
  }

  @Test(arguments: [true, false])
  func anOperationIsMadeAnewFromWhatOthersWrote(withCluster: Bool) throws {
    var bench = try TwinBench()
    // The others don't reload, so the versions differ for a while.
    bench.options.forced = ["version"]
    let live = bench.live
    bench.witness.whenAsked {
      Self.write(Self.theirs, to: live)
      return true
    }
    let outcome = try bench.setToken(withCluster: withCluster)
    #expect(outcome.result == (withCluster ? .verified : .written))
    // The same plan is not asked about twice, but the reload would now apply their name too.
    let next = withCluster ? "confirm" : "written"
    #expect(Array(bench.witness.events.prefix(3)) == ["confirm", "starting over", next])
    #expect(
      try bench.text()
        == Self.theirs.replacing("token: 3000", with: "token: 5000")
        .replacing("config_version: 8", with: "config_version: 9"))
  }

  @Test func anOperationThatNowChangesSomethingElseIsAskedAboutAgain() throws {
    let bench = try TwinBench()
    let live = bench.live
    let theirs = Self.theirs.replacing("token: 3000", with: "token: 9000")
    bench.witness.whenAsked { [witness = bench.witness] in
      let isFirstQuestion = witness.events == ["confirm"]
      if isFirstQuestion { Self.write(theirs, to: live) }
      return isFirstQuestion
    }
    #expect(throws: SafeEditError.self) { try bench.setToken(withCluster: false) }
    #expect(bench.witness.events == ["confirm", "starting over", "confirm"])
    #expect(try bench.text() == theirs)
  }

  @Test func `a job that begins during the question refuses the change`() throws {
    let bench = try TwinBench()
    let folder = JobFolder(in: try bench.store().journal.directory, clock: SystemClock())
    bench.witness.whenAsked {
      let record = JobRecord(
        run: JobRecord.Run(job: "1", node: "dos", process: 1), kind: RestartClusterJob.name,
        details: Data(), subject: "", command: "corosync-edit restart", machines: [], forced: [])
      return (try? folder.exclusively(makingFolder: true) { try folder.write(record) }) != nil
    }
    #expect { try bench.setToken() } throws: { "\($0)".contains("corosync-edit restart") }
    #expect(try bench.text() == TwinBench.old)
  }

  @Test func aCandidateIsRefusedWhereOthersWroteMeanwhile() throws {
    let bench = try TwinBench()
    let live = bench.live
    bench.witness.whenAsked {
      Self.write(Self.theirs, to: live)
      return true
    }
    let candidate = Array(TwinBench.content(token: 5000, version: 7).utf8)
    #expect {
      try bench.run(.candidate(candidate, base: Array(TwinBench.old.utf8)), withCluster: false)
    } throws: { error in
      guard case SafeEditError.staleCandidate(let base, let live, _) = error else { return false }
      return base == Array(TwinBench.old.utf8) && live.bytes == Array(Self.theirs.utf8)
    }
    #expect(try bench.text() == Self.theirs)
    #expect(try bench.stages().isEmpty)
  }

  /// The program that made the change may hang; a guard only waits for it.
  @Test func aRefusalNamesNodeAndProcessOfTheOpenChange() {
    func change(_ process: Int32, isGuarded: Bool) -> NodeOpenChange {
      NodeOpenChange(
        entry: "2026-01-02T03:04:05Z-7", secondsToConfirm: nil, isGuarded: isGuarded, isNew: true,
        isAtRest: false, process: process)
    }
    let error = SafeEditError.notSettled([
      ("uno", change(11, isGuarded: true)), ("dos", change(4711, isGuarded: false)),
    ])
    #expect(
      error.description
        == "dos: change 2026-01-02T03:04:05Z-7 is not finished yet; process 4711 is working on it there: if it hangs, run \"kill -9 4711\" there, or reboot the node if its disk hangs; nothing was written"
    )
    let unknown = SafeEditError.notSettled([("uno", change(11, isGuarded: true))])
    #expect(
      unknown.description
        == "uno: change 2026-01-02T03:04:05Z-7 is not finished yet; to see why: corosync-edit doctor; nothing was written"
    )
  }

  /// Without the record of the last change it is unknown if the candidate lacks it.
  @Test func aDamagedRecordRefusesNoCandidate() throws {
    let bench = try TwinBench()
    try bench.setToken()
    let last = try #require(try bench.store().journal.list().entries.first).id
    try bench.folder.write("state/entries/\(last)/new.conf", "half of")
    let candidate = try bench.text().replacing("token: 5000", with: "token: 6000")
    #expect(try bench.run(.candidate(Array(candidate.utf8), base: nil)).result == .verified)
  }

  @Test func aCandidateOfAnotherBaseIsRefusedAtOnce() throws {
    let bench = try TwinBench(Self.theirs)
    let candidate = Array(TwinBench.content(token: 5000, version: 9).utf8)
    #expect { try bench.run(.candidate(candidate, base: Array(TwinBench.old.utf8))) } throws: {
      error in
      if case SafeEditError.staleCandidate = error { true } else { false }
    }
    #expect(bench.witness.events.isEmpty)
    #expect(try bench.text() == Self.theirs)
  }

  @Test func anOperationGivesUpWhereOthersAreAlwaysFaster() throws {
    var bench = try TwinBench()
    bench.options.forced = ["version"]
    let live = bench.live
    // The others write between the reading and the writing of every attempt.
    bench.cluster.whenAsked { number in
      Self.write(TwinBench.content(token: 3000 + number, version: 7), to: live)
    }
    #expect { try bench.setToken() } throws: { error in
      if case SafeEditError.outrun(tries: 20) = error { true } else { false }
    }
    #expect(
      try bench.text() == TwinBench.content(token: 3000 + bench.cluster.questionCount, version: 7))
    #expect(try bench.stages().isEmpty)
  }

  @Test func aLivingProgramIsWaitedFor() throws {
    let bench = try TwinBench()
    let store = try bench.store(1)
    let held: HeldEntry = try {
      let lock = try store.lock()
      defer { lock.release() }
      return try store.write(
        Array(Self.theirs.utf8), over: try store.read(),
        as: Change(command: "of another program", user: 0), under: lock
      ).entry
    }()
    bench.cluster.setVersion(8)
    bench.witness.whenTold { event in
      guard case .waitingForOther(let entry) = event else { return }
      #expect(entry.id == held.entry.id)
      do {
        try held.advance(to: .verified)
      } catch {
        Issue.record(error)
      }
      held.release()
    }
    let outcome = try bench.setToken()
    #expect(bench.witness.events.prefix(2) == ["waiting", "confirm"])
    #expect(outcome.version == 9)
    #expect(try bench.text().contains("cluster_name: other"))
  }

  @Test func aChangeOfOthersBetweenTheFileAndTheClusterIsNoFault() throws {
    let bench = try TwinBench()
    let (live, cluster) = (bench.live, bench.cluster)
    cluster.whenAsked { number in
      guard number == 1 else { return }
      Self.write(Self.theirs, to: live)
      cluster.setVersion(8)
    }
    #expect(try bench.setToken().result == .verified)
    #expect(
      try bench.text()
        == Self.theirs.replacing("token: 3000", with: "token: 5000")
        .replacing("config_version: 8", with: "config_version: 9"))
  }

  @Test(arguments: [true, false])
  func aReloadOfOthersAfterTheClusterWasAskedIsNoFault(isDryRun: Bool) throws {
    var bench = try TwinBench()
    bench.options.isDryRun = isDryRun
    try bench.overwrite(Self.theirs)
    let cluster = bench.cluster
    cluster.whenAsked { number in
      if number == 2 { cluster.setVersion(8) }
    }
    #expect(try bench.setToken().result == (isDryRun ? .dryRun : .verified))
  }

  @Test func aProgramThatTakesTooLongIsLeftAlone() throws {
    var bench = try TwinBench()
    bench.options.lockLimit = .milliseconds(50)
    bench.options.verificationLimit = .milliseconds(50)
    let store = try bench.store(1)
    let held: HeldEntry = try {
      let lock = try store.lock()
      defer { lock.release() }
      return try store.write(
        Array(Self.theirs.utf8), over: try store.read(),
        as: Change(command: "of another program", user: 0), under: lock
      ).entry
    }()
    defer { held.release() }
    #expect { try bench.setToken() } throws: { error in
      if case SafeEditError.busy(let entry) = error { entry.id == held.entry.id } else { false }
    }
    #expect(try bench.text() == Self.theirs)
    #expect(try bench.stages() == [.written])
  }
}
