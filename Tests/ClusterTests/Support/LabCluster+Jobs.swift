import Glibc
import TestSupport
import Testing

/// The command of a job, with the machines on which it begins.
enum LabJob: String, CaseIterable, Sendable {
  case keyRenew = "key renew"
  case deviceSetup = "qdevice setup qnetd"
  case nodeAdd = "node add tres --addr 10.10.0.3 --nodeid 3 --start"
  case nodeReplace = "node replace tres"
  case create =
    "create demo --node uno=10.10.0.1 --node dos=10.10.0.2 --node tres=10.10.0.3 --start"

  /// All jobs, or those whose command begins with `COROSYNC_EDIT_JOB`.
  static var chosen: [LabJob] {
    let start = getenv("COROSYNC_EDIT_JOB").map { String(cString: $0) } ?? ""
    return allCases.filter { $0.rawValue.hasPrefix(start) }
  }

  var words: [String] { rawValue.split(separator: " ").map(String.init) + ["--yes", "--verbose"] }

  /// The nodes that are a cluster before the job.
  var members: ArraySlice<String> {
    switch self {
    case .keyRenew, .deviceSetup: ClusterTests.nodes[...]
    case .nodeAdd, .nodeReplace: ClusterTests.nodes.prefix(2)
    case .create: []
    }
  }
}

extension LabCluster {
  /// Makes a new cluster of the job's members, and bare machines of the other nodes.
  func prepare(for job: LabJob) throws {
    for node in ClusterTests.nodes {
      let script = """
        for s in corosync-qdevice corosync; do systemctl stop $s; systemctl disable $s; done
        rm -rf /etc/corosync/* /var/lib/corosync-edit/*
        """
      _ = try run(["bash", "-c", script], on: node)
    }
    if job == .deviceSetup { try forgetSignedCertificates() }
    if job.members.isEmpty { return }
    let file = try LabCluster.configuration(["--nodes", job == .nodeAdd ? "2" : "3"])
    let key = (0..<256).map { _ in UInt8.random(in: 0...255) }
    for node in job.members {
      let path = try configuration(of: node)
      try CommandFile.write(Array(file.utf8), to: path)
      try CommandFile.write(key, to: path.replacing("corosync.conf", with: "authkey"), mode: 0o400)
      try startDaemon(node)
    }
    try waitForMembership()
  }

  /// Starts a job on uno, and stops its process when it has printed a text.
  func pause(_ job: LabJob, _ options: String..., at text: String) throws -> CommandProcess {
    let program = try start(LabCluster.program + job.words + options, on: "uno")
    try program.waitForMessage(text)
    kill(program.id, SIGSTOP)
    return program
  }

  /// Returns all that jobs change on the machines: files without their versions, keys and services.
  func marks(of nodes: [String] = ClusterTests.nodes) throws -> [String] {
    let script = """
      cd /etc/corosync; find . -type f ! -name 'corosync.conf*' | sort | xargs -r sha256sum
      grep -sv config_version corosync.conf; ls /var/lib/corosync-edit/job 2>/dev/null | grep -v runner
      for s in corosync corosync-qdevice; do systemctl is-active $s; systemctl is-enabled $s; done
      """
    return try nodes.map { try run(["sh", "-c", script], on: $0).output }
  }

  /// Checks that nodes are one cluster.
  func expectMembers(
    _ nodes: ArraySlice<String>, _ place: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    for node in nodes {
      let members = try map("runtime.members.", on: node).filter { $0.hasSuffix("= joined") }
      #expect(
        members.count >= nodes.count, "\(place)\n\(node): \(members)",
        sourceLocation: sourceLocation)
    }
  }
}

extension CommandProcess {
  /// Lets a stopped process go on, and waits for its end.
  func resumed() throws -> CommandResult {
    Glibc.kill(id, SIGCONT)
    return try wait()
  }
}
