import CorosyncConf

/// A build of corosync that refuses a file's encryption or transport, or uses another encryption
/// than the nodes that it has to join.
struct BuildConflict: Equatable {
  /// The id of the objection.
  static let id = "build-conflict"

  /// The reason why a node refuses a file with which only some of the running builds would encrypt.
  static let ofRunningNodes =
    "it runs another build of corosync than this node, and only one of the two would encrypt with "
    + "the new file; keep crypto_cipher and crypto_hash in the file"

  let release: Release

  /// What the build does with the file, as a predicate.
  private let effect: String

  /// Returns nil if the build agrees with the others, or if it is unknown.
  ///
  /// `others` is the build of the nodes that will be running; nil if none will.
  init?(of release: Release?, with file: Configuration, besides others: Release.Build?) {
    guard let release, let task = file.upgradeTask else { return nil }
    self.release = release
    guard let own = file.read(by: release.build).trafficSettings else {
      if case .convert(let transport) = task {
        effect = "has no transport \(transport.rawValue), and does not start with the file"
      } else if release.isAlwaysEncrypted {
        effect = "always encrypts, and does not start with a file that turns this off"
      } else {
        effect = "does not start with a file that has a cipher but no hash"
      }
      return
    }
    guard let others, file.read(by: others).trafficSettings != own else { return nil }
    effect =
      if release.isAlwaysEncrypted {
        "always encrypts, and can't join nodes that don't"
      } else {
        "does not encrypt with this file, and can't join nodes that always do"
      }
  }

  /// Creates the conflict of a build that always encrypts, in a cluster that has no key.
  init(withoutKeyFor release: Release) {
    self.release = release
    effect = "always encrypts, and does not start because no node has a key"
  }

  /// Returns the conflict as one clause; `role` is "installed" or "running".
  func message(_ role: String = "installed") -> String {
    "the \(role) corosync \(release) \(effect)"
  }

  /// Returns the objection to starting this build on a node of a running cluster.
  func objection(on node: String, to file: Configuration) -> Objection {
    Objection(
      node: node, id: Self.id, message: message(),
      advice: file.upgradeTask.map { "first run on a member: \(here: $0.command)" } ?? "")
  }
}
