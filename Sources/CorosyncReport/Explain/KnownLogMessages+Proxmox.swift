extension KnownLogMessages {
  /// The messages of pmxcfs, the file system below `/etc/pve`, and of other programs on a node.
  static let proxmox = #"""
    == pmxcfs
    unable to parse cluster config_version
      error: pmxcfs found no config_version in the file, and does not distribute it
      do: add config_version to the totem section
      rules: config-version-missing
    local corosync.conf is newer
      error: the local copy, /etc/corosync/corosync.conf, has a higher config_version than
        /etc/pve/corosync.conf, so this node ignores changes to the cluster's file
      do: run "diff /etc/corosync/corosync.conf /etc/pve/corosync.conf" to decide which to keep,
        then copy the right one to /etc/pve/corosync.conf.new, give it a config_version above both,
        and rename it to corosync.conf there
    unable to read cluster config file
      error: the local copy, /etc/corosync/corosync.conf, exists but can't be read
      do: check its permissions, and "journalctl -k" for disk errors
    corosync-cfgtool -R failed with exit code
      error: the new corosync.conf is on all nodes, and the daemons were not told or refused it
      do: run "corosync-edit lint" on the file, then "corosync-edit reload"
    wrote new corosync config
      notice: this node has a new corosync.conf
      do: nothing; "corosync-edit verify" shows whether all nodes run it
    quorum_initialize failed | quorum_dispatch failed | quorum_trackstart failed
    quorum_finalize failed | quorum_fd_get failed | quorum_context_
    quorum_initialize returned wrong quorum_type | cmap_ | confdb_fd_get failed
    cpg_initialize failed | cpg_dispatch failed | cpg_leave failed | cpg_local_get failed
    cpg_context_ | cpg_fd_get failed | can't initialize service | qb_loop_poll_add failed
      critical: corosync is not running on this node or was restarted: until it is back /etc/pve is
        read-only here, and if HA is active the node is reset after a minute
      do: "systemctl status corosync" shows why; pmxcfs reconnects automatically once corosync is
        running
    cmap_get * failed | cmap_iter_next failed
      warning: corosync is running, but pmxcfs could not read a key, because of a reload or because
        the file lacks it: its list of nodes may be outdated or incomplete
      do: nothing if /etc/pve/.members lists all nodes; otherwise run "corosync-edit doctor"
    could not confirm the * other nodes might have applied it
      error: pmxcfs lost contact during a write, so the other nodes may have that change, even
        while this node shows the old content
      do: when "all data is up to date" follows, check the file that the line names; for
        corosync.conf, run "corosync-edit doctor", because the daemons may not have loaded it
    not sending messages while not joined to the CPG group
      warning: pmxcfs is not in its CPG group, so writes to /etc/pve fail on this node, and no
        node applies them
      do: nothing if "all data is up to date" follows; otherwise run "corosync-edit doctor"
    generating cluster ID | generated cluster ID
      notice: pmxcfs creates /etc/pve/cluster-id, by which backup software tells installations
        apart; this happens after an upgrade, and on a new or separated node
      do: nothing
    not generating a cluster ID
      notice: /etc/pve/cluster-id is still missing, for the reason in the line; a cluster creates it
        once more than half of its nodes are in sync
      do: nothing while nodes are starting; otherwise "corosync-edit status" shows which are offline
    leaving CPG group
      critical: pmxcfs has lost its synchronization with the other nodes, because a write met a loss
        of quorum, or corosync stopped: /etc/pve is read-only here until pmxcfs has rejoined
      do: the lines before it say why; pmxcfs rejoins automatically, and "corosync-edit status"
        shows whether corosync is running and has quorum
    cpg_join failed | cpg_join retry | cpg_leave retry | cpg_dispatch retry | quorum_dispatch retry
      error: pmxcfs can't join its CPG group yet, usually because corosync is forming a membership,
        or has not released the old connection
      do: wait a minute; if it persists run "systemctl restart pve-cluster" on this node: guests
        keep running; if corosync logs "Retransmit List", end the packet loss first
    cpg_send_message failed | cpg_send_message retry | cpg_send_message retried
      warning: corosync was busy and did not accept a message: a membership was forming, or the
        network is slow
      do: check corosync's own lines of that time, such as "link: host" and "Retransmit List"
    node lost quorum
      critical: this partition has too few votes: /etc/pve is read-only, guests can't be started or
        changed, and if HA is active this node is reset after a minute
      do: "corosync-edit status" shows which nodes are offline; bring them back online, or repair
        the network
    node has quorum | start cluster connection | starting data syncronisation
    all data is up to date | waiting for updates from leader | data verification successful
    received sync request | received all states | update cluster info | members: | synced members:
    leader is | start sending inode updates | sent all (*) updates
    update complete - trying to commit | resolved node name | skip verification
    delay verify request | remove message from non-member | queue not emtpy | * queue length
    we (*) left the process group
      notice: the Proxmox VE nodes are synchronizing /etc/pve
      do: nothing
    received log | ignore insert of duplicate cluster log
      notice: another node added a line to the cluster log, for example for a login or a task
      do: nothing
    teardown filesystem | exit proxmox configuration filesystem
      notice: pmxcfs is stopping, as it does at a shutdown or an upgrade
      do: nothing
    forcing local mode
      warning: pmxcfs was started with -l, so changes in /etc/pve do not reach the other nodes
      do: when you are done, stop that pmxcfs and run "systemctl start pve-cluster"
    detected newer protocol - please update this node | received message with protocol version
      critical: another node has a newer Proxmox VE, and this one no longer takes part in /etc/pve
      do: update this node to the version of the others
    serious internal error - stop cluster connection | dfsm_ | no dfsm_sync_info | wrong checksum
    unable to compute data checksum | received state for non-member
    received empty state for member
    received duplicate state for member | received unknown | ignore sync request from wrong member
    failed to send | unable to select leader failed
    received write while not quorate - trigger resync | sending update inode failed
    can get inode data for inode | received short | received mailformed
    received log with wrong size | received log message with wrong size
    received log with out of bounds entry position
    received unexpected | * received unexpected update message | unterminated string in log message
    cpg received verify | cant parse | unable to merge log files | internal error | memdb index
    wrong lock csum | log pointer is NULL
      error: this node's copy of /etc/pve is inconsistent with the others, and pmxcfs resynchronizes
        automatically
      do: nothing if "all data is up to date" follows; otherwise run "systemctl restart pve-cluster"
        on this node: guests keep running; if corosync logs "Retransmit List", end the packet loss
        first
    splite3_open_v2 failed | sqlite3_ | unable to set WAL mode | unable to set synchronous mode
    init database failed | delete_inode | begin transaction failed | commit transaction failed
    rollback transaction failed | select returned error | chmod failed | memdb_open failed
    memdb_write failed | DB load failed | Failed to create file | Failed to change * of file
    unable to store a cluster ID
    Failed to write file | Failed to close file | Failed to rename file | could not create directory
      critical: pmxcfs can't read or write its database below /var/lib/pve-cluster, or a file in
        /etc/corosync: the disk is full, read-only or broken
      do: check "df -h /" and "journalctl -k"; free up space, then run "systemctl restart
        pve-cluster"
    no such inode | inode has | root inode has unexpected name | directory inode contains data
    parent is not a directory | found strange placeholder | found entry with duplicate name
    missing directory inode | new index | cant encode new index | memdb_recreate_vmlist failed
      critical: the database /var/lib/pve-cluster/config.db is damaged, and /etc/pve is not there on
        this node
      do: if the other nodes have quorum, run "systemctl stop pve-cluster" here, move the files
        config.db* to another directory and keep them, and start pve-cluster, which resynchronizes
        from the other nodes. On a standalone node, ask Proxmox for help first
    Unable to resolve node name | Unable to read local node name | Unable to get local IP address
      critical: this machine's name does not resolve to one of its addresses, and /etc/pve is not
        mounted
      do: map the name from "uname -n" to its real address in /etc/hosts, not to 127.0.1.1, then run
        "systemctl restart pve-cluster"
    unable to acquire pmxcfs lock | unable to create lock
      error: another pmxcfs runs, or /var/lib/pve-cluster can't be written to
      do: check with "pgrep -a pmxcfs" for an instance that was started by hand, then run "systemctl
        restart pve-cluster"
    fuse_mount error | fuse_new error | pipe error | failed to daemonize program | read error
    child failed to send | cant create event loop | qb_ipcs_create failed
    Unable to get www-data group ID | option parsing failed | too many arguments
      critical: pmxcfs did not start, and /etc/pve is empty on this node
      do: check whether something is still in /etc/pve or uses it ("fuser -vm /etc/pve"), then
        "systemctl restart pve-cluster"
    detected duplicate VMID
      error: two nodes have a guest with this VMID, and /etc/pve can show only one
      do: find both files with "ls /etc/pve/nodes/*/*/NUMBER.conf"; keep the one whose guest runs,
        and move the other out of /etc/pve
    connection from bad user | qb_ipcs_ | sending response for id | response for id * is too large
    received request with invalid size
      warning: a client of pmxcfs lacks permission, has exited, or made a request that can't be
        answered
      do: nothing if it occurs only once
    RRD create error | RRD update error | RRDC update error
      warning: the RRD data for the graphs in the web interface was not written; nothing else is
        affected
      do: if it persists, check the clock and "df -h /var", then "systemctl restart rrdcached"
    == pve-guests pvesh
    waiting for quorum ...
      warning: this node has no quorum yet, so its guests are not started; a short wait is normal
        at boot
      do: unless "got quorum" follows, run "corosync-edit doctor"
    ==
    No route * (595) | Connection * (595)
      error: the web interface can't reach port 8006 of another node: that node is down, or its
        address differs from the one in /etc/pve/.members
      do: run "corosync-edit doctor"; after a change of address, correct /etc/hosts on that node
        and run "systemctl restart pve-cluster pveproxy" there
    cfs-lock * no quorum | * cfs lock * no quorum | * cluster not ready - no quorum
      critical: this node has no quorum, so /etc/pve is read-only and nothing can be started,
        changed or replicated
      do: "corosync-edit status" shows which nodes are offline; bring them back online, or repair
        the network
    cfs-lock * got lock request timeout | got lock request timeout
      warning: another program or node held the lock on a file of /etc/pve for too long, or quorum
        is missing
      do: try again in two minutes, when a stale lock has expired
    * client watchdog expired | client (PID *) watchdog expired
      critical: the HA services did not update the watchdog in time, usually for lack of quorum:
        this node is reset within seconds
      do: when it is back, check the lines of corosync and "node lost quorum" in the minute before
    Cannot initialize CMAP service | Cannot initialise CFG service
    Cannot initialize QUORUM service | Cannot initialise QUORUM service
    Cannot initialize VOTEQUORUM service | Could not initialize corosync configuration API
    Cannot initialise VOTEQUORUM service | Could not initialize corosync cmap API
      error: corosync is not running on this machine, or this user may not connect to it
      do: "systemctl status corosync" shows whether it is running and why it exited; run the command
        as root
    """#
}
