public import ArgumentParser
public import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct TargetFileOptions: ParsableArguments {
  @Option(
    name: .shortAndLong,
    help: ArgumentHelp(
      "The configuration file.",
      discussion: """
        Default: /etc/pve/corosync.conf if it exists, else the file of the running corosync, else \
        /etc/corosync/corosync.conf.
        """,
      valueName: "path"),
    completion: .file())
  var file: String?

  @Option(
    help: ArgumentHelp(
      "The directory of the lock, the journal and the backups.",
      discussion: """
        Default: /var/lib/corosync-edit for root, $XDG_STATE_HOME/corosync-edit for other users.
        """,
      valueName: "path"),
    completion: .directory)
  var stateDir: String?

  /// This option is read before all others: see ``CommandRelayToMember``.
  @Option(
    help: ArgumentHelp(
      "Run the command on this cluster node, over ssh.",
      discussion: "Paths in the command refer to files on that node.",
      valueName: "[user@]host[:port]"))
  var cluster: String?

  @OptionGroup var target: ReleaseOptions

  /// The file that was given, or else the usual one.
  var path: String { file ?? LocalDaemonProcess.file() }
}

/// The file that a command reads, given with `--file` or without.
struct InputFileOptions: ParsableArguments {
  @Argument(
    help: ArgumentHelp("The file; the same as --file.", valueName: "file"),
    completion: .file())
  var path: String?

  @OptionGroup var named: TargetFileOptions

  /// The file options, with the file from the argument or from `--file`.
  var files: TargetFileOptions {
    var files = named
    if let path { files.file = path }
    return files
  }

  /// ``files`` for a command that writes nothing, and so also works for a user without `HOME`.
  var filesForReading: TargetFileOptions {
    var files = files
    // Such a user has no journal, and a folder that does not exist is read as an empty one.
    let hasDefaultStateDirectory = (try? StateDirectory(ofThisUserAt: nil)) != nil
    if !hasDefaultStateDirectory, files.stateDir == nil {
      files.stateDir = "/nonexistent"
    }
    return files
  }

  func validate() throws {
    if let path, named.file != nil {
      throw ValidationError(
        "\"\(escaped(path))\" is a second file besides --file, but the command takes only one")
    }
  }
}

/// The files that a command reads one by one, given with `--file` or without.
struct InputFileListOptions: ParsableArguments {
  @Argument(
    help: "The files and directories; - is the standard input.", completion: .file())
  var paths: [String] = []

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp("A file; the same as giving it as an argument.", valueName: "path"),
    completion: .file())
  var file: [String] = []

  var all: [String] { paths + file }

  /// Throws unless a file is named.
  func requireFile() throws {
    if all.isEmpty { throw ValidationError("name a file, or - for the standard input") }
  }
}

struct ReleaseOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Use the rules of this corosync version, such as 3.1.7, 3.2.0 or next.",
      discussion: """
        3.2.0 is the default build, which always encrypts and has only knet. 3.2.0+unencrypted \
        allows plain traffic, and 3.2.0+udpu also udp and udpu. Default: the running or installed \
        one, else 3.2.0+udpu.
        """,
      valueName: "version"))
  var corosync: Release?

  /// The corosync release whose rules apply.
  ///
  /// If none was given, the installed release is looked up at each call.
  var release: Release { corosync ?? .ofThisMachine() }

  func validate() {
    corosync?.warnIfTooOld(Console())
    corosync?.warnIfTooNew(Console())
  }
}

extension Release {
  /// Prints a warning if the rules are not made for this release.
  func warnIfTooOld(_ console: Console) {
    guard isBeforeKnet else { return }
    console.complain(
      "warning: the rules are those of corosync 3, and may not apply to \(self); to convert a file for "
        + "corosync 3: corosync-edit convert FILE")
  }

  /// Prints a warning for a numbered release that is newer than all known ones.
  func warnIfTooNew(_ console: Console) {
    guard self > .newest, self != .next else { return }
    console.complain(
      "warning: corosync \(self) is unknown, so the rules of \(Release.newest.with(build)) apply")
  }
}

extension Release: ExpressibleByArgument {
  public init?(argument: String) { self.init(argument) }
}
