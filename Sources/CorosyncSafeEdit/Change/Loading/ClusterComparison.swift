package import CorosyncConf

/// A comparison of the running cluster with the file.
package struct ClusterComparison: Sendable {
  /// The configuration in the file.
  package let configuration: Configuration
  /// The state of the cluster as this node's daemon reports it.
  package let state: ClusterState
  /// The differences between the cluster and the file.
  package let verification: Verification

  /// The nodes of the file that are not members.
  package let away: [NodeID]

  /// The problem of this node's copy of a shared file, as one clause; nil if there is none.
  package let copyFault: String?

  /// The content of this copy if it differs from the file; nil otherwise.
  let copy: [UInt8]?

  /// The lines of a shared file that Proxmox VE can't read, one clause each.
  let unreadableLines: [String]

  /// The problems, one clause each.
  ///
  /// Empty if the cluster runs the configuration in the file and, on Proxmox VE, its tools can read
  /// the file.
  package var messages: [String] { differences + unreadableLines }

  /// The differences between the cluster and the file, one clause each.
  var differences: [String] {
    away.map { notMembers([configuration.label(of: $0)]) } + differencesOfMembers
  }

  /// The ``messages`` that are not about the nodes which are ``away``.
  var messagesAboutMembers: [String] { differencesOfMembers + unreadableLines }

  private var differencesOfMembers: [String] {
    failures.map { $0.message(in: configuration, version: verification.version) }
      + [copyFault].compactMap(\.self)
  }

  /// True if corosync or corosync-qdevice will use a value of the file only after a restart.
  var needsRestart: Bool { failures.contains(where: \.waitsForRestart) }

  /// The differences, without those that only follow from the copy that the daemon has loaded.
  private var failures: [Verification.Failure] {
    let running = state.loadedVersion
    guard let copy, running != nil, Configuration(Document(copy)).configVersion == running else {
      return verification.failures
    }
    return verification.failures.filter { failure in
      switch failure {
      case .memberVersion(_, let found): found != running
      case .keyDiffers, .keyWaits, .keyNotInFile, .pingsDiffer: false
      default: true
      }
    }
  }
}

extension NodeComparison {
  init(_ running: ClusterComparison) {
    self.init(
      cluster: running.state, messages: running.messages, needsRestart: running.needsRestart,
      hasDeadLinks: running.verification.failures.contains(where: \.isDeadLink))
  }
}

extension Verification.Failure {
  var waitsForRestart: Bool { if case .keyWaits = self { true } else { false } }
}
