extension KnownLogMessages {
  /// The messages of libknet about nodes, links, encryption and compression, which corosync prints.
  static let links = #"""
    == corosync
    host: * link: * is down
      warning: no pong was received from that node on this link within knet_ping_timeout; other
        links are not affected
      do: check the network of the link, from this host to that node's address; "corosync-edit link
        list" shows all links
    host: * has no active links
      warning: all links to that node are down, and it is declared failed when the token timeout
        expires; this is normal for a few seconds after corosync starts
      do: if it persists, check that the node runs, then check every network between the two
    * link: * is up | host: * (passive) best link: | host: * has * active links
    Resetting MTU for link | PMTUD link change for host | Global data MTU changed to
    MTU manually set to | Configuring link | Configured link number
      notice: a link is up, and corosync selected the active link and its MTU
      do: nothing
    Packet rejected | Invalid fragment | Invalid link_id in packet | Decompressed size
    Receiving unknown messages from socket | Received truncated message from sock
      warning: a packet was dropped because its source address is not in the nodelist, or does not
        match the links of this node
      do: look for a node that does not use its ringX_addr, a node with a different version of the
        file, NAT between the nodes, or another cluster on the same port
      rules: address-shared
    possible MTU misconfiguration detected | This can be caused by this node interface MTU too big
    Aborting PMTUD process
      warning: large packets to that node are lost: a switch, VPN or interface on the path has a
        lower MTU than this node's interface
      do: give all interfaces and switch ports of the link the same MTU; test it with "ping -M do -s
        1472 ADDRESS", or 8972 for jumbo frames
    tx_sock_error, subsys
      notice: a packet could not be sent, and recv_errno shows why: 90 (message too long) is normal
        during path MTU discovery, 101 and 113 mean that there is no route
      do: nothing for 90; otherwise check "ip route" and the link's interface
    knet_link_set enable(off) for node* | knet_link_clear_config for node* | Unable to find host
    host * link * is not configured | Unable to remove host
      warning: corosync removed a link or node that its network layer did not have, often after a
        reload that was refused or a file whose nodeid was changed
      do: nothing if "corosync-edit verify" finds nothing; otherwise correct the file and run
        "corosync-edit reload"
    knet_host_add: | knet_host_get_host_list | knet_set_policy failed
    knet_link_set_priority for node* | knet_link_set_enable for node* | Unable to add host
    Unable to set name for host | Unable to get name for host | Requested name for host
    Duplicated name found on host_id | Host * link * is currently
    Host * link *: unable to remove default access list
    host * link * is a point to point connection | Failed to configure host
    Failed to configure default access lists | Failed to deconfigure transport for host
    Source address family does not match destination address family
    Cannot create loopback link to remote node
    Cannot create more than 1 link when loopback is active
    Cannot add loopback link when other links are already configured
      error: a node or link of the file could not be set up as written
      do: run "corosync-edit lint" on the file: look for one address on two nodes or links, and for
        IPv4 and IPv6 on one link
    Unable to resolve host: * link
      error: an address of the link can't be used or resolved on this host
      do: use the address itself in place of a host name, or check /etc/hosts and DNS
    host: * link: * interval: * too small | host: * link: * pong timeout: * too small
      error: the ping timers of the link are below 200 ms, which is how often libknet checks its
        links
      do: raise totem.token, from which they are derived, or give the link knet_ping_interval and
        knet_ping_timeout of 200 or more
    reconnect internval
      warning: libknet was given an unusual reconnect interval for an SCTP link
      do: nothing, or use udp for the link
    totemknet: knet_*failed | totemknet_ifaces_get: Cannot get link status | Cannot get knet * list
    knet_handle_get_* failed | knet_link_get_* failed
    Unable to free handle: host(s) or listener(s) are still active
    Internal error. * list is not empty
      warning: corosync could not query or close its network layer, usually during shutdown
      do: nothing if corosync was being stopped; otherwise "corosync-edit link list" shows whether
        all links work
    Failed to set socket buffer via | Error * socket buffer via option
    Socket option * returned unexpected size
    Continuing regardless, as the handle is not privileged | Unable to set * receive buffer
    Unable to set * send buffer | Unable to set * priority
      warning: corosync did not get the socket buffer sizes that it requested, so packets may be
        lost under load
      do: start corosync as root through systemd; in a container raise net.core.rmem_max and
        net.core.wmem_max of the host to 8388608
    Unable to set FREEBIND | Unable to set BINDANY | Unable to set * IPv6 only
    Unable to set PMTUDISC | Unable to set DONTFRAG | Unable to set RECVERR
    Unable to set * on socket | Unable to set * socket opts | Unable to set CLOEXEC
    Unable to set NONBLOCK | Unable to set fd tracker | Unable to remove UDP socket from epoll
    Unable to initialize | Unable to init pthread | Unable to init handle tracker
    Unable to set stack size attribute | Unable to start * thread
    Unable to destroy pthread attributes | Unable to create epoll | Unable to add * to epoll
    Unable to add * epoll pool | Unable to del datafd | Unable to get * lock
    Unable to get mutex lock | Failed to allocate transport handle
    Adding datafd requires sock notify callback | requested datafd | User-provided * not supported
    User-provided * must be connected or bound | Unable to inspect file descriptor
    Pipes are not supported. knet | send local failed
      error: libknet could not get memory, a thread, a file descriptor or a socket option; the
        reason is at the end of the line
      do: start corosync as root through systemd, check "free -m" and any container limits, then
        restart it
    send local failed. error=Resource temporarily unavailable
      warning: corosync is not reading its own messages fast enough and some are dropped, usually
        during a burst of retransmits or membership changes
      do: run "corosync-edit doctor"; if no membership forms any more, it says how to restart
    Unable to * SCTP | Unable to set sctp nodelay | Unable to enable * events
    Unable to set reuseaddr on socket | Unable to create send/recv socket
    Unable to * connecting socket | Unable to * connected socket | Unable to remove EOFed socket
    Unable to close sock * from _handle_connected_sctp_socket | Unable to recreate connecting sock
    SCTP getsockopt() on connecting socket | Incoming: accept error | Incoming: unable to
    Incoming: too many connections | Unable to * listener | Unable to listen on listener socket
    Unable to configure default access lists | Unable to create test socket
    Unable to query kernel size of struct sctp_event_subscribe
    No kernel support for the necessary notifications | Failed to allocate event subscribe buffer
    Unable to set CLOEXEC on * epollfd | Unable to init * socketpair
    Unable to add *sockfd[0] to * epoll | Unable to start sctp * thread
      error: a link over SCTP does not work: the kernel has no SCTP, or a firewall blocks it
      do: use udp, the default: "corosync-edit link set LINK --transport udp"
    unable to dlopen | unable to dlinfo | unable to map symbol | ABI mismatch loading module
    Unable to load library | Unable to load * lib | model * not supported
    this version of libknet was built without | compress model * support has not been built in
    Received packet with unknown compress model
    Received packet compressed with * but support is not built in
      error: libknet of this host lacks the module for encryption or compression that the file or
        another node uses, or has one of another version
      do: install the same version of libknet and its plugins on all nodes, then restart corosync
        here
    Compression failed | Unable to decompress packet | bzip2 *compress | lz4 *compression error
    lz4hc compression error | lzma *compress | lzo2 internal *compression error
    lzo2 unable to allocate work memory | Unknown lzo2 internal compress method | zlib *compress
    zlib unknown | Unable to create * context | Unable to create compression context
    Too many compress methods | Unable to create decompression context | error *compressing packet
      warning: a packet could not be compressed or decompressed, because of a wrong key, a corrupt
        packet or lack of memory
      do: if it persists, disable compression: "corosync-edit unset totem.knet_compression_model"
    knet_handle_crypto | invalid crypto_model | unknown crypto cipher type requested
    unknown crypto hash type requested | crypto communication requires hash specified
    Import symmetric key failed | Unable to find security slot | Unable to generate wrapping key
    Unable to get wrap key block size | Padded key buffer size | Unable to create encrypt context
    Unable to * encryption of authkey | Unable to encrypt | Unable to finalize encrypt
    Failure to import key into NSS | Secret key is probably too long
    Failure to generate a random number | Failure to set up PKCS11 param | PK11_
    Unable to register NSS atexit handler | NSS DB initialization failed
    Unable to get random salt data | Unable to * hash: | Unable to * openssl context
    Unable to init openssl | unable to fetch HMAC | additional error:
    Test of *crypt operation failed
      critical: encryption could not be set up or changed on this node: it can't talk to nodes that
        encrypt
      do: check the key file and crypto_model, crypto_cipher and crypto_hash: FIPS mode rejects md5,
        and OpenSSL rejects some older algorithms. "corosync-edit verify" compares the nodes
    """#
}
