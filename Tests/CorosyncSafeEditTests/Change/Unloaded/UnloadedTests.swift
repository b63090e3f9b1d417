import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import TestSupport
import Testing

/// Files that the cluster does not run, because the reload was lost or never requested.
@Suite struct UnloadedTests {
  /// A bench whose file has another token and version than the cluster runs.
  private func bench(_ edit: (String) -> String = { $0 }) throws -> TwinBench {
    let bench = try TwinBench()
    try bench.overwrite(edit(TwinBench.content(token: 5000, version: 8)))
    return bench
  }

  @Test func aFileThatHasTheChangeIsLoaded() throws {
    var bench = try bench()
    let before = try bench.identity()
    bench.options.isDryRun = true
    #expect(try bench.setToken().result == .dryRun)
    bench.options.isDryRun = false
    #expect(bench.cluster.reloads.isEmpty)
    #expect(try bench.setToken().result == .verified)
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(bench.cluster.reloads.count == 1)
    #expect(try bench.identity() == before)
    #expect(try bench.setToken().result == .unchanged)
    #expect(bench.cluster.reloads.count == 1)
  }

  /// The version was not raised, so only the values show that the file is new.
  @Test func theValuesCountAndNotTheVersion() throws {
    let bench = try TwinBench()
    try bench.overwrite(TwinBench.content(token: 5000, version: 7))
    #expect(try bench.setToken().result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 5000, version: 8))
    #expect(bench.cluster.versions == [8, 8, 8])
  }

  @Test func anEditWithTheRunningVersionIsNotLoadedAlong() throws {
    let bench = try TwinBench()
    try bench.overwrite(TwinBench.old.replacing("  token: 3000", with: "  token: 3000\n  join: 70"))
    let objections = try #require(try bench.refusal { try bench.setToken() })
    #expect(objections.forcible == ["version"])
    #expect(bench.cluster.reloads.isEmpty)
  }

  @Test func aValueThatWasSetThroughCmapIsNoEdit() throws {
    let bench = try TwinBench()
    try bench.setToken()
    bench.cluster.change { $0.map["logging.debug"] = .text("on") }
    #expect(try bench.setToken(6000).result == .verified)
  }

  @Test func aRollbackEndsAtWhatRan() throws {
    let bench = try bench { $0.replacing("}\nquorum", with: "quorum") }
    let broken = try bench.text()
    bench.cluster.answer(.accept, .refuse)
    let outcome = try bench.setToken()
    #expect(outcome.result.nameAndReasons.name == "rolled-back")
    let restored = Document(Array(try bench.text().utf8))
    #expect(restored.isWellFormed && restored["totem.token"] == "3000")
    let saved = try #require(outcome.warnings.last?.split(separator: " ").last)
    #expect(try CommandFile.text(String(saved)) == broken)
  }

  /// The map alone shows no difference if the file has only lost keys.
  @Test func reloadSeesTheKeysThatAFileHasLost() throws {
    let bench = try TwinBench()
    try bench.overwrite(TwinBench.old.replacing(/\s+crypto_\w+: \w+/, with: ""))
    let objections = try bench.refusal { try bench.editor().reload() }
    #expect(objections?.hazards.map(\.id).contains("encryption-switched-off") == true)
  }

  @Test func otherChangesAreNotLoadedAlong() throws {
    let bench = try bench { $0.replacing("demo", with: "other") }
    let objections = try #require(try bench.refusal { try bench.setToken() })
    #expect(objections.preflight.map(\.check) == [.version])
    #expect(bench.cluster.reloads.isEmpty)
    // The cluster already runs this value, so no reload is needed.
    let hash = SetKey(try bench.path("totem.crypto_hash"), to: "sha256")
    #expect(try bench.run(.operations([hash])).result == .unchanged)
  }

  @Test func anAddressThatWasNeverLoadedIsTakenBack() throws {
    let bench = try TwinBench()
    try bench.overwrite(
      TwinBench.content(token: 3000, version: 8).replacing("10.0.0.3", with: "10.0.0.33"))
    let set = SetKey(try bench.path("nodelist.node[name=tres].ring0_addr"), to: "10.0.0.3")
    #expect(try bench.run(.operations([set])).result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
  }

  /// Somebody has put the old content back with a higher version, and its reload was lost.
  @Test func anOldContentThatTheFileHasAlreadyIsLoaded() throws {
    let bench = try TwinBench()
    let change = try #require(try bench.setToken().entry)
    try bench.overwrite(TwinBench.content(token: 3000, version: 9))
    #expect(try bench.run(.restore(change)).result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 10))
    #expect(bench.cluster.versions == [10, 10, 10])
  }

  /// `restore last` after `mv corosync.conf.bak corosync.conf`.
  @Test func whatNoNodeTakesGetsAHigherVersion() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let change = try #require(try bench.setToken().entry)
    try bench.overwrite(TwinBench.old)
    #expect(try bench.run(.restore(change)).result == .verified)
    // Version 9 is the running file, which is put back first.
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 10))
    #expect(bench.cluster.versions == [10, 10, 10])
  }

  @Test func whatCorosyncNotesOfResourcesIsNoChange() throws {
    var bench = try bench()
    bench.options.isDryRun = true
    bench.options.forced = ["version"]
    bench.cluster.change { $0.map["resources.system.load_15min.poll_period"] = .text("3000") }
    let changes = try bench.setToken(6000).edit.plan.steps
    #expect(!changes.isEmpty)
    #expect(changes.allSatisfy { !"\($0)".contains("resources") })
  }
}
