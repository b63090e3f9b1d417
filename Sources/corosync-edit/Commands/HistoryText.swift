import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore

/// The recorded changes of a file as lines for the user.
struct HistoryText {
  /// The cells of each change, the newest first.
  private let rows: [[String]]

  /// The width at which commands are cut off; nil to print them whole.
  private let width: Int?

  /// `file` is the present content; nil if it can't be read.
  init(_ history: ChangeHistory, file: [UInt8]?, width: Int?) {
    rows = history.changes.enumerated().flatMap { index, change in
      let later = history.foreignChange(afterChangeAt: index, file: file).map(Self.row)
      return [later, Self.row(of: change, in: history)].compactMap(\.self)
    }
    self.width = width
  }

  /// The list, with one line for each command; `limit` shortens it: see ``Console/fitted(_:)``.
  func lines(_ limit: Int?) -> [String] {
    let list = ShortenedList(rows, limit: limit) { _ in "older" }
    let head = ["id", "date", "user", "version", "result", "command"]
    let table = TextTable(rows: [head] + list.shown, rightAligned: [0])
    return table.unwrappedLines.map(cutOff) + list.rest
  }

  private static func row(of change: ChangesOfOneCommand, in history: ChangeHistory) -> [String] {
    let command = escaped(shortened(change.command))
    // The summary comes first, because a terminal cuts off the end of the line.
    return [
      history.name(of: change), change.time.brief(at: .now),
      escaped(change.first.change.userName), change.versions, change.stageName,
      history.summary(of: change).map { "\($0) (\(command))" } ?? command,
    ]
  }

  private static func row(of change: ForeignChange) -> [String] {
    let versions = "\(versionText(change.oldVersion)) -> \(versionText(change.newVersion))"
    let source = "changed by something else"
    return ["-", "-", "-", versions, "-", change.summary.map { "\($0) (\(source))" } ?? source]
  }

  private func cutOff(_ line: String) -> String {
    guard let width, line.count > width, width > 3 else { return line }
    let start = line.prefix(width - 3)
    guard let lastSpace = start.lastIndex(of: " ") else { return "\(start)..." }
    return "\(start[...lastSpace])\(Self.pathOfKey(in: start[lastSpace...].dropFirst()))..."
  }

  /// Returns the path with which a cut word begins; empty if the word is no path of a key.
  ///
  /// Other words are left out, because half an address or number would look like a whole one.
  private static func pathOfKey(in word: Substring) -> String {
    let section = word.drop { $0 == "'" }.prefix { $0 != "." }
    guard !section.isEmpty, Catalogue.section(String(section)) != nil else { return "" }
    return SetCommand.split(String(word))?.path ?? String(word)
  }

  /// The command without the name of this program, and without options that don't affect the change.
  private static func shortened(_ command: String) -> String {
    var words = words(of: command)[...]
    guard words.popFirst() == "corosync-edit" else { return command }
    var kept: [Substring] = []
    while let word = words.popFirst() {
      if ["--file", "-f", "--state-dir"].contains(word) {
        // The option's value is left out too.
        _ = words.popFirst()
      } else if !["--yes", "-y"].contains(word) {
        kept.append(word)
      }
    }
    return kept.joined(separator: " ")
  }

  /// Splits a command at the spaces outside of single quotes.
  private static func words(of command: String) -> [Substring] {
    var isQuoted = false
    // True after a backslash outside of quotes, as in the `'\''` that stands for a quote.
    var isEscaped = false
    return command.split { character in
      if character == "'", !isEscaped { isQuoted.toggle() }
      isEscaped = character == "\\" && !isQuoted
      return character == " " && !isQuoted
    }
  }

  /// The facts of one change, its steps, and the lines that it has changed.
  static func details(of change: ChangesOfOneCommand, in journal: Journal) throws -> [String] {
    let first = change.first
    let entries = change.entries
    let isSingleEntry = entries.count == 1
    var lines = [
      "change:  \(first.id)", "date:    \(change.time)",
      "user:    \(escaped(first.change.userName))",
      "command: \(escaped(isSingleEntry ? first.change.command : change.command))",
      "version: \(change.versions)",
      "result:  \(isSingleEntry ? first.stage.rawValue : change.stageName)",
    ]
    if entries.count > 1 {
      lines += entries.map { "step:    \($0.id)  \($0.stage.rawValue)" }
    }
    let old = try journal.oldBytes(of: first.id)
    // `change.last` is the last entry that has succeeded; nil if none has.
    let new = try journal.newBytes(of: (change.last ?? first).id)
    return lines + LineDifference(from: old, to: new).lines
  }
}

extension ChangesOfOneCommand {
  fileprivate var time: LocalDateTime {
    LocalDateTime(seconds: Double(first.id.time.secondsSince1970))
  }

  /// The `config_version` before the first entry and after the last one, or its rollback.
  fileprivate var versions: String {
    let end = entries.last ?? first
    let rollback = end.stage == .rolledBack ? end.change.rollbackVersion : nil
    func text(_ version: String?) -> String { versionText(version.flatMap { UInt64($0) }) }
    return "\(text(first.change.oldVersion)) -> \(text(rollback ?? end.change.newVersion))"
  }

  fileprivate var stageName: String { stage?.rawValue ?? "partial" }
}
