import CorosyncConf
import CorosyncReport

extension CheckDescription {
  /// The preflight checks.
  static let runningCluster: [CheckDescription] = [
    CheckDescription(
      "quorum",
      """
      The cluster must be quorate. Otherwise, another partition may keep running the old \
      configuration.
      """),
    CheckDescription(
      "members",
      """
      Every node that remains in the nodelist must be a member. A node whose corosync is stopped \
      gets the final file over ssh instead; that passes the check, unless the change touches links, \
      nodes or votes, or waits for "confirm". Any other node \
      keeps the old file, and the plan says how to bring it back. If a node was added meanwhile, \
      its corosync stalls all members. Otherwise it usually exits on seeing the new version. \
      \(ConfigVersionExit.risk). On Proxmox VE, the check also fails if a member or its pmxcfs \
      hangs, or if that pmxcfs has left the cluster.
      """),
    CheckDescription(
      "version",
      """
      The running config_version must match the file. Otherwise, the reload also applies any other \
      pending changes in the file.
      """),
    CheckDescription(
      "links",
      """
      Every remaining link must be connected to every remaining member. Otherwise, changing the \
      links can isolate nodes. The members must also reach each other at addresses that the change \
      gives them. They exchange UDP packets on the ports of all new links, temporary ones \
      included, and a closed or occupied port fails the check. A warning names the ports that \
      could not be tested, such as those that corosync is using. Pings, ARP and IPv6 neighbor \
      discovery stand in for SCTP links, and without ssh. Since firewalls may drop ICMP, these \
      fail only if there is no route, if neighbor resolution fails, or if a node answers some \
      nodes but not others. For a node that is not a member, only the route is checked.
      """),
    CheckDescription(
      "daemon-refuses",
      """
      The new file must pass "corosync -t" on every node. A node that rejects it would fail to \
      reload or start.
      """),
  ]

  /// The checks of what runs on top of corosync.
  static let stoppingCorosync: [CheckDescription] = [
    CheckDescription("dlm-running", "DLM has lockspaces, so a node that stops corosync is fenced."),
    CheckDescription(
      "pacemaker-unsettled",
      """
      Pacemaker has no DC or has an unclean node, or all nodes would stop while one is offline, \
      which Pacemaker would then fence. Wait, or start Pacemaker on that node.
      """),
    CheckDescription(
      "resources-disrupted",
      """
      Pacemaker would stop, move or demote a resource after a restart, a resource could not run \
      anywhere after a node is removed, or no prediction is available. This also refuses a restart \
      while a "systemd:" resource requires corosync, and a repair that would stop an active \
      resource.
      """),
    CheckDescription(
      "sbd-missing",
      """
      Pacemaker would start on a node whose SBD setup is missing or incompatible with that of the \
      other nodes. On a new node, that includes a longer watchdog timeout, and mixing disk-based \
      and diskless SBD. Copy the SBD configuration, and run "systemctl enable sbd".
      """),
    CheckDescription(
      "watchdog-armed",
      """
      Proxmox VE HA is armed, or a node with diskless SBD would lose quorum or its two_node peer.
      """),
    CheckDescription(
      .workloadsUnknown,
      """
      The state of Pacemaker, SBD, DLM or Proxmox VE HA can't be read. This also blocks changes \
      that don't stop corosync. Fix the file or tool that the message names.
      """),
  ]

  /// The remaining checks that `--force` overrides.
  static let others: [CheckDescription] = [
    CheckDescription(
      "base",
      """
      The live file has changed since the candidate for apply was created. Those changes would be \
      lost; --merge keeps them. A candidate also counts as older if it only undoes the last change, \
      or if it lacks the config_version that the live file has. --owned skips this check.
      """),
    CheckDescription(
      "address-not-persistent",
      """
      A node, also a new one, would have only addresses that were set by hand or are temporary, so it \
      could not rejoin after a reboot. Make one of them permanent first. An address from DHCP only \
      gets a warning.
      """),
    CheckDescription(
      "links-share-nic",
      """
      All links of a node would use one NIC, so that one cable cuts it off, while it has an \
      independent link now. For a new node, this holds if all others have one. Removing a link only \
      gets a warning.
      """),
    CheckDescription(
      "node-blocks-recovery",
      """
      The machine of an added node does not answer, or lacks corosync or its addresses. Pacemaker \
      wants to fence each listed node that it has never seen, and recovers no resource until it has. \
      Prepare the machine first.
      """),
    CheckDescription(
      "two-node-without-fencing",
      """
      The change enables two_node while Pacemaker has fencing disabled. If the two nodes lose \
      contact, both stay quorate and run all resources. Configure and enable fencing first, or use \
      a quorum device. To add a second node without fencing, use node add --start.
      """),
    CheckDescription(
      "cluster-name-on-disk",
      """
      The change renames the cluster while DLM runs, or while Pacemaker has resources for DLM, GFS2 \
      or shared volume groups, even stopped ones. GFS2 and shared volume groups store the cluster's \
      name, and don't start under another one. Stop them before you override this. tunegfs2 changes \
      the lock table of a GFS2, and lvmlockd(8) has the steps for a volume group, which begin \
      before the rename.
      """),
    CheckDescription(
      "foreign-cib",
      """
      The machine of an added node has a CIB with a higher admin_epoch or epoch than the \
      cluster's. When Pacemaker starts there, that CIB replaces the cluster's, with all resources. \
      Move /var/lib/pacemaker/cib away on that machine, or use "corosync-edit node add", which \
      does so.
      """),
    CheckDescription(
      "csync2-copies-key",
      """
      csync2 copies the authkey to a host that is not a node, so its next run would give that host \
      the renewed key. Remove the host from csync2.cfg on every node first.
      """),
    CheckDescription(
      "hard-links",
      "The file has other hard links, which would keep the old content."),
    CheckDescription(
      "knet-mtu-too-high",
      """
      totem.knet_mtu is above the MTU of a path between two members, on any link. The paths \
      are measured with pings. Large messages would be lost, and a restarted node could not \
      rejoin.
      """),
    CheckDescription(
      "knet-mtu-unmeasured",
      """
      The change raises totem.knet_mtu above 1500, or brings such a size to a new path, and the \
      path can't be measured because a firewall drops pings. Allow ICMP echo requests between the \
      nodes, or leave the key unset. Other sizes that can't be measured get a warning.
      """),
    CheckDescription(
      "slow-name-lookup",
      """
      At every reload, corosync resolves the host names in ringX_addr one after the other, and \
      passes no token meanwhile. If no node has its host name, it also makes reverse lookups of \
      its local addresses. On a member, these lookups take nearly as long as the token timeout or \
      longer, as they do if its first name server is silent. The node could be evicted and fenced. \
      Repair DNS, or add the printed lines to /etc/hosts there. corosync needs no lookups if the \
      links have IP addresses and each node is named after its host. If a name in ringX_addr gets \
      no answer at all, corosync would refuse the reload, so there is no override. Rollbacks and \
      recover skip this check.
      """),
    CheckDescription(
      "link-quality",
      """
      A new link loses packets, drops large packets (MTU), or has high latency, so nodes could \
      drop out once the cluster depends on it. All three are measured before anything is \
      written. The link is tested again after the reload, and a fault then rolls the change back. \
      A latency that the running links have too is accepted.
      """),
    CheckDescription(
      "device-certificates",
      """
      A node has no valid certificates for corosync-qdevice, so the device can't vote there. Use \
      "corosync-edit qdevice setup", or give "--tls off" to "qdevice add". Like the other faults of \
      a device's setup, this refuses a change if the device votes now, or if the cluster needs the \
      new device to survive the failure of a node. Otherwise it is a warning.
      """),
    CheckDescription(
      "device-package-missing",
      "corosync-qdevice is not installed on a node, so the device can't vote there. Install it."),
    CheckDescription(
      "device-host-unreachable",
      """
      The new host or port of the quorum device accepts no TCP connection from this node. A running \
      corosync-qdevice keeps its old connection, so the vote may be lost only at the next reboot. \
      Check the address, corosync-qnetd and the firewalls.
      """),
    CheckDescription(
      "device-not-started",
      """
      The cluster needs a new quorum device to survive the failure of a node, but the command \
      can't start corosync-qdevice on all nodes: one is offline or can't be reached, or the change \
      has --here or --confirm-within. If you override this, start the service yourself at once.
      """),
    CheckDescription(
      "device-name-taken",
      """
      The qnetd host has a certificate for this cluster's name that no node of this cluster has. \
      corosync-qnetd tells clusters apart only by name, so another cluster of that name would lose \
      its vote, even if it is stopped now. Use another host or cluster_name. Override this if the \
      file, /etc/corosync/qnetd/nssdb/cluster-NAME.crt, is a leftover, as after "pvecm qdevice \
      remove".
      """),
    CheckDescription(
      "device-option-running",
      """
      corosync is still running with auto_tie_breaker, last_man_standing or allow_downscale. It \
      rejects a quorum device until it is restarted.
      """),
    CheckDescription("device-host-unknown", "This machine can't resolve the qnetd host name."),
    CheckDescription(
      "device-program-missing",
      """
      A heuristics executable of the quorum device is missing on this machine, so its command \
      always fails.
      """),
    CheckDescription(
      "other-partition",
      """
      The nodes outside this partition can be quorate without it. If they are still running, \
      "quorum expected" causes a split brain, and so can the rollback of a change of nodes or \
      votes; "confirm --force members" makes one last. Power them off first.
      """),
    CheckDescription(
      "workloads-elsewhere",
      """
      After "quorum expected", Pacemaker or Proxmox VE HA would start resources that may still be \
      running on the absent nodes. Power these nodes off first.
      """),
  ]

  /// The remaining checks that nothing overrides.
  static let preconditions: [CheckDescription] = [
    CheckDescription(
      "build-conflict",
      """
      The corosync that is installed on a node would not start with the file, or would use another \
      encryption than the other nodes. The default build of corosync 3.2 always encrypts, and has \
      only knet. Run "key renew" first, after "convert --in-place --restart" for udp and udpu.
      """),
    CheckDescription(
      "corosync-missing",
      "corosync is not installed on the new node. Install its package there."),
    CheckDescription(
      "corosync-not-asked",
      """
      The new node has the static build of corosync-edit, which can't connect to corosync. Install \
      the full build there.
      """),
    CheckDescription(
      "corosync-stopped",
      """
      corosync is stopped on this node, but is or may be running on others, which would not get \
      the change. If all members of a quorate partition already run the requested settings, and \
      no change or job is unfinished, this node gets their file. Otherwise bring it back with \
      "doctor --fix", and then make the change. With --here, only this node's file is changed.
      """),
    CheckDescription(
      "disk-unusable",
      """
      The new node can't read its corosync.conf, or can't store a new one. Correct the \
      permissions, free some space, or remount the file system read-write.
      """),
    CheckDescription(
      "folder-missing",
      """
      The new node lacks the directory of the log file, so corosync would not start there. Create \
      the directory.
      """),
    CheckDescription(
      "job-unfinished",
      """
      A job is running, or was interrupted. Wait for it to end. If it was interrupted, \
      "corosync-edit recover" finishes it, and "corosync-edit recover --back" undoes it.
      """),
    CheckDescription(
      "other-cluster",
      """
      corosync on the new node is running with another configuration. Stop it there, and remove \
      the node from its cluster first.
      """),
    CheckDescription(
      "other-key",
      "The new node has a different key file, which is never overwritten. Rename that file."),
    CheckDescription(
      "service-masked",
      """
      The corosync service of the new node is masked. Run "systemctl unmask corosync" there.
      """),
    CheckDescription(
      "unreachable",
      """
      A machine that the command needs can't be reached over ssh, or can't run corosync-edit. The \
      message has the cause. Use --ssh if the machine has another address, port or user.
      """),
  ]
}
