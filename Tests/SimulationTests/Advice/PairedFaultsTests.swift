import TestSupport
import Testing

/// Advice that would fail on an invalid file or a filter is not given, and the judge notices it.
@Suite(.slowInDebugBuild) struct PairedFaultsTests {
  /// Two stopped Proxmox VE nodes that were renumbered, and whose file has `version: 3`.
  private func renumberedWithInvalidFile() throws -> PairedFaults {
    let cluster = try BrokenCluster.first(
      after: "renumbered", "invalidFileCopiedToAll", in: .paired
    ) { cluster in
      cluster.isOnPmxcfs && !cluster.hasDevice && cluster.linkCount == 1 && cluster.past == nil
        && cluster.machines.map(\.runs) == [nil, nil]
    }
    return PairedFaults(cluster: cluster)
  }

  /// Both nodes are quorate, because the firewall of node2 drops corosync's packets.
  private func splitByFirewall(hasPacemaker: Bool = false) throws -> PairedFaults {
    let cluster = try BrokenCluster.first(after: "portFiltered 2", in: .paired) { cluster in
      cluster.hasPacemaker == hasPacemaker && cluster.linkCount == 1 && cluster.past == nil
        && !cluster.usesUdpu
    }
    return PairedFaults(cluster: cluster)
  }

  @Test func `an invalid file is corrected before the move`() throws {
    for transcript in try renumberedWithInvalidFile().followAdvice() {
      let typed = transcript.filter { $0.contains("# corosync-edit ") && !$0.hasSuffix("doctor") }
      #expect(typed.first?.hasSuffix("edit --here") == true, "\(transcript)")
      #expect(typed.contains { $0.contains("link move") }, "\(transcript)")
    }
  }

  @Test func `a move of an invalid file fails the judge`() throws {
    let trouble = try renumberedWithInvalidFile()
    let failure = #expect(throws: AdviceFollower.Failure.self) {
      try trouble.followAdvice {
        $0.replacing(
          "edit --here", with: "link move 0 --addr node1=10.0.0.31 --addr node2=10.0.0.32")
      }
    }
    #expect(failure?.flaw == .refused, "\(failure?.transcript ?? [])")
  }

  @Test(arguments: [false, true])
  func `no repair is advised through a firewall`(hasPacemaker: Bool) throws {
    let transcripts = try splitByFirewall(hasPacemaker: hasPacemaker).followAdvice()
    let firstReport = try #require(transcripts.first).prefix { !$0.hasPrefix("(exit") }
    #expect(firstReport.contains { $0.contains("UDP port 5405 is blocked") })
    #expect(!firstReport.contains { $0.contains("--fix") }, "\(firstReport)")
  }

  @Test func `the partition that is given up stays stopped until the port is open`() throws {
    let transcript = try #require(try splitByFirewall().followAdvice().last)
    let repair = transcript.drop { !$0.hasSuffix("--from node1") }.prefix { !$0.hasPrefix("(exit") }
    let warning = "warning: node2 will lose quorum, and stays stopped until the port is open"
    #expect(repair.contains(warning), "\(transcript)")
    #expect(!repair.contains { $0.contains("start corosync") || $0.contains("restarts") })
  }

  /// The operator asks `doctor` after the repair, because its result is made to say nothing.
  @Test(
    arguments: [
      ("when the cause is fixed", "when the cause is fixed", nil),
      ("when the cause is fixed, run", "run", .defeated),
      ("it found that UDP port 5405 is blocked", "it was told to", .forgottenCause),
    ] as [(String, String, AdviceFollower.Flaw?)])
  func `doctor keeps naming the port`(right: String, wrong: String, flaw: AdviceFollower.Flaw?)
    throws
  {
    do {
      let transcripts = try splitByFirewall().followAdvice { output in
        output.replacing(right, with: wrong).replacing("\nincomplete: ", with: "\n")
      }
      #expect(flaw == nil)
      #expect(transcripts.joined().contains { $0.contains("found that UDP port 5405 is blocked") })
    } catch let failure as AdviceFollower.Failure {
      #expect(failure.flaw == flaw, "\(failure.transcript.joined(separator: "\n"))")
    }
  }

  @Test(
    arguments: TestRun.inputs(
      [
        139_000_020,  // a move beside a closed port, and its recovery
        139_000_033,  // a renumbered node, while all files on disk are invalid
        139_000_062,  // the same without a running daemon
        139_001_136,  // the same, while only a journal has a valid file
      ] as [UInt64], every: 3))
  func `advice that once failed`(seed: UInt64) throws {
    try PairedFaults(seed: seed).followAdvice()
  }
}
