/// The next step that makes a cluster ready for the default build of corosync 3.2.
///
/// That build always encrypts, and has only knet.
package enum UpgradeTask: Sendable, Hashable {
  /// The cluster uses udp or udpu.
  case convert(from: Transport)

  /// The traffic is only authenticated; a reload can't safely add the cipher.
  case addCipher

  /// The file does not turn encryption on.
  case renewKey

  /// The command that does it on a running cluster.
  package var command: ShellCommand {
    switch self {
    case .convert: "corosync-edit convert --in-place --restart"
    case .addCipher: "corosync-edit set totem.crypto_cipher aes256 --restart"
    case .renewKey: "corosync-edit key renew"
    }
  }

  /// The command in quotes, and for a conversion also the one that follows it.
  package var instruction: String {
    guard case .convert = self else { return "run \"\(command)\"" }
    return "run \"\(command)\", and then \"\(Self.renewKey.command)\""
  }
}

extension Configuration {
  /// The task that the file leaves, whichever build reads it; nil if all builds treat it alike.
  package var upgradeTask: UpgradeTask? {
    let totem = read(by: .udpu).totem
    guard let transport = totem.transport else { return nil }
    guard transport == .knet else { return .convert(from: transport) }
    if totem.crypto.effectiveHash == "none" { return .renewKey }
    return totem.crypto.effectiveCipher == "none" ? .addCipher : nil
  }

  /// The work to do before any node gets the default build of corosync 3.2, as one clause.
  ///
  /// Nil if an upgraded node can join the others without any change.
  public var taskBeforeUpgrade: String? {
    guard !projection.release.isAlwaysEncrypted, nodes.count > 1, totem.transport != nil,
      let task = upgradeTask
    else { return nil }
    let effect =
      if case .convert(let transport) = task {
        "has no \"\(transport.rawValue)\""
      } else if read(by: .standard).trafficSettings == nil {
        "does not start with this file"
      } else {
        "always encrypts and would isolate that node"
      }
    return "before upgrading a node to corosync 3.2, whose default build \(effect), "
      + task.instruction
  }
}
