import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The steps for the user after a change of the device, for the daemons of every node.
struct ManualDeviceSteps {
  private let target: TargetFile

  init(_ target: TargetFile) { self.target = target }

  var afterAdding: [ShownPlan.Tasks] {
    let startsByHand = target.cluster != nil && Invocation.machine.startsCorosyncAtBoot == false
    return onEveryNode([
      "systemctl \(startsByHand ? "start" : "enable --now") corosync-qdevice",
      "the device has no vote until then; \"corosync-edit qdevice show\" shows when it votes",
    ])
  }

  /// Returns the steps after a removal; call this while the file still has the device.
  func afterRemoving(by removal: RemoveDevice) -> [ShownPlan.Tasks] {
    guard let live = try? target.configuration() else { return [] }
    var document = live.document
    document.isOfProxmox = target.store.isOfProxmox
    var steps = ["systemctl disable --now corosync-qdevice"]
    if let new = try? removal.apply(to: document), live.enablesTwoNode(in: Configuration(new)) {
      steps.append("two_node takes effect on a node once corosync-qdevice has exited there")
    }
    var leftovers = "not needed any more: \(QdeviceStatusReader.certificateFolder)"
    if let host = live.quorum.device?.net.host {
      let cluster = live.totem.clusterName?.withoutSecret ?? "CLUSTER"
      leftovers += ", and the certificate of \(escaped(cluster)) on \(escaped(host.withoutSecret))"
    }
    return onEveryNode(steps + [leftovers])
  }

  /// Returns the steps that bring changed settings into effect; empty if the reload is enough.
  func afterChanging(_ settings: DeviceSettings) -> [ShownPlan.Tasks] {
    if settings.algorithm != nil || settings.tieBreaker != nil {
      return onEveryNode([
        "systemctl stop corosync-qdevice",
        "once it has stopped on all nodes: systemctl start corosync-qdevice",
        "corosync-qnetd refuses a node that differs from the others in algorithm or tie breaker; "
          + "meanwhile the device has no vote",
      ])
    }
    var others = settings
    others.votes = nil
    others.heuristics = DeviceHeuristics()
    return others.isEmpty ? [] : onEveryNode(["one at a time: systemctl restart corosync-qdevice"])
  }

  private func onEveryNode(_ steps: [String]) -> [ShownPlan.Tasks] {
    [ShownPlan.Tasks(steps, ", on every node")]
  }
}
