import CorosyncConf
import Glibc
import Synchronization

/// Lets `lint` skip a file that makes this program crash, and continue with the others.
///
/// A trap can't be caught. So a signal handler replaces the crashing process with the same command,
/// plus an option that names the file. No findings have been printed at that point.
enum FaultyFile {
  static let option = "failed"

  /// The pthread key under which each thread keeps the name of the file that it works on.
  private static let key: pthread_key_t = {
    var key = pthread_key_t()
    pthread_key_create(&key) { free($0) }
    return key
  }()

  /// The address of the arguments for the restart; 0 if there are none.
  private static let arguments = Atomic<UInt>(0)

  /// The position among the arguments that is reserved for the option.
  private static let place = 2

  /// Prepares the restart of a command with these arguments; the first one is the program's name.
  static func prepare(_ words: [String]) {
    guard words.count > 1, arguments.load(ordering: .acquiring) == 0 else { return }
    let all = words[..<place] + [""] + words[place...]
    let copy = UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>.allocate(capacity: all.count + 1)
    copy.initialize(repeating: nil, count: all.count + 1)
    for (index, word) in all.enumerated() { copy[index] = strdup(word) }
    arguments.store(UInt(bitPattern: copy), ordering: .releasing)
    _ = key
    for trap in [SIGILL, SIGTRAP, SIGBUS, SIGSEGV, SIGFPE] { signal(trap, startAnew) }
  }

  /// Runs some work on a file, and remembers the file meanwhile.
  static func at<Value>(_ file: String, _ work: () -> Value) -> Value {
    let note = strdup("--\(option)=\(file)")
    pthread_setspecific(key, note)
    defer {
      pthread_setspecific(key, nil)
      free(note)
    }
    return work()
  }

  static func failure(at file: String) -> String {
    "this program has a fault that \"\(escaped(file))\" triggers; please report it with the "
      + "file"
  }

  /// Restarts the program.
  ///
  /// Like every signal handler, this function must not allocate memory or take locks.
  private static let startAnew: @convention(c) (Int32) -> Void = { trap in
    // A second crash, or one in other code, ends the process.
    signal(trap, SIG_DFL)
    guard let note = pthread_getspecific(key),
      let words = UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>(
        bitPattern: arguments.load(ordering: .acquiring))
    else { return }
    words[place] = note.assumingMemoryBound(to: CChar.self)
    var none = sigset_t()
    sigemptyset(&none)
    pthread_sigmask(SIG_SETMASK, &none, nil)
    execv("/proc/self/exe", words)
  }
}
