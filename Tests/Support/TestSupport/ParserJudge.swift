import Glibc

/// Asks `corosync -t -c FILE` for its verdict on files.
public struct ParserJudge {
  /// The daemon's verdict on a file.
  public enum Verdict: Hashable, Sendable {
    case accepted
    /// The parser refuses a line: `parser error: FILE:LINE: TEXT`.
    case refused(line: Int, text: String)
    /// The daemon refuses the file for another reason, with this last line of text.
    case refusedLater(status: Int32, text: String)
    /// A signal ended the daemon.
    case died(signal: Int32)
  }

  private static let program = "/usr/sbin/corosync"

  public static let reason = "needs \"make test\", root and an installed corosync"

  /// True if there is a daemon to ask.
  ///
  /// The daemon writes its log and needs its state folder, so it must run as root.
  public static var isAvailable: Bool {
    TestRun.hasDaemons && access(program, X_OK) == 0 && geteuid() == 0
  }

  private let folder: CommandFolder

  public init() throws { folder = try CommandFolder() }

  /// Returns the daemon's verdict on a file with these bytes.
  public func verdict(on bytes: [UInt8]) throws -> Verdict {
    let file = try folder.write("corosync.conf", bytes)
    let result = try CommandProcess.run([Self.program, "-t", "-c", file], within: nil)
    guard let status = result.status else { return .died(signal: result.signal ?? 0) }
    if status == 0 { return .accepted }
    return parserRefusal(of: file, in: result.errors)
      ?? .refusedLater(status: status, text: result.errors)
  }

  private func parserRefusal(of file: String, in said: String) -> Verdict? {
    let start = "parser error: \(file):"
    for line in said.split(separator: "\n") where line.hasPrefix(start) {
      let rest = line.dropFirst(start.count)
      let number = rest.prefix { $0 != ":" }
      guard let number = Int(number) else { continue }
      return .refused(line: number, text: String(rest.drop { $0 != ":" }.dropFirst(2)))
    }
    return nil
  }
}
