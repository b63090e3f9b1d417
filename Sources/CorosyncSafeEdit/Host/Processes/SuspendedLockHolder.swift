import CorosyncStore
import Glibc
import SystemPackage

/// A program that holds a change on a node but is stopped, for example by SIGSTOP or a debugger.
///
/// Such a program neither continues the change nor gives it up. An agent that is frozen or hangs
/// in a call counts too, as soon as the other nodes have undone the change without it.
struct SuspendedLockHolder {
  let process: Int32

  /// Finds the program; nil if none holds the change or if the program runs.
  init?(of id: EntryID, in journal: Journal, isLeftBehind: (JournalEntry) -> Bool) {
    guard let entry = try? journal.entry(id) else { return nil }
    let record = journal.path(of: id).string
    // A guard that has only just locked the record is not named in it yet.
    let process = Self.locker(of: record) ?? entry.process.id
    let halt = ProcessStatus(of: process)?.halt
    let isSuspended = halt == .signal || halt == .debugger
    guard process != getpid(), isSuspended || (process == entry.process.id && isLeftBehind(entry)),
      Self.hasOpen(record, process)
    else { return nil }
    self.process = process
  }

  /// Returns the process that has locked a file exclusively; nil if the kernel names none.
  ///
  /// Source: proc_locks(5); a line reads `1: FLOCK ADVISORY WRITE 4711 fd:01:1234 0 EOF`.
  static func locker(of path: String) -> Int32? {
    var facts = stat()
    guard stat(path, &facts) == 0, let table = try? FileReader.read("/proc/locks") else {
      return nil
    }
    let lockers = String(decoding: table, as: UTF8.self).split(separator: "\n").compactMap { line in
      let fields = line.split(separator: " ")
      let isExclusive = fields.count > 5 && fields[1] == "FLOCK" && fields[3] == "WRITE"
      return isExclusive && fields[5].hasSuffix(":\(facts.st_ino)") ? Int32(fields[4]) : nil
    }
    // A file of another file system can have the same inode.
    return lockers.first { hasOpen(path, $0) }
  }

  /// True if the process has the record open; the recorded process id may belong to another process
  /// by now.
  private static func hasOpen(_ record: String, _ process: Int32) -> Bool {
    func file(_ path: String) -> (dev_t, ino_t)? {
      var facts = stat()
      return stat(path, &facts) == 0 ? (facts.st_dev, facts.st_ino) : nil
    }
    guard let wanted = file(record),
      let names = try? LocalFileSystem().names(in: FilePath("/proc/\(process)/fd"))
    else { return false }
    return names.contains { name in
      file("/proc/\(process)/fd/\(name)").map { $0 == wanted } ?? false
    }
  }
}
