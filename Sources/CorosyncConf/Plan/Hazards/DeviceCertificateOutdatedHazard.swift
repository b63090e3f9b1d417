/// A new name for a cluster that has a quorum device.
///
/// The certificate of corosync-qdevice is made for the cluster's name, and corosync-qnetd refuses
/// the certificate if the cluster has another name. Source: corosync-qdevice's
/// qnetd-client-msg-received.c; corosync-qdevice-net-certutil(8).
enum DeviceCertificateOutdatedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.deviceCertificateOutdated]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let former = subject.old.totem.clusterName?.value,
      let name = subject.new.totem.clusterName, name.value != former,
      subject.old.quorum.netDevice != nil, let device = subject.new.quorum.netDevice,
      !["off", "no", "0"].contains(device.net.tls?.value.lowercased())
    else { return [] }
    return [
      hazard(
        "the quorum device will fail at its next start: its certificate is for the old cluster "
          + "name \"\(redacted(former))\"",
        advice: "override this, then \(renewal(for: name.withoutSecret, device, subject))",
        at: name.range)
    ]
  }

  private static func renewal(
    for name: String, _ device: QuorumDevice, _ subject: HazardSubject
  ) -> String {
    let host = device.net.host?.withoutSecret ?? "HOST"
    if subject.options.profile == .proxmox {
      return "run: \(command: "pvecm qdevice remove; pvecm qdevice setup \(host)")"
    }
    let nodes = subject.new.nodes.map(\.label)
    return "on every node: rm -r /etc/corosync/qdevice/net/nssdb; then on one: "
      + "\(command: "corosync-qdevice-net-certutil -Q -n \(name) \(host) \(nodes)")"
  }
}
