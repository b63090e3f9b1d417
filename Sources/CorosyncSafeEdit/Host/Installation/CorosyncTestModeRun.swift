import CorosyncConf
import CorosyncReport
import CorosyncStore
import SystemPackage

/// A test of a content with the corosync of this machine: `corosync -t`.
///
/// The nodes of a cluster can have releases that the rules don't know.
enum CorosyncTestModeRun {
  /// The name with which `--force` overrides the test.
  static let name = "daemon-refuses"

  /// The settings that make the test print its errors, and keep them out of the daemon's log.
  ///
  /// If a section appears twice, the later values count.
  private static let logging = """

    logging {
      to_stderr: yes
      to_syslog: no
      to_logfile: no
      timestamp: off
    }

    """

  /// Returns the daemon's objection to a content; nil if it accepts the content or is not
  /// installed.
  ///
  /// The content passes through the state directory, which is made if this is its first use.
  static func objection(
    to bytes: [UInt8], in state: StateDirectory, advice: (_ message: String) -> String?
  ) -> Objection? {
    let reason: String?
    do {
      try state.prepare()
      reason = try refusal(of: bytes, in: state.path)
    } catch {
      return Objection(
        id: name, message: "cannot test the file with \"corosync -t\": \(error)",
        advice: "fix that, and run the command again", isForcible: true)
    }
    guard let reason else { return nil }
    return Objection(
      id: name,
      message: "its corosync rejects the file" + (reason.isEmpty ? "" : ": \(escaped(reason))"),
      advice: advice(reason)
        ?? "remove the setting that it names, or install a newer corosync there",
      isForcible: true)
  }

  /// Returns the daemon's reason for refusing a content, empty if it gives none; nil if it accepts
  /// the content, or no corosync is installed.
  ///
  /// Throws if the test can't be run, or times out. Nobody else may write in `folder`.
  static func refusal(of bytes: [UInt8], in folder: FilePath) throws -> String? {
    guard isInstalled("corosync") else { return nil }
    let overrides = logging + standIns(for: Configuration(Document(bytes)), in: folder)
    let file: FileDescriptor
    do {
      file = try Self.file(of: bytes + Array(overrides.utf8), in: folder)
    } catch let errno as Errno {
      throw FileSystemError(call: "write", path: folder, errno: errno)
    }
    defer { try? file.close() }
    let test = ExternalProgram(
      "corosync", ["-t", "-c", "/dev/stdin"], input: .file(file), limit: 60)
    let result = try test.run()
    if result.isSuccess { return nil }
    return Secrets(in: bytes).hidden(in: reason(in: result.errors) ?? "")
  }

  /// Returns settings for the folders that the test needs, and that the unit makes only at a start.
  private static func standIns(for file: Configuration, in folder: FilePath) -> String {
    var settings = ""
    if UnitFolders.willMake(file.stateDirectory) {
      settings += "system {\n  state_dir: \(folder)\n}\n"
    }
    if let log = DaemonLogReader.file(file.logging.settings),
      UnitFolders.willMake(log.removingLastComponent().string)
    {
      settings += "logging {\n  logfile: /dev/null\n}\n"
    }
    return settings
  }

  /// Returns the reason why the daemon ended, from its output; nil if there is none.
  static func reason(in output: String) -> String? {
    let lines = LogLine.all(inLog: Array(output.utf8))
    guard let reason = lines.last(where: { !$0.isExit && !$0.text.isEmpty }) else { return nil }
    return reason.text.replacing("/dev/stdin:", with: "line ")
  }

  /// Returns the content as an open file without a name.
  ///
  /// A pipe would break if the program ended without reading it.
  private static func file(of bytes: [UInt8], in folder: FilePath) throws -> FileDescriptor {
    // Dry runs take no lock, so several programs can be here at once.
    let path = folder.appending("trial-\(UInt64.random(in: 0...UInt64.max)).conf")
    let file = try FileDescriptor.open(
      path, .readWrite, options: [.create, .exclusiveCreate, .closeOnExec],
      permissions: .ownerReadWrite)
    do {
      try LocalFileSystem().removeFile(path)
      try file.writeAll(toAbsoluteOffset: 0, bytes)
    } catch {
      try? file.close()
      throw error
    }
    return file
  }
}
