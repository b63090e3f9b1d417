extension KnownLogMessages {
  /// The messages of corosync when it starts, reloads and runs.
  static let running = #"""
    == corosync
    Priority value * is invalid
      critical: system.priority is not a number, max or min
      do: write a number, or remove the key
      rules: priority-invalid
    Can't initialize TOTEM layer | knet_handle_new failed: | Could not initialize default services
    Can't initialize log thread | Can't initialize IPC
    failed to create pipe for instance->logpipes
    failed to set O_NONBLOCK flag for instance->logpipes | totemknet failed to set log level
    knet_handle_enable_filter failed | knet_handle_enable_sock_notify failed
    knet_host_enable_status_change_notify failed | knet_handle_enable_pmtud_notify failed
    knet_handle_enable_access_lists failed | Corosync Executive couldn't initialize
    Couldn't initialize groups interface | Couldn't join group
      critical: corosync could not start a part of itself: no privileges, too little locked memory,
        too few open files, or a missing module of libknet
      do: start it by "systemctl start corosync"; the lines before name the part
    knet_handle_new failed, trying unprivileged
      warning: libknet did not get all privileges, and corosync goes on with smaller buffers
      do: start corosync as root by systemd
    knet_handle_pmtud_set failed | knet_handle_pmtud_setfreq failed | knet_handle_pmtud failed
      warning: totem.knet_mtu is above 65535, or totem.knet_pmtud_interval is not within 1 to 86400
        seconds; the old value or the default is used
      do: remove the key
    Ignoring 'ip_dscp' option | knet_handle_setprio_dscp failed | Could not set IP_TOS bits
    Could not set traffic priority
      warning: packets are not marked for priority, and the cluster works all the same
      do: remove totem.ip_dscp, or take a build with libknet 1.32 or later
    No IP address supplied for Nozzle device | No prefix supplied for Nozzle IP address
    nozzle IP address prefix must be | Failed to parse IPv4 nozzle IP address
    macaddr for nozzle device is not in the correct format
      error: section nozzle lacks a value or has a wrong one, and the device is not made
      do: give it ipaddr, a fitting ipprefix and name, and a macaddr only if it is needed
    Unable to init nozzle device | Unable to add set nozzle | Unable to add nozzle FD to knet
    Unable to set nozzle interface UP | Can't find datafd for channel
    Can't remove datafd for nozzle channel | Can't set nozzle device down
    Can't close nozzle device | strdup failed in nozzle allocation
      error: the network device of section nozzle could not be made, changed or removed
      do: look with "ip link" whether another device has its name; remove the section if nobody uses
        it
    knet_link_set_config failed: Protocol not supported
    Unable to create listener socket: Protocol not supported
    Unable to create recv/send socket: Protocol not supported
      critical: a link has knet_transport sctp, and this machine's kernel has no SCTP
      do: run "corosync-edit link set LINK --transport udp", or load the kernel's module sctp on all
        nodes
    knet_link_set_config failed:
      critical: libknet cannot use an address: it is not on this host, or its port is in use; from
        3.1.8 on corosync does not start
      do: look at "ip addr", and with "ss -ulpn" for another program at the port (5405 plus the
        link's number)
    knet_link_set_ping_timers for node*
      error: the ping timers do not suit libknet, which from 1.27 on wants a timeout of 200 ms or
        more; from 3.1.8 on corosync does not start with them
      do: raise totem.token, from which they are made, or give the link knet_ping_interval and
        knet_ping_timeout of 200 or more
    knet_link_set_pong_count for node*
      error: knet_pong_count is a multiple of 256, of which the lowest byte counts; from 3.1.8 on
        corosync does not start with it
      do: write a small number
      rules: pong-count-refused
    knet_handle_compress failed | compress threshold cannot be higher than KNET_MAX_PACKET_SIZE
    compress level * not supported for model | compress model * not supported
    Unable to compress test buffer | Unable to decompress test buffer
    Unable to compress with default compression level | Decompressed buffer contains incorrect data
    compression * does not provide a default value | Requested compression level
      error: libknet refuses the model, the level or the threshold of compression; the cluster goes
        on without compression or with the default level
      do: remove knet_compression_level and knet_compression_threshold, or all of compression: few
        clusters need it
    Service engine '*' failed to load for reason '*'
      critical: a part of the daemon refused to start, and the daemon exits with code 20
      do: the reason follows; for corosync_quorum it is section quorum
    Could not increase RLIMIT_MEMLOCK | Could not lock memory of service
    Could not set SCHED_RR at priority | Could not get maximum scheduler priority
    The Platform is missing process priority setting | Could not set priority
    Can't open cgroups tasks file for writing | Can't write corosync pid into cgroups tasks file
    Can't close cgroups tasks file
      warning: corosync runs without real-time priority or without locked memory; on a busy host it
        may then miss the token
      do: start it as root by systemd; in a container allow it real-time scheduling and locked
        memory
    Could not set logsys thread priority
      critical: corosync could not give its log thread the priority that it has itself, and ends
      do: start it as root by systemd, or set system.sched_rr: no
    Unable to initialize log flight recorder | Can't store blackbox file
    Can't create symlink to * for corosync blackbox file | Can't snprintf blackbox file name
      warning: corosync works, but keeps no record for the search of faults: /dev/shm or its state
        directory is full or not writable
      do: make room with "df -h /dev/shm /var/lib/corosync"
    Couldn't write ringid file | Couldn't create ringid file | Couldn't store new ring id
      critical: corosync can't write to its state directory, and ends
      do: look with "df -h /var/lib/corosync" for a full disk, and whether it is mounted read-only
    Corosync Executive couldn't * lock file | Corosync Executive couldn't acquire lock
      critical: corosync can't make or lock its file /run/corosync.pid, and does not start
      do: start it as root by systemd; check whether /run is full
    Another Corosync instance is already running
      error: a second corosync was started on this host, and ends
      do: nothing, or stop the first one
    Unable to reopen log file
      warning: after the log file was rotated corosync could not open it again
      do: check whether its folder is there and has room, then run "corosync-cfgtool -L"
    Corosync Cluster Engine exiting with status * at
      critical: the daemon ended because of what the lines before show; status 7 is section logging,
        8 the configuration, 12 and 13 its own start, 15 the network layer, 16 the state directory,
        17 and 18 the lock, 20 a service such as quorum, 21 the file of ring ids
      do: explain the error in the line before
    Received config version (*) is different than my config version (*)! Exiting
      critical: this node came up with another config_version than the cluster runs, and stops
        itself
      do: give it the cluster's file before corosync is started there: on a plain cluster with
        "corosync-edit sync --from NODE" on this node, on Proxmox VE by copying
        /etc/pve/corosync.conf of a running node to /etc/corosync/corosync.conf here
    new config has different address for link * (addr changed from * to *)
    New config has different knet transport for link
      error: a reload cannot change the address or the transport of a link that stays: it is refused
      do: put the old content back, then change the link with "corosync-edit link move" or "link
        set", which make the steps that a reload takes
    To reconfigure an interface it must be deleted and recreated
      error: the reload was refused for a changed address or transport of a link, named before; keys
        that the new file lacks are already gone from the map
      do: load the old content again, with a higher config_version, then change the link with
        "corosync-edit link move"
    Cannot configure new interface definitions: | Configuration is not valid:
      error: the reload was refused; the daemon runs on, but keys that the new file lacks are gone
        from its map
      do: the reason follows the colon; load a correct file soon
    Crypto configuration is not valid:
      error: the reload was refused, on this node; others may have switched
      do: look at the key file on this node
    Crypto reconfiguration is not supported by the linked version of knet
      error: the reload was refused: encryption can't be changed while this build runs
      do: take the change back, or stop corosync on all nodes, change the file, and start it again
    Unable to create temporary icmap. config file reload cancelled
    Error making new config live. cmap database may be inconsistent
      error: the reload broke off inside corosync, most likely for want of memory
      do: look at "free -m", then load the file again with "corosync-edit reload"
    Modified entry '*' in corosync.conf cannot be changed at run-time
      warning: the reload went on without this key: its new value waits for a restart of corosync
      do: run "corosync-edit diff running FILE" with the file's path: it shows what has to be
        restarted, and whether one node after the other or all at once; with another transport a
        node that is restarted alone stays alone
    Could not reload configuration. Error | CS_ERR_INVALID_PARAM
      error: corosync-cfgtool was told by its own node that the reload was refused; 7 or
        CS_ERR_INVALID_PARAM is a bad file, 6 try again
      do: the log of corosync shows why; from 3.1.9 on the tool's exit status does not show it
    Config reload requested by node
      notice: a reload was asked for, and each node reads its own file
      do: nothing; "corosync-edit verify" shows whether all nodes run the same
    Failed to find node * for set extra info | Failed to set extra info, oversized
    Oversized extra info for node | Sending extra info notification for node * failed
    Sending mcast extra info for node * failed
      warning: what a program wanted to tell the other nodes through votequorum was too long, or
        about a node that has left; votes and quorum are not touched
      do: nothing
    Can't inform other nodes about new config version
      warning: the other nodes were not told this node's config_version
      do: "corosync-edit verify" shows whether all nodes run the same; else run "corosync-edit
        reload"
    A processor failed, forming new configuration
      error: no token came in time: a node or all links to it are lost, or a host was too busy to
        answer; the members left form a new membership
      do: look for the node that left in the next line of [QUORUM], and on it for lines of [KNET]
        and "was not scheduled"; raise totem.token if hosts are slow, not if links fail
    A new membership (*) was formed | Failed to receive the leave message
      notice: nodes joined or left, and the members agreed on who is there; "failed" names nodes
        that went without saying so
      do: if a node left that nobody stopped, look at its log and at lines of [KNET] just before
    Members[ | Sync members[ | Sync joined[ | Sync left[
      notice: the nodeids of the members, and of those that joined and left
      do: nothing; a nodeid that is missing shows which node is away
    Node * was shut down by sysadmin | Node was shut down by a signal
      notice: corosync was stopped in order on that node, as by "systemctl stop" or a reboot
      do: nothing; start it again when the work there is done
    Killed by node
      critical: another node, or a program there, had this corosync end itself
      do: the reason follows the colon; look at the log of the node that is named, then start
        corosync here
    Token has not been received in * ms
      warning: three quarters of the token timeout are over (totem.token_warning) and no token came;
        nothing is lost yet
      do: if it comes often, look at the load of the hosts and at the network before raising
        totem.token
    Retransmit List
      warning: messages were lost between the nodes and are asked for again; now and then it is
        harmless
      do: if it goes on, look for a node or link that is slower than the others and for packets that
        are too big for a network; then lower window_size and max_messages
    FAILED TO RECEIVE
      critical: this node gave up on messages that never came (totem.fail_recv_const), and leaves
        the membership
      do: look at the network of this node: small packets pass and big ones do not, or a firewall
    Totem is unable to form a cluster because of an operating system or network fault
      critical: the node hears nobody, or not itself
      do: look at the firewall (UDP 5405 plus the link's number, both ways), at the addresses of the
        links on this host, and whether all nodes have the same key and cluster
    Corosync main process was not scheduled | Process pause detected for
      warning: the host did not let corosync run for that long, and the others may have taken this
        node for lost: too busy, slow disks, out of memory, or a virtual machine that stood still (a
        snapshot, a migration)
      do: look at what else ran on the host then; raise totem.token only if such pauses must be
        endured
    Forcing into GATHER state
      warning: someone set runtime.force_gather, and the nodes form the membership anew
      do: nothing, or find out who set it
    One of your ip addresses are now bound to localhost | The network interface is down
      critical: with udp or udpu: the interface with this node's address is gone, and corosync
        listens to itself alone
      do: never take that interface down while corosync runs, nor let DHCP or NetworkManager do so;
        bring it up, then restart corosync here
    This node is within the non-primary component and will NOT provide any services
      critical: too few votes are here: services of the cluster stop on this node, and /etc/pve is
        read-only
      do: "corosync-edit quorum show" shows the votes; bring the missing nodes back before lowering
        expected_votes by hand
    This node is within the primary component and will provide service
      notice: the members have quorum
      do: nothing
    Waiting for all cluster members
      critical: wait_for_all (or two_node, which switches it on): the node has no quorum until it
        has seen all nodes once since its start
      do: start the nodes that are missing; if they can't come and are surely off, "corosync-edit
        quorum expected VOTES" with the votes that are here lets this part go on
    waiting for quorum device * poll (but maximum for * ms)
      notice: after a change of the membership corosync waits until the quorum device has voted
      do: nothing; if it always takes the full time, "corosync-edit qdevice show" shows whether the
        device is connected
    Completed service synchronization, ready to provide service
    Corosync Cluster Engine * starting up | Corosync Cluster Engine exiting normally
    Service engine loaded | Service engine unloaded | Unloading all Corosync service engines
    Initializing transport | Using quorum provider | allowing new connections (fds_available
      notice: corosync starts, stops or goes on as it should
      do: nothing
    Denied connection
      warning: a program may not use corosync, or came before it was ready
      do: start it as root, or give its user or group a section uidgid
    refusing new connections (fds_available
      error: so many programs are connected that corosync has no open files left: new ones can't
        reach it
      do: "ss -xp" names the programs with open sockets; restart the one that has far too many
    lib_init_fn failed, disconnecting | qb_ipcs_event_send | event_send retuned
    * cs_ipcs_msg_process() ( | * can't mcast to group | discarded unknown message * for service
    Unknown node -> we will not deliver message
      warning: corosync could not deliver a message from or to a program on this host, which ended
        or was too slow
      do: nothing for a single line; if they go on, find out which program uses corosync and restart
        that one
    Received * message corrupted | Received message corrupted
    Received * message is too short | Received * message is too long
    Received * message rtr_entries is corrupted | Received * message list_entries exceeds
    Received truncated packet
    Received too big message | memb_join_message too long | memb_leave message too long
    Message (totempg_mcast | Message received from * is too short
    Message received from * has bad magic number | Message received from * has unsupported version
    Message received from * has wrong type
      error: a packet came that this corosync can't read, and was thrown away: it is from a much
        older or newer release, from another program at the port, or was damaged on the way
      do: compare "corosync -v" on all nodes; keep others off the port with a firewall, or switch on
        encryption
    Discarding LEAVE message during flush | Discarding JOIN message during flush
    Cannot set LEAVE nodeid
      warning: a message of an older membership came late and was thrown away
      do: nothing
    Invalid packet data | Incoming packet has different crypto type. Rejecting
    Incoming packet has different hash type. Rejecting | Received message has invalid digest
    Digest does not match | Incorrect packet size | Received incorrect packet size
    Packet is too short | Unable to decrypt*packet | PK11_CipherOp (decrypt) failed
    PK11_DigestFinal (decrypt) failed | PK11_CreateContext (decrypt) failed | Unable to decrypt:
    Unable to finalize decrypt
      error: a packet came that this node's key does not open: the sender has another key, other
        encryption or none, or belongs to another cluster
      do: compare "sha256sum /etc/corosync/authkey" and the crypto keys of section totem on all
        nodes; "corosync-edit verify" does so, too
    socket() failed | setsockopt(SO_REUSEADDR) failed | Could not set non-blocking operation on
    Unable to bind the socket to | Unable to bind UDP unicast socket | bind token socket failed
    setting broadcast option failed | join ipv* multicast group failed
    Unable to turn off multicast loopback | set mcast v* TTL failed
    cannot select interface for multicast packets | Unable to create sockets, exiting
    Could not create socket for new member
      critical: with udp or udpu: corosync can't open its sockets: the address is not on this host,
        the port is in use, or the interface does no multicast
      do: compare "ip addr" with bindnetaddr and ring0_addr; look with "ss -ulpn" for another
        program at the port
    Could NOT use poll_period | Unable to get memory stats | Unable to get load stats
    resource "*" deleted from cmap | Could not change the Watchdog timeout
    No watchdog *, try modprobe | Watchdog * exists but couldn't be opened
    Set watchdog_timeout is out of range
      warning: corosync's own watchdog, or a check of section resources, has an odd value or can't
        work
      do: look at section resources; remove it if Pacemaker, sbd or Proxmox VE has a watchdog of its
        own
    Watchdog disabled by configuration | Watchdog not enabled by configuration
    resource * missing a recovery key | resource * missing a state key
      notice: corosync's own watchdog is off, as on most clusters: Pacemaker, sbd and Proxmox VE
        have their own
      do: nothing
    NOT tickling the watchdog | * resource "*" failed | last_updated * ms too late
    failed to write * to dog
      critical: a check of section resources failed, and the watchdog is about to reset this machine
      do: the line before names the resource, such as memory or load; remove section resources if
        nobody wants that
    Starting pload | pload size limited to | Unable to allocate pload buffer
    Stopping corosync the hard way
      critical: a section pload started a load test, at whose end corosync ends on all nodes
      do: remove section pload from the file, then start corosync again
    Failed to send * message to other nodes | Unable to send qdevice registration request to cluster
      error: votequorum could not tell the other nodes of a change, most likely while the membership
        changed
      do: do again what was asked for
    Unable to determine origin of the qdevice register call | A new qdevice with different name
    Registration request already in progress
      warning: two programs want to be the quorum device, or one asked twice
      do: check whether a second corosync-qdevice runs, on this node or with another release on
        others
    * - qb_loop_timer_add error | Fsm: | get value of notified key * failed
    creating stats tracker * failed | deleting tracker * failed
    Can't delete config_version icmap tracker | String representation of interface
    Status string for interface | service name * is too long
    quorum_model_type request for unsupported model | internal error
    Can't snprintf logger_subsys key_item | No cmap handle | No default logfile | unable to get mode
    unable to set* | unable to unset mode | unable to change mode | Unable to setup logging format
      error: a fault inside corosync, not of your settings
      do: install the newest package of your distribution; if it comes back, report it with the
        lines before
    """#
}
