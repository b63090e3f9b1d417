import CorosyncConf
import CorosyncStore

/// Starts the quorum device that a change has added, also if its command was killed before that.
struct DeviceStarter: UsesEditContext {
  let context: EditContext
  let request: EditRequest

  /// The runner of the command's other jobs; nil if it has none.
  var restarter: ChangeRestarter?

  /// Runs the job; `former` is the file without the device, and `file` the outcome of its change.
  func start(addedTo former: Configuration, after file: FileOutcome?, asks: Bool)
    -> ChangeOutcome.Restart
  {
    do {
      let runner = if let restarter { restarter } else { try ChangeRestarter(context, request) }
      return runner.startDevice(addedTo: former, after: file, asks: asks)
    } catch {
      return .refused(error)
    }
  }

  /// Returns the file before a device that has yet to be started, with the review of its addition.
  func unstartedDevice() -> (former: Configuration, review: ChangeReview)? {
    guard !role.isPreview, let former = fileBeforeUnstartedDevice(),
      let live = try? liveConfiguration()
    else { return nil }
    var change = ReviewedChange(from: former, to: live, on: localNode)
    change.state = try? clusterState()
    change.reach = options.reach
    change.mayStartDevice = true
    change.endsOnAllNodes = !options.leavesOthers && perChange.confirmWithin == nil
    return (former, DeviceReview(change).review)
  }
}

extension ReadsLocalNode {
  /// Returns the file before the last command, if that has added a device which is not running here.
  func fileBeforeUnstartedDevice() -> Configuration? {
    guard (try? liveConfiguration())?.quorum.device != nil,
      (try? clusterState())?.quorum?.device == .missing,
      let entries = try? store.entries(), let last = entries.first, last.stage == .verified
    else { return nil }
    return entries.prefix { $0.change.command == last.change.command }.lazy
      .compactMap { try? store.journal.oldBytes(of: $0.id) }.map(configuration)
      .first { $0.quorum.device == nil }
  }
}
