import CorosyncSafeEdit
import CorosyncStore
import Glibc
import SystemPackage

/// The editor that the user chose, or else the first usual one that is installed.
struct UserTextEditor: TextEditor {
  /// The command for a shell: a program, possibly with options.
  private let command: String

  /// Finds the editor; throws ``CommandError`` if there is none, or no terminal for it.
  init() throws {
    let chosen = ["VISUAL", "EDITOR"].lazy.compactMap { variable($0) }.first { !$0.isEmpty }
    guard let command = chosen ?? Self.usual.first(where: isInstalled) else {
      throw CommandError(
        .files,
        "no editor was found (\(Self.usual.joined(separator: ", ")))",
        hints: ["install one, or put VISUAL=PROGRAM before the command"])
    }
    // Only the usual editors are known to need a terminal.
    let program = command.split(separator: " ").first.map(String.init) ?? ""
    if Self.usual.contains(program), isatty(STDIN_FILENO) == 0 || isatty(STDOUT_FILENO) == 0 {
      throw CommandError(
        .refused,
        "there is no terminal for the editor \"\(command)\"",
        hints: [
          "to change a key: corosync-edit set PATH VALUE",
          "to apply a prepared file: corosync-edit apply FILE",
        ])
    }
    self.command = command
  }

  /// The usual editors in the order of sensible-editor(1).
  private static let usual = ["editor", "nano", "vim", "vi"]

  /// The editors that go to a line if `+LINE` comes before the file.
  private static let takingLine: Set<String> = [
    "emacs", "emacs-gtk", "emacs-nox", "emacsclient", "gvim", "joe", "kak", "mcedit", "mg", "micro",
    "nano", "nvi", "nvim", "pico", "vi", "vim",
  ]

  /// True if the editor is known to take `+LINE`; any other would open a file with that name.
  private var takesLine: Bool {
    let words = command.split(separator: " ").map(String.init)
    guard let program = words.first, !words.contains("--"), !command.contains(where: ";&|".contains)
    else { return false }
    // On Debian, "editor" and "vi" are links to the user's choice, such as vim.basic.
    let file = program.contains("/") ? program : path(ofProgram: program)
    let target = file.flatMap { try? BoundedFileSystem().resolve(FilePath($0)) }?.stem
    if target == "busybox" { return false }
    return [FilePath(program).stem, target].contains { $0.map(Self.takingLine.contains) ?? false }
  }

  /// Opens a file and waits until the editor ends; throws ``CommandError`` if it fails.
  ///
  /// The cursor starts in `line` if the editor can be told so.
  ///
  /// Ctrl-C and Ctrl-\ go to the editor and its commands as usual. This program, and the shell that
  /// starts the editor, keep running.
  func open(_ path: FilePath, at line: Int?) throws {
    var arguments = [path.string]
    if let line, takesLine { arguments.insert("+\(line)", at: 0) }
    let status: Int32
    do {
      // A shell runs the command, because the variable may hold options. The trap keeps the shell
      // running. The editor does not inherit a trap, but it would inherit an ignored signal.
      status = try CommonSignalSetup.ignoring([SIGINT, SIGQUIT]) {
        try ExternalProgram.runOnTerminal(
          "/bin/sh", ["-c", "trap : INT QUIT; \(command) \"$@\"", "sh"] + arguments)
      }
    } catch {
      throw CommandError(.files, "cannot start the editor \"\(command)\": \(error)")
    }
    // The shell's status for a program that it does not find.
    if status == 127 {
      throw CommandError(
        .files,
        "the editor \"\(command)\" was not found",
        hints: ["to use another one, put VISUAL=PROGRAM before the command"])
    }
    guard status == 0 else {
      throw CommandError(.files, "the editor \"\(command)\" exited with status \(status)")
    }
  }
}
