/// The part of a ``MachineState`` that shows the causes of problems; it takes seconds to read.
struct MachineDiagnostics: Codable, Sendable, Hashable {
  /// A folder to which corosync can't write.
  struct FolderFault: Codable, Sendable, Hashable {
    enum Kind: String, Codable, Sendable { case missing, readOnly, full }

    let path: String
    let kind: Kind
  }

  /// A host that is silent at its first address, and accepts connections at another one.
  struct SplitHost: Codable, Sendable, Hashable {
    let silent: String
    let answering: String
  }

  /// A change of the file that is not finished.
  struct OpenChange: Codable, Sendable, Hashable {
    let id: String

    /// True if a running program will finish or undo the change.
    let isWorkedOn: Bool

    /// The time until it is rolled back; nil unless it is waiting for confirmation.
    var secondsToConfirm: Int?

    /// The reasons why its rollback is held; nil if it is not.
    var holdReasons: [String]?

    /// True if a node that has made the change is no member; nil unless the change waits.
    var hasOfflineNodes: Bool?

    /// Nil unless it is waiting for confirmation.
    var decisions: DecisionForecast?

    /// The `config_version` of its rollback file; nil for a change of one node.
    var rollbackVersion: UInt64?
  }

  /// A series of changes, such as the move of a link, that is not finished.
  struct OpenSeries: Codable, Sendable, Hashable {
    /// The purpose and the progress, as one clause.
    let description: String

    /// True if a running program on this machine makes the steps.
    var isWorkedOn = false

    /// True if the series was begun on this machine.
    var isOwn = true

    /// True if it was not confirmed, and the nodes are rolling it back.
    var isRollingBack = false
  }

  /// The time of the machine's clock, in seconds since 1970.
  var time: Double

  var manager: InitSystem

  /// The program that installs packages, such as `apt`; nil if none is known.
  var installer: String?

  /// The active firewall; nil if it is not a known one.
  var firewall: FirewallTool?

  /// The states of the services by their names; nil if systemd does not run.
  var services: [String: SystemdUnitState]?
  var interfaces: [NetworkInterface]

  /// The addresses of the host names in the file, and of the machine's own name; nil if the
  /// program can't look up names.
  var names: [String: [String]]?

  /// The reason why `corosync -t` refuses the file; nil if it accepts it.
  var refusal: String?

  /// The first error in the folder `uidgid.d` beside the file; nil if there is none.
  var accessFault: String?

  /// The process id of the running corosync; nil if none runs.
  var process: Int32?

  /// True if a signal has stopped that process, so that it can't answer.
  var isStopped: Bool

  var folderFaults: [FolderFault]
  var portHolders: [ProgramOnPort]

  /// The machine's ends of the links that corosync runs; nil if they were not watched.
  var linkEndpoints: [LinkEndpoint]?

  /// What the next boot does about the link addresses that the machine lacks; nil if it has all.
  var originsOfMissingAddresses: [String: AddressOrigin]?

  /// True if corosync-qdevice is registered on this node, and gives no vote.
  var hasIdleDevice = false

  /// True if corosync-qdevice has certificates on the machine.
  var hasDeviceCertificates: Bool

  /// The answer of the quorum device's host; nil if the device votes or if there is none.
  var deviceHost: ReachabilityProbe.Answer?

  /// Nil unless that host is silent at one of its addresses, and answers at another.
  var deviceHostAddresses: SplitHost?

  /// True if corosync-qdevice has a session with that host; nil unless the host accepts connections.
  var isDeviceConnected: Bool?

  /// The settings of the running corosync-qdevice that differ from the file, one clause each; nil if
  /// there are none.
  var outdatedDeviceSettings: [String]?

  /// The program that starts the workloads of lost nodes; nil if there is none, or with quorum.
  var resourceManager: String?

  /// The errors that programs have logged since their last start, by the names of their services.
  var logged: [String: [String]]
  var proxmox: PmxcfsState?

  /// Nil if Pacemaker is not installed.
  var pacemakerDaemon: PacemakerDaemon?
  var openChange: OpenChange?

  /// True if the machine's file was put aside when its node was removed.
  var hasRemovedFile = false

  /// The series of changes that has begun and has not ended; nil if there is none.
  var openSeries: OpenSeries?

  /// True if corosync has left its lock file, as it does unless it is stopped in order.
  var hasEndedAbruptly = false

  /// The links during some seconds; nil if corosync does not run or answer.
  var watch: LinkMeasurement?
  var packetFilter = PacketFilterEvidence()
  var eventLog = MachineEventLog()

  /// True if `corosync -t` could not be run, so that ``refusal`` says nothing.
  var isFileUntested = false

  /// The keys that corosync will use only after a restart; nil if there are none.
  var keysForRestart: [String]?

  /// The links whose pings use other timers than the loaded file gives; nil if there are none.
  var linksWithOutdatedPings: [UInt8]?

  /// The UDP ports that corosync has bound; nil if they were not looked at.
  var boundPorts: Set<Int>?

  /// The reason why the records of changes and jobs can't be read; nil if they can.
  var unreadableRecords: Objection?

  /// The packets that corosync failed to decrypt during the ``watch``; nil if its log can't be read.
  var decryptionErrors: DecryptionErrors?

  /// The lines that corosync's log repeats most; nil unless the ``watch`` has shown trouble.
  var repeatedLogLines: [RepeatedLogLine]?

  /// True if corosync has had quorum since the boot; nil if the logs don't tell, or were not asked.
  ///
  /// They are asked only where Pacemaker runs without quorum.
  var hasHadQuorum: Bool?

  /// The changes that the nodes which it does not see have missed.
  var missedChanges: [MissedChange.Reminder] = []

  /// Empty on other machines than those of Proxmox VE.
  var strandedGuests: [StrandedGuests] = []

  /// The time at which the request arrived, in seconds since 1970.
  ///
  /// All machines get it at once, so the differences between these times are those of the clocks.
  var requestTime = 0.0

  /// The reasons why facts could not be read, by the subjects of their checks; nil if there are none.
  var failedReads: [String: String]?
}
