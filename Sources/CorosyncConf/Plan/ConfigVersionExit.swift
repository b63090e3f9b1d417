/// The exit of a corosync that joins with a lower `config_version` than the members have.
package enum ConfigVersionExit {
  /// The danger to the other nodes, as a sentence without its full stop.
  ///
  /// The node can stay behind as a member of its CPG groups. Source: corosync's commit 2ab885ab.
  package static let risk =
    "On Proxmox VE that exit can hang pmxcfs on all nodes, and HA then fences them; corosync "
    + "3.1.10-pve3 fixes this"
}
