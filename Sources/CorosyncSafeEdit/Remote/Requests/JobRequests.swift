import FoundationEssentials

// The requests of jobs, which any machine can carry out, even if it is not a node.

// MARK: The record

/// Writes the record of a job, if the machine has none, an older one of it, or that of `replaced`.
struct RecordJob: NodeRequest {
  let record: JobRecord
  var replaced: String?
}

/// Removes the record of the job with this id.
struct CloseJobRecord: NodeRequest {
  let id: String
}

/// Stores the state of Pacemaker until the record is closed.
struct PutPacemakerSnapshot: NodeRequest {
  let snapshot: PacemakerSnapshot
}

// MARK: Services

/// Starts or stops a service, or enables it for the start of the machine.
struct ControlService: NodeRequest {
  let service: SystemService
  let action: SystemService.Action

  init(_ service: SystemService, _ action: SystemService.Action) {
    self.service = service
    self.action = action
  }

  var limit: Duration { SystemService.answerLimit + .seconds(service.extraSeconds(for: action)) }

  var awaited: AwaitedReply {
    switch action {
    case .start, .stop, .restart: .work("\(service) to \(action.rawValue)")
    case .enable: .work("\(service) to be enabled")
    case .disable: .work("\(service) to be disabled")
    }
  }
}

/// The reply is the output of the script.
extension DeviceTask: NodeRequest {
  typealias Reply = Data

  var limit: Duration { SystemService.answerLimit }
}

/// The reply is the output of Pacemaker's tool.
extension PacemakerTask: NodeRequest {
  typealias Reply = Data

  var limit: Duration { SystemService.answerLimit }
  var awaited: AwaitedReply { .work("Pacemaker") }
}

/// Unregisters a ``LeftoverDevice``; returns false if there is none.
struct UnregisterDevice: NodeRequest {
  typealias Reply = Bool
}

// MARK: Files and keys

/// The files that a machine needs to join a cluster.
struct FilesForNewcomer: Codable, Hashable, Sendable {
  let configuration: Data

  /// The content of the key file; nil if it is copied in another way or not used.
  let key: Data?

  /// The command that adds the node, for the journal of the machine.
  let command: String

  /// The owners and modes that the two files have on a member; nil for the defaults.
  var configurationAccess: PortableFileAccess?
  var keyAccess: PortableFileAccess?
}

/// Refuses a content with which the machine's corosync would not start.
struct CheckFile: NodeRequest {
  let file: Data

  var awaited: AwaitedReply { .checkOfFile }
}

/// Writes the files of a cluster; corosync must be stopped.
struct PutFiles: NodeRequest {
  let files: FilesForNewcomer
}

extension PutFiles {
  /// Creates the request that gives a machine a file, and leaves its key as it is.
  init(_ bytes: some Sequence<UInt8>, by command: String) {
    files = FilesForNewcomer(configuration: Data(bytes), key: nil, command: command)
  }
}

/// Writes the files of a cluster, and keeps the former ones until the record is closed.
struct ReplaceFiles: NodeRequest {
  let files: FilesForNewcomer
}

/// Stops corosync and brings the former files back, if they were replaced.
struct RestoreFiles: NodeRequest {
  var limit: Duration { SystemService.answerLimit }
}

/// Renames the configuration and key file of a removed node; returns the new paths.
///
/// Its corosync could otherwise start with them and form a cluster of its own.
struct PutFilesAside: NodeRequest {
  typealias Reply = [String]
}

/// Writes a key file, even if one already exists.
struct PutKey: NodeRequest {
  let key: Data
  let path: String
}

/// Removes all temporary key files of this final path, unless corosync may still read one.
struct DropNewKeys: NodeRequest {
  let place: String
}

/// Writes the key by which Pacemaker reaches its remote nodes.
struct PutPacemakerKey: NodeRequest {
  let key: Data
}

// MARK: A node of Proxmox VE that is to stand alone

/// Copies the database of pmxcfs, `corosync.conf`, a key file and the HA files.
struct CopyNodeFiles: NodeRequest {
  let name: String
  let keyPath: String

  var limit: Duration { SystemService.answerLimit }
}

/// Takes `corosync.conf` out of pmxcfs, and renames the files of corosync, which must be stopped.
///
/// This is one request, because root can't log in while pmxcfs is stopped. It is completed even if
/// the program that sent it dies.
struct MakeStandalone: NodeRequest {
  let keyPath: String

  /// True if the node gives up the cluster's ID for one of its own.
  let renewsClusterID: Bool

  var limit: Duration { SystemService.answerLimit * 3 }
}
