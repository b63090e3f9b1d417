extension KnownLogMessages {
  /// The messages of pvecm and the services of Proxmox VE about a cluster, and those of systemd and
  /// Pacemaker if corosync doesn't run.
  static let joining = #"""
    == pvecm pvedaemon pveproxy pvestatd pvescheduler pve-ha-lrm pve-ha-crm pvesr
    authentication key '*' already exists | cluster config '*' already exists
    corosync is already running, is this node already in a cluster
      error: this machine is or was in a cluster: its old files are still here, and it can't join
      do: if it belongs to no cluster, stop corosync here, remove /etc/corosync/corosync.conf and
        /etc/corosync/authkey, and join again without --force. Proxmox recommends reinstalling the
        machine
    this host already contains virtual guests
      error: a machine that joins gets the cluster's /etc/pve in place of its own, and would lose
        the configuration of its guests
      do: back its guests up and remove them here, join, and restore them; don't use --force
    detected the following error(s) | Check if node may join a cluster failed
    Cluster join aborted | An error occurred on the cluster node
    WARNING : detected error but forced to continue | unable to add node: command failed
    can't rsync data from host
      error: the machine did not join the cluster, or only by force
      do: pass the adjacent lines to "corosync-edit explain": they give the reason, and usually
        start with "*"
    waiting for quorum | waiting for pmxcfs mount to appear and get quorate
      warning: the machine has joined, and its corosync does not reach the members yet; for up to a
        minute this is normal
      do: if it persists, run "corosync-edit doctor" on this machine: usually a firewall blocks UDP
        ports 5405 to 5412, or a link has a wrong address
    8006 (hostname verification failed)
      error: the member's certificate is not issued for the name or address that was given
      do: join with the name in its certificate, or add --fingerprint with the value from "pvenode
        cert info" on the member
    TFA-enabled login currently works only with a TTY
      error: root on the member has two-factor authentication, which a join from the web interface
        can't answer
      do: run "pvecm add" in a terminal, with the management address of a member and a --linkN for
        every link
    No cluster network links passed explicitly
      warning: the node joins with its management address, which is wrong if corosync has a network
        of its own
      do: compare its address with those of the other nodes in "corosync-edit link list"
    500 Can't connect to | 500 Can't connect to *:8006
      error: the given member does not respond on port 8006, the port of its API and web interface
      do: use the member's management address, because its firewall may close the others; on the
        member, check "systemctl status pveproxy"
    no links given but multiple links found on other nodes
    cluster has * links, but only 1 given
    corosync: link * exists in cluster config but wasn't specified for new node
    node '*' is missing link *, which is configured on other nodes
    no links and no fallback ip (new_node_ip) given, cannot join cluster
      error: the cluster has several links, and the new node needs an address on each
      do: join with one option for every link, such as "--link0 10.10.0.4 --link1 10.10.1.4";
        "corosync-edit link list" on a member shows the links
    corosync: link * specified for new node doesn't exist in cluster config
    node '*' has '*', but there is no interface number * configured
    node '*' is missing address for
      error: the new node was given an address for a link that the cluster does not have, or none
        for one that it has
      do: give an address for just the links that "corosync-edit link list" shows on a member
    corosync: address '*' already used on link * by node
      error: a node of the cluster has this address already
      do: give the new machine an address of its own; if it is the same machine as before, remove
        the old node first: pvecm delnode NAME
    cannot use IP '*', not found on local node | * cannot use '*':
    cannot get the cluster IP for node
      error: the address of a link is not on this machine, or its name can't be resolved
      do: check "ip addr" and /etc/hosts, and give --link0 an address of this machine
    can't add existing node
      error: the cluster's file has a node of this name already
      do: remove the old node on a member with "pvecm delnode NAME", then join again
    Cannot delete myself from cluster
      error: a node can't remove itself
      do: run the command on another node, after this one has been shut down permanently
    * is not a known host of the cluster | no such cluster node | unknown node '*'
      error: the cluster's file has no node of this name
      do: "pvecm nodes" lists the names
    All nodes must be online! Node * is offline, aborting
      error: a quorum device is set up or removed on all nodes at once, and one is offline
      do: start that node, or remove it with "pvecm delnode NAME", then try again
    QDevice already configured | Qdevice already configured, must be removed before
    QDevice certificate store already initialised, set force to delete
      error: the cluster has a quorum device, or leftovers of an earlier one
      do: run "corosync-edit qdevice setup HOST", which repairs or replaces the device and keeps its
        settings
    No QDevice configured
      warning: the cluster has no quorum device, so none can be removed
      do: nothing
    Clusters with an odd node count are not officially supported
      error: with an odd number of nodes the device gets many votes, so quorum is lost if it fails
        together with one node
      do: leave it out: an odd number of nodes has no two equal halves
    incompatible join API version on cluster | unsupported old API version on joining node
      error: the machine and the cluster run incompatible versions of Proxmox VE
      do: update both to one version, then join again
    Navigate out of * before running 'pvecm add'
      error: /etc/pve is replaced when the machine joins, and your shell is in it
      do: run "cd", then the command again
    Corosync config '*' does not exist - is this node part of a cluster
      error: this machine is not part of a cluster
      do: "pvecm create NAME" creates one. "pvecm add" joins one, with the management address of a
        member and a --linkN for every link
    Authorization key must be generated as root | key file '*' already exists
    no authentication key available
      error: the authkey could not be generated, or is missing
      do: run the command as root; copy /etc/corosync/authkey of a member if it is missing, and
        never generate a new one for a running cluster
    unable to resolve ring* for node
      error: the file has a host name instead of a node's address, and the name does not resolve
        here, so corosync will not start again on this node
      do: use the address: corosync-edit set 'nodelist.node[name=NODE].ring0_addr' ADDRESS
    ring* for node * resolves to
      warning: the file has a name in place of a node's address, and corosync depends on DNS or
        /etc/hosts at each start
      do: use the address: corosync-edit set 'nodelist.node[name=NODE].ring0_addr' ADDRESS
    authentication/encryption is not explicitly enabled
      warning: the file does not say that the cluster's traffic is encrypted, so it is not
      do: run "corosync-edit lint --for proxmox /etc/pve/corosync.conf", which names the lines to add
      rules: traffic-unprotected
    invalid corosync config: unable to read config version | activating corosync.conf.new failed
    no nodes found | no totem found
    parse error - uncexpected | parse error - no value for | missing ':' after key '*'
    section '*' already exists and not marked as array | got undefined value for key
      error: Proxmox VE can't read or replace /etc/pve/corosync.conf
      do: run "corosync-edit lint --for proxmox /etc/pve/corosync.conf"
    unable to generate pve | generating pve root certificate failed
    CA expires in less than 2 weeks, unable to generate certificate
    can't create shared ssh key database | can't create symlink for ssh | rename /root/.ssh
    can't parse /etc/ssh
      error: the node's certificates or ssh keys could not be generated, and the other nodes may not
        reach its web interface
      do: check "df -h /" and the clock, then run "pvecm updatecerts --force"
    failed to create backup | failed to set mode for backup dir | failed to remove old config database
    failed to rename old config database | failed to clean up | unable to create dir*
      error: a file below /var/lib/pve-cluster or /etc/pve could not be written
      do: check "df -h /" and "journalctl -k" for a full or broken disk, then try again
    missing command | cannot use --run-command with --get_migration_ip
    no IP specified | no ip address specified | no node name specified
      error: the command was given too few arguments, or two that exclude each other
      do: "pvecm help" lists the commands with their arguments
    could not get migration ip | failed to get migration IP address to listen on
      error: this node has no address, or several, in the network that is set for migrations
      do: compare "ip addr" with "migration" in /etc/pve/datacenter.cfg
    * command timed out - aborting
      warning: a command held a cluster lock for too long and was aborted
      do: try again; if it persists, check "corosync-edit status" for slow or offline nodes
    * already exists on node '*'
      error: a guest with this VMID exists on another node
      do: choose another VMID
    ==
    ipcc_send_rec*Connection refused | ipcc_send_rec*Transport endpoint is not connected
    ipcc_send_rec*failed | Unable to load access control list: Connection refused
    pve configuration filesystem (pmxcfs) not mounted | pmxcfs isn't mounted (/etc/pve)
    pve cluster filesystem not online
      critical: pmxcfs is not running on this node, so /etc/pve is empty and no Proxmox VE command
        works
      do: "systemctl status pve-cluster" shows why; then "systemctl restart pve-cluster"
    no quorum - unable to update files
      critical: this node has no quorum, so /etc/pve is read-only
      do: "corosync-edit status" shows which nodes are offline; bring them back online, or repair
        the network
    * '/etc/pve/* Permission denied
      error: /etc/pve is read-only on a node without quorum, even for root
      do: as root, run "corosync-edit doctor"
    permission denied - invalid PVE ticket (401)
      error: the two nodes have different keys (a node without quorum or with an old corosync.conf
        still has the old ones), or their clocks differ
      do: "corosync-edit status" on both shows whether each is a member; then compare "date"
    client * watchdog is about to expire | client watchdog is about to expire
    watchdog update failed
      critical: the HA services could not update the watchdog, usually for lack of quorum: this node
        is reset within about 10 s
      do: when it is back, check the lines of corosync and "node lost quorum" in the minute before
    corosync.service - * skipped because of * condition check (ConditionPathExists=
    Corosync Cluster Engine was skipped because of an unmet condition check
    Condition check resulted in Corosync Cluster Engine being skipped
      error: there is no /etc/corosync/corosync.conf on this node, and corosync is not started
      do: if it is a node of a cluster, run "corosync-edit doctor --fix" on another node. Otherwise
        the machine has to join a cluster first
    Dependency failed for Pacemaker High Availability Cluster Manager
    Dependency failed for Corosync Qdevice daemon | pacemaker.service: Job * failed with result 'dependency'
      error: corosync did not start, so this unit was not started either
      do: "journalctl -b -u corosync | corosync-edit explain -" shows why corosync failed
    Node *: UNCLEAN
      critical: Pacemaker lost this node and has not fenced it yet, so its resources are not started
        elsewhere
      do: check fencing with "stonith_admin --history '*'"; "corosync-edit doctor" shows why the
        node left
    * A,NV,NMW | * A,NV,MW
      error: corosync-qdevice is running on this node (A) but casts no vote (NV): it can't reach
        corosync-qnetd, or the server votes for another partition
      do: run "corosync-edit qdevice show" on that node
    * NA,NV,NMW | * NA,NV,MW
      error: corosync-qdevice is not running on this node (NA), so the quorum device casts no vote
      do: run "systemctl status corosync-qdevice" on that node
    Can't connect to QDevice socket | Can't open QDevice socket fd
      error: corosync-qdevice is not running on this node
      do: "systemctl status corosync-qdevice" shows why; it needs corosync, and a device section in
        the quorum section
    Can't connect to qnetd socket | Can't open QNetd socket fd
      error: corosync-qnetd is not running on this machine, or this is not the device's server
      do: run the command on the server that "host" in quorum.device.net names; there "systemctl
        status corosync-qnetd" shows more
    Could not connect to controller: Connection refused | Could not connect to the CIB
    Could not connect to launcher | Could not connect to pacemakerd
    crm_mon: Error: cluster is not available on this node | cluster is not available on this node
      error: Pacemaker is not running on this machine, or stopped because corosync has no quorum
        provider
      do: "systemctl status corosync pacemaker" shows which of them failed; the quorum section needs
        "provider: corosync_votequorum"
    """#
}
