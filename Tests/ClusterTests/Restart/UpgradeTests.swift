import Glibc
import TestSupport
import Testing

/// Upgrades to the default build of corosync 3.2.0, by the advice that the program prints.
@Suite(
  .serialized,
  .enabled(
    if: LabCluster.pacemakerObstacle == nil, Comment(rawValue: LabCluster.pacemakerObstacle ?? "")),
  .enabled(if: NewerCorosync.standard.folder != nil, "\(NewerCorosync.standard.reason)"))
struct UpgradeTests {
  /// The settings with which a cluster starts, in place of its cipher, hash and transport.
  enum Start: String, CaseIterable {
    case noCipher = ""
    case noneAsCipher = "crypto_cipher: none\ncrypto_hash: none\n"
    case onlyHash = "crypto_hash: sha256\n"
    case secauthOff = "secauth: off\n"
    case udpu = "transport: udpu\nsecauth: off\n"

    func lab(_ options: String..., keepsKey: Bool = false) throws -> LabCluster {
      let file = try LabCluster.configuration().replacing(#/ *(crypto_|transport).*\n/#, with: "")
        .replacing("totem {\n", with: "totem {\n\(rawValue)")
      let lab = try LabCluster.withSSH(options, file: file)
      guard self != .onlyHash, !keepsKey else { return lab }
      for node in ClusterTests.nodes { try lab.require("rm /etc/corosync/authkey", on: node) }
      return lab
    }
  }

  // The suites with Pacemaker are nested, so that each runs in a process of its own.

  struct Planned {
    @Test(arguments: Start.allCases, [false, true])
    func noResourceStops(start: Start, installsFirst: Bool) throws {
      let lab = try start.lab("--pacemaker")
      defer { lab.takeDown() }
      try lab.require("crm_resource --wait")
      let stopsBefore = try lab.stops()
      if installsFirst {
        try lab.installNewerCorosync(on: ClusterTests.nodes)
        try lab.require("corosync-edit restart --yes", status: 1, prints: "[build-conflict]")
        try lab.followAdvice(of: "doctor")
      } else {
        try lab.followAdvice(of: "status")
        try lab.installNewerCorosync(on: ClusterTests.nodes)
      }
      try lab.require("corosync-edit restart --yes")
      try lab.expectUpgraded(ClusterTests.nodes)
      try lab.require("crm_resource --wait")
      #expect(try lab.stops() == stopsBefore)
      #expect(try lab.lines(".", in: "/var/log/fence.log").isEmpty)
    }
  }

  struct TooEarly {
    @Test(arguments: Start.allCases)
    func aNodeThatWasUpgradedTooEarlyComesBack(start: Start) throws {
      let lab = try start.lab("--pacemaker")
      defer { lab.takeDown() }
      try lab.require("crm_resource --wait")
      let stopsBefore = try lab.stops()
      try lab.upgrade("tres", services: ["corosync", "pacemaker"])
      let report = try lab.require("corosync-edit doctor", on: "tres", status: 1, prints: "3.2.0")
      #expect(!report.contains("firewall") && !report.contains("corosync-keygen"), "\(report)")
      try lab.followAdvice(of: "doctor")
      try lab.expectUpgraded(["tres"])
      try lab.require("crm_resource --wait")
      #expect(try lab.stops().subtracting(stopsBefore).allSatisfy { $0.contains(" on tres:") })
      #expect(try lab.lines(".", in: "/var/log/fence.log").isEmpty)
    }
  }

  @Test func aNodeThatEncryptsAloneComesBack() throws {
    let lab = try Start.noCipher.lab(keepsKey: true)
    defer { lab.takeDown() }
    try lab.upgrade("tres")
    let report = try lab.require("corosync-edit doctor", status: 1, prints: "always encrypts")
    #expect(!report.contains("firewall"), "\(report)")
    try lab.followAdvice(of: "doctor")
    try lab.expectUpgraded(["tres"])
  }

  @Test(arguments: [Start.udpu, .noCipher, .noneAsCipher], [["dos", "tres"], ClusterTests.nodes])
  func aClusterThatTheUpgradeHasStoppedComesBack(start: Start, nodes: [String]) throws {
    let lab = try start.lab()
    defer { lab.takeDown() }
    for node in nodes { try lab.upgrade(node) }
    try lab.followAdvice(of: "doctor")
    try lab.expectUpgraded(nodes)
  }

  /// A rollback would give all nodes a file that none of them can start with.
  @Test func anInterruptedConversionGoesOnIfThereIsNoWayBack() throws {
    let lab = try Start.udpu.lab(keepsKey: true)
    defer { lab.takeDown() }
    let readKey = "sha256sum /etc/corosync/authkey"
    let key = try lab.require(readKey)
    try lab.require("rm /etc/corosync/authkey", on: "tres")
    try lab.installNewerCorosync(on: ClusterTests.nodes)
    let words = ["convert", "--in-place", "--restart", "--yes"]
    let program = try lab.start(LabCluster.program + words, on: "uno")
    try lab.require(
      "while grep -q 'transport: udpu' /etc/corosync/corosync.conf; do sleep 0.1; done")
    kill(program.id, SIGINT)
    let result = try program.wait()
    #expect(result.status == 0 && result.errors.contains("there is no rollback"), "\(result)")
    try lab.expectUpgraded(ClusterTests.nodes)
    #expect(try lab.require(readKey, on: "tres") == key)
  }

  @Test func aMixedClusterKeepsItsCipher() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.upgrade("uno")
    try lab.waitForMembership()
    try lab.require(
      "corosync-edit unset totem.crypto_cipher totem.crypto_hash --yes", status: 1,
      prints: "another build of corosync")
  }

  @Test func anUpgradedMachineDoesNotJoinAPlainCluster() throws {
    let lab = try Start.noCipher.lab()
    defer { lab.takeDown() }
    try lab.stopDaemon("tres")
    try lab.installNewerCorosync(on: ["tres"])
    try lab.require("corosync-edit node replace tres --yes", status: 1, prints: "[build-conflict]")
    try lab.require("corosync-edit node remove tres --with-files --yes")
    let files = try lab.files(of: ["uno", "dos"])
    let addition = "corosync-edit node add tres --addr 10.10.0.3 --yes"
    for command in [addition, "\(addition) --start"] {
      try lab.require(command, status: 1, prints: "[build-conflict]")
    }
    #expect(try lab.files(of: ["uno", "dos"]) == files)
    try lab.require("corosync-edit key renew --yes && \(addition) --start")
    try lab.expectUpgraded(["tres"])
  }

  @Test func allNodesMayRestartTogetherIfTheyAgreeAfterwards() throws {
    let lab = try Start.noCipher.lab(keepsKey: true)
    defer { lab.takeDown() }
    try lab.installNewerCorosync(on: ["uno", "dos"])
    try lab.require("corosync-edit restart --all --yes", status: 1, prints: "[build-conflict]")
    try lab.installNewerCorosync(on: ["tres"])
    try lab.require("corosync-edit restart --all --yes")
    try lab.expectUpgraded(ClusterTests.nodes)
  }

  @Test(.enabled(if: NewerCorosync.udpu.folder != nil, "\(NewerCorosync.udpu.reason)"))
  func theBuildWithBothOptionsNeedsNoPreparation() throws {
    let lab = try Start.udpu.lab()
    defer { lab.takeDown() }
    try lab.installNewerCorosync(.udpu, on: ClusterTests.nodes)
    try lab.require("corosync-edit doctor && corosync-edit restart --yes")
    try lab.expectUpgraded(ClusterTests.nodes)
  }
}

extension LabCluster {
  /// Mounts the new programs and libraries over the old ones; a running daemon stays the old one.
  fileprivate func installNewerCorosync(_ build: NewerCorosync = .standard, on nodes: [String])
    throws
  {
    let folder = try #require(build.folder)
    let script = """
      set -e
      for new in '\(folder)'/sbin/*; do
        old=$(readlink -e "/usr/sbin/${new##*/}") || continue
        mount --bind "$new" "$old"
      done
      for new in '\(folder)'/lib/*.so.?; do
        old=$(readlink -e /usr/lib/*-linux-gnu/"${new##*/}") || continue
        mount --bind "$new" "$old"
      done
      """
    for node in nodes { try require(script, on: node) }
  }

  /// Installs the default build, and restarts the services as a package does, which may fail.
  fileprivate func upgrade(_ node: String, services: [String] = ["corosync"]) throws {
    try installNewerCorosync(on: [node])
    for service in services.reversed() { try require("systemctl stop \(service)", on: node) }
    let starts = services.map { "systemctl start \($0)" }.joined(separator: " && ")
    try require("\(starts) || true", on: node)
  }

  /// Runs the first command that `status` or `doctor` advises, until it advises none.
  fileprivate func followAdvice(of command: String) throws {
    var transcript = ""
    for _ in 1...5 {
      let result = try run(["corosync-edit", command], on: "uno", within: Self.commandLimit)
      let printed = result.output + result.errors
      transcript += printed
      let offers = PrintedAdvice.offers(
        in: printed, of: TypedCommand("corosync-edit \(command)", on: "uno"), isCauseFixed: false)
      guard let step = offers.joined().first(where: { !$0.isInquiry }) else { return }
      let done = try run(
        ["corosync-edit"] + step.agreeingArguments, on: step.node, within: Self.commandLimit)
      transcript += "\(done)"
      // A command may leave work for the next one, but must not be refused.
      try #require([0, 5].contains(done.status), "\(transcript)")
      #expect(!done.errors.contains("[key-file-unusable]"), "\(done)")
    }
    Issue.record("the advice does not end:\n\(transcript)")
  }

  /// Expects one healthy cluster, in which these nodes run corosync 3.2.0.
  fileprivate func expectUpgraded(_ nodes: [String]) throws {
    try commonFile()
    try require("corosync-edit doctor")
    for node in nodes {
      try require("/proc/$(cat /run/corosync.pid)/exe -v", on: node, prints: "'3.2.0'")
    }
  }

  fileprivate func lines(_ pattern: String, in log: String) throws -> [String] {
    try ClusterTests.nodes.flatMap { try run(["grep", "-s", pattern, log], on: $0).lines }
  }

  fileprivate func stops() throws -> Set<String> {
    Set(try lines("Result of stop operation", in: "/var/log/pacemaker/pacemaker.log"))
  }
}
