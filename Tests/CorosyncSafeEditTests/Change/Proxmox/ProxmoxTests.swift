import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Glibc
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Changes of a file on the cluster file system of Proxmox VE.
@Suite struct ProxmoxTests {
  private func pmxcfs(_ bench: TwinBench) throws -> TwinPmxcfs { try #require(bench.pmxcfs) }

  private func verify(_ bench: TwinBench) throws -> [String] {
    let editor = try bench.editor()
    let proof = try #require(try editor.compareWithCluster())
    return proof.messages + editor.copyFaults(in: proof).messages
  }

  // MARK: The reload

  @Test func theFileSystemReloadsByItself() throws {
    let bench = try TwinBench(onPmxcfs: true)
    #expect(try bench.setToken().result == .verified)
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(bench.cluster.reloads.isEmpty)
    #expect(try verify(bench) == [])
  }

  /// The web interface shows this log.
  @Test func theClustersLogHasEachChangeAndItsEnd() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let pmxcfs = try pmxcfs(bench)
    try bench.setToken()
    // A change that makes no difference has no line.
    try bench.setToken()
    bench.witness.whenAsked {
      pmxcfs.change { $0.others[2] = Array(TwinBench.content(token: 1, version: 99).utf8) }
      return true
    }
    try bench.setToken(6000)
    #expect(
      pmxcfs.state.withLock { $0.log } == [
        "root: a test: all members run config_version 8",
        "root: a test: the change was rolled back; the file has config_version 100",
      ])
  }

  /// A node alone does not see what the others have changed meanwhile.
  @Test func aCopyThatIsNewerThanTheFileIsNoFaultWithoutQuorum() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let copy = try pmxcfs(bench).copy
    try CommandFile.write(Array(TwinBench.content(token: 5000, version: 8).utf8), to: copy)
    #expect(try verify(bench).contains { $0.contains("is not updated from the shared file") })
    bench.cluster.change { $0.isQuorate = false }
    #expect(try !verify(bench).contains { $0.contains("is not updated from the shared file") })
  }

  @Test func aReloadThatNeverComesIsAskedFor() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    #expect(try bench.setToken().result == .verified)
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(bench.cluster.reloads.count == 1)
  }

  @Test func reloadAsksTheDaemonsItself() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    try bench.overwrite(TwinBench.content(token: 5000, version: 8))
    let advice = try bench.refusal { try bench.setToken(6000) }?.preflight.first?.advice
    #expect(advice?.hasPrefix("to apply it: corosync-edit apply \(bench.live);") == true)
    #expect(try bench.editor().reload()?.reasons == [])
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(try bench.setToken(6000).result == .verified)
  }

  @Test func aDryRunReloadsNothing() throws {
    var bench = try TwinBench(onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    try bench.overwrite(TwinBench.content(token: 5000, version: 8))
    bench.options.isDryRun = true
    #expect(try bench.editor().reload()?.reasons == ["a dry run makes no reload"])
    #expect(bench.cluster.reloads.isEmpty)
  }

  @Test func aDryRunFinishesNoChange() throws {
    var bench = try TwinBench(onPmxcfs: true)
    try die(bench)
    let stages = try bench.stages()
    bench.options.isDryRun = true
    let editor = try bench.editor()
    #expect(throws: SafeEditError.self) { try editor.recover() }
    #expect(throws: SafeEditError.self) { try editor.decide(.back) }
    #expect(throws: SafeEditError.self) { try editor.leaveToOthers() }
    #expect(try bench.stages() == stages)
  }

  /// Leaves a change unfinished, like a program that died right after it wrote the file.
  private func die(_ bench: TwinBench) throws {
    let store = try bench.store()
    let lock = try store.lock()
    defer { lock.release() }
    let held = try store.write(
      Array(TwinBench.content(token: 5000, version: 8).utf8), over: try store.read(),
      as: Change(command: "set", newVersion: "8", user: 0, members: [1, 2, 3]), under: lock
    ).entry
    held.release()
  }

  @Test func recoverAsksTheDaemonsItself() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    try die(bench)
    #expect(try bench.editor().recover().map(\.result) == [.verified])
    #expect(bench.cluster.versions == [8, 8, 8])
  }

  @Test func recoverGoesAboveANewerCopy() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try CommandFile.write(
      Array(TwinBench.content(token: 9000, version: 30).utf8), to: try pmxcfs(bench).copy)
    try die(bench)
    guard case .rolledBack(let reasons)? = try bench.editor().recover().first?.result else {
      Issue.record("not rolled back")
      return
    }
    #expect(reasons.first?.contains("has config_version 30, so it is not updated") == true)
    #expect(bench.cluster.versions == [31, 31, 31])
    #expect(bench.witness.events.contains("kept 30"))
  }

  @Test func whatTheDaemonsRefuseIsTakenBack() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    bench.cluster.answer(.refuse)
    guard case .rolledBack(let reasons) = try bench.setToken().result else {
      Issue.record("not rolled back")
      return
    }
    #expect(reasons == ["corosync on this node refused the reload; see its log for the reason"])
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
    #expect(bench.cluster.versions == [9, 9, 9])
  }

  /// Another node has just written its own change, and the daemons are about to load it.
  @Test func theChangeOfAnotherNodeIsWaitedFor() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    try bench.overwrite(TwinBench.content(token: 5000, version: 8))
    let cluster = bench.cluster
    cluster.whenAsked { if $0 == 3 { _ = try? cluster.reload(within: .zero) } }
    #expect(try bench.setToken(6000).result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 6000, version: 9))
  }

  @Test func aNodeThatGetsTheFileLateIsAskedAgain() throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.nodeSetup.timeToSpread = .zero
    let pmxcfs = try pmxcfs(bench)
    pmxcfs.change { $0.late = [2] }
    bench.cluster.whenReloaded { _ in pmxcfs.change { $0.others[2] = $0.seen } }
    #expect(try bench.setToken().result == .verified)
    #expect(bench.cluster.versions == [8, 8, 8])
    #expect(bench.cluster.reloads.count == 2)
  }

  /// Another change follows at once, which contains this one or replaces it.
  @Test(arguments: [5000, 6000]) func aLaterFileCountsWhereItHasTheChange(token: Int) throws {
    let bench = try TwinBench(onPmxcfs: true)
    let live = bench.live
    bench.witness.whenTold { event in
      guard case .written = event else { return }
      let theirs = TwinBench.content(token: token, version: 9).replacing("demo", with: "other")
      try? CommandFile.write(Array(theirs.utf8), to: live)
    }
    let outcome = try bench.setToken()
    if token == 5000 {
      #expect(outcome.result == .verified)
      #expect(outcome.version == 9)
    } else {
      guard case .uncertain(let reasons) = outcome.result else {
        Issue.record("not uncertain but \(outcome.result)")
        return
      }
      #expect(
        reasons.first == "someone else has since changed the same settings; their change stays")
    }
    #expect(try bench.text().contains("cluster_name: other"))
  }

  // MARK: The nodes' own copies

  @Test func aNewerCopyOfThisNodeIsOvertakenAndKept() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let copy = try pmxcfs(bench).copy
    let theirs = TwinBench.content(token: 9000, version: 30)
    try CommandFile.write(Array(theirs.utf8), to: copy)
    let messages = try verify(bench)
    #expect(messages.count == 1)
    #expect(messages.first?.contains("has config_version 30, so it is not updated") == true)
    #expect(messages.first?.hasSuffix("corosync-edit doctor --fix") == true)
    let outcome = try bench.setToken()
    #expect(outcome.result == .verified)
    #expect(outcome.version == 31)
    #expect(try CommandFile.text(copy) == TwinBench.content(token: 5000, version: 31))
    #expect(bench.witness.events.contains("kept 30"))
    let kept = try CommandFile.names(in: bench.folder["node"]).filter { $0 != "corosync.conf" }
    #expect(try kept.map { try CommandFile.text(bench.folder["node/\($0)"]) } == [theirs])
    #expect(try verify(bench) == [])
  }

  @Test func theChangeOfAnotherNodeIsNotTakenForAPersonsCopy() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let (live, cluster) = (bench.live, bench.cluster)
    bench.witness.whenAsked {
      let theirs = Array(TwinBench.content(token: 9000, version: 8).utf8)
      try? CommandFile.write(theirs, to: live)
      return (try? cluster.state(within: .seconds(1))) != nil
    }
    #expect(try bench.setToken().version == 9)
    #expect(!bench.witness.events.contains("kept 8"))
    #expect(try CommandFile.names(in: bench.folder["node"]) == ["corosync.conf"])
  }

  /// A higher version replaces the copy, even if the node already runs it.
  @Test(arguments: [false, true]) func aNewerCopyIsOvertaken(isLoaded: Bool) throws {
    let bench = try TwinBench(onPmxcfs: true)
    let theirs = Array(TwinBench.content(token: 9000, version: 30).utf8)
    try CommandFile.write(theirs, to: try pmxcfs(bench).copy)
    if isLoaded { _ = try bench.cluster.reload(within: .seconds(1)) }
    #expect(try verify(bench).last?.hasSuffix("corosync-edit doctor --fix") == true)
    let set = SetKey(try bench.path("totem.config_version"), to: "31")
    #expect(try bench.run(.operations([set])).result == .verified)
    #expect(try verify(bench) == [])
    #expect(bench.cluster.versions == [31, 31, 31])
  }

  @Test func reloadSaysThatANewerCopyIsInTheWay() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try CommandFile.write(
      Array(TwinBench.content(token: 9000, version: 30).utf8), to: try pmxcfs(bench).copy)
    #expect { try bench.editor().reload() } throws: {
      "\($0)".contains("is not updated from the shared file")
    }
    #expect(bench.cluster.reloads.isEmpty)
  }

  @Test func aNewerCopyOfAnotherNodeIsReplacedAtOnce() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let theirs = TwinBench.content(token: 9000, version: 30)
    try pmxcfs(bench).change { $0.others[2] = Array(theirs.utf8) }
    #expect(try verify(bench).first?.contains("of dos has config_version 30") == true)
    let outcome = try bench.setToken()
    #expect(outcome.result == .verified)
    #expect(bench.cluster.versions == [31, 31, 31])
    let warning = try #require(outcome.warnings.first)
    #expect(
      warning.hasPrefix("the local copy on dos, with config_version 30, was replaced"))
    let kept = try #require(warning.split(separator: " ").last)
    #expect(try CommandFile.text(String(kept)) == theirs)
  }

  @Test func `an edited copy with the same version is saved too`() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let theirs = TwinBench.old + "totem {\n"
    try pmxcfs(bench).change { $0.others[2] = Array(theirs.utf8) }
    let warning = try #require(try bench.setToken().warnings.first)
    let kept = try #require(warning.split(separator: " ").last)
    #expect(try CommandFile.text(String(kept)) == theirs, "\(warning)")
  }

  @Test func aNewerCopyThatAppearsMeanwhileIsNamedAndOvertakenByTheWayBack() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let pmxcfs = try pmxcfs(bench)
    bench.witness.whenAsked {
      pmxcfs.change { $0.others[2] = Array(TwinBench.content(token: 9000, version: 30).utf8) }
      return true
    }
    let outcome = try bench.setToken()
    guard case .rolledBack(let reasons) = outcome.result else {
      Issue.record("not rolled back but \(outcome.result)")
      return
    }
    #expect(reasons.last?.contains("of dos has config_version 30") == true)
    #expect(bench.cluster.versions == [31, 31, 31])
  }

  @Test func aNodeWhoseCopyCannotBeReadIsNamed() throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.nodeSetup.copyReader = ProxmoxCopyReader { _, nodes, _ in
      nodes.map { .failure(UnreachableNode(label: $0.label, reason: "no route", advice: nil)) }
    }
    #expect(
      try bench.setToken().warnings == [
        "dos: could not check its local copy: no route",
        "tres: could not check its local copy: no route",
      ])
  }

  /// The reload would succeed, and the new link would never connect.
  @Test func anAddressThatAnotherNodeDoesNotHaveIsFoundBeforeTheChange() throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.nodeSetup.copyReader.reports = { nodes, _ in
      nodes.map { node in
        let isComplete = node.name?.value == "dos"
        return .success(Self.machine(isComplete ? ["10.0.0.2", "10.0.1.2"] : ["10.0.0.3"]))
      }
    }
    let addresses = (1...3).map { (NodeID(rawValue: $0), "10.0.1.\($0)") }
    let link = AddLink(
      LinkNumber(rawValue: 1), addresses: Dictionary(uniqueKeysWithValues: addresses))
    let before = try bench.identity()
    #expect {
      try bench.run(.operations([link]))
    } throws: { error in
      guard case SafeEditError.objected(let findings) = error else { return false }
      return findings.map(\.node) == ["tres"] && findings.map(\.id) == ["address-not-here"]
    }
    #expect(try bench.identity() == before)
    #expect(bench.cluster.reloads.isEmpty)
  }

  /// The nodes share the file, but each reads its own key file at every reload.
  @Test func aNodeWithAnotherKeyFileIsNotCutOff() throws {
    let keys = try CommandFolder()
    let key = String(repeating: "k", count: 256)
    let path = try keys.write("authkey", key)
    var bench = try TwinBench(
      TwinBench.old.replacing("sha256", with: "sha256\n  keyfile: \(path)"), onPmxcfs: true)
    func giveTres(_ theirs: String) {
      bench.options.nodeSetup.copyReader.reports = { nodes, _ in
        nodes.map { node in
          let bytes = Array((node.name?.value == "tres" ? theirs : key).utf8)
          return .success(Self.machine([], key: KeyFileReport(path, bytes: bytes)))
        }
      }
    }
    giveTres(key.uppercased())
    #expect(try verify(bench) == ["tres: \(KeyFileComparer.otherKey)"])
    let before = try bench.identity()
    #expect { try bench.setToken() } throws: { "\($0)".contains(KeyFileComparer.otherKey) }
    #expect { try bench.editor().reload() } throws: { "\($0)".contains(KeyFileComparer.otherKey) }
    #expect(try bench.identity() == before)
    #expect(bench.cluster.reloads.isEmpty)
    giveTres(key)
    #expect(try verify(bench) == [])
    #expect(try bench.setToken().result == .verified)
  }

  private static func machine(
    _ addresses: [String], key: KeyFileReport? = nil
  ) -> MachineState {
    MachineState(
      hostName: "", addresses: addresses, unplugged: [], path: "/etc/corosync/corosync.conf",
      file: nil, keyFile: key, hasCorosync: true, isRunning: true, cluster: nil, diskFault: nil,
      needsSudo: false)
  }

  /// Another node has just replaced the file, and the nodes get it while this one looks.
  @Test func aChangeThatIsUnderWayIsNoFault() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let (pmxcfs, cluster, live) = (try pmxcfs(bench), bench.cluster, bench.live)
    let new = Array(TwinBench.content(token: 5000, version: 8).utf8)
    pmxcfs.change { $0.late = [1, 2, 3] }
    cluster.whenAsked { number in
      if number == 1 { try? CommandFile.write(new, to: live) }
      guard number == 3 else { return }
      try? CommandFile.write(new, to: pmxcfs.copy)
      pmxcfs.change { $0.others = [2: new, 3: new] }
      _ = try? cluster.reload(within: .seconds(1))
    }
    #expect(try verify(bench) == [])
    #expect(cluster.versions == [8, 8, 8])
  }

  @Test func aCopyThatCorosyncCannotStartWithIsFound() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try CommandFile.write(
      Array(TwinBench.old.replacing("nodelist {", with: "nodelist").utf8),
      to: try pmxcfs(bench).copy)
    #expect(try verify(bench).first?.contains("corosync can't start with it: line ") == true)
  }

  /// `mv corosync.conf.bak corosync.conf` brings back a version that no node accepts.
  @Test(arguments: [true, false]) func theOldFileIsLoadedOrGivenUp(keepsRunning: Bool) throws {
    var bench = try TwinBench(onPmxcfs: true)
    try bench.setToken()
    try bench.overwrite(try backup(bench))
    let messages = try verify(bench)
    #expect(messages.count == 1)
    let advice = "to repair: corosync-edit doctor --fix"
    #expect(messages.first?.hasSuffix(advice) == true)
    let refusal = try bench.refusal { try bench.setToken(6000) }?.preflight.first?.advice
    #expect(refusal?.hasSuffix("to discard it: corosync-edit doctor --fix") == true)
    if keepsRunning {
      // `sync` does the same.
      let running = try #require(try bench.editor().nodeCopy(of: "uno", by: TwinMachine.reach))
      bench.options.forced = ["version"]
      bench.options.unifiesFiles = true
      #expect(
        try bench.run(.candidate(running, base: Array(bench.text().utf8))).result == .verified)
    } else {
      let set = SetKey(try bench.path("totem.config_version"), to: "9")
      #expect(try bench.run(.operations([set])).result == .verified)
    }
    #expect(try bench.text() == TwinBench.content(token: keepsRunning ? 5000 : 3000, version: 9))
    #expect(bench.cluster.versions == [9, 9, 9])
    #expect(try verify(bench) == [])
  }

  // MARK: A version in a comment

  private static let shadowed = "# config_version: 99 was a joke\n"

  @Test func aVersionInACommentIsOvertaken() throws {
    let bench = try TwinBench(Self.shadowed + TwinBench.old, onPmxcfs: true)
    #expect(try bench.setToken().version == 100)
    let text = try bench.text()
    let without = Array(text.replacing(Self.shadowed, with: "").utf8)
    let outcome = try bench.run(.candidate(without, base: Array(text.utf8)))
    #expect(outcome.result == .verified)
    #expect(outcome.version == 101)
  }

  /// The comment in the old content has a lower version than the new content, and is raised.
  @Test func theWayBackToACommentIsOpen() throws {
    let bench = try TwinBench(Self.shadowed + TwinBench.old, onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    bench.cluster.answer(.refuse)
    let outcome = try bench.run(
      .candidate(Array(TwinBench.old.utf8), base: CommandFile.read(bench.live)))
    guard case .rolledBack = outcome.result else {
      Issue.record("not rolled back but \(outcome.result)")
      return
    }
    #expect(bench.cluster.versions == [101, 101, 101])
    #expect(try bench.text().hasPrefix("# config_version: 101 was a joke"))
  }

  @Test func aCommentThatIsInNobodysWayStays() throws {
    let bench = try TwinBench(Self.shadowed + TwinBench.old, onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    bench.cluster.answer(.refuse)
    _ = try bench.setToken()
    #expect(try bench.text() == Self.shadowed + TwinBench.content(token: 3000, version: 101))
  }

  @Test func aLowerVersionInANewCommentIsRefused() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let before = try bench.identity()
    let candidate = "# config_version: 3 was the old one\n" + TwinBench.old
    #expect {
      try bench.run(.candidate(Array(candidate.utf8), base: Array(TwinBench.old.utf8)))
    } throws: {
      "\($0)".contains("takes the 3 in line 1 of the new content as its version")
    }
    #expect(try bench.identity() == before)
  }

  // MARK: Quorum

  @Test func withoutQuorumNothingIsForcedThatCannotBe() throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.forced = ["quorum"]
    bench.cluster.change { $0.isQuorate = false }
    let objections = try #require(try bench.refusal { try bench.setToken() })
    #expect(objections.forcible == [])
    #expect(objections.preflight.first?.advice?.hasSuffix("quorum expected 1") == true)
  }

  @Test(arguments: [nil, "Proxmox VE HA"])
  func theWayToQuorumIsForcedOnlyIfResourcesCouldStartTwice(manager: String?) throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.host = HostReader(
      users: .system, uidgidFiles: { _ in [] }, keyFile: { .init(path: $0, content: .bytes(256)) },
      machine: { nil },
      resourceManager: { manager })
    bench.cluster.change { cluster in
      cluster.isQuorate = false
      cluster.nodes[2].isJoined = false
    }
    let advice = try #require(try bench.refusal { try bench.setToken() }?.preflight.first?.advice)
    #expect(advice.contains("--force workloads-elsewhere") == (manager != nil))
    #expect(advice.contains("the offline nodes run no resources") == (manager != nil))
  }

  // MARK: Backups that users restore

  private func backup(_ bench: TwinBench) throws -> String {
    try CommandFile.text(bench.live + ".bak")
  }

  @Test func theBackupHasWhatRanBeforeAFailedChange() throws {
    let bench = try TwinBench(onPmxcfs: true)
    try pmxcfs(bench).change { $0.reloads = false }
    bench.cluster.answer(.refuse)
    _ = try bench.setToken()
    #expect(try backup(bench) == TwinBench.old)
  }

  @Test func theBackupHasWhatRanBeforeTheFirstStep() throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.forced = ["rollback-needs-quorum"]
    guard
      case .completed? = try bench.editor().apply(TwinBench.move, allowing: .steps).series?.ending
    else {
      Issue.record("not completed")
      return
    }
    #expect(try backup(bench) == TwinBench.old)
  }

  @Test func withoutSSHAMoveIsRefused() throws {
    let bench = try TwinBench(onPmxcfs: true)
    let error = #expect(throws: SafeEditError.self) {
      try bench.editor().apply(TwinBench.move, allowing: .steps)
    }
    #expect(error?.reasons.map(\.id) == ["rollback-needs-quorum"])
    #expect(try bench.text() == TwinBench.old)
  }

  @Test func theBackupHasNothingThatNeverRan() throws {
    var bench = try TwinBench(onPmxcfs: true)
    try bench.setToken()
    try pmxcfs(bench).change { $0.reloads = false }
    try bench.overwrite(TwinBench.content(token: 5001, version: 9))
    bench.options.forced = ["version"]
    #expect(try bench.setToken(6000).result == .verified)
    #expect(try backup(bench) == TwinBench.content(token: 5000, version: 10))
  }

  // MARK: Steps of another node

  @Test func theStepsOfAnotherNodeAreLeftToIt() throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.forced = ["rollback-needs-quorum"]
    bench.witness.whenAtStep { $0.number <= 1 }
    _ = try bench.editor(on: "dos").apply(TwinBench.move, allowing: .steps).series
    bench.witness.whenAtStep { _ in true }
    for body in [
      { _ = try bench.setToken() },
      { _ = try bench.editor().apply(TwinBench.move, allowing: .steps).series },
    ] {
      #expect(
        performing: body,
        throws: { error in
          guard case SafeEditError.seriesElsewhere(_, node: "dos") = error else { return false }
          return true
        })
    }
    // A node without quorum can't write the shared file, so it can't go on with its steps.
    bench.cluster.change { $0.nodes[1].isJoined = false }
    let series = try #require(try bench.editor().openSeries().first)
    guard case .dropped = try bench.editor().resume(series, .stay).ending else {
      Issue.record("not dropped")
      return
    }
    #expect(try bench.editor().openSeries().isEmpty)
  }
}
