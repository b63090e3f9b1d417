import CorosyncConf
import CorosyncReport

extension CheckDescription {
  /// The checks about a node of Proxmox VE that stands alone, or is about to.
  static let separation: [CheckDescription] = [
    CheckDescription(
      "node-separated",
      """
      The new file lists a Proxmox VE node that was separated from the cluster, and has an /etc/pve \
      of its own. Its vote would be missing, and pvecm would refuse to add it. Join it with \
      "pvecm add" instead.
      """),
    CheckDescription(
      "guest-volumes",
      """
      A guest of the node that is separated has a volume or a bind mount on a shared storage, even \
      one that is disabled or excludes the node. Snapshots and unused disks count, and ISO images \
      don't. A volume with shared=1 counts too, as does a virtiofs directory that is also mapped on \
      another node. Migrate the guest, move its volumes to a local storage, or restrict the storage to \
      this node alone if no other node needs it.
      """),
    CheckDescription(
      "volumes-unknown",
      """
      A guest of the node that is separated has a volume on a storage that storage.cfg lacks. If \
      such a volume is shared, both sides can write to it. Migrate the guest, or remove the volume \
      from its configuration.
      """),
    CheckDescription(
      "shared-storage",
      """
      storage.cfg enables a shared storage for the node that is separated, and for others. Storage \
      locks don't work between clusters, and guests with the same id prune each other's backups. \
      Restrict the storage to the other nodes with pvesm. A storage of an unknown type, such as \
      that of a third-party plugin, counts as shared.
      """),
    CheckDescription(
      "ceph-daemon",
      """
      The node that is separated has the data of a Ceph monitor, manager, metadata server or OSD. \
      Destroy these with pveceph.
      """),
    CheckDescription(
      "ha-guests",
      """
      A guest of the node that is separated is an HA resource, so the cluster could start it too. \
      Migrate the guest, or take it out of HA.
      """),
    CheckDescription(
      "ha-watchdog",
      """
      The node that is separated has its HA watchdog open, which would reset it. That lasts for \
      about 10 minutes after the last HA guest has left, and on the HA master as long as the \
      cluster has HA resources. Stop pve-ha-lrm and pve-ha-crm on that node.
      """),
    CheckDescription(
      "still-counted",
      """
      A node is to separate itself, but another node still has it in its nodelist, or can't be \
      asked. Both sides could then be quorate. Remove the node from the cluster first, unless the \
      other nodes are gone for good. To dissolve a cluster in which no node has quorum, override \
      this check on every node.
      """),
  ]
}
