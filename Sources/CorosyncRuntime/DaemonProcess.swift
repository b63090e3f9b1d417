import CorosyncStore

/// The process of the corosync daemon that programs in this network namespace connect to.
///
/// Corosync's sockets are abstract and belong to a network namespace, so containers and test
/// clusters on one machine each have their own daemon.
public struct DaemonProcess: Hashable, Sendable {
  /// The file that the daemon reads without `-c`.
  package static let defaultFile = "/etc/corosync/corosync.conf"

  /// The id of the process.
  public let processID: Int32

  /// The file given to the daemon with `-c`, as an absolute path; nil for the default file.
  ///
  /// A relative path is completed with the daemon's current working directory, or stays relative if
  /// that directory can't be read. At its start the daemon looks for the file in the directory in
  /// which it was started. Then it changes to its state directory. So this path names the file that
  /// a reload reads.
  public let configurationFile: String?

  /// Finds the daemon; nil if none runs in this network namespace or if it can't be seen.
  ///
  /// This is the process named in the daemon's lock file. If there is none, proc(5) is searched for
  /// processes named corosync, and the one with the lowest id is taken. Processes whose namespace
  /// can't be read, such as those of other users without privileges, are ignored, and so are runs
  /// of `corosync -t` and `-v`.
  public static func running() -> DaemonProcess? {
    running(in: ProcessTable(), noted: ProcessTable.processID(inFile: "/run/corosync.pid"))
  }

  /// True if a corosync runs whose network namespace this user can't read.
  public static func isHidden() -> Bool { isHidden(in: ProcessTable()) }

  static func isHidden(in table: ProcessTable) -> Bool {
    table.processIDs().contains { id in
      guard table.name(of: id) == "corosync", table.networkNamespace(of: "\(id)") == nil,
        let arguments = table.arguments(of: id)
      else { return false }
      return !DaemonArguments(arguments.dropFirst()).endsAtOnce
    }
  }

  /// Finds the daemon; the process `noted` in its lock file is tried first, because a search of all
  /// processes takes thousands of calls on a busy machine.
  static func running(in table: ProcessTable, noted: Int32? = nil) -> DaemonProcess? {
    guard let own = table.networkNamespace(of: "self") else { return nil }
    if let noted, let found = daemon(noted, in: table, own) { return found }
    for id in table.processIDs() {
      if let found = daemon(id, in: table, own) { return found }
    }
    return nil
  }

  /// The process, if it is a daemon in this namespace.
  private static func daemon(
    _ id: Int32, in table: ProcessTable, _ ownNamespace: String
  ) -> DaemonProcess? {
    guard table.name(of: id) == "corosync", table.isProgram("corosync", id),
      table.networkNamespace(of: "\(id)") == ownNamespace,
      let arguments = table.arguments(of: id)
    else { return nil }
    let options = DaemonArguments(arguments.dropFirst())
    guard !options.endsAtOnce else { return nil }
    return DaemonProcess(
      processID: id,
      configurationFile: options.configurationFile.map { table.absolute($0, of: id) })
  }
}

/// The arguments of corosync(8), read as its getopt(3) does.
struct DaemonArguments {
  /// The options with a value: `-c FILE`, and `-l FILE` from 3.1.10 on.
  private static let valued: Set<Character> = ["c", "l"]

  /// The value of the last `-c`; nil if there is none.
  private(set) var configurationFile: String?
  /// True if the process only tests the file (`-t`) or prints its release (`-v`).
  private(set) var endsAtOnce = false

  init(_ arguments: some Sequence<String>) {
    var rest = arguments.makeIterator()
    while let argument = rest.next() {
      if argument == "--" { return }
      guard argument.hasPrefix("-") else { continue }
      var letters = argument.dropFirst()
      while let letter = letters.popFirst() {
        if letter == "t" || letter == "v" { endsAtOnce = true }
        guard DaemonArguments.valued.contains(letter) else { continue }
        // The value is the rest of this argument, as in `-cFILE`, or else the next argument.
        let value = letters.isEmpty ? rest.next() : String(letters)
        if letter == "c" { configurationFile = value }
        break
      }
    }
  }
}

extension String {
  /// The text up to the first NUL, or to the end.
  init(terminated bytes: UnsafeRawBufferPointer) {
    self.init(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
  }
}
