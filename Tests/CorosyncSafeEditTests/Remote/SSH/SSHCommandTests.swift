import CorosyncConf
import CorosyncStore
import Glibc
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The script that ssh runs on another machine, run on this one.
@Suite(.enabled(if: geteuid() == 0, "only root needs no sudo"))
struct SSHCommandTests {
  /// A program that prints its arguments, unless it was started with the umask 0077.
  private static let program = Array(
    "#!/bin/sh\n[ \"$(umask)\" = 0077 ] || echo \"runs $@\"\n".utf8)

  /// Runs the script, and sends the program in the form that a filter restores.
  ///
  /// Programs in the folder `bin` are found first.
  private func run(
    _ shell: String, in folders: [String], sending program: [UInt8] = program,
    filter: String = "cat", checksumOf expected: [UInt8] = program, bin: String = "/usr/bin"
  ) throws -> CommandResult {
    let head = "\(Checksum(expected).text)\n\(program.count) \(filter)\n"
    return try CommandProcess.run(
      [shell, "-c", SSHCommand.script("agent 1", version: "1.2 (commit ab)", in: folders)],
      environment: ["PATH": "\(bin):/usr/bin:/bin"], input: Array(head.utf8) + program)
  }

  /// The steps of a start that needs a copy, without the name of a program that compresses it.
  private func steps(_ result: CommandResult) -> [String] {
    result.lines.map { $0.hasPrefix("send ") ? "send" : $0 }
  }

  /// The script's own error; if this machine has the program installed, that complains first.
  private func lastError(of result: CommandResult) -> String? {
    result.errors.split(separator: "\n").last.map(String.init)
  }

  /// Root's login shell may not understand `s='…'`, or text with several lines.
  @Test(arguments: ["/bin/sh", "/bin/bash", "/usr/bin/fish", "/usr/bin/tcsh"])
  func anyLoginShellStartsTheProgram(_ shell: String) throws {
    if access(shell, X_OK) != 0 { return }
    let folder = try CommandFolder()
    let result = try run(shell, in: [folder["program"]])
    #expect(
      steps(result) == [SSHCommand.startMark, "program", "send", "there", "runs agent 1"],
      "\(result)")
  }

  @Test(arguments: [(false, "C unset"), (true, "POSIX de")])
  func aScriptRunsInTheCLocale(keepsLocale: Bool, expected: String) throws {
    let command = SSHCommand.asRoot("echo $LC_ALL ${LANGUAGE-unset}", keepsLocale: keepsLocale)
    let result = try CommandProcess.run(
      ["/bin/sh", "-c", command],
      environment: ["PATH": "/usr/bin:/bin", "LC_ALL": "POSIX", "LANGUAGE": "de"])
    #expect(result.lines == [expected])
  }

  @Test func theCopyIsKeptAndUsedAgain() throws {
    let folder = try CommandFolder()
    _ = try run("/bin/sh", in: [folder["program"]])
    let again = try run("/bin/sh", in: [folder["program"]])
    #expect(steps(again) == [SSHCommand.startMark, "program", "there", "runs agent 1"], "\(again)")
    #expect(try CommandProcess.run(["stat", "-c", "%a", folder["program"]]).lines == ["700"])
    let names = try CommandFile.names(in: folder["program"])
    #expect(Set(names) == [Checksum(Self.program).text, "corosync-edit"])
    #expect(try CommandProcess.run([folder["program/corosync-edit"], "a"]).lines == ["runs a"])
  }

  /// A disk can damage the copy, and nobody may run anything else with the rights of root.
  @Test func aChangedCopyIsReplacedAndAnOlderOneRemoved() throws {
    let folder = try CommandFolder()
    try folder.makeFolder("program")
    let name = Checksum(Self.program).text
    for name in [name, String(repeating: "a", count: 64)] {
      _ = try folder.write("program/\(name)", "#!/bin/sh\necho other\n")
      _ = try CommandProcess.run(["chmod", "700", folder["program/\(name)"]])
    }
    let result = try run("/bin/sh", in: [folder["program"]])
    #expect(
      steps(result) == [SSHCommand.startMark, "program", "send", "there", "runs agent 1"],
      "\(result)")
    #expect(try Set(CommandFile.names(in: folder["program"])) == [name, "corosync-edit"])
  }

  @Test func aCopyThatWasCutOffIsRemoved() throws {
    let folder = try CommandFolder()
    let result = try run(
      "/bin/sh", in: [folder["program"]], sending: Array(Self.program.dropLast()))
    #expect(
      result.status == 1 && steps(result) == [SSHCommand.startMark, "program", "send"], "\(result)")
    #expect(try CommandFile.names(in: folder["program"]).isEmpty)
  }

  @Test(.enabled(if: isInstalled("zstd"), "needs zstd"))
  func aCompressedProgramIsRestored() throws {
    let folder = try CommandFolder()
    let packed = try CommandProcess.run(["zstd", "-1", "-c"], input: Self.program).outputBytes
    let result = try run(
      "/bin/sh", in: [folder["program"]], sending: packed, filter: "zstd -dcq")
    #expect(result.lines.last == "runs agent 1", "\(result)")
  }

  @Test func anotherFolderIsTakenWhereNoProgramMayRun() throws {
    let folder = try CommandFolder()
    let result = try run("/bin/sh", in: ["/proc/none", folder["program"]])
    #expect(result.lines.last == "runs agent 1", "\(result)")
    let refused = try run("/bin/sh", in: ["/proc/none"])
    #expect(refused.status == 1 && refused.errors.contains("install corosync-edit"), "\(refused)")
    let failure = NodeConnection.Failure(of: ExternalProgram.Result(1, errors: refused.errors))
    #expect(failure.kind == .machine)
  }

  @Test func halfACopyOfAProgramThatDiedIsRemoved() throws {
    let folder = try CommandFolder()
    try folder.makeFolder("program")
    let living = ".abc.\(getpid())"
    for name in [".abc.99999999", living] { _ = try folder.write("program/\(name)", "half") }
    let result = try run("/bin/sh", in: [folder["program"]])
    #expect(result.lines.last == "runs agent 1", "\(result)")
    let left = try CommandFile.names(in: folder["program"])
    #expect(Set(left) == [living, Checksum(Self.program).text, "corosync-edit"])
  }

  @Test func aMachineWithAnotherProcessorGetsNoCopy() throws {
    let folder = try CommandFolder()
    try folder.write("uname", "#!/bin/sh\necho s390x\n", mode: 0o755)
    let result = try run("/bin/sh", in: [folder["program"]], bin: folder.path)
    #expect(result.lines == [SSHCommand.startMark], "\(result)")
    #expect(
      lastError(of: result)
        == "its architecture is s390x, but this build is for \(ProgramToUpload.processor); "
        + "install corosync-edit 1.2 (commit ab) there")
  }

  @Test func aCopyThatNeedsANewerGlibcIsRemoved() throws {
    let folder = try CommandFolder()
    let missing = "/lib/libc.so.6: version GLIBC_2.34 not found"
    let program = Array("#!/bin/sh\necho \"$0: \(missing) (required by $0)\" >&2\nexit 1\n".utf8)
    let result = try run("/bin/sh", in: [folder["program"]], sending: program, checksumOf: program)
    #expect(
      lastError(of: result) == "this program does not start there: \(missing); "
        + "install corosync-edit 1.2 (commit ab) there, built on that system")
    #expect(try CommandFile.names(in: folder["program"]).isEmpty)
  }
}
