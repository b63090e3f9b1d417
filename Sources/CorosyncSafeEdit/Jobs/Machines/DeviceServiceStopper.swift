package import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials

/// The corosync-qdevice services of all nodes, which are stopped when the device is removed.
package struct DeviceServiceStopper {
  private let machines: [ReachedMachine]
  private let editor: SafeEditor
  private let reach: NodeReach

  /// The last content of the file that had the device; nil if none is known.
  private let former: Configuration?

  /// The nodes that can't be reached, whose services keep running.
  package let unreachable: [UnreachableNode]

  /// Connects to all nodes while the device still votes, apart from those that are being removed.
  package static func connect(
    _ editor: SafeEditor, by reach: NodeReach, besides removed: Set<NodeID> = []
  )
    throws(SafeEditError) -> DeviceServiceStopper
  {
    let live = try editor.liveConfiguration()
    let found = try editor.machines(
      of: live.nodes(notIn: removed), from: editor.clusterState()?.localNode, by: reach)
    return DeviceServiceStopper(
      machines: found.machines, editor: editor, reach: reach,
      former: editor.lastFileWithDevice(live),
      unreachable: found.missing)
  }

  /// Stops and disables the services, and removes their certificates, on the qnetd host too.
  ///
  /// `note` says why that host may still have the cluster's certificate, which is no failure.
  package func stop() -> (stopped: [String], failures: [Objection], note: String?) {
    let chains = certificateChains()
    let failures = machines.removeDevice()
    let failed = Set(failures.map(\.node))
    let stopped = machines.map(\.label).filter { !failed.contains($0) }
    return (stopped, failures, removeFromHost(certificateIn: chains))
  }

  private func certificateChains() -> [CertificateChain] {
    guard let cluster = former?.totem.clusterName?.value else { return [] }
    return machines.ask(DeviceTask.readCertificates(cluster: cluster))
      .compactMap { answer in
        guard case .success(let text) = answer, !text.isEmpty else { return nil }
        return CertificateChain(text)
      }
  }

  /// Removes the host's file for the cluster's name, unless it is another cluster's; returns a note
  /// if that fails.
  private func removeFromHost(certificateIn chains: [CertificateChain]) -> String? {
    guard !chains.isEmpty, let name = former?.quorum.device?.net.host?.value,
      let cluster = former?.totem.clusterName?.value
    else { return nil }
    do {
      let host = try reach.machine.deviceHost(name, by: reach)
      let signed = try host.perform(.readSigned(cluster: cluster))
      if chains.contains(where: { $0.has(signed) }) {
        _ = try host.perform(.replaceSigned(cluster: cluster, certificate: Data()))
      }
      return nil
    } catch {
      return "the cluster's certificate stays on the qnetd host (\(error)), so a new setup there "
        + "needs --force \(DevicePreflight.CheckID.nameTaken.rawValue)"
    }
  }

  /// Unregisters the device where corosync-qdevice has died without doing so.
  package func unregister() -> (cleared: [String], failures: [Objection]) {
    guard editor.mayHaveLeftoverDevice else { return ([], []) }
    let answers = machines.ask(UnregisterDevice())
    var cleared: [String] = []
    for case (let machine, .success(true)) in zip(machines, answers) {
      cleared.append(machine.label)
    }
    return (cleared, answers.failures())
  }
}

extension SafeEditor {
  /// Returns the live file if it has a device, or else the newest one in the journal that has.
  fileprivate func lastFileWithDevice(_ live: Configuration) -> Configuration? {
    if live.quorum.device != nil { return live }
    // Without the journal, only the file on the qnetd host stays.
    for entry in (try? store.entries()) ?? [] {
      let former = (try? store.journal.oldBytes(of: entry.id)).map(configuration)
      if former?.quorum.device != nil { return former }
    }
    return nil
  }

  /// False if the running corosync shows that no member has a registered corosync-qdevice.
  package var mayHaveLeftoverDevice: Bool {
    do {
      return try cluster?.runningQuorum().map(LeftoverDevice.mayExist(in:)) ?? false
    } catch {
      return true
    }
  }
}
