import CorosyncStore
import Glibc
import SystemPackage

/// The copy of `corosync-edit` that is sent to machines on which this version is not installed.
///
/// A node keeps its copy for the next command, until a different build arrives or the machine
/// leaves the cluster.
struct ProgramToUpload: Sendable {
  /// The bytes to send.
  let bytes: [UInt8]

  /// The command on the other machine that turns the bytes into the program.
  private let filter: String

  /// The line before the bytes: their number and the filter for them.
  var head: String { "\(bytes.count) \(filter)" }

  /// The program without compression.
  static let plain = ProgramToUpload(
    bytes: (try? FileReader.read(OwnExecutable.path.string, limit: 1 << 30)) ?? [], filter: "cat")

  /// The program compressed to a third of its size; ``plain`` if zstd is missing or fails here.
  static let compressed: ProgramToUpload =
    output(of: "zstd", ["-1", "-c"]).map { ProgramToUpload(bytes: $0, filter: "zstd -dcq") }
    ?? plain

  /// The checksum of the program.
  ///
  /// openssl(1) is five times as fast as sha256sum(1), which is much faster than ``Checksum``.
  static let checksum: String = {
    let line =
      output(of: "openssl", ["sha256", "-r"])
      ?? output(of: "sha256sum", [])
    let digits = String(decoding: (line ?? []).prefix(64), as: UTF8.self)
    return digits.count == 64 ? digits : Checksum(plain.bytes).text
  }()

  /// The version of the program, without characters that a shell interprets between double quotes.
  static let version: String = {
    // In timeout(1), /proc/self is not this process.
    let own = try? LocalFileSystem().resolve("/proc/self")
    let file = OwnExecutable.path.string.replacing("/proc/self", with: own?.string ?? "/proc/self")
    return ((try? ExternalProgram(file, ["--version"], limit: 60).run())?.text ?? "").filter {
      $0.isLetter || $0.isNumber || " .,()+-_".contains($0)
    }
  }()

  /// The CPU architecture of this machine, as `uname -m` prints it.
  static let processor: String = {
    var system = utsname()
    uname(&system)
    return withUnsafeBytes(of: system.machine) { bytes in
      String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
    }
  }()

  /// Runs a program with the executable of `corosync-edit` as its input; returns nil if that fails.
  private static func output(of name: String, _ arguments: [String]) -> [UInt8]? {
    guard let file = try? FileDescriptor.open(OwnExecutable.path, .readOnly, options: .closeOnExec)
    else { return nil }
    defer { try? file.close() }
    var program = ExternalProgram(name, arguments, input: .file(file), limit: 120)
    program.outputLimit = 1 << 30
    return program.successfulRun()?.output
  }

  /// Removes this program's executable if it is a sent copy, and the machine has left its cluster
  /// or has no corosync.
  ///
  /// A node that has only lost its corosync.conf keeps the copy, with which it can fetch the file.
  /// The process keeps running.
  static func remove() {
    guard let path = OwnExecutable.runningCopy, access(LocalDaemonProcess.defaultFile, F_OK) != 0,
      access(LocalDaemonProcess.defaultFile + ".removed", F_OK) == 0 || !isInstalled("corosync")
    else { return }
    for path in [path, path.removingLastComponent().appending(OwnExecutable.linkName)] {
      try? LocalFileSystem().removeFile(path)
    }
  }
}
