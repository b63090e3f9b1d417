import CorosyncConf

extension CheckDescription {
  /// The descriptions of all hazards that are no rules.
  static var ofHazards: [CheckDescription] { refusedByReload + harmfulReload + notes }

  /// The hazards for which corosync rejects a reload.
  package static let refusedByReload: [CheckDescription] = [
    CheckDescription(.keyFileUnusable, "The key file can't be read or is too short."),
    CheckDescription(
      .linkAddressChanged,
      "A node's address on an existing link changes. Host names are compared by their addresses."),
    CheckDescription(.linkTransportChanged, "A link's knet_transport changes."),
    CheckDescription(
      .refusedWithRunningValue,
      """
      The file is invalid for the transport and IP version that corosync was started with, which a \
      reload does not change.
      """),
    CheckDescription(.uidgidFileInvalid, "A file in uidgid.d is invalid."),
  ]

  /// The hazards that corosync accepts, and that `--force` overrides.
  package static let harmfulReload: [CheckDescription] = [
    CheckDescription(
      .addressFloats,
      """
      A link address is a floating IP managed by Pacemaker. Use a static address; --network never \
      selects a floating one.
      """),
    CheckDescription(
      .addressNotHere,
      """
      A node's new address is not on any of its interfaces, one of its addresses is assigned to \
      another node, or a host name resolves to different addresses on different nodes. The link \
      would never connect. This is also checked with --no-reload.
      """),
    CheckDescription(.allLinksReplaced, "None of the existing links remains."),
    CheckDescription(
      .cipherSwitchedAlone,
      """
      The cipher is switched off while a hash stays on, or on with the same hash and key. The \
      cluster can split during the reload; --restart makes the change while all nodes are stopped.
      """),
    CheckDescription(
      .consensusTooShort,
      "consensus is set below 1000 ms, so a busy node is expelled when the membership changes."),
    CheckDescription(
      .cryptoChanged,
      """
      The cipher, the hash or the key changes. Nodes that are offline or have a different key are \
      cut off.
      """),
    CheckDescription(
      .deviceCertificateOutdated,
      """
      The cluster is renamed, but the quorum device certificate contains the old name. From its \
      next start, the device fails until the certificate is replaced.
      """),
    CheckDescription(
      .deviceEnded,
      """
      corosync-qdevice exits on every node when the file is reloaded. This happens if it rejects a \
      heuristics setting, or if it is running ffsplit and the votes of the device or a node are \
      set to anything but 1. Changing the algorithm does not help, because that requires a restart \
      of corosync-qdevice. Remove the device, and add it again with the new algorithm.
      """),
    CheckDescription(
      .deviceSettingPending,
      """
      The host, port, algorithm or tie breaker of the quorum device changes without a restart of \
      corosync-qdevice. Once a single node has rebooted, the nodes ask different hosts, so that both \
      halves of a split can be quorate, or that node gets no vote. --restart restarts the service on \
      all nodes with the change.
      """),
    CheckDescription(
      .deviceTimeoutLowered,
      """
      The quorum device's timeout is lowered to 60 % or less of the one that corosync-qdevice is \
      running with. corosync uses the new timeout at once, but corosync-qdevice reports at half of \
      its old one, so the vote expires between reports. --restart restarts corosync-qdevice with \
      the new timeout before the reload.
      """),
    CheckDescription(
      .dlmNetworkChanged,
      """
      DLM has lockspaces, and the first link or rrp_mode changes, or a second link is added with \
      TCP on Linux before 6.15. A node that restarts could not rejoin the lockspaces.
      """),
    CheckDescription(
      .encryptionSwitchedOff,
      "Anyone on the network can read and forge cluster traffic."),
    CheckDescription(
      .encryptionSwitchedOn,
      "Nodes that are offline or have no key are cut off."),
    CheckDescription(
      .keyExposedOnProxmox,
      """
      On Proxmox VE, totem.key is added to the file. pmxcfs writes each node's local copy with mode \
      0644, so every user could read the cluster's key. Keep the key in a key file.
      """),
    CheckDescription(
      .keyNotRead,
      """
      corosync ignores the new key, because it is unknown or in the wrong section. Other programs \
      may keep their own keys in a node, in a section that the file has already, and in a new \
      section of a file that you supply, unless these look misspelled.
      """),
    CheckDescription(
      .hashWithoutCipher,
      """
      The crypto settings change, with a hash but no cipher before or after the change. The reload \
      or its rollback can split the cluster until corosync restarts; --restart makes the change \
      while all nodes are stopped. Before "key renew", set a cipher that way.
      """),
    CheckDescription(
      .knetPluginMissing,
      """
      A node lacks the libknet plugin for the new crypto or compression model. RPM systems have a \
      package for each plugin. A restart and the jobs that start new nodes check this too.
      """),
    CheckDescription(.lastLinkOfNodeRemoved, "The only link that connects a node is removed."),
    CheckDescription(.lastLinkRemoved, "All connected links are removed."),
    CheckDescription(
      .linkAddressUnusable,
      """
      A new link address is a loopback, multicast, broadcast, unspecified or IPv6 link-local \
      address, which the other nodes can't reach. Or a link moves to an address that is easily \
      misread, such as 10.10.8.
      """),
    CheckDescription(
      .linkPortChanged,
      """
      A link's port changes. With knet, the new port is used only for nodes that join later, and \
      these can't connect. With udpu, all nodes lose contact and then re-form the cluster. With \
      udp, the port changes only when all nodes are restarted.
      """),
    CheckDescription(
      .loadTest,
      "The pload section starts a load test, after which corosync exits."),
    CheckDescription(.localNodeRemoved, "The node on which you run the command is removed."),
    CheckDescription(
      .memberRemoved,
      """
      A node that is still a member is removed. It continues as a separate cluster, and the other \
      nodes can lose quorum for some seconds. With transport udp it would stay a member, so the \
      check can't be overridden there.
      """),
    CheckDescription(.neverQuorate, "The cluster would be inquorate even with all nodes online."),
    CheckDescription(
      .noNodeCanFail,
      """
      The failure of a node or cable would cost quorum, and does not now. An added node has no vote if \
      its machine is not ready. Removing a node, a link, the quorum device or two_node may cost what the \
      same number of nodes with one vote each would lose. The removal of lost nodes that restores quorum \
      only gets a note.
      """),
    CheckDescription(
      .nodeIDChanged,
      """
      A node's nodeid changes, so it drops out of the membership. This includes nodeids that shift \
      because a template numbers the nodes in order.
      """),
    CheckDescription(
      .nodeIdentityChanged,
      """
      A machine's host name matches the entry of another node, for example after two names were \
      swapped. At its next start, it takes that node's nodeid and can't rejoin.
      """),
    CheckDescription(
      .nodeListRemoved,
      "The nodelist is emptied, so corosync drops all members."),
    CheckDescription(
      .nodeNameRepeated,
      """
      Two nodes have the same name. At its next start, a machine with this name uses the nodeid \
      and address of the first entry, which may belong to the other machine.
      """),
    CheckDescription(
      .nodeRenamed,
      """
      A node is renamed while Pacemaker is running, or a removed node's nodeid is reused before \
      that node is purged from Pacemaker. Pacemaker then stops managing resources on all nodes.
      """),
    CheckDescription(
      .nodeUnrecognisable,
      """
      A renamed node can't identify itself in the nodelist, because neither its name nor its link 0 \
      address is that of its host. Change the host name first.
      """),
    CheckDescription(
      .pathNotPersistent,
      """
      The new key file, log directory or state directory is below /run, /tmp or /dev/shm, so \
      corosync would not start after a reboot. A path that tmpfiles.d creates is accepted.
      """),
    CheckDescription(
      .quorumLost,
      """
      The members have too few votes after the change. If you override this, the change succeeds \
      without quorum.
      """),
    CheckDescription(
      .nodeLosesGuests,
      """
      On Proxmox VE, a node with guests is renamed, or a new node name contains a dot. The node \
      would not find its guests. Migrate them before a rename. Force a name with a dot only for a \
      machine that just votes.
      """),
    CheckDescription(
      .renamedWithHA,
      "A node is renamed while Proxmox VE HA is armed, so it could be fenced. Disarm HA first."),
    CheckDescription(
      .replicationLeft,
      """
      A Proxmox VE node being removed still has replication jobs. Run "pvesr delete" for each job.
      """),
    CheckDescription(
      .rollbackNeedsQuorum,
      """
      On Proxmox VE, a change that can split the cluster would be made only in the shared file, \
      which is read-only without quorum, so it could not be rolled back. If HA is armed, a split \
      also fences all nodes, and even a restore is refused. Make the change with ssh to all members.
      """),
    CheckDescription(
      .rollbackTooSlow,
      """
      Proxmox VE HA is armed, the change moves or removes a link or changes the encryption, and \
      the rollback of a split may take longer than the 45 seconds that the watchdog allows. The \
      outage consists of one token timeout for the failover from a dead link, token plus consensus \
      for the new membership, 15 seconds to react, and the time in which a link comes up. With \
      otherwise default timers, that fits up to a token timeout in effect of 7.1 seconds, or 5.9 \
      seconds with a quorum device. Disarm HA first.
      """),
    CheckDescription(
      .sbdNeedsTieBreaker,
      """
      Diskless SBD is running, and the change results in two_node, or an even number of nodes with \
      neither a tie breaker nor a quorum device.
      """),
    CheckDescription(
      .secauthOverridden,
      """
      The change sets secauth, but crypto_cipher takes precedence and says the opposite. To encrypt \
      the traffic of a running cluster, use key renew.
      """),
    CheckDescription(
      .splitBrain,
      """
      Two partitions can be quorate at the same time, after a split or when they start separately. \
      This check, never-quorate and device-certificate-outdated also apply with --no-reload.
      """),
    CheckDescription(
      .tieBreakerPending,
      """
      auto_tie_breaker or auto_tie_breaker_node changes without a restart. Once a single node has \
      rebooted, both halves of a split can be quorate. --restart restarts all nodes with the change.
      """),
    CheckDescription(
      .tieBreakerRemoved,
      """
      The change removes the last node that is named in quorum.auto_tie_breaker_node or \
      quorum.device.net.tie_breaker.
      """),
    CheckDescription(
      .trackedVotesPending,
      """
      With expected_votes_tracking or allow_downscale, the daemons go on expecting the votes that the \
      change removes, so that the failure of a node would cost quorum. --restart stops and starts all \
      nodes with the change. Or remove the option first, which needs only a rolling restart.
      """),
    CheckDescription(
      .transportChanged,
      "totem.transport changes. The first node that restarts can't connect to the others."),
    CheckDescription(
      .valueBreaksCluster,
      """
      With a new timer or packet size, a restarted node would not rejoin within a minute, or large \
      messages would be lost. These values are refused: a send_join that is not below the token \
      timeout; a merge or join of a minute or more; a ping timeout that expires before the next \
      ping; timers with which a link takes a minute to come up, such as a token timeout of 80 \
      seconds with the default ping timers; a netmtu below 102 or above 65536; a knet_mtu below \
      about 370.
      """),
    CheckDescription(
      .votesJump,
      """
      The votes change so much that one group of nodes could be quorate with the new file, and \
      another with the old. A network partition during the reload or rollback would then cause \
      split brain. The change is refused if no sequence of safe steps exists, as in some cases \
      with auto_tie_breaker, and the current members could form both partitions. If the risk comes \
      only from offline nodes, this is a note.
      """),
    CheckDescription(
      .watchdogTooShort,
      """
      The totem or quorum device timeouts are so long that the SBD or Proxmox VE watchdog would \
      reset healthy nodes. With Proxmox VE HA armed, the token timeout in effect must stay below \
      20.4 seconds, and the quorum device's sync_timeout below 45 seconds. With diskless SBD, \
      sync_timeout must not exceed the timeout of the running sbd. If the settings of SBD have \
      changed since sbd started, at most 5 seconds count until it is restarted.
      """),
  ]

  /// The hazards that never stop a change.
  package static let notes: [CheckDescription] = [
    CheckDescription(
      .deviceNodesChanged,
      """
      Nodes are added or removed in a cluster with a quorum device. The note lists the steps \
      required for the device.
      """),
    CheckDescription(
      .deviceWeakensSBD,
      """
      A quorum device is added, or its sync_timeout raised, while SBD has a disk. If that timeout \
      is above the watchdog timeout of the disk, a node no longer survives the loss of the disk.
      """),
    CheckDescription(
      .nodeInUse,
      """
      A Proxmox VE node being removed still has HA resources or rules, a Ceph monitor or an ssh \
      key.
      """),
    CheckDescription(
      .pingTimersJump,
      """
      The ping timers of knet, which are derived from the token timeout by default, change so much \
      that a reload or its rollback could take a working link down. A change of all nodes avoids \
      that with temporary ping timers. Commands that make a single reload only warn.
      """),
    CheckDescription(
      .splitResetsNodes,
      """
      The change moves or removes a link or changes the encryption, and diskless SBD would reset \
      nodes before a split is rolled back.
      """),
    CheckDescription(
      .timersSlowRollback,
      """
      Proxmox VE HA is armed, and with the new timers later changes are refused as \
      rollback-too-slow. The warning names the highest token that avoids this.
      """),
    CheckDescription(
      .workingLinkRemoved,
      "A connected link is removed, but other links stay connected."),
  ]
}
