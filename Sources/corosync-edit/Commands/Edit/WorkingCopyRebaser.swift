import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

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
      switch console.ask("(m)erge both, (e)dit the new file, or (q)uit and keep the copy? [m/e/q]")
      {
      case "m":
        if try merge(&copy, with: live) { return .merged }
      case "e":
        let former = copy
        copy = try WorkingCopy(of: live, in: target)
        former.keep()
        return .current
      case nil, "q", "s": throw CommandError(.refused, "nothing was written")
      default: continue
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
  private func merge(_ copy: inout WorkingCopy, with live: [UInt8]) throws -> Bool {
    guard let bytes = try merged(copy, with: live) else { return false }
    let former = copy
    copy = try WorkingCopy(of: live, with: bytes, in: target)
    former.removeAsReplaced()
    return true
  }

  /// Merges the user's changes with those in the live file; nil if they can't be merged.
  ///
  /// The user decides about conflicts.
  private func merged(_ copy: WorkingCopy, with live: [UInt8]) throws -> [UInt8]? {
    var merge = MergeChanges(from: document(copy.original), to: document(try copy.read()))
    // After conflicts, the merge is tried again with the user's choices.
    while true {
      do throws(EditError) {
        return try merge.apply(to: document(live)).bytes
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
    while true {
      switch console.ask("Keep the (f)ile's value, use (y)ours, or (q)uit? [f/y/q]") {
      case "f": return .theirs
      case "y": return .mine
      case nil, "q": throw CommandError(.refused, "nothing was written")
      default: continue
      }
    }
  }

  private func document(_ bytes: [UInt8]) -> Document { Document(bytes, release: target.release) }
}
