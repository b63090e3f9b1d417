/// Changes the layout of a file and nothing else.
///
/// Each line is indented by the depth of its section. Keys are written `key: value`, and sections
/// `name {`. Blanks at the ends of lines are removed, and so are repeated blank lines and blank
/// lines at the start and end of the file. All lines get the line end that most of them have, the
/// last one too. Comments stay between the same lines and are indented like keys. Formatting a file
/// twice gives the same result as formatting it once.
///
/// Proxmox VE ends its files with a blank line. That line stays if the file has Proxmox VE's order of
/// sections, and gets its indentation of two blanks.
///
/// A line stays as it is if the daemon would read the new one differently or not at all: if it
/// would be longer than 510 bytes, or if it has odd bytes, such as a carriage return in a value.
public struct FormatDocument: EditOperation {
  /// The new layout.
  public let layout: Layout

  /// Creates the change to a layout.
  public init(_ layout: Layout = Layout()) { self.layout = layout }

  /// Returns the edits, which touch no names, values or texts of comments.
  ///
  /// Takes time linear in the file.
  ///
  /// Throws ``EditError/notWellFormed(problems:)`` for a file that the daemon can't read, and
  /// ``EditError/wouldChangeMeaning`` if the daemon would load different keys afterwards.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let document = index.document
    try document.requireWellFormed()
    let edits = LineFormatter(document, layout).edits()
    guard !edits.isEmpty else { return [] }
    guard let formatted = try? document.edited(edits), keepsMeaning(of: document, as: formatted)
    else { throw .wouldChangeMeaning }
    return edits
  }

  private func keepsMeaning(of old: Document, as new: Document) -> Bool {
    guard new.isWellFormed else { return false }
    let before = Projection(old)
    let after = Projection(new)
    let hasSameEntries = before.entries.elementsEqual(after.entries) { old, new in
      old.key == new.key && old.value == new.value
    }
    let hasSameProblems = before.problems.elementsEqual(after.problems) { old, new in
      old.kind == new.kind && old.key == new.key && old.value == new.value
    }
    let hasSameRoles = before.instances.map(\.role) == after.instances.map(\.role)
    return hasSameEntries && hasSameProblems && hasSameRoles
  }
}

/// The indentation that a formatted file gets.
public struct Layout: Sendable, Hashable {
  /// The indentation of a line for each section around it.
  public enum Indentation: Sendable, Hashable {
    /// One tab, as in the example file of corosync and in the manual pages' examples.
    case tab
    /// This many blanks; a number below 0 counts as 0, and one above 16 as 16.
    case blanks(Int)

    /// Reads `tab`, or a number from 0 to 16; nil for any other text.
    package init?(_ text: String) {
      if text == "tab" {
        self = .tab
      } else if let count = Int(text), (0...16).contains(count) {
        self = .blanks(count)
      } else {
        return nil
      }
    }

    var bytes: [UInt8] {
      switch self {
      case .tab: [.tab]
      case .blanks(let count): [UInt8](repeating: .space, count: min(max(count, 0), 16))
      }
    }
  }

  /// The indentation of a line for each section around it.
  public var indentation: Indentation

  /// Creates a layout; the default is that of corosync's own example file, with tabs.
  public init(indentation: Indentation = .tab) { self.indentation = indentation }
}
