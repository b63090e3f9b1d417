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
    let process = entry.process.id
    let halt = ProcessStatus(of: process)?.halt
    guard process != getpid(), halt == .signal || halt == .debugger || isLeftBehind(entry),
      Self.hasOpen(journal.path(of: id).string, process)
    else { return nil }
    self.process = process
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
