extension KnownLogMessages {
  /// The messages of corosync-qdevice and corosync-qnetd.
  static let device = #"""
    == corosync-qdevice
    Can't read quorum.device.model cmap key | Configured device model * is not supported
      error: the file has no quorum device that corosync-qdevice knows, and it exits
      do: add "model: net" to the quorum.device section, as "corosync-edit qdevice add" does
    heuristics.timeout must be valid number in range
    heuristics.sync_timeout must be valid number in range
    heuristics.interval must be valid number in range
    connect_timeout must be valid number in range
      error: the time is outside of its limits, in milliseconds, and corosync-qdevice exits
      do: remove the key for its default
      rules: device-value-refused
    quorum.device.heuristics.mode value is not valid
      error: mode has an invalid value
      do: use on, sync or off
      rules: device-value-refused
    * key is not correct heuristics exec name. Ignoring
      warning: the NAME of exec_NAME has a dot, and its command does not run
      do: use a name without a dot
      rules: heuristics-without-command
    Can't store value of * key into list. Ignoring | Can't get value of * key. Ignoring
      warning: the command can't be parsed, and does not run
      do: check its quotation marks
      rules: heuristics-without-command
    * key is not of string type. Ignoring
      warning: a command was set in cmap with the wrong type, and does not run
      do: set it with the type str
    No valid heuristics execs defined. Disabling heuristics
      warning: there is no command that could run, so the device votes without heuristics
      do: add a key exec_NAME
      rules: heuristics-without-command
    Too much (*) heuristics execs defined
      error: more than 32 commands: none of them runs
      do: put several into one script
      rules: heuristics-without-command
    Can't execute command
      error: a heuristics command could not be executed, and counts as failed
      do: use its full path: PATH is not searched
      rules: heuristics-without-command
    process * finished with | process * killed by signal | Not all heuristics execs finished on time
    Not all process exited | Heuristics result changed from
      warning: a heuristics command failed or took too long, and qnetd may give the votes to other
        nodes
      do: run the command by hand on this node, as root; "corosync-edit qdevice show" has the last
        result
    Heuristics are enabled but not supported by | Server doesn't support heuristics
    Server doesn't support required decision algorithm | Server accepts maximum * bytes message but
    Server may send message up to * bytes message but
      error: corosync-qnetd on the other machine is too old for what the quorum.device section asks
        for
      do: install the newest corosync-qnetd there, or remove the heuristics section
    quorum.device.net.* value is not valid
      error: the key has an invalid value
      do: run "corosync-edit explain" with the key to list the valid values
      rules: device-value-refused
    quorum.device.net.port must be in range 1-
      error: port is not a valid port number
      do: remove the key for 5403, or use a number
      rules: device-value-refused
    force_ip_version must be one of
      error: force_ip_version has an invalid value
      do: use 0, 4 or 6
      rules: device-value-refused
    Heartbeat interval too * Adjusting to
      warning: 0.8 times quorum.device.timeout is outside of 1000 to 120000 ms and was replaced
      do: use a timeout from 1250 to 150000
      rules: device-timers
    Test algorithm is not enabled | Unknown decision algorithm
      error: algorithm is invalid, or is test, which is for developers
      do: use ffsplit for an even number of nodes, lms for an odd one
      rules: device-value-refused
    Cant find nodeid or ring0_addr for a node
      error: a node has a name, but neither nodeid nor ring0_addr, and corosync-qdevice exits
      do: give every node its nodeid
      rules: device-incomplete
    Qdevice net daemon address is not defined
      error: the quorum.device.net section has no host
      do: add host: the name or address of the machine with corosync-qnetd
    Cluster name (totem.cluster_name) has to be defined
      error: corosync-qnetd tells clusters apart by their names
      do: set totem.cluster_name
    tie_breaker must be lowest|highest|valid_node_id
      error: tie_breaker names no node
      do: use lowest, highest or the nodeid of a node
    50:50 split algorithm works only if
      error: ffsplit needs one vote for each node and one for the device, and corosync-qdevice exits
        otherwise
      do: set votes: 1 in the device section, and remove quorum_votes of the nodes; then start
        corosync-qdevice
    No configured nodes found - configuration without node list is not supported
    Can't get configuration node list
      error: corosync-qdevice reads the nodes from the nodelist
      do: add a nodelist
    logging.debug value is not valid | logging.logger_subsys.* value is not valid
      warning: debug has an invalid value, and is off
      do: use on or off
    Allow of master wins is requested | Disallow of master wins is requested
      notice: an option on corosync-qdevice's command line overrides what its algorithm wants
      do: nothing if you set it; otherwise remove it from /etc/default/corosync-qdevice or
        /etc/sysconfig
    Can't connect to qnetd host | Can't initialize non blocking client connection | Connect timeout
    Server didn't send echo reply message on time | Disconnecting from server
    Unhandled error when reading from server | Unhandled error when sending message to server
    POLL_ERR (*) on main socket | Unable to close connection
    Unable to close non-blocking client connection | WARNING: Qdevice's vote is 0
      error: this node can't reach corosync-qnetd and has lost the vote of the quorum device, so the
        cluster tolerates fewer failures; it retries automatically
      do: check whether corosync-qnetd runs on its host, and whether its port (TCP 5403) is open
        from this node; "corosync-edit qdevice show" names the host
    Server certificate is expired | Server certificate verification failure | Can't start TLS
    Incompatible tls configuration
    Required tls_supported or tls_client_cert_required option is unset | Can't init nss
    Can't initialize nss
      error: this node and corosync-qnetd don't trust each other: a certificate is missing, expired
        or issued for another cluster name, or only one side requires TLS
      do: check the clocks of both machines. Then regenerate the certificates while all nodes are
        up: corosync-edit qdevice setup HOST
    Received init reply message with error code | Received server error
    Duplicate node id may be result of | Configured tie-breaker differs in cluster
    Configured algorithm differs in cluster | Algorithm returned error
      error: corosync-qnetd rejected this node: it still has its old connection, another cluster has
        the same name, or the nodes' quorum device settings differ
      do: wait a minute. If it persists, see with "corosync-qnetd-tool -l" on the qnetd host if
        another cluster has the same name; then give one of them another name or host. Otherwise
        check that all nodes have the same file, and run "systemctl restart corosync-qdevice" on one
        node at a time
    Received unexpected | Received message doesn't contain seq_number
    Received init reply message without | Received server error without error code
    Received echo reply message | Received node list reply message without
    Received ask for vote reply message without | Received heuristics change reply message without
    Received unsupported message | Required maximum_request_size or | Required supported
    Server sent unsupported msg type | Server wants to send too long message
    Can't store message from server | Can't store message header from server
      error: corosync-qdevice does not understand what came from the host's port: another program is
        there, or corosync-qnetd of another version
      do: check host and port of the quorum.device.net section, and install the same version on both
        sides
    Failed to initialize the cmap API
      error: corosync is not running on this node, or this user may not connect to it;
        corosync-cmapctl fails, and corosync-qdevice exits
      do: run "corosync-edit doctor" as root on this node
    Failed to initialize the votequorum API
    Can't dispatch cmap messages | Can't dispatch votequorum messages | Can't * cmap
    Can't * votequorum | Can't iterate quorum.device.heuristics.exec_ keys
    Can't initialize * tracking | Can't delete * tracking | Unable to retrieve this node nodeid
    Unable to unregister votequorum device | Unable to finalize votequorum | Can't set master wins
    Can't start tracking votequorum changes | Can't stop tracking votequorum changes
    Fatal error. Can't get * context
      error: corosync-qdevice lost its connection to corosync on this node, or never connected, and
        exits; without corosync there is nothing to vote for
      do: find out why corosync exited, start it, then run "systemctl start corosync-qdevice"
    Lost connection with | Heuristics worker | Unhandled error when reading from heuristics
    Unhandled error in during sending message to heuristics | Heuristics sent too long
    Parsing of heuristics log line failed | Log entry sent to syslog instead of parent process
    Can't parse exec result command | Can't create * pipe | Can't dup2
    Can't set non blocking flag on | Can't open /dev/null
    Can't create kill list timer | Can't start heuristics | Can't execute * heuristics
    Can't execute heuristics | Can't schedule regular heuristics | Can't initialize net heuristics
    Can't activate * notifier | Can't deactivate * notifier | Can't add * into notifier
    Timeout waiting for initial heuristics exec result | Initial heuristics exec result poll failed
    Undefined heuristics mode | qdevice_heuristics_ | qdevice_net_heuristics_
    Inconsistent algorithm result
      error: the heuristics worker of corosync-qdevice exited or did not respond
      do: "systemctl restart corosync-qdevice"; if it recurs, remove the heuristics section
    == corosync-qnetd
    Can't open NSS DB directory (13)
      error: corosync-qnetd may not read its certificates, usually because root has created them
        anew, and does not start
      do: "systemctl show -p User corosync-qnetd" names its user. For coroqnetd, run "chown -R
        coroqnetd: /etc/corosync/qnetd", then "systemctl restart corosync-qnetd"
    NSS error | NSS warning | Can't open NSS DB directory
      error: corosync-qnetd finds no certificates that it can read, and does not start
      do: check whether /etc/corosync/qnetd/nssdb has cert9.db and belongs to the user that runs
        corosync-qnetd. If it is missing, create it with "corosync-qnetd-certutil -i", then set up
        the device on the cluster again
    Client * doesn't sent any message during
      warning: a node was silent for so long that corosync-qnetd considers it dead, so it may have
        lost the vote of the quorum device
      do: check that the node is running, and the network between the two. The node reconnects
        automatically
    Client doesn't sent valid certificate | Client doesn't sent certificate with valid CN
    TLS is required but doesn't started yet | Can't start TLS
      error: a node connected without a certificate for its cluster name
      do: while all nodes are up, regenerate the certificates with "corosync-edit qdevice setup
        HOST". This is also needed after changing totem.cluster_name
    * node id which is duplicate of other node in cluster
      error: corosync-qnetd already has a client with this nodeid and cluster name, either from
        another cluster or from a stale connection
      do: give each cluster its own cluster_name
    Received init message contains tie-breaker which differs
    Received init message contains algorithm which differs | ffsplit: Received
    Algorithm for client * returned error code | Algorithm returned error code
      error: the nodes of a cluster have different settings of the device or different nodelists,
        and a node was refused
      do: give all nodes the same file ("corosync-edit verify"), then restart corosync-qdevice one
        node at a time
    algo-test: Client * initiated test algorithm
      warning: a cluster uses the test algorithm, with which two partitions can be quorate (split
        brain)
      do: use ffsplit or lms
    Maximum clients reached. Not accepting connection | max clients value
      error: the client limit of corosync-qnetd (option -m) has been reached, or is not a number
      do: raise it in /etc/default/corosync-qnetd or /etc/sysconfig, or remove it
    Received * before * Sending | Received * without * Sending
    Received * message. Sending back error message | Client requested
    Unsupported message * received from client | Client sent unsupported msg type
    Client wants to send too long message | Can't store message from client
    Can't store message header from client | Unhandled error when reading from client
    Unhandled error when sending message to client | Can't accept connection
    Can't set client socket to non blocking mode | Can't convert client address to string
    Can't store port to client addr str
      warning: the client on corosync-qnetd's port is not corosync-qdevice or has a different
        version, or the connection broke
      do: nothing if it occurs only once; otherwise restrict TCP port 5403 to the cluster's nodes
    Can't initialize qnetd | Can't add server socket
      critical: corosync-qnetd can't use its port, and exits: no cluster gets its vote
      do: check with "ss -tlpn" whether TCP port 5403 is in use, then run "systemctl restart
        corosync-qnetd"
    host port must be in range | tls must be one of on, off, req | client_cert_required should be
      critical: corosync-qnetd was started with an invalid option, and exits
      do: check its options in /etc/default/corosync-qnetd or /etc/sysconfig
    == corosync corosync-qdevice corosync-qnetd
    Unable to find memory for node | Unable to allocate | Can't alloc* | Can't clone
    not enough memory | Out of memory trying to allocate | strdup failed | * Can't clone
    * Can't alloc exec list entry | Can't create child process
      error: the program could not allocate memory, or could not start another process
      do: check "free -m", look for "Out of memory" in "journalctl -k", then restart the program
        that logged this
    == corosync-qdevice corosync-qnetd
    POLL_ERR (*) on listening socket | qdevice_ | Unhandled nss_sock_non_blocking_client_succeeded
    net_socket_read in skipping msg state | Can't initialize qdevice-net instance
    Algorithm init failed | Can't update cast vote timer | Can't schedule | Can't shutdown
    Can't add pre poll callback | Can't delete pre poll callback | Can't remove net socket | qnetd_
    algorithm_quorum_node_list_received unhandled | ffsplit: Can't
    Unhandled instance tls supported | Unhandled msgio_read error | Can't abort algo timer
    Can't schedule algo timer | Can't initialize dpd timer | Can't add instance pre poll loop cb
    Can't delete instance pre poll loop cb | pr_poll_loop | PR_Send returned 0
    send_buffer_list_get_active | Failed to register | Unknown error occurred when decoding message
    Can't add * main poll loop | Can't add client to list | Can't add client to cluster list
    Can't initialize logging
      error: an internal error, not a configuration problem
      do: restart it with systemctl; if it recurs, install the newest package and report it with the
        preceding lines
    Another instance is running | Can't acquire lock
      error: the program is already running, or can't write its lock file in /run
      do: nothing if "systemctl status" shows it as running; otherwise start it as root through
        systemd
    Unknown option | Invalid value * for option | Option * is deprecated and has no effect anymore
      error: the program was started with an option that it does not know
      do: check its options in /etc/default or /etc/sysconfig
    Received message with option with invalid | Received inconsistent msg
      warning: a message from the peer was corrupt, or the versions are incompatible
      do: install the same version of corosync-qdevice and corosync-qnetd
    Can't create unix socket | Can't close local IPC | Can't destroy local IPC
    Can't accept local IPC connection | Maximum IPC clients reached | Can't send ipc
    Can't store message from IPC client | Can't receive message from IPC client
    Can't send message to IPC client
      warning: corosync-qdevice-tool or corosync-qnetd-tool got no answer; the votes are not
        affected
      do: try again, and restart the daemon if it never responds
    """#
}
