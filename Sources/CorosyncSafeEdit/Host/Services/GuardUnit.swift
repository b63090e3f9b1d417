import CorosyncStore
import Glibc
import SystemPackage

/// The systemd unit that starts a guard at boot while a change is open.
///
/// The packages enable a unit of their own for that; this one is for nodes that have the program
/// from elsewhere. systemd reads it at the next boot, so nothing needs a `daemon-reload`.
struct GuardUnit: Sendable {
  static let name = "corosync-edit-open-change.service"
  private static let nameInPackages = "corosync-edit-guard.service"

  /// The root directory of the machine.
  var root: FilePath = "/"

  /// The program that the unit starts; if it is gone at boot, the unit looks for one in `PATH`.
  var program = OwnExecutable.lastingPath

  private var files: LocalFileSystem { LocalFileSystem() }
  private var folder: FilePath { root.appending("etc/systemd/system") }
  private var wants: FilePath { folder.appending("corosync.service.wants") }
  private var file: FilePath { folder.appending(Self.name) }
  private var link: FilePath { wants.appending(Self.name) }

  /// Returns the reason why no guard can start at boot, as one clause; nil if none is known.
  func obstacle(for state: FilePath) -> String? {
    guard hasSystemd else { return "systemd is not running" }
    guard isNeeded(for: state) else { return nil }
    guard access(folder.string, W_OK) == 0 else { return "/etc/systemd/system is not writable" }
    return isProgramVolatile ? "\(program) is in a temporary directory" : nil
  }

  /// Writes and enables the unit, if the machine needs it, and waits until that is on disk.
  func install(for state: FilePath) throws(FileSystemError) {
    guard hasSystemd, isNeeded(for: state), access(folder.string, W_OK) == 0 else { return }
    // The write of the unit flushes this new directory too.
    try tolerating(.fileExists, try files.makeDirectory(wants, permissions: 0o755))
    try files.putWhole(Array(text(for: state).utf8), at: file, permissions: 0o644)
    guard symlink("../\(Self.name)", link.string) == 0 || errno == EEXIST else {
      throw FileSystemError(call: "symlink", path: link, errno: Errno(rawValue: errno))
    }
    try files.synchronizeDirectory(wants)
  }

  /// True if the unit exists, and is for the changes in this state directory.
  func isInstalled(for state: FilePath) -> Bool {
    guard let bytes = try? files.contentIfPresent(of: file) else { return false }
    return String(decoding: bytes, as: UTF8.self).contains(" \(Self.arguments(for: state))\n")
  }

  /// Removes the unit; if a power cut brings it back, its guard removes it again.
  func remove() throws(FileSystemError) {
    try files.removeIfPresent(link)
    try files.removeIfPresent(file)
    // This fails if corosync wants other units too.
    try? files.removeDirectory(wants)
  }

  private var isProgramVolatile: Bool { VolatilePathCheck().isVolatile(program.string) }

  private var hasSystemd: Bool { !files.isMissing(root.appending("run/systemd/system")) }

  /// False if the unit of the packages does the job, or if the administrator wants no guard at boot.
  private func isNeeded(for state: FilePath) -> Bool {
    if isMasked(Self.name) || isMasked(Self.nameInPackages) { return false }
    // `make uninstall` leaves a link that leads nowhere.
    let isPackageEnabled = (try? files.resolve(wants.appending(Self.nameInPackages))) != nil
    return !isPackageEnabled || state != StateDirectory.pathForRoot
  }

  /// True if somebody has masked a unit on purpose; Debian's tools also mask that of a removed
  /// package, and record that.
  private func isMasked(_ unit: String) -> Bool {
    let record = root.appending("var/lib/systemd/deb-systemd-helper-masked").appending(unit)
    return (try? files.resolve(folder.appending(unit))) == "/dev/null" && files.isMissing(record)
  }

  /// Returns the content of the unit.
  ///
  /// SELinux lets systemd start a shell, but no program from `/var/lib` or a home directory. The
  /// condition keeps a unit that systemd has loaded from starting again after its removal.
  private func text(for state: FilePath) -> String {
    let script = #"p=$0; [ -x "$p" ] || p=corosync-edit; exec "$p" "$@""#
    // After a reboot, any user could put a program at a path below /tmp.
    let path = isProgramVolatile ? "corosync-edit" : program.string
    let words = [script, path].map(Self.quoted).joined(separator: " ")
    return """
      # corosync-edit removes this unit when no change is open any more.
      [Unit]
      Description=Complete or roll back an interrupted corosync configuration change
      After=corosync.service
      ConditionPathExists=/etc/systemd/system/\(Self.name)

      [Service]
      ExecStart=/bin/sh -c \(words) \(Self.arguments(for: state))

      """
  }

  private static func arguments(for state: FilePath) -> String {
    let absolute = (try? LocalFileSystem().resolve(state)) ?? state
    return "\(GuardProcess.command) --state-dir \(quoted(absolute.string))"
  }

  /// Returns a text as one word of a command line in systemd.service(5).
  private static func quoted(_ text: String) -> String {
    let characters = text.unicodeScalars.map { scalar in
      switch scalar {
      case "$", "%": "\(scalar)\(scalar)"
      case "'", "\\": "\\\(scalar)"
      case "\n": #"\n"#
      case "\r": #"\r"#
      default: String(scalar)
      }
    }
    return "'\(characters.joined())'"
  }
}
