import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The later changes of a file, which are lost if the content from before a change comes back.
struct ChangesLostByRestore {
  /// The highest number of changes that are listed one by one.
  private static let limit = 10

  /// The restored change, as `history` names it.
  private let name: String

  /// The changes, the oldest first.
  ///
  /// The heading is the command, or says that the change was made without this program.
  private var changes: [(heading: String, differences: [String])] = []

  init(
    than change: ChangesOfOneCommand, among all: [ChangesOfOneCommand], _ history: ChangeHistory,
    _ target: TargetFile
  )
    throws
  {
    let id = change.first.id
    name = history.name(of: change)
    let journal = target.store.journal
    // On Proxmox VE a change without ssh is on record only where it was made.
    let unrecorded =
      if target.store.backend.distributes {
        "made on another node, or without this program"
      } else {
        "made without this program"
      }
    var last = Configuration(try change.documents(in: target).new)
    func differences(to next: Configuration) -> [String] {
      defer { last = next }
      return PlanText(Plan(from: last, to: next), from: last, to: next).differences
    }
    for later in all where later.first.id > id && later.stands(in: journal) {
      // A record that can no longer be read is skipped.
      guard let (old, new) = try? later.documents(in: target) else { continue }
      add(unrecorded, differences(to: Configuration(old)))
      add(
        "\(history.name(of: later))  \(escaped(later.command))", differences(to: Configuration(new))
      )
    }
    add(unrecorded, differences(to: try target.configuration()))
  }

  private mutating func add(_ heading: String, _ differences: [String]) {
    if !differences.isEmpty { changes.append((heading, differences)) }
  }

  /// Such as `2 later changes`; nil if nothing was changed later.
  var countInWords: String? { changes.isEmpty ? nil : counted(changes.count, "later change") }

  /// The list for the user, shown before the change; empty if nothing was changed later.
  var lines: [String] {
    guard let countInWords else { return [] }
    let shown = changes.suffix(Self.limit).flatMap { change in
      ["  \(change.heading)"] + change.differences.map { "    \($0)" }
    }
    let rest = changes.count - Self.limit
    var lines = ["this also undoes \(countInWords):"]
    if rest > 0 { lines.append("  and \(counted(rest, "older one"))") }
    lines += shown
    lines.append("to keep later changes: \(here: "corosync-edit restore \(name) --only-this")")
    return lines
  }
}

extension ChangesOfOneCommand {
  /// Returns the contents before and after the change.
  func documents(in target: TargetFile) throws -> (old: Document, new: Document) {
    let journal = target.store.journal
    return (
      Document(try journal.oldBytes(of: first.id), release: target.release),
      Document(try journal.newBytes(of: (last ?? first).id), release: target.release)
    )
  }
}
