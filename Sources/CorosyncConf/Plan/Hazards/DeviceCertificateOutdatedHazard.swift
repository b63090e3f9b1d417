/// A new name for a cluster that has a quorum device.
///
/// The certificate of corosync-qdevice is made for the cluster's name, and corosync-qnetd refuses
/// the certificate if the cluster has another name. Source: corosync-qdevice's
/// qnetd-client-msg-received.c; corosync-qdevice-net-certutil(8).
enum DeviceCertificateOutdatedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.deviceCertificateOutdated]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let former = subject.old.totem.clusterName?.value,
      let name = subject.new.totem.clusterName, name.value != former
    else { return [] }
    guard subject.old.quorum.netDevice != nil, let device = subject.new.quorum.netDevice else {
      return []
    }
    let usesCertificate = !["off", "no", "0"].contains(device.net.tls?.value.lowercased())
    guard usesCertificate else { return [] }
    let host = device.net.host?.withoutSecret ?? "HOST"
    return [
      hazard(
        "the quorum device will fail at its next start: its certificate is for the old cluster "
          + "name \"\(redacted(former))\"",
        // A restart waits for a device that was voting, and the setup needs the new name in effect.
        advice: "while all nodes are online, stop corosync-qdevice on each; then override this, "
          + "and once corosync runs with the new name, run: "
          + "\(command: "corosync-edit qdevice setup \(host)")",
        at: name.range)
    ]
  }
}
