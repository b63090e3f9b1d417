import Glibc
import TestSupport
import Testing

/// The program with a lost connection, a closed output, or a part of the system missing.
struct SurroundingsTests {
  /// A stand-in for ssh that asks for a lot of data and reads none of it.
  private static let ssh = """
    #!/bin/sh
    echo corosync-edit:start
    echo program
    read -r line
    echo send

    """

  @Test func aLostConnectionIsToldAndDoesNotEndTheProgram() throws {
    let bench = try CommandBench()
    let folder = try CommandFolder()
    try folder.write("ssh", Self.ssh, mode: 0o755)
    let result = try bench.run(
      "sync", "--from", "dos", "--yes", environment: ["PATH": "\(folder.path):/usr/bin:/bin"])
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("error: dos: "), "\(result)")
  }

  /// The program ends with SIGPIPE, as others do if nobody reads the rest.
  @Test func aReaderThatHasEnoughEndsTheProgram() throws {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let script = "\"$0\" schema | head -n 1; echo \"${PIPESTATUS[0]}\""
    let result = try CommandProcess.run(["bash", "-c", script, program])
    #expect(result.lines.last == "141", "\(result)")
  }

  private static let canMount =
    geteuid() == 0 && (try? CommandProcess.run(["unshare", "--mount", "true"]))?.status == 0

  /// There is no /proc, for example, while the image of a machine is built.
  @Test(
    .enabled(if: canMount, "needs root and a mount namespace"),
    arguments: [["lint"], ["get", "totem.token", "--file"], ["fmt", "--check"], ["--version"]])
  func withoutProcEachCommandFailsAndSaysWhatIsMissing(_ command: [String]) throws {
    let bench = try CommandBench()
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let script = "umount -l /proc && exec \"$0\" \"$@\""
    let result = try CommandProcess.run(
      ["unshare", "--mount", "sh", "-c", script, program] + command + [bench.live])
    #expect(result.status == 2 && result.output.isEmpty, "\(result)")
    #expect(result.errors.contains("mount -t proc proc /proc"), "\(result)")
  }

  @Test func historyHasRoomOnATerminalOf80Columns() throws {
    let bench = try CommandBench()
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let change =
      "cd \"$0\" && exec \"$1\" set totem.token 5000 -y -f corosync.conf --state-dir state"
    let made = try CommandProcess.run(
      ["sh", "-c", change, bench.folder.path, program], environment: bench.environment)
    try #require(made.status == 0, "\(made)")
    let terminal = try CommandTerminal(
      try bench.words(["history"]),
      environment: bench.environment.merging(["TERM": "xterm"]) { $1 },
      columns: 80, rows: 24)
    #expect(try terminal.end() == 0)
    let lines = terminal.screen.split(whereSeparator: \.isNewline)
    #expect(lines.contains { $0.hasSuffix("  set totem.token 5000") })
    #expect(lines.allSatisfy { $0.count <= 80 }, "\(terminal.screen)")
  }
}
