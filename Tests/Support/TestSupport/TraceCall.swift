/// A system call in the output of strace(1).
public struct TraceCall: Hashable, Sendable {
  /// The thread that made the call; 0 if strace followed only one thread.
  public let thread: Int32

  /// The name of the call, as in strace's `inject=`.
  public let name: String

  /// The position among the thread's calls with this name, from 1, as in strace's `when=`.
  public let number: Int

  /// The paths in the call, with each number replaced by `#`.
  public let paths: [String]

  /// The position among the thread's calls with this name and these paths, from 1.
  public let occurrence: Int

  /// The line, starting with the name.
  public let text: String

  /// True if the call only allocates or frees memory.
  ///
  /// The number of such calls depends on the state of the allocator, not on the program.
  public var isForMemory: Bool {
    ["brk", "mmap", "munmap", "mremap", "madvise", "mprotect"].contains(name) && paths.isEmpty
  }

  /// True if the call has no effect that outlives the program.
  ///
  /// Such a call only reads or waits, or takes or returns what the system frees when the program
  /// ends.
  ///
  /// Killing the program before this call has the same result as killing it before the next one.
  public var isPassing: Bool {
    switch name {
    case "openat": !text.contains("O_CREAT") && !text.contains("O_TRUNC")
    case "ioctl": text.contains("TIOCGWINSZ") || text.contains("TCGETS")
    default: isUnlocking || Self.passing.contains(name)
    }
  }

  /// True if the call releases a lock, which never fails.
  public var isUnlocking: Bool { name == "flock" && text.contains("LOCK_UN") }

  private static let passing: Set = [
    "close", "eventfd2", "fcntl", "fgetxattr", "fstat", "futex", "getdents64", "getpid", "gettid",
    "lseek", "newfstatat", "pread64", "rt_sigprocmask", "statx",
  ]

  /// True if `other`, from another run, is the same step of the program.
  ///
  /// Its number can differ, because it is random which of two threads closes something they share.
  public func isSameStep(as other: TraceCall) -> Bool {
    name == other.name && paths == other.paths && occurrence == other.occurrence
  }

  /// Returns a text with each number replaced by `#`, as in ``paths``.
  public static func withoutNumbers(_ text: String) -> String {
    var result = ""
    for character in text {
      if !character.isNumber {
        result.append(character)
      } else if result.last != "#" {
        result.append("#")
      }
    }
    return result
  }

  /// The paths in quotation marks, and those in angle brackets that `strace -y` adds to
  /// descriptors.
  ///
  /// A name behind the descriptor of a folder is joined with the path of that folder.
  static func paths(in text: String) -> [String] {
    var paths: [String] = []
    var current: String?
    var end: Character = "\""
    var isInFolder = false
    for character in text {
      // The result repeats the arguments, and is missing for a call that was not made.
      if current == nil, character == "=" { break }
      if let path = current {
        if character == end {
          // strace writes this if the program was killed in the call, or if a call of another
          // thread came first.
          if !path.isEmpty, path != "unfinished ..." {
            let folder = end == "\"" && isInFolder ? paths.popLast() : nil
            paths.append(withoutNumbers(Self.path(path, in: folder)))
          }
          isInFolder = end == ">"
          current = nil
        } else {
          current = path + String(character)
        }
      } else if character == "\"" || character == "<" {
        current = ""
        end = character == "<" ? ">" : "\""
      }
    }
    return paths
  }

  private static func path(_ name: String, in folder: String?) -> String {
    guard let folder, !name.hasPrefix("/") else { return name }
    return name == "." ? folder : "\(folder)/\(name)"
  }
}
