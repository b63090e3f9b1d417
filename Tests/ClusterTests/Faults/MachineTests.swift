import Glibc
import TestSupport
import Testing

/// Tests and labs must change nothing on the machine on which they run.
struct MachineTests {
  /// Folders that a node has for itself, or that hide those of the machine.
  private static let folders = [
    "/etc", "/etc/default", "/home", "/opt", "/root", "/srv", "/usr/local", "/usr/sbin", "/var",
    "/var/lib", "/var/lib/dpkg", "/var/log", "/var/tmp",
  ]

  @Test(.enabled(if: LabCluster.isPossible, "\(Availability.needsLab)"))
  func nothingThatANodeWritesIsOnTheMachine() throws {
    let lab = try LabCluster(["--nodes", "1", "--no-start"])
    defer { lab.takeDown() }
    let name = "written-by-\(getpid())"
    let script = "for folder; do echo x >\"$folder/$0\"; done; echo x >\"$1/hosts\""
    let hosts = try CommandFile.text("/etc/hosts")
    _ = try lab.run(["sh", "-c", script, name] + Self.folders)
    #expect(try CommandFile.text("/etc/hosts") == hosts)
    for folder in Self.folders {
      #expect(unlink("\(folder)/\(name)") != 0, "\(folder) is the machine's")
    }
    let made = "ls pacemaker && mkdir corosync-edit pve-cluster && >pve-cluster/$0"
    let own = try lab.run(["sh", "-c", "cd /var/lib && \(made)", name])
    #expect(own.status == 0, "the node has these for itself: \(own)")
    #expect(unlink("/var/lib/pve-cluster/\(name)") != 0)
    #expect(try lab.run(["sh", "-c", ">\(try lab.labFolder)/x"]).status == 0, "/tmp is as it was")
  }

  @Test(.enabled(if: LabCluster.isPossible, "\(Availability.needsLab)"))
  func aLogFileOfAJudgedFileIsNotMadeOnTheMachine() throws {
    let folder = try CommandFolder()
    let log = "/root/written-by-\(getpid()).log"
    let content = try LabCluster.configuration()
      .replacing("/var/log/corosync/corosync.log", with: log)
    try folder.write("a.conf", content)
    for mode in ["check", "start"] {
      _ = try CommandProcess.run([Repository.path("Tests/Lab/judge"), mode, folder.path])
      #expect(unlink(log) != 0, "\(mode)")
      #expect(try CommandFile.text(folder["a.status"]) != "0\n", "it can't be written")
    }
  }

  @Test(.enabled(if: LabCluster.isPossible, "\(Availability.needsLab)"))
  func aLoginRunsNoStartupFileOfTheMachinesRoot() throws {
    let lab = try LabCluster(["--nodes", "2", "--ssh"])
    defer { lab.takeDown() }
    let home = try lab.run(["ssh", "dos", "ls -A ~"])
    #expect(home.status == 0 && home.lines.isEmpty, "\(home)")
  }

  /// A simulated machine with some files, by their paths.
  struct Machine: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let files: [String: String]

    /// A part of the refusal; nil if the tests may run.
    let reason: String?
  }

  private static let example = "/etc/corosync/corosync.conf"

  /// Debian's record of its package, with the digest of an example file with the line `example`.
  private static let record = """
    Package: corosync
    Status: install ok installed
    Version: 3.1.7
    Architecture: all
    Maintainer: Somebody <somebody@example.org>
    Description: a test
    Conffiles:
     \(example) ddce269a1e3d054cae349621c198dd52

    """

  @Test(arguments: [
    Machine(testDescription: "empty", files: [:], reason: nil),
    Machine(
      testDescription: "the package's example",
      files: [example: "example\n", "/var/lib/dpkg/status": record], reason: nil),
    Machine(
      testDescription: "a file of its own",
      files: [example: "totem {\n}\n", "/var/lib/dpkg/status": record], reason: example),
    Machine(testDescription: "no package", files: [example: "example\n"], reason: example),
    Machine(
      testDescription: "a daemon",
      files: ["/run/corosync.pid": "77\n", "/proc/77/comm": "corosync\n"],
      reason: "corosync runs here, as process 77"),
    Machine(
      testDescription: "a daemon that is gone",
      files: ["/run/corosync.pid": "77\n", "/proc/77/comm": "bash\n"], reason: nil),
    Machine(
      testDescription: "Pacemaker", files: ["/var/lib/pacemaker/cib/cib.xml": "<cib/>"],
      reason: "/var/lib/pacemaker/cib/cib.xml"),
    Machine(
      testDescription: "Proxmox VE", files: ["/var/lib/pve-cluster/config.db": "x"],
      reason: "this machine has Proxmox VE"),
  ]) func testsStopOnANodeOfACluster(_ machine: Machine) throws {
    let folder = try CommandFolder()
    for (path, content) in machine.files {
      let parent = path.split(separator: "/").dropLast().joined(separator: "/")
      _ = try CommandProcess.run(["mkdir", "-p", folder[parent]])
      try folder.write(String(path.dropFirst()), content)
    }
    let command = [
      Repository.path("Tests/Lab/not-a-node"), "make test ON_A_NODE=yes", folder.path,
    ]
    let result = try CommandProcess.run(command)
    #expect(result.status == (machine.reason == nil ? 0 : 1), "\(result)")
    #expect(result.errors.contains(machine.reason ?? ""), "\(result)")
    #expect(result.errors.contains(": make test ON_A_NODE=yes\n") == (machine.reason != nil))
    #expect(try CommandProcess.run(["env", "ON_A_NODE=yes"] + command).status == 0)
  }

  /// Each target that can install packages first checks that this is allowed.
  @Test(arguments: ["test", "test-all", "quick", "demo", "packages"])
  func eachTargetThatInstallsAsksFirst(_ target: String) throws {
    let plan = try CommandProcess.run(["make", "-n", "-C", Repository.path("."), target])
    #expect(plan.status == 0, "\(plan)")
    let first = plan.lines.first { !$0.hasPrefix("make: ") }
    let purpose = ["quick", "demo"].contains(target) ? target : "test"
    #expect(
      first == "AGAIN=\"make \(target) ON_A_NODE=yes\" Tests/Lab/install \(purpose)", "\(plan)")
  }
}
