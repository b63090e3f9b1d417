import Glibc

/// The process of the corosync daemon that programs in this network namespace connect to.
///
/// Corosync's sockets are abstract and belong to a network namespace, so containers and test
/// clusters on one machine each have their own daemon.
public struct DaemonProcess: Hashable, Sendable {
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
    let table = ProcessTable(directory: "/proc")
    return noted(in: ProcessTable(directory: "/run"), table) ?? running(in: table)
  }

  /// True if a corosync runs whose network namespace this user can't read.
  public static func isHidden() -> Bool { isHidden(in: ProcessTable(directory: "/proc")) }

  static func isHidden(in table: ProcessTable) -> Bool {
    table.processIDs().contains { id in
      guard table.name(of: id) == "corosync", table.networkNamespace(of: "\(id)") == nil,
        let arguments = table.arguments(of: id)
      else { return false }
      return !DaemonArguments(arguments.dropFirst()).endsAtOnce
    }
  }

  /// Finds the daemon by its lock file, because a search of all processes takes thousands of calls
  /// on a busy machine.
  static func noted(in run: ProcessTable, _ table: ProcessTable) -> DaemonProcess? {
    guard let id = run.lockHolder(), let own = table.networkNamespace(of: "self") else {
      return nil
    }
    return daemon(id, in: table, own)
  }

  static func running(in table: ProcessTable) -> DaemonProcess? {
    guard let own = table.networkNamespace(of: "self") else { return nil }
    for id in table.processIDs().sorted() {
      if let daemon = daemon(id, in: table, own) { return daemon }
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
        guard DaemonArguments.valued.contains(letter) else {
          if letter == "t" || letter == "v" { endsAtOnce = true }
          continue
        }
        let value = letters.isEmpty ? rest.next() : String(letters)
        if letter == "c" { configurationFile = value }
        break
      }
    }
  }
}

/// Reads facts about processes from proc(5).
///
/// Every read has a size limit. A process that ends meanwhile gives nil.
struct ProcessTable {
  let directory: String

  func processIDs() -> [Int32] {
    guard let stream = opendir(directory) else { return [] }
    defer { closedir(stream) }
    var ids: [Int32] = []
    while let entry = readdir(stream) {
      let name = withUnsafeBytes(of: &entry.pointee.d_name) { String(terminated: $0) }
      if let id = Int32(name), id > 0 { ids.append(id) }
    }
    return ids
  }

  /// The process id in corosync's lock file in this directory (`corosync_flock` in `exec/main.c`).
  ///
  /// Nil if there is no such file or it can't be read.
  func lockHolder() -> Int32? {
    contents(of: "corosync.pid", upTo: 32).flatMap { bytes in
      Int32(String(decoding: bytes.prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self))
    }
  }

  /// The name of a process, at most 15 bytes long (`comm`).
  func name(of id: Int32) -> String? {
    guard let bytes = contents(of: "\(id)/comm", upTo: 64) else { return nil }
    return String(decoding: bytes.prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
  }

  /// True if a process runs a program file with this name, or if the name of its program file can't
  /// be read.
  func isProgram(_ name: String, _ id: Int32) -> Bool {
    guard let path = link("\(id)/exe") else { return true }
    // The kernel marks a file that was replaced, for example by an upgrade.
    let file = path.hasSuffix(" (deleted)") ? path.dropLast(10) : path[...]
    return file.split(separator: "/").last.map { $0 == name } ?? false
  }

  /// The identity of a process's network namespace; nil if it can't be read.
  func networkNamespace(of process: String) -> String? { link("\(process)/ns/net") }

  /// The arguments of a process, starting with the name of its program; nil if there are none.
  func arguments(of id: Int32) -> [String]? {
    guard let bytes = contents(of: "\(id)/cmdline", upTo: 1 << 17), !bytes.isEmpty else {
      return nil
    }
    let ended = bytes.last == 0 ? bytes.dropLast() : bytes[...]
    return ended.split(separator: 0, omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
  }

  /// The path completed with the working directory of a process, if that can be read.
  func absolute(_ path: String, of id: Int32) -> String {
    guard !path.hasPrefix("/"), let working = link("\(id)/cwd") else { return path }
    return working.hasSuffix("/") ? working + path : working + "/" + path
  }

  private func link(_ path: String) -> String? {
    var buffer = [CChar](repeating: 0, count: Int(PATH_MAX))
    let count = readlink("\(directory)/\(path)", &buffer, buffer.count)
    guard count > 0 else { return nil }
    return String(decoding: buffer.prefix(count).map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  private func contents(of path: String, upTo limit: Int) -> [UInt8]? {
    let file = open("\(directory)/\(path)", O_RDONLY | O_CLOEXEC | O_NOCTTY)
    guard file >= 0 else { return nil }
    defer { close(file) }
    var bytes: [UInt8] = []
    var chunk = [UInt8](repeating: 0, count: min(limit, 4096))
    while bytes.count < limit {
      let count = read(file, &chunk, min(chunk.count, limit - bytes.count))
      if count < 0, errno == EINTR { continue }
      guard count >= 0 else { return nil }
      guard count > 0 else { break }
      bytes += chunk.prefix(count)
    }
    return bytes
  }
}

extension String {
  /// The text up to the first NUL, or to the end.
  init(terminated bytes: UnsafeRawBufferPointer) {
    self.init(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
  }
}
