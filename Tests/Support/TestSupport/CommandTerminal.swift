import Glibc

/// A program in its own terminal, for what it does only in front of a user.
public final class CommandTerminal {
  private let terminal: Int32
  private let id: pid_t
  private var bytes: [UInt8] = []
  private var position = 0
  private var hasEnded = false
  private var isHungUp = false

  /// Starts a program; without `columns` and `rows` the terminal does not know its size.
  public init(
    _ arguments: [String], environment: [String: String], columns: UInt16 = 0, rows: UInt16 = 0
  ) throws {
    let (terminal, name) = try Self.makeTerminal()
    var size = winsize(ws_row: rows, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0)
    guard ioctl(terminal, UInt(TIOCSWINSZ), &size) == 0 else {
      throw CommandFailure("cannot set the terminal's size: errno \(errno)")
    }
    self.terminal = terminal
    var actions = posix_spawn_file_actions_t()
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    for file in 0...2 { posix_spawn_file_actions_addopen(&actions, Int32(file), name, O_RDWR, 0) }
    // The first terminal that a new session opens is the one whose keys send signals.
    id = try CommandProcess.spawn(arguments, environment, &actions, inNewSession: true)
  }

  deinit {
    guard !isHungUp else { return }
    if !hasEnded {
      Glibc.kill(id, SIGKILL)
      waitpid(id, nil, 0)
    }
    close(terminal)
  }

  /// Everything that was on the screen so far, with the typed lines.
  public var screen: String { String(decoding: bytes, as: UTF8.self) }

  /// Waits until a text appears behind the one that was expected last.
  public func expect(_ text: String, within limit: Duration = .seconds(60)) throws {
    let deadline = ContinuousClock.now + limit
    let wanted = Array(text.utf8)
    while true {
      if let found = bytes[position...].firstRange(of: wanted) {
        position = found.upperBound
        return
      }
      guard try readMore(), ContinuousClock.now < deadline else {
        throw CommandFailure("\"\(text)\" did not appear; the screen has \"\(screen)\"")
      }
    }
  }

  /// Waits until the program asks something, and returns the new text; nil if it ends instead.
  ///
  /// A question ends with its answers in brackets, and a space.
  public func nextQuestion(within limit: Duration = .seconds(60)) throws -> String? {
    let deadline = ContinuousClock.now + limit
    while !bytes[position...].suffix(2).elementsEqual("] ".utf8) {
      guard try readMore() else { return nil }
      guard ContinuousClock.now < deadline else {
        throw CommandFailure("no question appeared; the screen has \"\(screen)\"")
      }
    }
    defer { position = bytes.endIndex }
    return String(decoding: bytes[position...], as: UTF8.self)
  }

  /// Types a line.
  public func type(_ line: String) throws {
    let bytes = Array("\(line)\n".utf8)
    guard write(terminal, bytes, bytes.count) == bytes.count else {
      throw CommandFailure("cannot type \"\(line)\": errno \(errno)")
    }
  }

  /// Sends the signal that a user's Ctrl-C sends.
  public func interrupt() { Glibc.kill(id, SIGINT) }

  /// Presses Ctrl and a letter.
  public func press(control letter: Character) throws {
    guard let code = letter.asciiValue, write(terminal, [code & 0x1F], 1) == 1 else {
      throw CommandFailure("cannot press Ctrl-\(letter)")
    }
  }

  /// Closes the terminal, as a broken connection does; the program can continue without it.
  public func hangUp() {
    isHungUp = true
    close(terminal)
  }

  /// Kills the program with SIGKILL.
  public func kill() { Glibc.kill(id, SIGKILL) }

  /// Waits until the program ends, and returns its exit code; nil after a signal.
  public func end(within limit: Duration = .seconds(60)) throws -> Int32? {
    let deadline = ContinuousClock.now + limit
    while try readMore() {
      guard ContinuousClock.now < deadline else {
        throw CommandFailure("the program did not end; the screen has \"\(screen)\"")
      }
    }
    var status: Int32 = 0
    guard waitpid(id, &status, 0) == id else { throw CommandFailure("the program is lost") }
    hasEnded = true
    return status & 0x7F == 0 ? (status >> 8) & 0xFF : nil
  }

  /// Waits a moment for new output and reads it; returns false at the end.
  private func readMore() throws -> Bool {
    var event = pollfd(fd: terminal, events: Int16(POLLIN), revents: 0)
    guard poll(&event, 1, 200) > 0 else { return true }
    var buffer = [UInt8](repeating: 0, count: 4096)
    let count = read(terminal, &buffer, buffer.count)
    // Reading fails when no program has the terminal open any more.
    guard count > 0 else { return false }
    bytes += buffer[..<count]
    return true
  }

  /// Makes a terminal, and returns it with the name of the program's end.
  private static func makeTerminal() throws -> (Int32, String) {
    let unlock: UInt = 0x4004_5431  // TIOCSPTLCK
    let tellNumber: UInt = 0x8004_5430  // TIOCGPTN
    let terminal = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)
    var isLocked: Int32 = 0
    var number: UInt32 = 0
    guard terminal >= 0, ioctl(terminal, unlock, &isLocked) == 0,
      ioctl(terminal, tellNumber, &number) == 0
    else { throw CommandFailure("cannot make a terminal: errno \(errno)") }
    return (terminal, "/dev/pts/\(number)")
  }
}
