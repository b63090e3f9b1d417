import Glibc

extension CommandProcess {
  /// A minimal environment, in which a program behaves the same everywhere.
  public static var plainEnvironment: [String: String] {
    ["PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8"]
  }

  static func spawn(
    _ arguments: [String], _ environment: [String: String],
    _ actions: inout posix_spawn_file_actions_t, inNewSession: Bool = false
  ) throws -> pid_t {
    var words: [UnsafeMutablePointer<CChar>?] = arguments.map { strdup($0) } + [nil]
    var variables: [UnsafeMutablePointer<CChar>?] =
      environment.map { strdup("\($0.key)=\($0.value)") } + [nil]
    defer { for word in words + variables { free(word) } }
    var id: pid_t = 0
    guard let program = words[0] else { throw CommandFailure("no program is named") }
    var attributes = posix_spawnattr_t()
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    letSignalsThrough(&attributes, inNewSession: inNewSession)
    let result = posix_spawnp(&id, program, &actions, &attributes, &words, &variables)
    guard result == 0 else { throw CommandFailure("cannot start \(arguments): errno \(result)") }
    return id
  }

  /// Unblocks all signals, and restores the default action of Ctrl-C.
  ///
  /// The threads of tests block signals, so a daemon that inherits this could not be stopped. And a
  /// shell makes programs in the background ignore Ctrl-C.
  private static func letSignalsThrough(
    _ attributes: inout posix_spawnattr_t, inNewSession: Bool
  ) {
    var none = sigset_t()
    sigemptyset(&none)
    posix_spawnattr_setsigmask(&attributes, &none)
    var usual = none
    for number in [SIGINT, SIGQUIT] { sigaddset(&usual, number) }
    posix_spawnattr_setsigdefault(&attributes, &usual)
    let newSession: Int32 = 0x80  // POSIX_SPAWN_SETSID
    let flags = POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | (inNewSession ? newSession : 0)
    posix_spawnattr_setflags(&attributes, Int16(flags))
  }
}
