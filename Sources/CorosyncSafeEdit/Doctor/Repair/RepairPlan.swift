import CorosyncConf

/// The steps that make a broken cluster whole, as ``RepairPlanner`` finds them.
package struct RepairPlan: Sendable {
  /// The steps for one machine.
  struct MachineSteps: Equatable {
    enum DaemonAction {
      case start, restart
      /// The machine can't join the others, and stays stopped.
      case stop
      /// The machine stays a member, and loads the file along with the other members.
      case reload
    }

    /// The way to stop the corosync of a ``StallingNode``.
    enum StallEnding {
      case kill

      /// Pacemaker is stopped first, as usual; if that fails, the machine has to be powered off.
      case orderlyStop
    }

    let label: String

    /// The faults that the steps correct; empty if they are only needed for other machines.
    var causes: [Cause] = []

    /// The bytes of the file that is replaced, empty if it is missing; nil if the file stays.
    var replacedFile: [UInt8]?
    var replacesKey = false

    /// True if the machine has an unfinished change, whose record is closed.
    var closesChanges = false

    /// True if the database of pmxcfs is backed up first.
    var savesDatabase = false

    /// True if the machine has the CIB of another cluster, which is moved aside.
    var putsPacemakerAside = false

    /// What is done to corosync; nil if it stays as it is.
    var daemon: DaemonAction?

    /// Nil unless a ``StallingNode`` restarts; it gets the file first, for whatever ends its corosync.
    var stallEnding: StallEnding?

    /// The running services that are stopped before corosync, in this order.
    var stoppedServices: [SystemService] = []

    /// The services that are started after corosync, in this order.
    var startedServices: [SystemService] = []

    /// The services that the repair which starts a corosync that stays stopped has to start too.
    var deferredServices: [SystemService] = []

    /// True if there is no step: all but the label and the causes have their default values.
    var isEmpty: Bool { self == MachineSteps(label: label, causes: causes) }
    var startsCorosync: Bool { daemon == .start || daemon == .restart }
    var stopsCorosync: Bool { daemon == .stop || daemon == .restart }
  }

  /// A content that somebody has written and no cluster has loaded; the repair replaces it.
  struct UnloadedEdit {
    let holder: String
    let file: Configuration
  }

  /// A choice that the evidence leaves to the user.
  struct Question {
    enum Subject: String { case configuration, key }

    var subject = Subject.configuration

    /// The answers; the source of each is the node that `--from` names for it.
    let candidates: [RepairTarget]

    /// The reason, as one clause.
    let reason: String
  }

  /// The file that the cluster should run; nil if there is none, or if the user has to choose.
  var target: RepairTarget?

  var question: Question?

  /// The running file of a member if it lacks settings, so that there is no ``target``.
  var incomplete: (member: String, file: Reconstruction)?

  /// The machine whose key file the others get; nil if the cluster has none.
  var keyHolder: String?

  /// The builds of corosync; nil if they all make the same of the chosen file.
  var builds: ClusterBuilds?

  /// The machines that have steps.
  var machines: [MachineSteps] = []

  /// The labels of all machines that should be members at the end.
  var expectedMembers: [String] = []

  /// The labels of the machines that a fault of the network keeps out.
  var cutOff: Set<String> = []

  /// The labels of the machines that reload their key file if it turns out that they use another key.
  var mayReloadKey: [String] = []

  /// The labels of the machines on which Pacemaker stays stopped, unless absent nodes join.
  var heldPacemakers: Set<String> = []

  /// True if each daemon must have joined, or be stopped again, before the next one starts.
  var startsOneByOne = false

  /// The machine that writes `/etc/pve/corosync.conf`, with what it has now; nil if that file stays.
  var sharedFile: (writer: String, bytes: [UInt8])?

  /// True if a pmxcfs joins a working partition, and may bring an older shared file with it.
  var joinsPmxcfs = false

  /// True if somebody has edited only the local copies, and the repair brings the ``sharedFile`` in
  /// line with them.
  var keepsEditOfCopies = false

  /// The machines on which the record of an earlier repair is closed.
  var staleRecords: [String] = []
  var edits: [UnloadedEdit] = []

  /// The reasons why machines don't belong to the cluster, by their labels.
  var exclusions: [String: Cause] = [:]

  /// The faults of files, keys and daemons that the repair leaves, by the labels of their machines.
  var obstacles: [String: Cause] = [:]

  /// The faults of files and keys on machines that an outside cause keeps out of the repair.
  var postponed: [String: [Cause]] = [:]

  /// The change that has to end before a repair can be planned; nil if there is none.
  var awaitedChange: DoctorReport.Finding?

  /// The risks that only the user can accept.
  var objections: [Objection] = []

  /// The effects that the user should know before agreeing, one clause each.
  var warnings: [String] = []

  /// True if nodes that have quorum may lose it.
  var interruptsQuorum = false

  /// True if there is anything to do.
  package var hasWork: Bool { changesCluster || !staleRecords.isEmpty }

  /// True if there is more to do than to close records.
  var changesCluster: Bool { !machines.isEmpty || sharedFile != nil }

  /// The names that `--from` accepts to settle the ``question``.
  var choices: [String] { question?.candidates.map(\.source) ?? [] }

  subscript(label: String) -> MachineSteps? { machines.first { $0.label == label } }

  func stopsCorosync(on label: String) -> Bool { self[label]?.stopsCorosync ?? false }

  /// True if the user, who has agreed to `other`, has agreed to this plan too.
  func isCovered(by other: RepairPlan) -> Bool {
    func withoutCause(_ steps: MachineSteps) -> MachineSteps {
      var steps = steps
      steps.causes = []
      return steps
    }
    let agreed = other.machines.map(withoutCause)
    let hasSameGoal =
      target?.file.document.bytes == other.target?.file.document.bytes
      && expectedMembers == other.expectedMembers
    let addsSteps = !machines.map(withoutCause).allSatisfy(agreed.contains)
    let replacesOtherSharedFile = sharedFile != nil && sharedFile?.bytes != other.sharedFile?.bytes
    let addsKeyReloads = !Set(mayReloadKey).isSubset(of: other.mayReloadKey)
    let addsLossOfQuorum = interruptsQuorum && !other.interruptsQuorum
    let asksForMore = addsSteps || replacesOtherSharedFile || addsKeyReloads || addsLossOfQuorum
    return hasSameGoal && !asksForMore
  }
}
