/// Predicts the effect of a reload on each changed key.
///
/// The effect follows from the catalogue, and from the nodes and links that both files have.
struct ReloadEffectPredictor {
  private typealias Change = ConfigurationDifference.Change

  private let subject: HazardSubject
  private var old: Configuration { subject.old }
  private var new: Configuration { subject.new }
  private var release: Release { new.document.release }

  /// Creates a predictor for daemons of the release that the subject's new file was read for.
  init(_ subject: HazardSubject) { self.subject = subject }

  func effect(of change: ConfigurationDifference.Change) -> ChangeEffect {
    guard let key = Catalogue.key(for: change.key) else { return .none }
    // The catalogue has the addresses under the manual's placeholder, which is no key itself.
    if change.name.hasSuffix(".ringX_addr") { return .none }
    if let effect = effectByTransport(key) { return effect }
    let link = key.section == "totem.interface" ? link(of: change.key) : nil
    // The default port depends on the link, so this key is compared by its own rule.
    if let link, key.name == "mcastport" { return portEffect(on: link) }
    if keepsValueInEffect(change, key) { return .alreadyInEffect }
    if let link, key.name == "knet_transport" {
      return subject.keptLinks.contains(link) ? .refused : .live
    }
    return effectByCatalogue(of: change, key)
  }

  /// Returns the effect that the catalogue has for a key, with the exceptions for this change.
  private func effectByCatalogue(of change: Change, _ key: CatalogueKey) -> ChangeEffect {
    switch key.effect(in: release) {
    case .live:
      if isUnseenLimit(change, key) || endsCompression(key) { return .restartShownAsNew }
      // If the device is new, corosync-qdevice reads the heuristics only when it starts.
      let addsDevice = old.quorum.device == nil && new.quorum.device != nil
      if key.section == "quorum.device.heuristics", addsDevice { return .qdeviceRestart }
      let isRemovalIgnored = staysInMap(change) || keepsLogFile(change)
      return isRemovalIgnored ? .restart : .live
    case .refused: return .refused
    case .refusedOnExistingLink: return addressEffect(change)
    case .dangerous:
      // A `nodeid` that is added or removed together with its node does no harm.
      let isNode = key.section == "nodelist.node"
      let isAddedOrRemoved = change.old == nil || change.new == nil
      return isNode && isAddedOrRemoved ? .live : .harmful
    case .restartWithNotice:
      // The map keeps the old value of a changed key, but drops most keys that are removed.
      let isRemoved = change.new == nil
      let mapKeepsOldValue = !isRemoved || staysInMap(change)
      return mapKeepsOldValue ? .restart : .restartShownAsNew
    case .restartSilently: return .restartShownAsNew
    case .qdeviceRestart:
      // votequorum follows some keys in the running map by itself.
      return key.isLiveInCmap(in: release) ? .liveAndQdeviceRestart : .qdeviceRestart
    case .none: return .none
    }
  }

  /// Returns true if the key is a new limit for the host.
  ///
  /// The daemon's monitor notices limits that are changed or removed, but not new ones. Source: the
  /// daemon's `mon_key_changed_cb`.
  private func isUnseenLimit(_ change: Change, _ key: CatalogueKey) -> Bool {
    change.old == nil && key.name == "max" && key.section.hasPrefix("resources.system.")
  }

  /// Returns true if the key turns compression off, for which libknet keeps the former model.
  ///
  /// Source: libknet's `compress_cfg`.
  private func endsCompression(_ key: CatalogueKey) -> Bool {
    key.name == "knet_compression_model" && old.compressionModel != nil
      && new.compressionModel == nil
  }

  /// Returns true if the key was removed from the file but stays in the running map.
  private func staysInMap(_ change: Change) -> Bool {
    change.new == nil
      && ["system.", "resources.", "pload.", "cfg."].contains { change.key.hasPrefix($0) }
  }

  /// Returns true if a key `logfile` was removed, but the daemon still writes to that log file.
  ///
  /// Source: the daemon's `corosync_main_config_set`.
  private func keepsLogFile(_ change: Change) -> Bool {
    guard change.new == nil, change.key.hasPrefix("logging."),
      change.key.description.hasSuffix(".logfile")
    else { return false }
    // The `to_logfile` of the same section counts, or else the one of `logging`.
    let ownKey = CmapKey(change.key.description.dropLast("logfile".utf8.count) + "to_logfile")
    let toLogFile = ownKey.flatMap { new.projection[$0].text } ?? new.logging.settings.toLogFile
    return toLogFile?.value == "yes" || toLogFile?.value == "on"
  }

  /// Returns the effect of a key that the running transport does not use; nil for other keys.
  private func effectByTransport(_ key: CatalogueKey) -> ChangeEffect? {
    guard key.isUsed, let running = old.totem.transport, !key.isUsed(by: running) else {
      return nil
    }
    // If the new transport uses the key, it takes effect with the restart that switches to it.
    let willBeUsed = new.totem.transport.map { key.isUsed(by: $0) } ?? true
    return willBeUsed ? .restartShownAsNew : ChangeEffect.none
  }

  /// Returns true if the old and the new value mean the same, as when a default is written out.
  private func keepsValueInEffect(_ change: Change, _ key: CatalogueKey) -> Bool {
    // If only one of the files has a device, the device's defaults are not in effect in the other.
    if key.section.hasPrefix("quorum.device"), addsOrRemovesDevice { return false }
    if key.cmapKey == "quorum.wait_for_all" {
      // If this daemon differs from the old file, other nodes may have restarted with that.
      let byFile = QuorumSettings(old).isWaitingForAll
      return [byFile, subject.cluster?.quorum?.hasWaitForAll ?? byFile].allSatisfy {
        waitsForAllAfterReload(ifWaitingNow: $0) == QuorumSettings(new).isWaitingForAll
      }
    }
    guard let before = key.valueInEffect(change.old, in: old) else { return false }
    // Two different values can have the same text if they are not UTF-8. Comparing texts says
    // nothing about them, so they count as changed.
    if change.old?.text == change.new?.text { return false }
    return before == key.valueInEffect(change.new, in: new)
  }

  /// A daemon that has started without `wait_for_all` lets it follow `two_node` at each reload.
  ///
  /// Source: the daemon's `votequorum_readconfig`.
  private func waitsForAllAfterReload(ifWaitingNow waitsNow: Bool) -> Bool {
    let before = QuorumSettings(old)
    let followsTwoNode = before.waitForAll == nil && waitsNow == before.twoNode
    return followsTwoNode ? QuorumSettings(new).twoNode : waitsNow
  }

  private var addsOrRemovesDevice: Bool { (old.quorum.device == nil) != (new.quorum.device == nil) }
}

// MARK: Addresses and links

extension ReloadEffectPredictor {
  /// Returns the effect of a changed `ringX_addr`.
  ///
  /// A reload refuses another address if both files have the node and the link.
  private func addressEffect(_ change: Change) -> ChangeEffect {
    guard let oldAddress = change.old?.text, let newAddress = change.new?.text else { return .live }
    // nodelist.node.POSITION.ringX_addr
    let parts = change.key.description.split(separator: ".")
    guard parts.count == 4, let position = Int(parts[2]),
      let link = LinkNumber(ofAddressKey: String(parts[3]))
    else { return .refused }
    let node = new.nodes.first { $0.position == position }?.id?.value
    return subject.isAddress(newAddress, otherThan: oldAddress, of: node, on: link)
      ? .refused : .live
  }

  /// Returns the effect of a changed `mcastport`.
  ///
  /// With udpu the nodes lose the token, check their interface and bind to the new port.
  private func portEffect(on link: LinkNumber) -> ChangeEffect {
    guard subject.changesPort(of: link) else { return .alreadyInEffect }
    guard subject.keptLinks.contains(link) else { return .live }
    return switch old.totem.transport {
    case .udpu: .live
    case .udp: .restartShownAsNew
    case .knet, nil: .halfApplied
    }
  }

  /// Returns the link in `totem.interface.LINK.NAME`.
  private func link(of key: CmapKey) -> LinkNumber? {
    let parts = key.description.split(separator: ".")
    guard parts.count > 3, let number = UInt8(parts[2]) else { return nil }
    return LinkNumber(rawValue: number)
  }
}
