import CorosyncStore
import Glibc
import Subprocess
import SystemPackage

/// The copy of `corosync-edit` that is sent to machines on which this version is not installed.
///
/// A node keeps its copy for the next command, until a different build arrives or the machine
/// leaves the cluster.
struct ProgramCopy: Sendable {
  /// The folders that can hold the copy, because programs may not be allowed to run in /var.
  static let folders = ["/var/lib/corosync-edit/program", "/root/.corosync-edit"]

  /// The name of the symbolic link beside the copy, by which the user can start it.
  static let linkName = "corosync-edit"

  /// The bytes to send.
  let bytes: [UInt8]

  /// The command on the other machine that turns the bytes into the program.
  private let filter: String

  /// The line before the bytes: their number and the filter for them.
  var head: String { "\(bytes.count) \(filter)" }

  /// The program without compression.
  static let plain = ProgramCopy(
    bytes: (try? FileContent.read(ProgramFile.path.string, limit: 1 << 30)) ?? [], filter: "cat")

  /// The program compressed to a third of its size; ``plain`` if zstd is missing or fails here.
  static let compressed: ProgramCopy = {
    let bytes = output(of: "zstd", ["-1", "-c"], limit: 1 << 30)
    return bytes.map { ProgramCopy(bytes: $0, filter: "zstd -dcq") } ?? plain
  }()

  /// The checksum of the program.
  ///
  /// openssl(1) is five times as fast as sha256sum(1), which is much faster than ``Checksum``.
  static let checksum: String = {
    let line =
      output(of: "openssl", ["sha256", "-r"], limit: 1 << 10)
      ?? output(of: "sha256sum", [], limit: 1 << 10)
    let digits = String(decoding: (line ?? []).prefix(64), as: UTF8.self)
    return digits.count == 64 ? digits : Checksum(plain.bytes).text
  }()

  /// The version of the program, without characters that a shell interprets between double quotes.
  static let version: String = {
    let line = try? blocking {
      try await run(.path(ProgramFile.path), arguments: ["--version"], output: .bytes(limit: 1024))
        .standardOutput
    }
    return String(decoding: line ?? [], as: UTF8.self).filter {
      $0.isLetter || $0.isNumber || " .,()+-_".contains($0)
    }
  }()

  /// The processor of this machine, as `uname -m` prints it.
  static let processor: String = {
    var system = utsname()
    uname(&system)
    return withUnsafeBytes(of: system.machine) { bytes in
      String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
    }
  }()

  /// Runs a program with the executable of `corosync-edit` as its input; returns nil if that fails.
  private static func output(
    of program: String, _ arguments: [String], limit: Int
  ) -> [UInt8]? {
    guard isInstalled(program),
      let file = try? FileDescriptor.open(ProgramFile.path, .readOnly)
    else { return nil }
    return try? blocking {
      let result = try await run(
        .name(program), arguments: Arguments(arguments),
        input: .fileDescriptor(file, closeAfterSpawningProcess: true),
        output: .bytes(limit: limit), error: .discarded)
      return result.terminationStatus.isSuccess ? result.standardOutput : nil
    }
  }

  /// The path of this program's executable if it is a sent copy; nil otherwise.
  static var running: FilePath? {
    let path = try? LocalFileSystem().resolve("/proc/self/exe")
    return path.flatMap { folders.contains($0.removingLastComponent().string) ? $0 : nil }
  }

  /// Removes this program's executable if it is a sent copy, and the machine has left its cluster
  /// or has no corosync.
  ///
  /// A node that has only lost its corosync.conf keeps the copy, with which it can fetch the file.
  /// The process keeps running.
  static func remove() {
    guard let path = running, access(Daemon.defaultFile, F_OK) != 0,
      access(Daemon.defaultFile + ".removed", F_OK) == 0 || !isInstalled("corosync")
    else { return }
    for path in [path, path.removingLastComponent().appending(linkName)] {
      try? LocalFileSystem().removeFile(path)
    }
  }
}
