import CorosyncStore
import Synchronization

/// The ssh targets at which machines were reached, by this program or by one that was interrupted.
///
/// The file may no longer lead there: the user gave the address, or a step has removed it.
final class KnownLogins: Sendable {
  /// The targets as records store them, by the names or nodeids of their machines.
  typealias Stored = [String: String]

  private struct State {
    var recorded: [String: SSHTarget] = [:]
    var reached: [String: SSHTarget] = [:]
    var hostNames: [String: String] = [:]
    var hasReadRecords = false
  }

  private let state = Mutex(State())

  /// The targets of an interrupted program.
  var recorded: [String: SSHTarget] { state.withLock { $0.recorded } }

  /// The targets of this program, by the labels of their machines.
  var reached: [String: SSHTarget] { state.withLock { $0.reached } }

  /// Notes where a machine was reached; the target of this machine is nil.
  func note(_ target: SSHTarget?, of label: String) {
    state.withLock { $0.reached[label] = target }
  }

  /// Notes where a member was reached, and its host name.
  func note(_ member: NodeConnection) {
    note(member.target, of: member.label)
    let hostName = member.hostName
    state.withLock { $0.hostNames[member.label] = hostName }
  }

  /// Returns the host name with which a member has answered; nil if none was noted.
  func hostName(of label: String) -> String? { state.withLock { $0.hostNames[label] } }

  /// Adds the valid targets of a record.
  func recall(_ stored: Stored?) {
    let targets = stored?.compactMapValues { SSHTarget($0) } ?? [:]
    state.withLock { $0.recorded.merge(targets) { _, new in new } }
  }

  /// Adds the targets of the unfinished job and series of a store, unless that was done before.
  func recallOnce(from store: ConfigurationStore) {
    if state.withLock({ exchange(&$0.hasReadRecords, with: true) }) { return }
    // The checks before a change report a record that can't be read.
    recall(try? JobFolder(in: store.journal.directory, clock: store.clock).record()?.logins)
    recall(try? store.journal.openSeries(of: store.file.realPath).first?.plan.logins)
  }
}
