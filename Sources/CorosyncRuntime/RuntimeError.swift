package import CorosyncConf

/// The reason why the running daemon could not be asked or changed.
@nonexhaustive
public enum RuntimeError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The daemon or its library answered with an error.
  case callFailed(CallSite, CorosyncErrorCode)

  /// The deadline passed.
  ///
  /// `site` is the last call that was started; nil if the operation has not started, because
  /// earlier ones did not return. `wasSent` is false if the daemon has certainly not carried out
  /// this call: the call was not made, or the daemon always answered that it was busy.
  case deadlinePassed(site: CallSite?, wasSent: Bool)

  /// Corosync runs without a quorum provider (`quorum.provider` is not set).
  case noQuorumProvider
  /// The type or length of the answer does not fit, for example because the daemon is newer.
  case unexpectedAnswer(CallSite)
  /// Corosync's client libraries are missing on this machine, or do not have the function.
  case noLibrary(CallSite)
  /// There is no thread or file descriptor left for the call; the number is an `errno`.
  case outOfResources(errno: Int32)

  /// The call that failed; nil if none was started.
  public var site: CallSite? {
    switch self {
    case .callFailed(let site, _), .unexpectedAnswer(let site), .noLibrary(let site): site
    case .deadlinePassed(let site, _): site
    case .noQuorumProvider: CallSite(.votequorumInitialize)
    case .outOfResources: nil
    }
  }

  /// The daemon's error code; nil if it gave none.
  public var code: CorosyncErrorCode? {
    if case .callFailed(_, let code) = self { code } else { nil }
  }

  /// True if a change or a reload may have been carried out despite the error.
  ///
  /// This is so if the answer to `cmap_set`, `cmap_delete`, `corosync_cfg_reload_config` or
  /// `votequorum_setexpected` is missing: the call timed out or the connection was lost after the
  /// request was sent. A reload goes to all nodes before this node reads its file. So, except for
  /// "try again", the errors of a reload say nothing about the other nodes.
  public var outcomeIsUnknown: Bool {
    switch self {
    case .deadlinePassed(let site, let wasSent):
      wasSent && site?.call.changesDaemon == true
    case .callFailed(let site, let code) where site.call == .cfgReload && code != .tryAgain:
      true
    case .callFailed(let site, let code):
      // `CS_ERR_LIBRARY` means that the connection was lost.
      code == .library && site.call.changesDaemon
    case .noQuorumProvider, .unexpectedAnswer, .noLibrary, .outOfResources:
      false
    }
  }

  /// True if the daemon is there, but was too busy to answer in time.
  package var isOfBusyDaemon: Bool {
    if case .deadlinePassed = self { return true }
    return code == .tryAgain
  }

  /// The error in one clause, with advice for the usual causes.
  public var description: String {
    switch self {
    case .callFailed(let site, let code):
      "\(site): "
        + (Self.advice(for: code, at: site).map { "\($0) (\(code.name))" } ?? code.description)
    case .deadlinePassed(nil, _):
      "corosync did not answer earlier calls within the deadline"
    case .deadlinePassed(let site?, wasSent: false):
      "\(site): the deadline passed before corosync took the request, try again later"
    case .deadlinePassed(let site?, wasSent: true) where outcomeIsUnknown:
      "\(site): no answer from corosync within the deadline, the request may still be carried out"
    case .deadlinePassed(let site?, wasSent: true):
      "\(site): no answer from corosync within the deadline"
    case .noQuorumProvider:
      "no quorum provider: corosync runs without 'quorum.provider: corosync_votequorum'"
    case .unexpectedAnswer(let site):
      "\(site): the reply does not match its type, corosync may be newer than this program"
    case .noLibrary(let site):
      "\(site): corosync's libraries are missing on this machine or too old, install corosync 3 or"
        + " the packages libcmap4, libcfg7 and libvotequorum8"
    case .outOfResources(let number):
      "no thread or file descriptor left for the calls to corosync (errno \(number)), check"
        + " 'ulimit -u' and 'ulimit -n'"
    }
  }

  private static func advice(for code: CorosyncErrorCode, at site: CallSite) -> String? {
    switch (code, site.call) {
    case (.library, let call) where call.opensConnection:
      "corosync is not running on this node, start it first"
    case (.library, _):
      "the connection to corosync was lost, check that it is still running"
    case (.tryAgain, _):
      "corosync is starting or busy, try again later"
    // Each connection has its buffers in /dev/shm.
    case (.noSpace, let call) where call.opensConnection:
      "no space left for the connection, check 'df -h /dev/shm'"
    case (.noMemory, _):
      "out of memory, check 'free -m' and 'df -h /dev/shm'"
    case (.noResources, _):
      "out of file descriptors or other resources, check 'ulimit -n' and corosync's log"
    case (.access, let call) where call.opensConnection:
      "this user is not allowed to connect to corosync, run as root or add a 'uidgid' section"
    case (.access, .cmapSet), (.access, .cmapDelete):
      "the key is read-only, change corosync.conf and reload instead"
    case (.invalidParameter, .cmapSet):
      "the value does not fit its type or has more than 16384 bytes"
    case (.notSupported, .cmapSet), (.notSupported, .cmapDelete):
      "the statistics map is read-only"
    case (.failedOperation, .cfgNodeStatus):
      "corosync knows no such node"
    default:
      nil
    }
  }
}

/// A call to corosync and its subject.
public struct CallSite: Hashable, Sendable, CustomStringConvertible {
  /// The subject of a call.
  package enum Subject: Hashable, Sendable {
    /// A key of a map.
    case key(CmapKey)
    /// All keys that start with this text; nil for all keys.
    case prefix(String?)
    /// A node, by its id.
    case node(UInt32)
  }

  /// The function that was called.
  package let call: DaemonCall
  /// The subject of the call; nil if it has none, such as a reload.
  package let subject: Subject?

  /// Creates a value for a call and its subject.
  package init(_ call: DaemonCall, _ subject: Subject? = nil) {
    self.call = call
    self.subject = subject
  }

  /// The name of the function and the subject, such as `cmap_get of 'totem.token'`.
  public var description: String {
    switch subject {
    case nil: call.rawValue
    case .key(let key): "\(call.rawValue) of '\(key)'"
    case .prefix(nil): "\(call.rawValue) of all keys"
    case .prefix(let prefix?): "\(call.rawValue) of '\(CmapValue.text(prefix))*'"
    case .node(let id): "\(call.rawValue) of node \(id)"
    }
  }
}

/// A function of corosync's client libraries that this module calls.
///
/// The raw value is the function's name in C.
package enum DaemonCall: String, Sendable, CaseIterable {
  /// Opens a connection to the daemon's map.
  case cmapInitialize = "cmap_initialize"
  /// Reads a key.
  case cmapGet = "cmap_get"
  /// Writes a key.
  case cmapSet = "cmap_set"
  /// Removes a key.
  case cmapDelete = "cmap_delete"
  /// Reads the next one of several keys.
  case cmapIterate = "cmap_iter_next"
  /// Subscribes to changes of keys.
  case cmapTrack = "cmap_track_add"
  /// Receives the reported changes.
  case cmapDispatch = "cmap_dispatch"
  /// Opens a connection to the configuration service.
  case cfgInitialize = "corosync_cfg_initialize"
  /// Makes all nodes load their configuration files.
  case cfgReload = "corosync_cfg_reload_config"
  /// Asks for the id of this node.
  case cfgLocalGet = "corosync_cfg_local_get"
  /// Asks for the links to a node.
  case cfgNodeStatus = "corosync_cfg_node_status_get"
  /// Opens a connection to the quorum service.
  case votequorumInitialize = "votequorum_initialize"
  /// Asks for the votes and the quorum.
  case votequorumInfo = "votequorum_getinfo"
  /// Changes the expected votes on all nodes.
  case votequorumSetExpected = "votequorum_setexpected"
  /// Unregisters the quorum device.
  case votequorumUnregisterDevice = "votequorum_qdevice_unregister"
  /// Opens a connection to the service for closed process groups.
  case cpgInitialize = "cpg_initialize"
  /// Joins a process group.
  case cpgJoin = "cpg_join"
  /// Asks for the members of a process group.
  case cpgMembership = "cpg_membership_get"

  /// True if the call only opens a connection.
  package var opensConnection: Bool {
    switch self {
    case .cmapInitialize, .cfgInitialize, .votequorumInitialize, .cpgInitialize: true
    default: false
    }
  }

  /// True if the call changes something in the daemon, or on all nodes in the case of a reload.
  package var changesDaemon: Bool {
    switch self {
    case .cmapSet, .cmapDelete, .cfgReload, .votequorumSetExpected, .votequorumUnregisterDevice:
      true
    default: false
    }
  }

  /// True if a thread that hangs in this call must be kept, and not replaced by a new one.
  ///
  /// If the call is still connecting, the next operation would wait for the same connection; so a
  /// daemon that hangs costs one thread, not one for each operation. If the thread has joined a
  /// process group, the process would leave the group with it.
  var keepsThread: Bool { opensConnection || self == .cpgJoin || self == .cpgMembership }
}
