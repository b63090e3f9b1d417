import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import TestSupport
import Testing

@Suite struct PreflightTests {
  /// Makes the cluster fail a check.
  private static func spoil(_ cluster: TwinCluster, for check: Preflight.Check) {
    cluster.change { state in
      switch check {
      case .quorum: state.isQuorate = false
      case .members: state.nodes[2].isJoined = false
      case .version:
        for index in 0...2 { state.nodes[index].version = 6 }
        state.map["totem.join"] = .uint32(70)
      case .links: state.downLinks = [.lowest]
      }
    }
  }

  @Test(arguments: Preflight.Check.allCases)
  func refusesAndSaysWhatOverridesIt(check: Preflight.Check) throws {
    let bench = try TwinBench()
    Self.spoil(bench.cluster, for: check)
    let before = try bench.identity()
    let objections = try #require(try bench.refusal { try bench.setToken() })
    #expect(objections.preflight.map(\.check) == [check])
    #expect(objections.forcible == [check.rawValue])
    #expect(try bench.identity() == before)
    #expect(bench.cluster.reloads.isEmpty)
    #expect(bench.witness.events.isEmpty, "nobody is asked about what is refused")
  }

  @Test(arguments: Preflight.Check.allCases)
  func isOverriddenByItsOwnNameOnly(check: Preflight.Check) throws {
    var bench = try TwinBench()
    Self.spoil(bench.cluster, for: check)
    bench.options.forced = Set(Preflight.Check.allCases.filter { $0 != check }.map(\.rawValue))
    #expect(try bench.refusal { try bench.setToken() }?.preflight.map(\.check) == [check])
    bench.options.forced = [check.rawValue]
    #expect(try bench.setToken().result == .verified)
  }

  @Test func namesTheNodesThatAreAway() throws {
    let bench = try TwinBench()
    bench.cluster.change {
      $0.nodes[1].isJoined = false
      $0.nodes[2].isJoined = false
      $0.isQuorate = false
    }
    let findings = try #require(try bench.refusal { try bench.setToken() }).preflight
    #expect(findings.map(\.check) == [.quorum, .members])
    #expect(findings.last?.message == "dos and tres are not members")
  }

  @Test(arguments: [
    (Preflight.Check.members, "corosync-edit doctor tres"), (.links, "corosync-edit doctor"),
  ]) func `doctor is named where a node is away or a link is down`(
    check: Preflight.Check, command: String
  ) throws {
    let bench = try TwinBench()
    Self.spoil(bench.cluster, for: check)
    let findings = try #require(try bench.refusal { try bench.setToken() }).preflight
    #expect(findings.map(\.advice) == ["to find the cause: \(command)"])
  }

  @Test func escapesTheNamesOfNodes() throws {
    let bench = try TwinBench(TwinBench.old.replacing("name: tres", with: "name: t\u{1B}[2J"))
    bench.cluster.change { $0.nodes[2].isJoined = false }
    let message = try #require(try bench.refusal { try bench.setToken() }).preflight.first?.message
    #expect(message == "t\\x1B[2J is not a member")
  }

  @Test func countsForADryRunToo() throws {
    var bench = try TwinBench()
    bench.options.isDryRun = true
    Self.spoil(bench.cluster, for: .members)
    #expect(try bench.refusal { try bench.setToken() }?.preflight.count == 1)
  }

  @Test func findsNothingWithoutACluster() throws {
    let bench = try TwinBench()
    Self.spoil(bench.cluster, for: .quorum)
    #expect(try bench.setToken(withCluster: false).result == .written)
  }

  @Test func aNodeThatGoesNeedNotBeAMember() throws {
    let bench = try TwinBench()
    Self.spoil(bench.cluster, for: .members)
    #expect(try bench.run(.operations([RemoveNode(NodeID(rawValue: 3))])).result == .verified)
    #expect(try !bench.text().contains("tres"))
  }

  @Test func aNodeThatStaysHasToBeAMember() throws {
    let bench = try TwinBench()
    Self.spoil(bench.cluster, for: .members)
    let objections = try bench.refusal {
      try bench.run(.operations([RemoveNode(NodeID(rawValue: 2))]))
    }
    #expect(objections?.preflight.map(\.message) == ["tres is not a member"])
  }

  @Test func aLinkThatGoesNeedNotBeConnected() throws {
    let link = LinkNumber(rawValue: 1)
    let addresses = (1...3).map { (NodeID(rawValue: $0), "10.0.1.\($0)") }
    let add = AddLink(link, addresses: Dictionary(uniqueKeysWithValues: addresses))
    let old = try add.apply(to: Document(Array(TwinBench.old.utf8)))
    let bench = try TwinBench(String(decoding: old.bytes, as: UTF8.self))
    bench.cluster.change { $0.downLinks = [link] }
    #expect(try bench.refusal { try bench.setToken() }?.preflight.map(\.check) == [.links])
    #expect(try bench.run(.operations([RemoveLink(link)])).result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 8))
  }
}

/// Changes that are refused before anything is written.
@Suite struct ObjectionTests {
  private static let address = "nodelist.node[name=dos].ring0_addr"

  @Test(arguments: [[], ["link-address-changed"]] as [Set<String>])
  func aReloadThatWouldBeRefusedCannotBeForced(forced: Set<String>) throws {
    var bench = try TwinBench()
    bench.options.forced = forced
    let before = try bench.identity()
    let operation = SetKey(try bench.path(Self.address), to: "10.0.0.9")
    let objections = try #require(try bench.refusal { try bench.run(.operations([operation])) })
    #expect(objections.hazards.map(\.id) == ["link-address-changed"])
    #expect(objections.forcible.isEmpty)
    #expect(try bench.identity() == before)
    #expect(bench.cluster.reloads.isEmpty)
  }

  @Test func hazardsCountForARunningClusterOnly() throws {
    let bench = try TwinBench()
    let operation = SetKey(try bench.path(Self.address), to: "10.0.0.9")
    let outcome = try bench.run(.operations([operation]), withCluster: false)
    #expect(outcome.result == .written)
  }

  @Test func aHazardIsForcedByItsName() throws {
    var bench = try TwinBench()
    let port = SetKey(try bench.path("totem.interface[linknumber=0].mcastport"), to: "5500")
    let objections = try #require(try bench.refusal { try bench.run(.operations([port])) })
    #expect(objections.forcible == ["link-port-changed"])
    bench.options.forced = ["link-port-changed"]
    #expect(try bench.run(.operations([port])).result == .verified)
  }

  @Test func aRuleThatWasTakenOutOfTheSetDoesNotCount() throws {
    var bench = try TwinBench()
    bench.options.hazardRules = .standard.without(["link-address-changed"])
    bench.cluster.answer(.refuse)
    let operation = SetKey(try bench.path(Self.address), to: "10.0.0.9")
    let outcome = try bench.run(.operations([operation]))
    guard case .rolledBack = outcome.result else {
      Issue.record("not rolled back but \(outcome.result)")
      return
    }
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
  }

  @Test(arguments: [true, false])
  func aFaultThatTheFileHasIsNotBlamedOnTheChange(withCluster: Bool) throws {
    let bench = try TwinBench(TwinBench.old.replacing("10.0.0.3", with: "10.0.0.2"))
    let outcome = try bench.setToken(withCluster: withCluster)
    #expect(outcome.edit.newFindings.isEmpty)
    #expect(outcome.edit.oldFindings.contains { $0.rule == "duplicate-address" })
    #expect(outcome.result == (withCluster ? .verified : .written))
  }

  @Test func aFaultThatTheChangeBringsIsRefused() throws {
    let bench = try TwinBench()
    let before = try bench.identity()
    let operation = SetKey(try bench.path("nodelist.node[name=tres].nodeid"), to: "2")
    let refusal = try bench.refusal { try bench.run(.operations([operation]), withCluster: false) }
    #expect(refusal?.findings.map(\.rule) == ["duplicate-node-id"])
    #expect(try bench.identity() == before)
  }

  @Test func anOldFaultIsRefusedWhereTheDaemonsCouldNotLoadTheFile() throws {
    var bench = try TwinBench(TwinBench.old.replacing("quorum {", with: "nonsense\nquorum {"))
    bench.options.forced = ["not-a-statement", "version"]
    let before = try bench.identity()
    let objections = try #require(try bench.refusal { try bench.setToken() })
    #expect(objections.findings.map(\.rule) == ["not-a-statement"])
    #expect(objections.forcible.isEmpty)
    #expect(try bench.identity() == before)
    #expect(try bench.setToken(withCluster: false).result == .written)
  }

  @Test func aFileWithOtherHardLinksIsRefusedByTheStore() throws {
    var bench = try TwinBench()
    #expect(try CommandProcess.run(["ln", bench.live, bench.folder["other"]]).status == 0)
    let before = try bench.identity()
    #expect { try bench.setToken() } throws: { error in
      if case SafeEditError.store(.otherHardLinks) = error { true } else { false }
    }
    #expect(try bench.identity() == before)
    #expect(bench.cluster.reloads.isEmpty)
    bench.options.forced = ["hard-links"]
    #expect(try bench.setToken().result == .verified)
  }
}
