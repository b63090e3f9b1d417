import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// Brings the changes that others have made meanwhile into the user's copy.
struct WorkingCopyRebaser {
  /// What the new copy contains.
  enum Result {
    /// The changes of both sides.
    case merged

    /// Only the current content of the file; the former copy is kept.
    case current
  }

  let target: TargetFile

  private var console: Console { target.console }

  /// Replaces the copy with one that is based on the current content of the file, as the user chooses.
  ///
  /// Throws to stop and keep the old copy.
  func rebase(_ copy: inout WorkingCopy, onto live: [UInt8]) throws -> Result {
    console.showChanges(from: copy.original, to: live)
    console.complain("error: the file was changed by someone else while you edited it")
    while console.isInteractive {
      switch console.answer(to: "Merge both", or: [.diff, .start], usual: .yes) {
      case .yes:
        if try merge(&copy, with: live) { return .merged }
      case .other(.diff): console.showDiff(from: copy.original, to: try copy.read())
      case .other(.start):
        let former = copy
        copy = try WorkingCopy.make(of: live, in: target)
        former.keep()
        return .current
      case .no, .other: throw CommandError(.refused, "nothing was written")
      }
    }
    throw CommandError(.refused, "nothing was written")
  }

  /// Merges the current file into a copy of an earlier run, before the editor opens it.
  ///
  /// A copy that can't be merged yet stays as it is, and gets ``rebase(_:onto:)`` after the editor.
  func catchUp(_ copy: inout WorkingCopy) throws {
    let live = try target.store.read().bytes
    // An editor recovers its unsaved text only into the content that it had opened.
    guard live != copy.original, !copy.hasInheritedText else { return }
    guard document(try copy.read()).isWellFormed else { return }
    console.showChanges(from: copy.original, to: live)
    if try merge(&copy, with: live) { console.complain("note: these changes are now in your copy") }
  }

  /// Replaces the copy with one that has the changes of both sides; returns false if there is none.
  ///
  /// The former copy stays if the new one lacks some of its work.
  private func merge(_ copy: inout WorkingCopy, with live: [UInt8]) throws -> Bool {
    let (base, mine, theirs) = (document(copy.original), document(try copy.read()), document(live))
    guard var merged = try merged(mine, into: theirs, base: base) else { return false }
    var lost = LinesLostInMerge(of: mine, in: merged, base: base, other: theirs)
    if !lost.isEmpty, let reversed = mergedKeepingLayout(of: mine, with: theirs, base: base) {
      merged = reversed
      lost = LinesLostInMerge(of: mine, in: merged, base: base, other: theirs)
    }
    let former = copy
    copy = try WorkingCopy.make(of: live, with: merged.bytes, in: target)
    if lost.isEmpty {
      former.removeAsReplaced()
    } else {
      console.complain(lost.notice(aboutCopyAt: former.path.string))
    }
    return true
  }

  /// Merges the changes of others into the user's text; nil if that would lose any of their work.
  private func mergedKeepingLayout(of mine: Document, with theirs: Document, base: Document)
    -> Document?
  {
    guard let merged = try? MergeChanges(from: base, to: theirs).apply(to: mine),
      LinesLostInMerge(of: theirs, in: merged, base: base, other: mine).isEmpty
    else { return nil }
    guard let version = Configuration(theirs).totem.configVersion?.value else { return merged }
    return try? SetConfigVersion(version).apply(to: merged)
  }

  /// Merges the user's changes into the live file; nil if they can't be merged.
  ///
  /// The user decides about conflicts.
  private func merged(_ mine: Document, into live: Document, base: Document) throws -> Document? {
    var merge = MergeChanges(from: base, to: mine)
    // After conflicts, the merge is tried again with the user's choices.
    while true {
      do throws(EditError) {
        return try merge.apply(to: live)
      } catch {
        guard case .conflicts(let conflicts) = error else {
          console.complain("error: \(error)")
          return nil
        }
        for conflict in conflicts { merge.choices[conflict.path] = try choose(conflict) }
      }
    }
  }

  private func choose(_ conflict: MergeConflict) throws -> MergeChanges.Side {
    console.complain("\(conflict)")
    switch console.answer(to: "Use your value", or: [.file], usual: .no) {
    case .yes: return .mine
    case .other: return .theirs
    case .no: throw CommandError(.refused, "nothing was written")
    }
  }

  private func document(_ bytes: [UInt8]) -> Document { Document(bytes, release: target.release) }
}

extension LinesLostInMerge {
  /// Returns the lines that say why a copy stays after a merge.
  func notice(aboutCopyAt path: String) -> [String] {
    guard let first = numbers.first else { return [] }
    return [
      "note: the merge lacks a part of your edit, first at line \(first): it carries over neither "
        + "the order and spacing of lines, nor values that lose a conflict",
      "that edit stays saved in: \(escaped(path))",
    ]
  }
}
