import CorosyncConf

extension KnownLogMessages {
  /// The messages of corosync when it starts, reloads and runs.
  static let running = #"""
    == corosync
    Priority value * is invalid
      critical: system.priority is not a number, max or min
      do: use a number, or remove the key
      rules: priority-invalid
    Can't initialize TOTEM layer | knet_handle_new failed: | Could not initialize default services
    Can't initialize log thread | Can't initialize IPC
    failed to create pipe for instance->logpipes
    failed to set O_NONBLOCK flag for instance->logpipes | totemknet failed to set log level
    knet_handle_enable_filter failed | knet_handle_enable_sock_notify failed
    knet_host_enable_status_change_notify failed | knet_handle_enable_pmtud_notify failed
    knet_handle_enable_access_lists failed | Corosync Executive couldn't initialize
    Couldn't initialize groups interface | Couldn't join group
      critical: corosync could not initialize a component: no privileges, too little locked memory,
        too few open files, or a missing libknet module
      do: start it with "systemctl start corosync"; the preceding lines name the component
    knet_handle_new failed, trying unprivileged
      warning: libknet did not get all privileges, and corosync continues with smaller buffers
      do: start corosync as root through systemd
    knet_handle_pmtud_set failed | knet_handle_pmtud_setfreq failed | knet_handle_pmtud failed
      warning: totem.knet_mtu is above 65535, or totem.knet_pmtud_interval is not within 1 to 86400
        seconds; the old value or the default is used
      do: remove the key
    Ignoring 'ip_dscp' option | knet_handle_setprio_dscp failed | Could not set IP_TOS bits
    Could not set traffic priority
      warning: packets are not marked for priority, and the cluster works anyway
      do: remove totem.ip_dscp, or use a build with libknet 1.32 or later
    No IP address supplied for Nozzle device | No prefix supplied for Nozzle IP address
    nozzle IP address prefix must be | Failed to parse IPv4 nozzle IP address
    macaddr for nozzle device is not in the correct format
      error: the nozzle section lacks a value or has a wrong one, and the device is not created
      do: set ipaddr, a matching ipprefix and name, and a macaddr only if it is needed
    Unable to init nozzle device | Unable to add set nozzle | Unable to add nozzle FD to knet
    Unable to set nozzle interface UP | Can't find datafd for channel
    Can't remove datafd for nozzle channel | Can't set nozzle device down
    Can't close nozzle device | strdup failed in nozzle allocation
      error: the network device of the nozzle section could not be created, changed or removed
      do: check with "ip link" whether the name is taken, or remove the section if it is unused
    knet_link_set_config failed: Protocol not supported
    Unable to create listener socket: Protocol not supported
    Unable to create recv/send socket: Protocol not supported
      critical: a link has knet_transport sctp, and this machine's kernel has no SCTP
      do: run "corosync-edit link set LINK --transport udp", or load the kernel's module sctp on all
        nodes
    knet_link_set_config failed:
      critical: libknet cannot use an address: it is not on this host, or its port is in use; since
        3.1.8 corosync does not start
      do: check "ip addr", and "ss -ulpn" for another program on the port (5405 plus the link
        number)
    knet_link_set_ping_timers for node*
      error: libknet 1.27 and later require a ping timeout of at least 200 ms, and corosync 3.1.8
        and later do not start with a shorter one
      do: raise totem.token, from which they are derived, or give the link knet_ping_interval and
        knet_ping_timeout of 200 or more
    knet_link_set_pong_count for node*
      error: knet_pong_count is a multiple of 256, of which the lowest byte counts; since 3.1.8
        corosync does not start with it
      do: use a small number
      rules: pong-count-refused
    knet_handle_compress failed | compress threshold cannot be higher than KNET_MAX_PACKET_SIZE
    compress level * not supported for model | compress model * not supported
    Unable to compress test buffer | Unable to decompress test buffer
    Unable to compress with default compression level | Decompressed buffer contains incorrect data
    compression * does not provide a default value | Requested compression level
      error: libknet refuses the compression model, level or threshold, and the cluster continues
        without compression or with the default level
      do: remove knet_compression_level and knet_compression_threshold, or all of compression: few
        clusters need it
    Service engine '*' failed to load for reason '*'
      critical: a service engine failed to load, and corosync exits with status 20
      do: the reason follows; for corosync_quorum it is the quorum section
    Could not increase RLIMIT_MEMLOCK | Could not lock memory of service
    Could not set SCHED_RR at priority | Could not get maximum scheduler priority
    The Platform is missing process priority setting | Could not set priority
    Can't open cgroups tasks file for writing | Can't write corosync pid into cgroups tasks file
    Can't close cgroups tasks file
      warning: corosync runs without real-time priority or without locked memory; on a busy host it
        may then miss the token
      do: start it as root through systemd; in a container allow it real-time scheduling and locked
        memory
    Could not set logsys thread priority
      critical: corosync could not give its log thread the priority that it has itself, and exits
      do: start it as root through systemd, or set system.sched_rr: no
    Unable to initialize log flight recorder | Can't store blackbox file
    Can't create symlink to * for corosync blackbox file | Can't snprintf blackbox file name
      warning: corosync works, but has no blackbox (flight recorder): /dev/shm or its state
        directory is full or not writable
      do: free up space; check with "df -h /dev/shm /var/lib/corosync"
    Couldn't write ringid file | Couldn't create ringid file | Couldn't store new ring id
      critical: corosync can't write to its state directory, and exits
      do: check "df -h /var/lib/corosync" for a full disk, and whether it is mounted read-only
    Corosync Executive couldn't * lock file | Corosync Executive couldn't acquire lock
      critical: corosync can't create or lock its file /run/corosync.pid, and does not start
      do: start it as root through systemd; check whether /run is full
    Another Corosync instance is already running
      error: a second corosync was started on this host, and exits
      do: nothing, or stop the first one
    Unable to reopen log file
      warning: after the log file was rotated corosync could not open it again
      do: check that its directory exists and has free space, then run "corosync-cfgtool -L"
    Corosync Cluster Engine exiting with status * at
      critical: corosync exited for the reason in the preceding lines. Status 7 is the logging
        section, 8 the configuration, 12 and 13 its own start, 15 the network layer, 16 the state
        directory, 17 and 18 the lock, 20 a service such as quorum, 21 the ring ID file
      do: pass the preceding error to "corosync-edit explain"
    Received config version (*) is different than my config version (*)! Exiting
      critical: this node started with a different config_version from the cluster, and exits.
        \#(ConfigVersionExit.risk)
      do: run "corosync-edit doctor --fix", which gives the node the cluster's file and starts it
    new config has different address for link * (addr changed from * to *)
    New config has different knet transport for link
      error: the reload was refused: it cannot change the address or the transport of an existing
        link
      do: restore the old file, then change the link with "corosync-edit link move" or "link set",
        which do it in steps that a reload accepts
    To reconfigure an interface it must be deleted and recreated
      error: the reload was refused for a changed address or transport of a link, named before; keys
        that the new file lacks are already gone from cmap
      do: load the old content again, with a higher config_version, then change the link with
        "corosync-edit link move"
    Cannot configure new interface definitions: | Configuration is not valid:
      error: the reload was refused; the daemon keeps running, but keys that the new file lacks are
        gone from cmap
      do: the reason follows the colon; load a correct file soon
    Crypto configuration is not valid:
      error: the reload was refused, on this node; others may have switched
      do: check the key file on this node
    Crypto reconfiguration is not supported by the linked version of knet
      error: the reload was refused: encryption can't be changed at runtime with this build
      do: roll back the change, or stop corosync on all nodes, change the file, and start it again
    Unable to create temporary icmap. config file reload cancelled
    Error making new config live. cmap database may be inconsistent
      error: the reload failed inside corosync, most likely for lack of memory
      do: check "free -m", then load the file again with "corosync-edit reload"
    Modified entry '*' in corosync.conf cannot be changed at run-time
      warning: the reload skipped this key: its new value needs a restart of corosync
      do: run "corosync-edit diff running FILE" with the file's path: it shows what must be
        restarted, and whether a rolling restart is enough. After a change of transport, a node that
        restarts on its own is isolated
    Could not reload configuration. Error | CS_ERR_INVALID_PARAM
      error: the local corosync refused the reload: 7 (CS_ERR_INVALID_PARAM) means an invalid file,
        and 6 means try again
      do: the log of corosync shows why; since 3.1.9 the tool's exit status does not show it
    Config reload requested by node
      notice: a reload was requested, and each node reads its own file
      do: nothing; "corosync-edit verify" shows whether all nodes run the same
    Failed to find node * for set extra info | Failed to set extra info, oversized
    Oversized extra info for node | Sending extra info notification for node * failed
    Sending mcast extra info for node * failed
      warning: the extra info that a client sent through votequorum was too long, or concerned a
        node that has left; votes and quorum are not affected
      do: nothing
    Can't inform other nodes about new config version
      warning: the other nodes were not told this node's config_version
      do: "corosync-edit verify" shows whether all nodes run the same; otherwise run "corosync-edit
        reload"
    A processor failed, forming new configuration
      error: the token timed out: a node or all links to it failed, or a host was too busy to
        respond; the remaining members form a new membership
      do: look for the node that left in the next line of [QUORUM], and on it for lines of [KNET]
        and "was not scheduled". Raise totem.token if hosts are slow, not if links fail
    A new membership (*) was formed | Failed to receive the leave message
      notice: nodes joined or left, and a new membership was formed; "failed" lists nodes that did
        not leave cleanly
      do: if a node left that nobody stopped, check its log and the [KNET] lines just before
    Members[ | Sync members[ | Sync joined[ | Sync left[
      notice: the nodeids of the members, and of those that joined and left
      do: nothing; a nodeid that is missing shows which node is offline
    Node * was shut down by sysadmin | Node was shut down by a signal
      notice: corosync was shut down cleanly on that node, as by "systemctl stop" or a reboot
      do: nothing; start it again when the work there is done
    Killed by node
      critical: another node, or a program on it, told this corosync to exit
      do: the reason follows the colon; check the log of the node that is named, then start corosync
        here
    Token has not been received in * ms
      warning: no token was received for three quarters of the token timeout (totem.token_warning);
        nothing is lost yet
      do: if it happens often, check the load of the hosts and the network before raising
        totem.token
    Retransmit List
      warning: messages were lost between the nodes and are being retransmitted, which is harmless
        if occasional
      do: if it persists, look for a node or link that is slower than the others and for packets
        that are too large for the MTU. If there is neither, lower window_size and max_messages
    FAILED TO RECEIVE
      critical: this node gave up on messages that never came (totem.fail_recv_const), and leaves
        the membership
      do: check the network of this node for an MTU problem (only small packets pass) or a firewall
    Totem is unable to form a cluster because of an operating system or network fault
      critical: the node receives nothing from the others, or not even its own messages
      do: check the firewall (UDP 5405 plus the link's number, both ways), the addresses of the
        links on this host, and whether all nodes have the same key and cluster
    Corosync main process was not scheduled | Process pause detected for
      warning: corosync was not scheduled for that long, and the other nodes may have declared this
        one failed: high load, slow disks, lack of memory, or a paused VM (snapshot, migration)
      do: check what else ran on the host then; raise totem.token only if such pauses must be
        tolerated
    Forcing into GATHER state
      warning: someone set runtime.force_gather, and the nodes form a new membership
      do: nothing, or find out who set it
    One of your ip addresses are now bound to localhost | The network interface is down
      critical: with udp or udpu: the interface with this node's address is gone, and corosync has
        bound to localhost
      do: never take that interface down while corosync runs, nor let DHCP or NetworkManager do so.
        Bring it up, then restart corosync here
    This node is within the non-primary component and will NOT provide any services
      critical: this partition is not quorate: cluster services stop on this node, and /etc/pve is
        read-only
      do: "corosync-edit quorum show" shows the votes; bring the missing nodes back before lowering
        expected_votes by hand
    This node is within the primary component and will provide service
      notice: the members have quorum
      do: nothing
    Waiting for all cluster members
      critical: wait_for_all (or two_node, which enables it): the node has no quorum until it has
        seen all nodes once since its start
      do: start the missing nodes; if they can't be started and are definitely powered off,
        "corosync-edit quorum expected VOTES" with the votes present makes this partition quorate
    waiting for quorum device * poll (but maximum for * ms)
      notice: after a change of the membership corosync waits until the quorum device has voted
      do: nothing; if it always takes the full time, "corosync-edit qdevice show" shows whether the
        device is connected
    Completed service synchronization, ready to provide service
    Corosync Cluster Engine * starting up | Corosync Cluster Engine exiting normally
    Service engine loaded | Service engine unloaded | Unloading all Corosync service engines
    Initializing transport | Using quorum provider | allowing new connections (fds_available
      notice: corosync is starting, stopping or running normally
      do: nothing
    Denied connection
      warning: a client is not allowed to connect to corosync, or connected before it was ready
      do: start it as root, or give its user or group a uidgid section
    refusing new connections (fds_available
      error: so many clients are connected that corosync has run out of file descriptors, and
        refuses new connections
      do: "ss -xp" names the programs with open sockets; restart the one that has far too many
    discarded unknown message 4 for service 5
      notice: a node with corosync 3.2 has sent details of its quorum device, which this older
        version does not read
      do: nothing; the message ends when all nodes are upgraded
    lib_init_fn failed, disconnecting | qb_ipcs_event_send | event_send retuned
    * cs_ipcs_msg_process() ( | * can't mcast to group | discarded unknown message * for service
    Unknown node -> we will not deliver message
      warning: corosync could not deliver a message from or to a program on this host, which exited
        or was too slow
      do: nothing if it occurs only once; if it persists, find out which program uses corosync and
        restart that one
    Received * message corrupted | Received message corrupted
    Received * message is too short | Received * message is too long
    Received * message rtr_entries is corrupted | Received * message list_entries exceeds
    Received truncated packet
    Received too big message | memb_join_message too long | memb_leave message too long
    Message (totempg_mcast | Message received from * is too short
    Message received from * has bad magic number | Message received from * has unsupported version
    Message received from * has wrong type
      error: corosync dropped a packet that it can't parse: it is from a much older or newer version
        or from another program on the port, or was corrupted in transit
      do: compare "corosync -v" on all nodes; keep others off the port with a firewall, or enable
        encryption
    Discarding LEAVE message during flush | Discarding JOIN message during flush
    Cannot set LEAVE nodeid
      warning: a message of an older membership came late and was dropped
      do: nothing
    Invalid packet data | Incoming packet has different crypto type. Rejecting
    Incoming packet has different hash type. Rejecting | Received message has invalid digest
    Digest does not match | Incorrect packet size | Received incorrect packet size
    Packet is too short | Unable to decrypt*packet | PK11_CipherOp (decrypt) failed
    PK11_DigestFinal (decrypt) failed | PK11_CreateContext (decrypt) failed | Unable to decrypt:
    Unable to finalize decrypt
      error: a packet could not be decrypted or authenticated: the sender has a different key,
        different encryption or none, or belongs to another cluster. Unlike 3.1, the default build
        of corosync 3.2 encrypts even if the file does not ask for it
      do: compare "sha256sum /etc/corosync/authkey" and the crypto keys of the totem section on all
        nodes; "corosync-edit verify" does so, too. After an upgrade, run "corosync-edit doctor"
    socket() failed | setsockopt(SO_REUSEADDR) failed | Could not set non-blocking operation on
    Unable to bind the socket to | Unable to bind UDP unicast socket | bind token socket failed
    setting broadcast option failed | join ipv* multicast group failed
    Unable to turn off multicast loopback | set mcast v* TTL failed
    cannot select interface for multicast packets | Unable to create sockets, exiting
    Could not create socket for new member
      critical: with udp or udpu: corosync can't open its sockets: the address is not on this host,
        the port is in use, or the interface does not support multicast
      do: compare "ip addr" with bindnetaddr and ring0_addr; check with "ss -ulpn" whether the port
        is in use
    Could NOT use poll_period | Unable to get memory stats | Unable to get load stats
    resource "*" deleted from cmap | Could not change the Watchdog timeout
    No watchdog *, try modprobe | Watchdog * exists but couldn't be opened
    Set watchdog_timeout is out of range
      warning: corosync's own watchdog, or a check of the resources section, has an invalid value or
        can't work
      do: check the resources section; remove it if Pacemaker, sbd or Proxmox VE has a watchdog of
        its own
    Watchdog disabled by configuration | Watchdog not enabled by configuration
    resource * missing a recovery key | resource * missing a state key
      notice: corosync's own watchdog is off, as on most clusters: Pacemaker, sbd and Proxmox VE
        have their own
      do: nothing
    NOT tickling the watchdog | * resource "*" failed | last_updated * ms too late
    failed to write * to dog
      critical: a check of the resources section failed, and the watchdog is about to reset this
        machine
      do: the preceding line names the resource, such as memory or load; remove the resources
        section if you don't want these checks
    Starting pload | pload size limited to | Unable to allocate pload buffer
    Stopping corosync the hard way
      critical: a pload section started a load test, after which corosync exits on all nodes
      do: remove the pload section from the file, then start corosync again
    Failed to send * message to other nodes | Unable to send qdevice registration request to cluster
      error: votequorum could not tell the other nodes of a change, most likely while the membership
        changed
      do: repeat the request
    Unable to determine origin of the qdevice register call | A new qdevice with different name
    Registration request already in progress
      warning: two programs tried to register as the quorum device, or one registered twice
      do: check whether a second corosync-qdevice runs, on this node or with another version on
        others
    * - qb_loop_timer_add error | Fsm: | get value of notified key * failed
    creating stats tracker * failed | deleting tracker * failed
    Can't delete config_version icmap tracker | String representation of interface
    Status string for interface | service name * is too long
    quorum_model_type request for unsupported model | internal error
    Can't snprintf logger_subsys key_item | No cmap handle | No default logfile | unable to get mode
    unable to set* | unable to unset mode | unable to change mode | Unable to setup logging format
      error: an internal error of corosync, not a configuration problem
      do: install the newest package of your distribution; if it recurs, report it with the
        preceding lines
    """#
}
