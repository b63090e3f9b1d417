import CorosyncRuntime
import CorosyncStore
import Glibc
import SystemPackage

/// An ssh connection that stays open after the user has typed a password, for later connections to
/// share.
struct SSHPasswordLogin {
  /// The folder with the sockets of this user's connections.
  ///
  /// It is not in the home folder, because the path of a socket has at most 107 bytes.
  static let folder: FilePath = {
    let parents: [String] = ["/run", "/run/user/\(geteuid())"]
    let parent: String = parents.first { access($0, W_OK) == 0 } ?? "/tmp"
    return FilePath(parent).appending("corosync-edit-ssh-\(geteuid())")
  }()

  let target: SSHTarget

  /// The ssh options for the machine.
  let options: [String]
  let folder: FilePath

  private var socket: String {
    let name = Checksum(Array((options + target.arguments).joined(separator: " ").utf8)).text
    return folder.appending(String(name.prefix(24))).string
  }

  /// The ssh options that share the connection.
  var sharing: [String] { ["-S", socket] }

  /// True if the connection is still open from an earlier use.
  var isOpen: Bool {
    guard status(of: socket) != nil else { return false }
    return ExternalProgram("ssh", SSHCommand.check + sharing + target.arguments).successfulRun()
      != nil
  }

  /// Opens the connection on the terminal; returns false if that fails.
  ///
  /// The connection closes a minute after its last use.
  func open() -> Bool {
    if isOpen { return true }
    guard makeFolder() else { return false }
    // ssh does not replace the socket of a connection that was killed.
    unlink(socket)
    let words = SSHCommand.master + sharing + options + target.arguments
    LongWaitNotice.withdraw()
    let isOpen = (try? ExternalProgram.runOnTerminal("ssh", words, output: .standardError)) == 0
    // The machine may be gone from this address, which then must not come first any more.
    if !isOpen { unlink(refusal) }
    return isOpen
  }

  // MARK: Refused logins

  /// The empty file whose time is that of the last refusal.
  private var refusal: String { socket + ".refused" }

  /// Notes that sshd has refused a login without a password.
  func noteRefusal() {
    guard makeFolder() else { return }
    let file = try? FileDescriptor.open(
      refusal, .writeOnly, options: [.create, .truncate], permissions: .ownerReadWrite)
    try? file?.close()
  }

  /// True if sshd has refused a login without a password within the last day.
  var wasRefused: Bool { wasRefused(within: 24 * 3600) }

  /// True if sshd may still count the last refusal, which it does for 5 seconds by default.
  var isPenalized: Bool { wasRefused(within: 6) }

  private func wasRefused(within seconds: Int) -> Bool {
    status(of: refusal).map { (0..<seconds).contains(time(nil) - $0.st_mtim.tv_sec) } ?? false
  }

  // MARK: The folder

  /// True if the folder exists, and no other user can have put a socket into it.
  private var isFolderPrivate: Bool {
    var status = stat()
    return lstat(folder.string, &status) == 0 && status.st_uid == geteuid()
      && status.st_mode & (S_IFMT | 0o077) == S_IFDIR
  }

  private func makeFolder() -> Bool {
    mkdir(folder.string, 0o700)
    return isFolderPrivate
  }

  private func status(of path: @autoclosure () -> String) -> stat? {
    var status = stat()
    return isFolderPrivate && lstat(path(), &status) == 0 ? status : nil
  }
}
