extension KnownLogMessages {
  /// The output of corosync's tools, of the certificate scripts, and of pcs and crm_mon.
  static let tools = #"""
    ==
    partition WITHOUT quorum | Quorum: * Activity blocked | Quorate: No
      critical: this partition is not quorate: Pacemaker applies no-quorum-policy, and on Proxmox VE
        /etc/pve is read-only
      do: "corosync-edit doctor" shows why the other nodes are missing
    OFFLINE: [ | Node *: OFFLINE
      warning: Pacemaker is stopped on those nodes, or corosync does not see them
      do: if nobody stopped them, run "corosync-edit doctor"
    nodeid*: disconnected | * link enabled:1 link connected:0
      error: that node does not answer on this link
      do: run "corosync-edit doctor", which tests the link from both ends
    Marking ringid * FAULTY
      error: corosync 2 has stopped using that ring, because it lost too many packets
      do: check the NIC, cable and firewall of that interface on all nodes
    Could not kill node (error = CS_ERR_NOT_EXIST)
      notice: the node was already offline; "pvecm delnode" removes it from the file anyway
      do: nothing; "corosync-edit status" shows whether the node is gone
    Could not kill node | Could not shutdown (error =
      error: corosync was not stopped: the node is not a member, or a client such as Pacemaker or DLM
        has vetoed the shutdown
      do: "corosync-edit status" shows the members. "pvecm delnode" removes an offline node in spite
        of this message
    Unable to set expected votes | Unable to set votes * for nodeid
      error: votequorum refused the number, usually because more votes than that are present
      do: "corosync-edit quorum show" shows the votes. To take a node out for good, use
        "corosync-edit node remove NAME"
    * corosync is not using votequorum
      error: corosync runs without a quorum provider, so it counts no votes
      do: run "corosync-edit set quorum.provider corosync_votequorum --restart"
    Errors in applying config, corosync.conf might not match the running system
    Errors in appying config, corosync.conf might not match the running system
    Unable to reload corosync configuration | One or more nodes failed to reload the Corosync
    Unable to set corosync config
      error: at least one node did not get the new file, or refused to load it
      do: "corosync-edit doctor" shows what each node runs, and how to settle the difference
    Unable to get node address for nodeid | Could not get node address for nodeid
    Could not get the node status for nodeid | Could not get nodelist from cmap
      error: the running corosync does not know that node, as after a removal or a refused reload
      do: "corosync-edit verify" compares the file with what each node runs
    Unable to get cluster quorate status | Unable to start * status tracking
    Unable to dispatch * status: CS_ERR | Unable to get quorum status
    Could not get the local node id, the error is
      error: corosync did not answer the tool: it is stopped, or busy forming a membership
      do: try again; if it persists, run "corosync-edit doctor" on that node
    Can't get key * Error CS_ERR_NOT_EXIST
      notice: cmap has no such key; it has only those from the file, and the runtime keys
      do: "corosync-edit explain" with the key shows its default
    corosync-qdevice-net-certutil: command not found | exec of corosync-qdevice-net-certutil
    corosync-qnetd-certutil: command not found
      error: a package for the quorum device is missing
      do: install corosync-qdevice on every node and corosync-qnetd on the server, then run
        "corosync-edit qdevice setup HOST"
    Certificate database already exists | Certificate database doesn't exists
    Node * seems to be already initialized | Unable to * quorum device certificate
      error: an earlier setup of the quorum device has left certificates behind, or stopped halfway
      do: run "corosync-edit qdevice setup HOST", which replaces the certificates of all nodes
    Certificate database (*) already exists | Quorum device '*' has been already initialized
      notice: the server of the quorum device has its certificates already
      do: nothing; deleting them would lock out every cluster that uses this server
    cluster is not currently running on this node | Error: corosync not running
    Error: unable to start corosync | Corosync is not running on node
      error: corosync or Pacemaker is stopped on that node, or did not start
      do: run "corosync-edit doctor" on that node
    * not known to pcs | Error: Unable to authenticate to | Error: Unable to communicate with
    check if pcsd is running there | * port 2224: Connection refused
      error: pcs can't reach pcsd on that node, or has no token for it; corosync does not depend on
        pcsd
      do: check "systemctl status pcsd" and TCP port 2224 there, then run "pcs host auth NODE"
    The host seems to be in a cluster already
      error: the machine has a corosync.conf or a CIB, or runs a cluster service; Debian's package
        installs an example file
      do: run "corosync-edit status" on that machine before you override this: --force destroys its
        cluster configuration
    * will cause a loss of the quorum
      error: pcs refused, because the remaining nodes would have too few votes
      do: "corosync-edit quorum show" shows how many nodes may stop; start the offline ones first
    Unable to parse corosync config | Some nodes are missing * in corosync.conf
    No nodes found in corosync.conf
      error: pcs can't work with this corosync.conf, even if corosync can
      do: run "corosync-edit lint --for pcs /etc/corosync/corosync.conf"
    Cannot read config 'corosync.conf' from | Unable to read /etc/corosync/corosync.conf
      warning: pcs finds no corosync.conf, which is normal until the machine joins a cluster
      do: if it is a node of a cluster, run "corosync-edit doctor" on another node
    """#
}
