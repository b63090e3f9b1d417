import ArgumentParser
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import corosync_edit

/// No command that reads, and no dry run, touches the work that a killed command has left.
@Suite(.slowInDebugBuild, .slow) struct ReadOnlyTests {
  private typealias Cluster = HalfDoneWorkTests.Cluster

  private static let network = "--network 10.0.\(Networks.new).0/24"

  private static let readers = [
    "status", "status --all", "doctor", "verify", "get totem.token", "show", "draw", "history",
    "quorum simulate", "quorum show", "node list", "link list", "qdevice show",
  ]

  private static let dryRuns = [
    "doctor --fix", "set totem.token 6000", "unset totem.token",
    "apply \(SimulatedShell.offeredPath)", "edit", "reload", "restart", "sync --from node2",
    "node add node4 --addr 10.0.0.4", "node remove node3 --stop", "node replace node3",
    "node rename node3 node9", "link add 1 \(network)", "link move 0 \(network)", "link remove 0",
    "link set 0 --priority 2", "key renew", "quorum set wait_for_all=1", "quorum expected 2",
    "qdevice add \(Site.deviceHost) --algorithm lms", "qdevice setup \(Site.deviceHost)",
    "qdevice remove", "qdevice set --port 5404", "restore last", "recover", "recover --back",
    "rollback",
  ]

  /// The commands that have no dry run, or that never ask another node.
  private static let others: Set = [
    "agent", "guard", "relay", "confirm", "create", "cmap", "report", "lint", "diff", "fmt",
    "convert",
    "explain", "schema", "lsp",
  ]

  /// A command on the second node, which dies with all agents and guards once its file is written.
  private static let killed = [
    "set totem.token 5000", "set totem.token 5000 --here",
    "set totem.token 5000 --confirm-within 10s", "link move 0 \(network)", "key renew",
    "set totem.crypto_cipher aes128",
  ]

  @Test func `no command is left out`() {
    let lines = Self.readers + Self.dryRuns + Self.others
    let missing = Self.names(below: CorosyncEditCommand.self).filter { name in
      !lines.contains { "\($0) ".hasPrefix("\(name) ") }
    }
    #expect(missing == [])
  }

  @Test(arguments: TestRun.inputs(killed, every: 3), [false, true])
  func `nothing changes`(after command: String, isOnPmxcfs: Bool) {
    Cluster.run(isOnPmxcfs: isOnPmxcfs) { cluster in
      _ = cluster.world.offer(cluster.file.replacing("token: 3000", with: "token: 7000"))
      Self.kill(command, in: cluster)
      var before = Traces(in: cluster.world)
      for line in Self.readers + Self.dryRuns.map({ "\($0) --dry-run" }) {
        let reply = cluster.typeAtOnce(line)
        #expect(reply.status != nil && reply.status != 64, "\(reply)")
        let after = Traces(in: cluster.world)
        #expect(after.differences(from: before) == [], "\(reply)")
        before = after
      }
    }
  }

  @Test(arguments: killed.prefix(3))
  func `verify fails, and names a recovery that works`(after command: String) {
    Cluster.run { cluster in
      Self.kill(command, in: cluster)
      let reply = cluster.typeAtOnce("verify")
      let node = command.contains("--here") ? "node2" : "node1"
      let advice = "run\(node == "node1" ? "" : " on \(node)"): corosync-edit recover"
      #expect(reply.status == 1 && reply.output.contains(advice), "\(reply)")
      let status = cluster.typeAtOnce("status --all")
      #expect(status.output.contains("left unfinished"), "\(status)")
      _ = cluster.world.type(TypedCommand("corosync-edit recover", on: node))
      cluster.pause(seconds: 120)
      #expect(!cluster.typeAtOnce("verify").output.contains("unfinished"))
    }
  }

  @Test(arguments: killed.prefix(2), [false, true])
  func `a typo settles nothing`(after command: String, isOnPmxcfs: Bool) {
    Cluster.run(isOnPmxcfs: isOnPmxcfs) { cluster in
      Self.kill(command, in: cluster)
      let before = Traces(in: cluster.world)
      for typo in ["totem.tokne 4000", "totem.token soon"] {
        let reply = cluster.typeAtOnce("set \(typo)")
        #expect(reply.status == 1 && reply.output.hasSuffix("nothing was written\n"), "\(reply)")
        #expect(Traces(in: cluster.world).differences(from: before) == [], "\(reply)")
      }
    }
  }

  @Test(arguments: killed.prefix(2))
  func `a refusal after a recovery ends with what that did`(after command: String) {
    Cluster.run { cluster in
      Self.kill(command, in: cluster)
      cluster.world.state.withLock { $0.nodes[2].testModeRefusal = "parse error" }
      let reply = cluster.typeAtOnce("set totem.join 70")
      let place = command.contains("--here") ? " on node2" : ""
      let last =
        "but before that, change 1, which had been left unfinished\(place), was rolled back\n"
      #expect(reply.status == 1 && reply.output.hasSuffix(last), "\(reply)")
    }
  }

  @Test func `sync copies the file that a killed change has left`() {
    Cluster.run { cluster in
      Self.kill("set totem.token 5000 --here", in: cluster)
      let reply = cluster.type("sync --from node2")
      #expect(reply.status == 0, "\(reply)")
      #expect((0..<3).allSatisfy { cluster.content(on: $0).contains("token: 5000") }, "\(reply)")
    }
  }

  private static func kill(_ line: String, in cluster: Cluster) {
    let world = cluster.world
    let content = cluster.content(on: 1)
    world.start("the killer", on: 1) { number in
      for _ in 0..<20_000 where cluster.content(on: 1) == content {
        world.wait(number, for: .time(world.now + .milliseconds(2)))
      }
      world.state.withLock { state in
        for program in state.living where program != 0 && program != number { state.kill(program) }
      }
    }
    let reply = world.type(TypedCommand("corosync-edit \(line)", on: "node2"))
    #expect(reply.status == nil, "\(reply)")
    cluster.pause()
  }

  private static func names(below command: any ParsableCommand.Type) -> [String] {
    command.configuration.subcommands.flatMap { subcommand in
      let name = subcommand._commandName
      let below = names(below: subcommand)
      return below.isEmpty ? [name] : below.map { "\(name) \($0)" }
    }
  }
}

/// All that a reader must leave as it is.
private struct Traces {
  private var files: [String: [UInt8]] = [:]
  private let reloads: Int
  private let guards: Int

  init(in world: World) {
    let state = world.state.withLock { $0 }
    reloads = state.losses.reloads.count
    guards = state.watchers.count
    for node in state.nodes {
      for disk in [node.files, node.pmxcfs?.files].compactMap(\.self) {
        add("/", of: disk, on: node.number)
      }
    }
  }

  private mutating func add(_ path: FilePath, of disk: MemoryFileSystem, on node: Int) {
    // A lock says who has held it last, and a saved edit is the user's own.
    if ["lock", "turn", "candidates"].contains(path.lastComponent?.string) { return }
    let names = disk.list(path)
    if names.isEmpty, let bytes = disk.bytes(at: path), !bytes.isEmpty {
      files["\(Site.name(of: node)):\(path)"] = bytes
    }
    for name in names { add(path.appending(name), of: disk, on: node) }
  }

  func differences(from former: Traces) -> [String] {
    let paths = Set(files.keys).union(former.files.keys).filter { files[$0] != former.files[$0] }
    return paths.sorted() + (reloads == former.reloads ? [] : ["a reload"])
      + (guards == former.guards ? [] : ["a new guard"])
  }
}
