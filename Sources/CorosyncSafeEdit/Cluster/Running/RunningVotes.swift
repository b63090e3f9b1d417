import CorosyncConf
import CorosyncRuntime

/// The votes and quorum options that the members run, whatever their files say.
struct RunningVotes {
  private let state: ClusterState
  private(set) var settings: QuorumSettings

  /// False if the quorum device is known not to vote for some member.
  private var allHaveDeviceVote = true

  /// Starts with the file that this node's daemon runs, and with the options that it reports.
  init(of file: Configuration, in state: ClusterState) {
    self.state = state
    settings = QuorumSettings(file).withOptions(of: state.quorum)
  }

  /// Takes the votes of each member from the daemon, since each has read them from its own file.
  mutating func addVotes(from daemon: (any ClusterRuntime)?) throws(RuntimeError) {
    guard let daemon, state.quorum != nil else { return }
    let joined = state.joinedIDs
    for (place, member) in settings.members.enumerated() where joined.contains(member.id) {
      guard let votes = try daemon.votes(of: member.id, within: LocalDaemonProcess.askLimit)
      else { continue }
      settings.members[place].votes = votes.count
      if !votes.hasDeviceVote { allHaveDeviceVote = false }
    }
  }

  /// Stops counting on `two_node`, because another member runs without it.
  mutating func disregardTwoNode() { settings.twoNode = false }

  var live: LiveQuorum {
    LiveQuorum(state, running: settings, allHaveDeviceVote: allHaveDeviceVote)
  }
}
