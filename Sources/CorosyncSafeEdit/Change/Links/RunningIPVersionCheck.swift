import CorosyncConf
import CorosyncRuntime

/// Finds addresses that a daemon would refuse because of the `ip_version` that it started with.
///
/// The file can have a newer value, so the hazards of the change don't show this.
struct RunningIPVersionCheck: ReadsLocalNode {
  let localNode: LocalNode

  func objection(to edit: PreparedEdit) throws(SafeEditError) -> Objection? {
    guard let cluster,
      let family = families(in: edit.candidate).subtracting(families(in: edit.live)).first
    else { return nil }
    let running = try rethrowing(
      cluster.value(of: "totem.ip_version", within: localNode.timeLimit), as: SafeEditError.cluster)
    let excluding = family == .v4 ? "ipv6" : "ipv4"
    guard running?.text == excluding else { return nil }
    return Objection(
      id: Hazard.ID.refusedWithRunningValue.rawValue,
      message:
        "corosync still runs with \"ip_version: \(excluding)\", and would refuse \(family.rawValue) addresses",
      advice: "restart it first: \(here: "corosync-edit restart --if-needed")")
  }

  private func families(in file: Configuration) -> Set<IPAddress.Family> {
    Set(file.nodes.flatMap(\.addresses.texts).compactMap { IPAddress($0)?.family })
  }
}
