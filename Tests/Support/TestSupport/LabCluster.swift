import Glibc
import Synchronization

/// A real cluster in network namespaces of this machine, taken down with its last reference.
public final class LabCluster: Sendable {
  private static let script = Repository.path("Tests/Lab/lab")

  /// The reason why no lab can run here; nil if one can.
  public static let obstacle = obstacle(to: [])

  /// The reason why no lab with a quorum device can run here; nil if one can.
  public static let deviceObstacle = obstacle(to: ["--qnetd"])

  /// The reason why no lab with Pacemaker can run here; nil if one can.
  public static let pacemakerObstacle = obstacle(to: ["--pacemaker"])

  /// The reason why no lab with the pmxcfs of Proxmox VE can run here; nil if one can.
  public static let pmxcfsObstacle = obstacle(to: ["--like-hosts"])

  /// The reason with which tests skip for ``pmxcfsObstacle``; the runner's summary looks for it.
  public static let reasonWithoutPmxcfs = "needs the pmxcfs of Proxmox VE"

  /// The reason why no lab with Pacemaker and a name server can run here; nil if one can.
  public static let dnsObstacle = obstacle(to: ["--dns", "--pacemaker"])

  /// The time after which `corosync-edit` counts as hanging.
  ///
  /// Beside other labs, the certificates of a quorum device alone can take over a minute.
  public static let commandLimit = Duration.seconds(300)

  private static func obstacle(to options: [String]) -> String? {
    guard TestRun.hasDaemons else { return "needs daemons; \"make test\" starts them" }
    do {
      let result = try CommandProcess.run([script, "check"] + options)
      return result.status == 0 ? nil : result.output
    } catch {
      return "\(error)"
    }
  }

  /// The configuration that the script makes for a lab with these options.
  public static func configuration(_ options: [String] = []) throws -> String {
    try CommandProcess.run([script, "config"] + options).output
  }

  public static var isPossible: Bool { obstacle == nil }

  private let folder: CommandFolder

  /// True if the nodes reach each other with ssh; otherwise each command changes one node's file.
  private let hasSSH: Bool

  /// The words before a command that run it on a node, by the name of the node.
  private let ways = Mutex<[String: [String]]>([:])

  /// The program that takes the lab down after a line of input, or if the tests are killed.
  private let cleaner: Mutex<CommandProcess>

  /// The folder with the lab's state, which no other lab uses.
  private var state: String { folder["lab"] }

  /// Starts a lab with the nodes uno, dos and tres, and waits until they are a cluster.
  public init(_ options: [String] = []) throws {
    folder = try CommandFolder()
    hasSSH = options.contains("--ssh") || options.contains("--like-hosts")
    // In a session of its own, it does not get the signals that end the tests.
    let waiting = ["setsid", "--wait", "sh", "-c", #"read -r line; exec "$@""#, "sh"]
    let down = [Self.script, "down", "--all", "--state", folder["lab"]]
    cleaner = Mutex(try CommandProcess(waiting + down, input: nil))
    do {
      try lab(["up", "--timeout", "180"] + options)
    } catch {
      takeDown()
      throw error
    }
  }

  deinit { takeDown() }

  /// Ends the lab, which can't be used any more.
  public func takeDown() {
    let status = cleaner.withLock {
      try? $0.send("")
      $0.endInput()
      return try? $0.wait().status
    }
    if status != 0 { _ = try? lab(["down", "--all"]) }
  }

  /// Runs a command of the lab script; throws if it fails.
  @discardableResult
  private func lab(_ arguments: [String]) throws -> CommandResult {
    let result = try CommandProcess.run(words(arguments), within: .seconds(600))
    guard result.status == 0 else { throw CommandFailure("lab \(arguments): \(result)") }
    return result
  }

  private func words(_ arguments: [String]) -> [String] {
    [Self.script, arguments[0], "--state", state] + arguments.dropFirst()
  }

  /// The words before a command that run it on a node.
  public func prefix(_ node: String = "uno") -> [String] {
    way(to: node) + (hasSSH ? [] : ["env", "COROSYNC_EDIT_HERE=1"])
  }

  /// The words that the script puts before a command.
  ///
  /// They are looked up only once, because that takes longer than the command.
  private func way(to node: String) -> [String] {
    ways.withLock { ways in
      if let way = ways[node] { return way }
      guard let way = try? lab(["way", node]).lines else { return words(["do", node]) }
      ways[node] = way
      return way
    }
  }

  /// Makes the nodes find `corosync-edit` as if it were installed there.
  public func install() throws {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    guard try symlink(program, "\(labFolder)/bin/corosync-edit") == 0 || errno == EEXIST else {
      throw CommandFailure("cannot link the program: errno \(errno)")
    }
  }

  /// Starts a program on a node; its standard input is a pipe if `input` is nil.
  public func start(
    _ command: [String], on node: String, input: [UInt8]? = []
  ) throws -> CommandProcess {
    try CommandProcess(prefix(node) + command, input: input)
  }

  /// Runs a program on a node, and waits for its end.
  public func run(
    _ command: [String], on node: String = "uno", within limit: Duration? = .seconds(120)
  ) throws -> CommandResult {
    try start(command, on: node).wait(within: limit)
  }

  /// Starts a program on a node in its own terminal.
  public func terminal(_ command: [String], on node: String, columns: UInt16 = 0) throws
    -> CommandTerminal
  {
    try CommandTerminal(
      prefix(node) + command, environment: CommandProcess.plainEnvironment, columns: columns,
      rows: columns == 0 ? 0 : 24)
  }

  /// Runs `corosync-edit` on a node.
  public func edit(_ arguments: String..., on node: String = "uno") throws -> CommandResult {
    try edit(arguments, on: node)
  }

  /// Runs `corosync-edit` on a node.
  public func edit(_ arguments: [String], on node: String = "uno") throws -> CommandResult {
    try run(try Self.program + arguments, on: node, within: Self.commandLimit)
  }

  /// The words that start `corosync-edit`.
  public static var program: [String] {
    get throws { [try CommandProcess.path(ofProduct: "corosync-edit")] }
  }

  public func cut(_ node: String, network: Int) throws { try lab(["cut", node, "\(network)"]) }
  public func mend(_ node: String, network: Int) throws { try lab(["mend", node, "\(network)"]) }
  public func startDaemon(_ node: String) throws { try lab(["start", node]) }
  public func stopDaemon(_ node: String) throws { try lab(["stop", node]) }
  public func killDaemon(_ node: String) throws { try lab(["kill", node]) }
  public func freeze(_ node: String) throws { try lab(["freeze", node]) }
  public func thaw(_ node: String) throws { try lab(["thaw", node]) }

  /// Ends all processes of a node at once; its sshd and its daemon have to be started again.
  public func crash(_ node: String) throws { try lab(["crash", node]) }

  /// Separates some nodes in a network from all others.
  public func split(_ network: Int, _ nodes: [String]) throws {
    try lab(["split", "\(network)"] + nodes)
  }
  public func unsplit(_ network: Int) throws { try lab(["unsplit", "\(network)"]) }

  /// Replaces the rules of nftables by which the switch drops packets.
  public func filter(_ rules: [String]) throws { try lab(["filter"] + rules) }

  /// Controls corosync-qdevice on a node: `start`, `stop`, `kill`, `freeze` or `thaw`.
  public func device(_ verb: String, _ node: String) throws { try lab(["qdevice", verb, node]) }

  /// The log of corosync-qdevice on a node.
  public func deviceLog(of node: String) throws -> [String] {
    try lab(["qdevice", "log", node]).lines
  }

  /// Controls the sshd of a node: `start`, `stop`, `freeze` or `thaw`.
  public func ssh(_ verb: String, _ node: String) throws { try lab(["ssh", verb, node]) }

  /// Controls the name server: `start`, `stop`, `freeze`, `thaw`, or `slow` or `fast` and a node.
  public func dns(_ arguments: [String]) throws { try lab(["dns"] + arguments) }

  /// The folder with all files of the lab.
  public var labFolder: String {
    get throws { try lab(["dir"]).lines.first ?? "" }
  }

  /// The log of a node's daemon.
  public func log(of node: String) throws -> [String] { try lab(["log", node]).lines }

  /// Waits until all running nodes are one quorate cluster.
  public func waitForMembership(within seconds: Int = 60) throws {
    try lab(["wait", "--timeout", "\(seconds)"])
  }

  /// The path of a node's configuration on this machine.
  public func configuration(of node: String) throws -> String {
    try folder(of: node) + "/etc/corosync.conf"
  }

  private func folder(of node: String) throws -> String {
    try lab(["dir", node]).lines.first ?? ""
  }

  /// The number of requests to a node's daemon to reload its configuration.
  public func reloads(of node: String) throws -> Int {
    try FlightRecorder(of: self, on: node).reloads
  }
}

extension LabCluster {
  /// The value of a key in a node's map; nil if there is none.
  public func value(_ key: String, on node: String) throws -> String? {
    let result = try run(["corosync-cmapctl", "-g", key], on: node)
    return result.status == 0
      ? result.lines.first.flatMap { $0.split(separator: "= ").last.map(String.init) } : nil
  }

  /// The keys in a node's map that start with a text, with their types and values.
  public func map(_ prefix: String, on node: String) throws -> [String] {
    try run(["corosync-cmapctl", prefix], on: node).lines
  }

  /// The number of times that each node has joined the cluster, as this node has seen it.
  public func joinCounts(on node: String) throws -> [String] {
    try map("runtime.members.", on: node).filter { $0.contains(".join_count ") }
      .compactMap { $0.split(separator: " ").last.map(String.init) }
  }

  /// The configuration version that each node announces, as this node sees it.
  public func memberVersions(on node: String) throws -> [String?] {
    let lines = try map("runtime.members.", on: node)
    return (1...3).map { id in
      let line = lines.first { $0.hasPrefix("runtime.members.\(id).config_version ") }
      return line?.split(separator: " ").last.map(String.init)
    }
  }
}
