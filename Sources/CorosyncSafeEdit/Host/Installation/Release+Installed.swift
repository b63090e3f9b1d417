package import CorosyncConf
import CorosyncStore
import Glibc

extension Release {
  /// The release of the installed corosync; nil if there is none.
  package static func installed() -> Release? {
    path(ofProgram: "corosync").flatMap(of(program:))
  }

  /// Returns the release of a running daemon, else the installed one, else the newest.
  ///
  /// The daemon's program may be outside `PATH`, or replaced by an upgrade.
  package static func ofThisMachine(running daemon: LocalDaemonProcess? = nil) -> Release {
    daemon.flatMap(running) ?? installed() ?? .newest
  }

  /// Returns the release of a running daemon; nil if its program can't be read.
  static func running(_ daemon: LocalDaemonProcess) -> Release? {
    of(program: "/proc/\(daemon.processID)/exe")
  }

  private static func of(program: String) -> Release? {
    // Starting the program takes more time than checking a file.
    let content = try? FileReader.read(program)
    return content.flatMap { Release(compiledInto: $0) } ?? printed(by: program)
  }

  /// Finds the release in the bytes of the daemon's executable, where it is a separate C string.
  ///
  /// Nil if no string, or more than one, is a release.
  init?(compiledInto program: [UInt8]) {
    var found: Release?
    var end = 0
    // Two digits around a dot are rare, so most of the program is only searched for dots.
    while let dot = program.firstIndex(of: UInt8(ascii: "."), in: end..<program.count) {
      end = dot + 1
      guard dot > 0, end < program.count, program[dot - 1].isDigit, program[end].isDigit else {
        continue
      }
      let start = program[..<dot].suffix(12).lastIndex(of: 0).map { $0 + 1 }
      end = program[dot...].firstIndex(of: 0) ?? program.count
      guard let start, end < program.count, end - start < 12 else { continue }
      let parts = program[start..<end].split(
        separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
      let numbers = parts.compactMap { Int(String(decoding: $0, as: UTF8.self)) }
      guard parts.count == 3, numbers.count == 3, program[start].isDigit else { continue }
      let release = Release(numbers[0], numbers[1], numbers[2])
      guard found == nil || found == release else { return nil }
      found = release
    }
    guard let found else { return nil }
    self = found.with(Self.build(in: program) ?? found.build)
  }

  /// Runs the program to read its release, which is needed for a build between two releases.
  private static func printed(by program: String) -> Release? {
    (try? ExternalProgram(program, ["-v"]).run()).flatMap { Release(printed: $0.text) }
  }

  /// Reads the output of `corosync -v`: `Corosync Cluster Engine, version '3.1.7'`, and more lines.
  init?(printed text: String) {
    guard let quote = text.firstIndex(of: "'"),
      let version = Release(text[text.index(after: quote)...].prefix { $0 != "'" })
    else { return nil }
    self = version.with(Self.build(in: Array(text.utf8)) ?? version.build)
  }

  /// Returns the kind of build that the line with its features names; nil if the bytes have none.
  ///
  /// Development versions had these features while their number was still 3.1.10.
  private static func build(in bytes: [UInt8]) -> Build? {
    let heading = Array("Built-in features:".utf8)
    var start = 0
    while let place = bytes.firstIndex(of: heading[0], in: start..<bytes.count) {
      start = place + 1
      guard start < bytes.count, bytes[start] == heading[1], bytes[place...].starts(with: heading)
      else { continue }
      let line = bytes[place...].prefix { $0 != 0 && $0 != UInt8(ascii: "\n") }
      let features = String(decoding: line, as: UTF8.self).split(separator: " ")
      if features.contains("enforce_encryption") { return .standard }
      return features.contains("without_udpu") ? .unencrypted : .udpu
    }
    return nil
  }
}
