import CorosyncStore

/// One attempt at a change, with what earlier attempts have shown.
struct ChangeAttempt {
  /// The places in which to look for the file that the cluster runs.
  enum Scope {
    /// The file on disk is taken as it is.
    case file

    /// This node's daemon; the others are asked only if something suggests an edit by hand.
    case thisNode
    case allMembers
  }

  enum End<Outcome> {
    case ended(Outcome)

    /// Something suggests an edit by hand, so the next attempt reads all members.
    case needsAllMembers

    /// Another program was faster, and nothing was written.
    ///
    /// What it has written is taken as it is, unless the files had edits by hand before.
    case overtaken(hadEdits: Bool)
  }

  /// The number of times that a change is made again because the file or the cluster has changed.
  static let limit = 20

  let scope: Scope

  /// True if another program was faster than an earlier attempt.
  let isRepeated: Bool
  let preflight: WritePreflight

  /// Makes attempts at a request until one ends; before each, settles what other programs have left.
  static func repeating<Outcome>(
    _ request: EditRequest, from scope: Scope, in context: EditContext,
    _ body: (ChangeAttempt) throws(SafeEditError) -> End<Outcome>
  ) throws(SafeEditError) -> Outcome {
    var scope = scope
    var isRepeated = false
    for number in 1...limit {
      let preflight = WritePreflight.awaitingFile(in: context)
      try context.refusingTypos(of: request).settle()
      do throws(SafeEditError) {
        switch try body(ChangeAttempt(scope: scope, isRepeated: isRepeated, preflight: preflight)) {
        case .ended(let outcome): return outcome
        case .needsAllMembers: scope = .allMembers
        case .overtaken(let hadEdits):
          scope = hadEdits ? .allMembers : .file
          isRepeated = true
        }
      } catch .clusterChanged where number < limit {
        // A step is checked just before it is made, so its plan is news to nobody.
        if case .command = context.perChange.role { context.observer.report(.checkingAgain) }
      } catch {
        // A program that began during this attempt has died, and the next attempt settles its change.
        guard case .busy(let entry) = error,
          (try? context.store.journal.isHeldByLivingProcess(entry.id)) == false
        else { throw error }
      }
    }
    throw .outrun(tries: limit)
  }
}
