import CorosyncConf

/// What the measurements say about the paths between two machines.
///
/// To corosync, a peer with another key, address or nodeid looks the same as one behind a firewall. So a dead
/// path counts against the network only if both daemons are set up for it.
extension SurveyedMachine {
  /// True if a fault of the network separates two machines on every link of a file.
  func isCutOff(from other: SurveyedMachine, with file: Configuration) -> Bool {
    workingLinks(in: file).intersection(other.workingLinks(in: file)).allSatisfy { link in
      [self, other].allSatisfy { $0.hasLoaded(link, of: file) && !$0.facts.usesOldAddresses }
        && isDead(link, to: other) && shouldConnect(to: other, on: link)
    }
  }

  /// True if nothing but the network could keep two daemons apart on a link.
  func shouldConnect(to other: SurveyedMachine, on link: LinkNumber) -> Bool {
    guard let own = loaded, let theirs = other.loaded else { return false }
    let speakSameProtocol =
      own.totem.transport == theirs.totem.transport && own.port(of: link) == theirs.port(of: link)
      && !own.encryptsDifferently(than: theirs)
    guard speakSameProtocol else { return false }
    for machine in [self, other] {
      let (here, there) = (machine.node(in: own), machine.node(in: theirs))
      // knet drops the packets of a nodeid that it does not know.
      guard here?.id?.value == there?.id?.value else { return false }
      guard let written = here?.addresses[link]?.value else { return false }
      if let mine = addressInUse(of: here, on: link),
        let its = other.addressInUse(of: there, on: link)
      {
        if mine != its { return false }
      } else if written != there?.addresses[link]?.value {
        return false
      }
    }
    // If packets arrive in both directions, the keys are all that is wrong.
    let differentKeyFiles = key(for: own)?.checksum != other.key(for: theirs)?.checksum
    let forth = failsToDecrypt(other, on: link) ?? differentKeyFiles
    let back = other.failsToDecrypt(self, on: link) ?? differentKeyFiles
    return !(forth && back)
  }

  /// True if the log of either daemon shows that they use different keys.
  func hasKeyMismatch(with other: SurveyedMachine) -> Bool {
    guard let own = loaded, let theirs = other.loaded, !own.encryptsDifferently(than: theirs),
      other.state.nodeID.map(memberIDs.contains) != true
    else { return false }
    return own.links.contains { link in
      let logs = [failsToDecrypt(other, on: link), other.failsToDecrypt(self, on: link)]
      return logs.contains(true) && !logs.contains(false)
    }
  }

  /// The configuration of the running corosync, or its file if it gives no answer.
  var loaded: Configuration? {
    guard state.isRunning else { return nil }
    return running?.configuration ?? file
  }

  /// Returns the address that corosync uses for a node of the configuration that it has loaded.
  private func addressInUse(of node: Node?, on link: LinkNumber) -> IPAddress? {
    let reported = node?.id.flatMap { facts.addressInUse(of: $0.value, on: link) }
    return reported ?? node?.addresses[link].flatMap { address(of: $0.value, in: loaded) }
  }

  private func ownAddressInUse(on link: LinkNumber) -> IPAddress? {
    addressInUse(of: loaded.flatMap(node), on: link)
  }

  /// True if its corosync has the address and the port that a file gives it on a link.
  func hasLoaded(_ link: LinkNumber, of file: Configuration) -> Bool {
    let wanted = node(in: file)?.addresses[link].flatMap { address(of: $0.value, in: file) }
    return ownAddressInUse(on: link) == wanted
      && loaded?.port(of: link) == file.port(of: link)
  }

  private func isDead(_ link: LinkNumber, to other: SurveyedMachine) -> Bool {
    let path = diagnostics?.watch?.paths.first { path in
      path.link == link.rawValue && path.peer == other.state.cluster?.node
    }
    // A link that is just coming up has answers, but is not connected yet.
    return path.map { !$0.works && $0.pongsReceived == 0 } ?? false
  }

  /// Returns nil if the log can't be read.
  private func failsToDecrypt(_ other: SurveyedMachine, on link: LinkNumber) -> Bool? {
    guard let errors = diagnostics?.decryptionErrors else { return nil }
    return other.ownAddressInUse(on: link).map(errors.include) ?? false
  }
}
