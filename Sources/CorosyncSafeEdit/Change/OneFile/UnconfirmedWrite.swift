import CorosyncConf
import CorosyncStore

/// A change whose write of ``OneFile`` has failed, and may have replaced the file nevertheless.
///
/// It can be neither kept nor rolled back, because this node does not know which content the others
/// have. Its record stays open for ``ChangeRecovery``, which reads the file only after it has taken
/// the lock. On pmxcfs, that shows that this node is up to date again.
struct UnconfirmedWrite: WrittenChange, UsesEditContext {
  let context: EditContext
  let edit: PreparedEdit
  let id: EntryID
  let failure: WriteFailure

  var writeFailures: [String] { [failure.cause.description] }
  var wasInterrupted: Bool { false }

  func loadAndVerify() -> [String] { writeFailures }
  func keep() -> EditOutcome { rollBack(for: writeFailures) }

  func rollBack(for reasons: [String]) -> EditOutcome {
    var state = ["the change stays open until \"corosync-edit recover\" has settled it"]
    if store.backend.distributes {
      state.insert("the other nodes may have the new file, even if this node does not", at: 0)
    }
    var account = FailureAccount(reasons, state: state, nextStep: .recover)
    account.isContentUnknown = true
    let outcome = EditOutcome(
      .uncertain(reasons: reasons + state), edit, entry: id,
      state: try? cluster?.state(within: .seconds(2)))
    return outcome.explained(by: account)
  }
}
