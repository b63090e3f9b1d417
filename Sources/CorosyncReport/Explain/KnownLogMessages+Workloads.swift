extension KnownLogMessages {
  /// The messages of Proxmox VE HA, sbd, Pacemaker and DLM around a failure of corosync.
  static let workloads = #"""
    == watchdog-mux
    exit watchdog-mux with active connections | client did not stop watchdog
    client (PID *) did not stop watchdog | disable watchdog updates
      critical: the HA services no longer feed the watchdog, and it resets this node within seconds
      do: when it is back, run "corosync-edit doctor --since 1h"
    * watchdog was updated before expiring
      warning: the HA services updated the watchdog with less than 10 s left, so this node was
        almost reset, usually for lack of quorum
      do: run "corosync-edit doctor --since 1h"
    == pve-ha-lrm pve-ha-crm
    lost lock 'ha_ | status change * => lost_agent_lock | status change * => lost_manager_lock
    unable to write lrm status file | lost lock 'ha_* - cfs lock update failed
      critical: the HA services can't write to /etc/pve, usually for lack of quorum; a node with
        HA resources is reset if that lasts for a minute
      do: run "corosync-edit doctor"
    node '*': state changed from 'unknown' => 'fence' | fencing: acknowledged
      error: that node was offline for so long that it is considered fenced, and its guests are
        started elsewhere
      do: "corosync-edit doctor --since 1h" shows why it was lost
    loop take too long | loop took too long
      warning: the HA services had to wait for /etc/pve or for a disk
      do: check corosync's lines of that time
    == sbd
    Rebooting system | * is outdated (age: | Quorum lost | Connection to corosync terminated
    * health check: UNHEALTHY | Cluster connection terminated | Latency: No liveness for
      critical: sbd does not find this node healthy, and has the watchdog reset it if that lasts
      do: when it is back, run "corosync-edit doctor --since 1h"
    Quorum lost: Ignore
      notice: the partition has lost quorum, but no-quorum-policy is "ignore", so sbd does not reset
        this node
      do: "corosync-edit doctor" shows why the other nodes are missing
    * requested a reset | * requested a shutoff | * requested a crashdump
      critical: another node has fenced this one through the SBD disk
      do: when it is back, "corosync-edit doctor --since 1h" shows why it was lost
    Connected to * but requires both nodes present
      warning: with two_node, sbd trusts the cluster only while both nodes are members; without a
        working disk it resets a node that has lost its peer
      do: "corosync-edit doctor" shows why the other node is missing
    Connected to * but quorum using qdevice is distrusted
      critical: the quorum device's sync_timeout is longer than the watchdog timeout, so sbd ignores
        quorum, and without a disk resets this node
      do: raise the watchdog timeout above the sync_timeout, and Pacemaker's fencing timeouts before
        it
    ==
    Corosync quorum is not configured | Could not connect to the Quorum API
      critical: corosync runs without a quorum provider, and Pacemaker does not start
      do: run "corosync-edit set quorum.provider corosync_votequorum --restart"
    Connection to the CPG API failed | Could not connect to the Cluster Process Group API
    Could not connect to Corosync | Lost connection to cluster layer | Lost connection to Corosync
    Connection to cluster failed | Connection to the Quorum API failed | Corosync connection lost
    Could not connect to Cluster Configuration Database API | Could not connect to the CPG API
      error: Pacemaker can't reach corosync, which has exited or never started; Pacemaker exits too,
        and the other nodes may fence this one
      do: "corosync-edit doctor" on this machine shows why corosync is not running
    Peer * was terminated ( | Cluster node * will be fenced | Scheduling Node * for STONITH
    Scheduling node * for fencing | Requesting fencing ( | We were allegedly just fenced
      error: Pacemaker is fencing a node (reset or power off), usually because corosync has lost it
      do: "corosync-edit doctor --since 1h" shows why it was lost
    Peer * was not terminated ( | No fence device | Cannot fence unclean node
    Node * is unclean but cannot be fenced
      critical: a lost node could not be fenced, so its resources are not recovered until fencing
        succeeds
      do: check the fence device with "stonith_admin --history '*'"
    Cluster node * is unclean:
      error: Pacemaker can't fence that node from here: fencing is disabled or has no device, or
        this partition has no quorum
      do: run "corosync-edit doctor", and check the fence devices with "stonith_admin --list-registered"
    == pacemakerd pacemaker-controld pacemaker-based pacemaker-attrd pacemaker-fenced pacemaker-schedulerd crmd pengine cib attrd stonith-ng
    Node * state is now lost | Our DC node (*) left the cluster | Node * is unclean
    Our peer on the DC (*) is dead | Node * was not seen in the previous transition
    Fencing/shutdown of node * was not expected | Stonith/shutdown of node * was not expected
      warning: corosync has told Pacemaker that a node left
      do: if nobody stopped it, "corosync-edit doctor --since 1h" shows why
    Quorum lost | Fencing and resource management disabled due to lack of quorum
    * due to no quorum (blocked) | Updating quorum status to false
      error: the partition has lost quorum, and Pacemaker stops its resources or applies
        no-quorum-policy
      do: run "corosync-edit doctor"
    * share the same cluster nodeid | Nodes * share the same name
    * has changed its cluster layer ID | Deleting unknown node * conflicting uname
      error: a node was renamed or got another nodeid, and Pacemaker still knows the old one
      do: run "corosync-edit doctor", and compare "crm_node --list" with the nodelist
    Could not obtain a node name for | Unable to get node name for nodeid
    Could not get local node name from | Defaulting to uname -n for the local corosync node name
      warning: the nodelist has no name for that node, so Pacemaker uses its host name
      do: give each node the name that "crm_node --list" shows for it
      rules: node-unnamed
    Evicted from CPG membership | Local node was evicted from group
    We're not part of the cluster anymore | Receiving messages from a node we think is dead
    Node * is member of group * but was believed offline | Another DC detected
      error: the cluster was split for a moment, and the nodes disagree about its members; Pacemaker
        may fence one of them
      do: "corosync-edit doctor --since 1h" shows why it was split
    CPG queue has grown to
      warning: corosync does not accept Pacemaker's messages: a membership is forming, or the network
        loses packets
      do: if it persists, run "corosync-edit doctor"
    Quorum acquired | Node * state is now member
      notice: corosync has told Pacemaker that a node joined, or that the partition is quorate
      do: nothing
    Shutting down: *-watchdog-timeout
      critical: Pacemaker exits, because this property is below SBD_WATCHDOG_TIMEOUT, or sbd is not
        running on this node
      do: check "systemctl status sbd". The property should be twice SBD_WATCHDOG_TIMEOUT, and
        stonith-timeout longer than the property
    == dlm_controld
    * cluster is down, exiting | * cpg_dispatch error | * process_cluster quorum_dispatch
    * process_cluster_cfg cfg_dispatch | * abandoned lockspace
      critical: corosync exited under DLM; with lockspaces in use, this node must be fenced or
        rebooted before it can use them again
      do: "corosync-edit doctor --since 1h" shows why corosync exited
    * corosync cfg init error | * corosync cmap init error | * quorum init error
    * daemon cpg_initialize error
      error: dlm_controld can't connect to corosync, and does not start
      do: run "corosync-edit doctor" on this machine
    * stateful merge | * tell corosync to remove nodeid | * daemon joined * needs fencing
      critical: a node came back after a split with its old locks, so DLM blocks until it is fenced,
        and may stop its corosync
      do: "dlm_tool status" shows which node must be fenced, and "corosync-edit doctor --since 1h"
        why it was lost
    * fence request * pid | * fence result * pid | * fence status * receive | * fence request * no actor
    * wait for fencing | * wait for quorum
      warning: DLM has lost a node, and grants no locks until there is quorum and that node is fenced
      do: if it persists, check "corosync-edit status" and "stonith_admin --history '*'"
    == kernel
    dlm: closing connection to node
      warning: that node has left the membership, or dlm_controld has stopped here
      do: if nobody stopped it, "corosync-edit doctor --since 1h" shows why
    dlm: TCP protocol can't handle multi-homed hosts
      error: corosync has several links, and DLM of this kernel supports only one with TCP
      do: stop DLM on all nodes, and set protocol=sctp in /etc/dlm/dlm.conf
    dlm: connect from non cluster node
      error: a node connects from an address that DLM does not know; DLM ignores reloads, and so keeps
        the old addresses of a moved link
      do: after a move, stop DLM and its users on all nodes, then start them again
    """#
}
