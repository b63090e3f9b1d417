import FoundationEssentials

/// What a repair has to know about a machine besides its ``MachineState``.
struct RepairFacts: Codable, Hashable, Sendable {
  /// The key files, log files and host names that occur in the files of the cluster.
  struct Request: Codable, Hashable, Sendable {
    var keyPaths: Set<String> = []
    var logPaths: Set<String> = []
    var hostNames: Set<String> = []

    /// The `Configuration.nodeIdentifiers` of the files.
    var nodelists: Set<[String]> = []

    /// The addresses to which the machine may need a route; nil for none.
    var routeTargets: Set<String>?

    /// True if a later request looks up the same names again.
    ///
    /// This request then gives up early on a slow name server. Otherwise this machine would wait
    /// for the name server first, and then once more together with the other machines.
    var isPreliminary = false
  }

  struct Key: Codable, Hashable, Sendable {
    let checksum: String

    /// True if corosync runs, and has read the file since it last changed.
    ///
    /// False proves nothing, because `chmod` counts as a change too.
    let isInUse: Bool

    /// The `config_version` of the last verified change, such as `key renew`, if the file has not
    /// changed since; otherwise nil.
    var verifiedVersion: UInt64?
  }

  /// A change in the machine's journal.
  struct Change: Codable, Hashable, Sendable {
    /// The end of a change; an open one that lacks its confirmation counts as rolled back.
    enum Result: String, Codable { case verified, rolledBack, other }

    let old: Data
    let new: Data
    let result: Result

    /// True if a repair has made it.
    var isRepair = false

    /// The `config_version` of its rollback file if the user has confirmed it without offline nodes.
    var overruledVersion: UInt64?
  }

  /// The state of the unfinished changes in the machine's journal.
  enum OpenChange: String, Codable, Sendable {
    /// A program is working on a change that has just begun, or whose deadline is still ahead.
    case inProgress
    /// A guard holds the rollback, or has loaded it, and only waits for other nodes.
    case awaitsNodes
    /// A change has not been confirmed, and nothing is rolling it back.
    case unconfirmed
    /// No program works on a change, or its guard has long been waiting for other nodes.
    case stalled
  }

  struct Proxmox: Codable, Hashable, Sendable {
    /// True if pmxcfs is mounted and answers.
    let isMounted: Bool

    /// The content of `/etc/pve/corosync.conf`; nil if there is none, or if pmxcfs is not mounted.
    let sharedFile: Data?
  }

  /// The keys that corosync has loaded; nil if no corosync answers.
  var running: RunningKeys?

  /// The contents of `corosync.conf.bak`, which a running corosync may have loaded.
  var backups: [Data]?

  /// Those of the requested key files that corosync could use, by their paths.
  var keys: [String: Key] = [:]

  /// Those of the requested log files that exist, and that corosync could not open.
  var unwritableLogs: [String] = []

  /// The addresses of the requested host names.
  var names: [String: [String]] = [:]

  /// The same lookups with their durations; nil if the program there can't look up names.
  var lookups: NameLookups?

  /// True if corosync resolved a host name to another address than the machine does now.
  var usesOldAddresses = false

  /// The addresses that corosync uses, by nodeid and link; nil unless it has loaded host names.
  var addressesInUse: [Int: [Int: String]]?

  /// Those of the requested addresses to which it has no route; nil if none were requested.
  var unroutable: [String]?

  /// The last changes of the file, newest first.
  var changes: [Change] = []
  var openChange: OpenChange?

  /// The ssh targets in the record of the machine's unfinished job or repair; nil without one.
  var logins: KnownLogins.Stored?

  /// The state of pmxcfs; nil unless the machine runs Proxmox VE.
  var proxmox: Proxmox?

  /// True if `node remove` has put the machine's file aside.
  var hasRemovedFile = false
}

/// How far a daemon has got with joining; it is read within a second or two, even if corosync stalls.
struct JoinProgress: Codable, Hashable, Sendable {
  var isRunning = false

  /// The nodeids of its members; nil if it gives no answer.
  var members: Set<UInt32>?

  /// The nodeids to which a link is connected; empty without knet, or without an answer.
  var connected: Set<UInt32> = []
}
