import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The file and the daemon of the node on which this program runs.
///
/// Most parts of a change hold it, so it is a class: as a struct, it would be copied for each.
final class LocalNode: Sendable {
  let store: ConfigurationStore

  /// The running daemon that uses the file; nil if there is none.
  let daemon: (any ClusterRuntime)?

  /// The daemon that loads new contents; nil if there is none, or if they are not loaded.
  let cluster: (any ClusterRuntime)?
  let release: Release
  let setup: NodeSetup

  /// The reader of what the daemon reads along with its file; nil to check none of that.
  let host: HostReader?

  /// The time limit for the daemon to answer, or to run a content.
  let timeLimit: Duration

  /// The content that the members run, if changes are planned from it; nil to plan from the file.
  let runningFile: [UInt8]?

  init(
    store: ConfigurationStore, daemon: (any ClusterRuntime)?, cluster: (any ClusterRuntime)?,
    options: EditOptions, runningFile: [UInt8]? = nil
  ) {
    self.runningFile = runningFile
    self.store = store
    self.daemon = daemon
    self.cluster = cluster
    release = options.release
    setup = options.nodeSetup
    host = options.host
    timeLimit = options.verificationLimit
  }
}

/// A part of a change, with short ways to read this node's file and daemon.
protocol ReadsLocalNode {
  var localNode: LocalNode { get }
}

extension ReadsLocalNode {
  var store: ConfigurationStore { localNode.store }
  var cluster: (any ClusterRuntime)? { localNode.cluster }
  var clock: any StoreClock { store.clock }

  /// Parses a content for the release of the daemons.
  func document(_ bytes: [UInt8]) -> Document {
    var document =
      if localNode.daemon == nil { Document(bytes, release: localNode.release) } else {
        Document(ofClusterNode: bytes, release: localNode.release)
      }
    document.isOfProxmox = store.isOfProxmox
    document.profile = localNode.setup.profile
    if localNode.daemon != nil, let host = localNode.host {
      document.isFencingDisabled = { [document] in
        host.pacemaker(usedWith: Configuration(document))?.mayLackFencing == true
      }
    }
    return document
  }

  /// Returns the configuration in a content.
  func configuration(_ bytes: [UInt8]) -> Configuration { Configuration(document(bytes)) }

  /// Reads the file; if changes are planned from the running file, the result has that content.
  func readFile() throws(SafeEditError) -> Snapshot {
    let snapshot = try rethrowing(store.read())
    return localNode.runningFile.map(snapshot.with(bytes:)) ?? snapshot
  }

  /// Returns the configuration in ``readFile()``.
  func liveConfiguration() throws(SafeEditError) -> Configuration {
    configuration(try readFile().bytes)
  }

  /// True if changes are planned from the running file, which is not on disk yet.
  var plansFromRunningFile: Bool { localNode.runningFile != nil }

  func clusterState() throws(SafeEditError) -> ClusterState? {
    try rethrowing(cluster?.state(within: localNode.timeLimit), as: SafeEditError.cluster)
  }

  /// Returns the configuration that this node's daemon has loaded; without a daemon, that of the
  /// file.
  func running(besides file: Configuration) throws(SafeEditError) -> Configuration {
    guard let cluster else { return file }
    return try runningKeys(of: cluster).configuration(besides: file)
  }

  func runningKeys(of daemon: any ClusterRuntime) throws(SafeEditError) -> RunningConfiguration {
    try rethrowing(
      RunningConfiguration.read(
        from: daemon, host: localMachine.hostOfDaemon, release: localNode.release,
        within: localNode.timeLimit),
      as: SafeEditError.cluster)
  }
}
