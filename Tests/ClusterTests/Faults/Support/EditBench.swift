import TestSupport
import Testing

/// The number of reloads that a change of the token needs.
enum ReloadCount {
  /// One reload, because the links have their own ping timers.
  case once
  /// Two reloads, because after the first the daemons still use the ping timers of the former
  /// token.
  case twice
}

/// A live file, and the way to run the program on it.
struct EditBench {
  /// A folder for state folders and traces, which the nodes of a lab can read too.
  let folder: CommandFolder

  /// The path of the live file, as seen from the test.
  let live: String

  /// The cluster that runs the file; nil for a file without a daemon.
  let cluster: LabCluster?

  /// The number of reloads that a change of the token takes in the cluster.
  let reloads: ReloadCount

  /// The path of the program.
  private let program: String

  /// Sets the token that all later changes replace.
  private init(
    folder: CommandFolder, live: String, cluster: LabCluster? = nil, reloads: ReloadCount = .once
  ) throws {
    self.reloads = reloads
    self.folder = folder
    self.live = live
    self.cluster = cluster
    program = try CommandProcess.path(ofProduct: "corosync-edit")
    try prepare(["set", "totem.token", "3000"])
  }

  /// Runs `body` with a file without a cluster, and removes the file.
  static func onFile(_ body: (EditBench) throws -> Void) throws {
    let folder = try CommandFolder()
    try folder.makeFolder("etc")
    let live = try folder.write("etc/corosync.conf", try LabCluster.configuration())
    try body(EditBench(folder: folder, live: live))
  }

  /// Runs `body` with the file of a lab, and takes the lab down.
  ///
  /// Every change of the token takes the given number of reloads, so that calls can be counted.
  static func inLab(
    reloading reloads: ReloadCount = .once, _ body: (EditBench) throws -> Void
  ) throws {
    let folder = try CommandFolder()
    let cluster = try LabCluster(["--shared", "--links", "2"])
    defer { cluster.takeDown() }
    let live = try cluster.configuration(of: "uno")
    let bench = try EditBench(folder: folder, live: live, cluster: cluster, reloads: reloads)
    if reloads == .once { try bench.pinPings() }
    try body(bench)
  }

  /// Gives the links of a lab their own ping timers, which don't depend on the token.
  private func pinPings() throws {
    for link in ["0", "1"] {
      try prepare(["link", "set", link, "--ping-interval", "900", "--ping-timeout", "1800"])
    }
  }

  private func prepare(_ arguments: [String]) throws {
    let result = try run(arguments + ["--yes"], state: folder["first"])
    try #require(result.status == 0, "\(result)")
  }

  var content: String { (try? CommandFile.text(live)) ?? "" }

  /// The words before each command that runs where the file is used.
  ///
  /// A file without a cluster is used without other processes. The search for a daemon makes calls
  /// for each process, and the calls are counted.
  var prefix: [String] {
    let alone = ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "--"]
    // With random addresses the number of calls for memory would vary.
    return (cluster?.prefix() ?? alone) + ["setarch", "-R"]
  }

  /// The program with a command and its options.
  func command(_ arguments: [String], state: String) -> [String] {
    let file = cluster == nil ? ["--file", live] : []
    return [program] + arguments + ["--state-dir", state, "--corosync", "3.1.7"] + file
  }

  /// Runs the program to its end, and again if it only reports that a link is down.
  ///
  /// On a busy machine a link can miss its pings for a moment, which is no fault of the program.
  func run(_ arguments: [String], state: String) throws -> CommandResult {
    let words = prefix + command(arguments, state: state)
    let result = try poll(within: .seconds(30)) {
      let result = try CommandProcess.run(words)
      return Self.tellsOfLinkDown(result) ? nil : result
    }
    return try result ?? CommandProcess.run(words)
  }

  /// True if a change was refused or not proved because a link is not connected.
  private static func tellsOfLinkDown(_ result: CommandResult) -> Bool {
    result.status == 1
      && ["is not connected", "are not connected"].contains {
        result.output.contains($0) || result.errors.contains($0)
      }
  }

  /// The temporary files beside the live file.
  var temporaries: [String] {
    let folder = "/" + live.split(separator: "/").dropLast().joined(separator: "/")
    let names = (try? CommandFile.names(in: folder)) ?? []
    return names.filter { $0.contains(".corosync-edit.") }
  }
}
