import Dispatch
import Synchronization
import SystemPackage

/// The last line of a terminal, which says what a command is doing and is overwritten.
enum ProgressLine {
  private enum State {
    /// Nothing was printed yet.
    case silent
    case shown
    case removed
  }

  private static let state = Mutex(State.silent)

  /// Shows that the command is working if it prints nothing for a second.
  static func showIfSilent() {
    DispatchQueue.global().asyncAfter(deadline: .now() + 1) {
      state.withLock { if $0 == .silent { write("working ...", &$0) } }
    }
  }

  static func show(_ text: String) { state.withLock { write(text, &$0) } }

  /// Replaces the text if the line is on the screen.
  static func refresh(_ text: String) { state.withLock { if $0 == .shown { write(text, &$0) } } }

  /// Removes the line; call this before anything is printed.
  static func end() { show("") }

  private static func write(_ text: String, _ state: inout State) {
    let line = (state == .shown ? "\r\u{1B}[K" : "") + text
    state = text.isEmpty ? .removed : .shown
    // An error means that the terminal is gone, and does not matter.
    if !line.isEmpty { _ = try? FileDescriptor.standardError.writeAll(line.utf8) }
  }
}
