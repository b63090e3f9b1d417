import Glibc
import TestSupport
import Testing

/// Commands on a node of Proxmox VE whose corosync does not run.
@Suite(.enabled(if: ProxmoxMachine.isPossible, "needs root and a mount namespace"))
struct ProxmoxMachineTests {
  private static let shared = "/etc/pve/corosync.conf"

  /// The shared file can't be written without quorum, and corosync starts with the node's own copy.
  @Test(arguments: [
    "set totem.token 5000", "set totem.token 5000 --file /etc/corosync/corosync.conf",
    "edit --here", "sync --from dos",
  ])
  func theFileForTheNextStartIsChanged(command: String) throws {
    let machine = try ProxmoxMachine()
    let before = try machine.text(of: Self.shared)
    let result = try machine.run("\(command) --yes")
    #expect(result.status == 0, "\(result)")
    let changed = CommandBench.content("token: 3000", "token: 5000")
      .replacing("config_version: 7", with: "config_version: 9")
    #expect(
      try machine.text(of: "/etc/corosync/corosync.conf")
        == (command.hasPrefix("sync") ? ProxmoxMachine.fileOfDos : changed))
    #expect(try machine.text(of: Self.shared) == before)
  }

  @Test func lintAndDiffDefaultToTheLiveFile() throws {
    let machine = try ProxmoxMachine()
    let lint = try machine.run("lint")
    #expect(lint.errors.hasPrefix("checking /etc/corosync/corosync.conf\n"), "\(lint)")
    #expect(lint.output == (try machine.run("lint /etc/corosync/corosync.conf").output))
    #expect(try machine.run("lint --fix").status == 64)
    let diff = try machine.run("diff \(Self.shared)")
    #expect(diff.output.hasPrefix("config_version: 7 -> 8"), "\(diff)")
  }

  @Test(arguments: ["lint", "lint \(shared)"])
  func lintKnowsThePlatformOfTheLiveFile(command: String) throws {
    let result = try ProxmoxMachine().run(command)
    #expect(result.output.contains("on its own; add a QDevice"), "\(result)")
  }

  @Test(arguments: [
    (
      "node add tres --addr 10.0.0.3",
      ["qdevice remove --with-service", "pvecm add", "setup 10.9.0.1 --port 5500 --tls off\n"]
    ), ("node replace dos", ["pvecm delnode", "pvecm add", "qdevice setup 10.9.0.1\n"]),
  ])
  func aJoinHasTheStepsForTheDevice(command: String, steps: [String]) throws {
    let device = "device {\nmodel: net\nnet {\nhost: 10.9.0.1\nport: 5500\ntls: no\n}\n}\n"
    let machine = try ProxmoxMachine(
      CommandBench.content("votequorum\n", "votequorum\n\(device)"))
    let hints = try machine.run(command).errors.split(separator: "hint: ").dropFirst()
    #expect(
      hints.count == steps.count && zip(hints, steps).allSatisfy { $0.contains($1) }, "\(hints)")
  }

  /// With `--force` pvecm would also take a machine that has guests.
  @Test(arguments: ["", " --file /etc/pve/corosync.conf"])
  func aMachineJoinsByItsOwnToolWithoutForce(file: String) throws {
    let machine = try ProxmoxMachine()
    let before = try machine.text(of: Self.shared)
    let result = try machine.run("node add tres --addr 10.0.0.3 --yes\(file)")
    #expect(result.status == 1, "\(result)")
    #expect(
      result.errors.hasSuffix(
        "hint: run on tres: pvecm add 192.0.2.2 --link0 10.0.0.3\n"),
      "\(result)")
    #expect(try machine.text(of: Self.shared) == before)
    #expect(try machine.text(of: "/etc/corosync/corosync.conf") == CommandBench.content)
  }

  @Test(arguments: [
    ("node replace dos", "run on uno: pvecm delnode dos\n"),
    ("node replace dos", "run on dos: pvecm add MEMBER_MANAGEMENT_IP --link0 10.0.0.2\n"),
    ("node replace uno", "run on dos: pvecm delnode uno\n"),
    ("node replace 2 --addr 10.0.0.9", " --link0 10.0.0.9\n"),
    ("node replace dos --addr 1=10.0.1.2", "the cluster has no link 1"),
    ("node replace seis", "is not in the nodelist"),
    ("node add dos --addr 10.0.0.9", "is already in the nodelist"),
  ])
  func pvecmIsAdvisedOnlyWithWhatItAccepts(command: String, text: String) throws {
    let result = try ProxmoxMachine().run("\(command) --yes")
    #expect(result.status == 1 && result.errors.contains(text), "\(result)")
  }

  /// pmxcfs takes the node's copy at its start if that has a higher version.
  @Test(arguments: ["/etc/corosync/corosync.conf", shared])
  func aFileThatProxmoxCannotReadIsNotWritten(file: String) throws {
    let machine = try ProxmoxMachine()
    let before = try machine.text(of: file)
    let result = try machine.run(
      "set quorum.auto_tie_breaker_node 1 2 --yes --force read-differently --file \(file)")
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("Proxmox VE can't read a value of several words"), "\(result)")
    #expect(try machine.text(of: file) == before)
  }

  @Test func theHostKeysOfProxmoxAreUsed() throws {
    let machine = try ProxmoxMachine()
    _ = try machine.run("sync --from dos --dry-run")
    let words = try machine.wordsForSSH
    #expect(words.contains("HostKeyAlias=dos"), "\(words)")
    #expect(words.contains("UserKnownHostsFile=/etc/pve/nodes/dos/ssh_known_hosts"), "\(words)")
  }

  @Test func aNodeIsReachedAtItsManagementAddressFirst() throws {
    let machine = try ProxmoxMachine()
    _ = try machine.run("sync --from dos --dry-run")
    let words = try machine.wordsForSSH
    #expect(words.drop { $0 != "--" }.dropFirst().first == "192.0.2.2", "\(words)")
  }

  @Test func whatProxmoxDoesNotDoIsSaidBeforehand() throws {
    let machine = try ProxmoxMachine()
    let renamed = try machine.run("node rename dos zwei --dry-run --file \(Self.shared)")
    #expect(renamed.status == 0, "\(renamed)")
    let guests = "warning: Proxmox VE keeps the guests of dos in /etc/pve/nodes/dos"
    #expect(renamed.errors.contains(guests), "\(renamed)")
    let waiting = try machine.run(
      "set totem.token 5000 --yes --confirm-within 60s --file \(Self.shared)")
    #expect(waiting.status == 1, "\(waiting)")
    #expect(waiting.errors.contains("log in over another network first"), "\(waiting)")
  }

  /// Each command waits some seconds for an answer, all at the same time.
  @Test(.slow, .enabled(if: ProxmoxMachine.canHang, "needs /dev/fuse and python3"))
  func aFileSystemThatHangsIsNamed() throws {
    let machine = try ProxmoxMachine()
    let commands = ["get totem.token --file", "lint", "fmt", "show", "convert", "diff"]
    let running = try commands.map { try machine.start("\($0) \(Self.shared)", isHanging: true) }
    for (command, process) in zip(commands, running) {
      let result = try process.wait()
      #expect(result.status == 2, "\(command): \(result)")
      #expect(result.errors.contains("run: corosync-edit doctor"), "\(command): \(result)")
    }
  }
}

/// A node of Proxmox VE, played in a mount namespace.
///
/// Its `/etc/pve` is a folder that programs take for the cluster file system, and its ssh prints the
/// file of the node dos.
private struct ProxmoxMachine {
  static let isPossible =
    geteuid() == 0
    && (try? CommandProcess.run([
      "unshare", "--mount", "--net", "sh", "-c", "mount --bind /dev/null /proc/$$/mountinfo",
    ]))?.status == 0

  static let canHang =
    access("/dev/fuse", R_OK | W_OK) == 0
    && (try? CommandProcess.run(["python3", "--version"]))?.status == 0

  static let fileOfDos = CommandBench.content("config_version: 7", "config_version: 12")

  /// A network namespace of its own hides every corosync of the machine.
  private static let mounting = """
    mount --bind "$0/etc" /etc && mount --bind "$0/lib" /var/lib || exit 99
    if [ "$HANGING" ]; then mount -t tmpfs tmpfs /run && exec python3 "$0/hang" "$@"; fi
    { cat /proc/self/mountinfo; echo "999 1 0:99 / /etc/pve rw - fuse /dev/fuse rw"; } >"$0/mounts"
    mount --bind "$0/mounts" /proc/$$/mountinfo && exec "$@"
    """

  /// Mounts a file system that takes requests and never answers, and runs a command beside it.
  ///
  /// No signal ends a call whose request was taken.
  private static let hang = """
    import ctypes, os, struct, subprocess, sys, threading
    fuse = os.open("/dev/fuse", os.O_RDWR)
    options = b"fd=%d,rootmode=40000,user_id=0,group_id=0" % fuse
    if ctypes.CDLL(None).mount(b"/dev/fuse", b"/etc/pve", b"fuse", 0, options):
        sys.exit(99)
    request_number = os.read(fuse, 1 << 20)[8:16]
    version = struct.pack("4I2HI", 7, 22, 0, 0, 0, 0, 4096)
    os.write(fuse, struct.pack("Ii", 16 + len(version), 0) + request_number + version)
    command = subprocess.Popen(sys.argv[1:])
    def take_requests():
        while True:
            os.read(fuse, 1 << 20)
    threading.Thread(target=take_requests, daemon=True).start()
    sys.exit(command.wait())

    """

  private let folder: CommandFolder

  /// The node's copy has version 7, and the shared file version 8.
  init(_ content: String = CommandBench.content) throws {
    folder = try CommandFolder()
    for name in [
      "etc", "etc/corosync", "etc/pve", "etc/pve/nodes", "etc/pve/nodes/dos", "lib",
      "lib/pve-cluster", "bin",
    ] {
      try folder.makeFolder(name)
    }
    try folder.write("lib/pve-cluster/config.db", "")
    try folder.write("etc/pve/nodes/dos/ssh_known_hosts", "")
    try folder.write(
      "etc/pve/.members", #"{"nodelist": {"uno": {"id": 1}, "dos": {"id": 2, "ip": "192.0.2.2"}}}"#)
    try folder.write("etc/corosync/corosync.conf", content)
    try folder.write(
      "etc/pve/corosync.conf", content.replacing("config_version: 7", with: "config_version: 8"))
    try folder.write("dos.conf", Self.fileOfDos)
    let ssh = """
      printf '%s\\n' "$@" >>'\(folder["words"])'
      echo corosync-edit:start
      exec cat '\(folder["dos.conf"])'

      """
    try folder.write("bin/ssh", "#!/bin/sh\n\(ssh)", mode: 0o755)
    try folder.write("hang", Self.hang)
  }

  func text(of path: String) throws -> String {
    try CommandFile.text(folder[String(path.dropFirst())])
  }

  /// The arguments of all calls of ssh.
  var wordsForSSH: [String] {
    get throws { try CommandFile.text(folder["words"]).split(separator: "\n").map(String.init) }
  }

  func run(_ command: String) throws -> CommandResult { try start(command).wait() }

  func start(_ command: String, isHanging: Bool = false) throws -> CommandProcess {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let usual = CommandProcess.plainEnvironment
    return try CommandProcess(
      ["unshare", "--mount", "--net", "sh", "-c", Self.mounting, folder.path, program]
        + command.split(separator: " ").map(String.init),
      environment: usual.merging([
        "PATH": "\(folder["bin"]):\(usual["PATH"] ?? "")", "HOME": folder.path,
        "EDITOR": "sed -i s/3000/5000/", "HANGING": isHanging ? "yes" : "",
      ]) { $1 })
  }
}
