extension KnownLogMessages {
  /// The messages of corosync about its file: reading it, checking it, and starting with it.
  static let configuration = #"""
    == corosync
    Can't read file
      critical: corosync cannot open its configuration file, so it does not start, or the reload is
        refused
      do: check the reason at the end: the file is missing or not readable (on Proxmox VE, the copy
        in /etc/corosync comes from /etc/pve/corosync.conf)
    Line too long
      critical: corosync reads at most 510 bytes per line, and refuses the whole file if any line is
        longer, even a comment
      do: shorten the line; if it is short, it contains a NUL byte
      rules: line-too-long
    Missing section name before opening bracket
      critical: there is nothing before a "{", which opens a section even in or after a value
      do: add the section name before it, or remove the brace from the value
      rules: section-name-missing
    Extra characters after opening bracket
      critical: "{" opens a section wherever it is in a line, and must be the last byte of the line
      do: break the line after the brace; a value or a comment after a key cannot contain one
      rules: text-after-opening-brace
    Start of section makes total cmap path too long
      critical: the full path of a nested section is longer than 254 bytes
      do: look for a missing "}" above, which nests the following sections
      rules: section-path-too-long
    Key name can't be empty
      critical: a line starts with ":"
      do: add the key before it, or remove it
      rules: key-name-missing
    New key makes total cmap path too long
      critical: the full path of the key is longer than 254 bytes
      do: shorten the key name; most likely some text was parsed as a key
      rules: key-path-too-long
    Extra characters before or after closing bracket
      critical: "}" must be alone on its line
      do: put it on a line of its own
      rules: text-around-closing-brace
    Unexpected closing brace
      critical: a "}" closes nothing: more sections are closed than opened
      do: remove it, or open its section above; the reported line is the first superfluous one
      rules: unexpected-closing-brace
    Line is not opening or closing section or key value
      critical: the line has neither ":" nor a brace
      do: complete it to "key: value", or make it a comment with "#" as its first character
      rules: not-a-statement
    Missing closing brace
      critical: the file ends within a section; the reported line is the last one, not the line of
        the error
      do: find the section that is not closed
      rules: section-not-closed
    Can't format parser error message
      critical: the actual message is too long to be printed, so file and line are lost
      do: run "corosync-edit lint" on the file; it has no such limit
    Unable to reload config file:
      error: the reload failed while parsing the file: corosync keeps its old configuration but
        would not start with this file, and config.totemconfig_reload_in_progress stays set until a
        reload succeeds
      do: repair the file and reload again; the reason follows the colon
    Value of key "*" is expected to be integer in range (*..*), but "*" was given
      critical: the value is not a decimal number of that range; the whole file is refused
      do: use a plain number: no unit, no text after it (a "#" there is part of the value)
      rules: value-out-of-range
    Value of key "*" is expected to be unsigned integer, but "*" was given
      critical: the value is not a number, which makes corosync up to 3.1.9 abort, even on reload
      do: use a number without a sign
      rules: value-out-of-range, value-aborts-daemon
    Assertion `safe_atoq_range*' failed
      critical: config_version (or poll_period in the resources section) is not a number, which
        makes corosync up to 3.1.9 abort, even on reload, on every node that has the file
      do: use a plain number, without text or a comment after it, before the next reload
      rules: value-aborts-daemon
    Value of key "*" is expected to be number (0..63)
      critical: the value is neither such a number nor one of the known names
      do: use a number from 0 to 63 or a name such as "ef"
      rules: value-out-of-range
    Can't store key "*" into icmap
      critical: the name is not too long: it is shorter than 3 bytes or has a character that is not
        allowed in cmap keys
      do: use letters, digits and . _ - / : only
      rules: unstorable-name
    Invalid ip_version type
      critical: totem.ip_version has an invalid value
      do: use ipv4, ipv6, ipv4-6 or ipv6-4
      rules: unknown-word
    Invalid crypto model. Should be
      critical: the local libknet does not provide the model, although other hosts may
      do: use one of the listed models on all nodes, or install libknet's plugin package
      rules: unknown-word
    Invalid cipher type | Invalid hash type
      critical: totem.crypto_cipher or totem.crypto_hash has an invalid value; the default build of
        corosync 3.2 refuses "none"
      do: use one of the listed values, the same on all nodes. After an upgrade, run "corosync-edit
        key renew" on a member; "corosync-edit doctor" has the steps
      rules: unknown-word, encryption-off
    Invalid compression model. Should be
      critical: the local libknet does not provide the model, and "none" is also refused although it
        is documented
      do: remove the key for no compression
      rules: unknown-word
    Invalid system
      critical: the key has an invalid value
      do: run "corosync-edit explain" with the key to list the valid values
      rules: unknown-word
    getpwnam_r(): | The '*' user is not found in /etc/passwd | getgrnam_r():
    The '*' group is not found in /etc/group
      critical: a user or group of a uidgid section is unknown on this host; other hosts may know it
      do: create it before the reload, or use its numeric ID, which need not exist
      rules: unknown-user, unknown-group
    uidgid: Only uid and gid are allowed items
      critical: a uidgid section, in the file or in uidgid.d, has another key
      do: remove it; editors' backup files in uidgid.d are read too
      rules: key-not-allowed
    uidgid: Can't add subsection different than uidgid
      critical: a file in the directory uidgid.d has another section; every file there is read,
        whatever its name
      do: remove the section, or the whole file if it is an editor's backup
    Only memberaddr is allowed in member section
      critical: a totem.interface.member section has a key other than memberaddr
      do: remove it, or better, replace the member sections with a nodelist
      rules: key-not-allowed
    Subsections are not allowed within * section
      critical: a section is not allowed at this place
      do: look for a missing "}" above it
      rules: section-not-allowed
    No subsys key in logger_subsys directive | No name key in logging_daemon directive
      critical: a logger_subsys or logging_daemon section does not say what it configures
      do: add "subsys", such as "subsys: QUORUM", or "name", such as "name: corosync"
      rules: identifying-key-missing
    unknown value for
      critical: a key in the logging section has an invalid value: corosync does not start (exit
        status 7), while a reload ignores it
      do: use yes or no for to_stderr, to_syslog and to_logfile; on or off for most others
      rules: logging-value-unknown
    unable to create new logging subsystem
      critical: there are more than 32 logger_subsys sections, or a name has 64 bytes or more
      do: remove those that are not needed
      rules: subsystem-refused
    unknown syslog * specified | unknown logfile priority specified
      critical: syslog does not know the facility or priority
      do: use the words of syslog(3) in lower case, such as daemon and info
      rules: logging-value-unknown
    Can't open logfile '*' for reason:
      critical: the file cannot be opened for appending; the daemon does not start (exit status 7)
      do: create its directory on this node, or make the file writable; each node needs it
    the * config parameter has been obsoleted
      warning: the old name still works
      do: use to_logfile for to_file and syslog_priority for syslog_level
    Cannot chdir to state directory
      critical: the state directory is missing or not accessible, and corosync exits with status 16
      do: create /var/lib/corosync, or the directory set in system.state_dir
    Invalid transport type. Should be
      critical: totem.transport has an invalid value; the default build of corosync 3.2 has neither
        udp nor udpu
      do: use knet, which is the default. After an upgrade, the cluster needs "corosync-edit convert
        --in-place --restart"; "corosync-edit doctor" has the steps
      rules: transport-unknown
    crypto_cipher requires crypto_hash with value other than none
      critical: encryption without authentication is refused
      do: set crypto_hash, such as sha256
      rules: cipher-without-hash
    corosync is compiled to require enabled encryption
      critical: this build refuses traffic without encryption, as corosync 3.2 does by default
      do: run "corosync-edit key renew" on a member; "corosync-edit doctor" has the steps. For a new
        cluster, set crypto_cipher and crypto_hash
      rules: encryption-off
    Could not open *: | Could only read * bits of minimum | Could not read *:
    can't load private key | key is too long
      critical: encryption is on, and this node's key file is missing, too short (fewer than 128
        bytes) or not readable. The default build of corosync 3.2 always needs a key
      do: copy the key file from another node, with mode 0400. If the other nodes don't encrypt, run
        "corosync-edit key renew" on one of them. Use corosync-keygen only for a new cluster
    totem.link_mode is too long | The Knet link mode "*" specified is invalid
      critical: link_mode has an invalid value
      do: use passive, active or rr
      rules: link-mode-unknown
    WARNING SCTP transport is deprecated
      warning: the link still works; SCTP will be removed in a later version
      do: remove knet_transport
      rules: transport-deprecated
    member section is deprecated | member section is used together with nodelist. Members ignored
      warning: the peers are listed in member sections, as in corosync 1.x, which have no effect if
        there is a nodelist
      do: use a nodelist, and remove them
      rules: member-section
    key is too short
      critical: totem.key has 126 bytes or less
      do: use a key file: anyone with access to cmap can read a key that is in corosync.conf
      rules: key-too-short
    interface ring number * is bigger than allowed maximum
      critical: a linknumber, or the X of a ringX_addr, is above 7; a reload silently skips the
        interface
      do: number the links from 0 to 7
      rules: interface-number-too-high, link-number-too-high
    failed to parse bindnet address '*'
      critical: an address of the local node is neither an IP address nor a name that can be
        resolved; bindnetaddr need not be in the file, since the daemon copies the node's own
        ringX_addr there
      do: check this node's ringX_addr; on other nodes the same fault is reported as a node address
      rules: interface-address-invalid, address-invalid
    failed to parse mcast address '*' | mcastaddr is not a correct multicast address for interface
    Multicast address family does not match bind address family for interface
      critical: mcastaddr is not a multicast address (224.0.0.0/4 or ff00::/8), or IPv6 while the
        nodes have IPv4
      do: use a multicast address of the family of the nodes
      rules: interface-address-invalid, multicast-address-invalid
    failed to parse node address '*'
      critical: a node's address is not of the configured IP family and does not resolve on this
        host. This also makes a reload fail, even if that node did not change
      do: use an address instead of a name, or check DNS, /etc/hosts and totem.ip_version
      rules: address-invalid
    Unrecognised knet_transport
      critical: knet_transport has an invalid value
      do: use udp, or remove the key
      rules: knet-transport-unknown
    Knet requires an explicit nodeid for the local node
    Knet requires an explicit nodeid to be specified for address '*'
      critical: a node has no nodeid, or 0
      do: give every node a unique nodeid
      rules: node-id-missing
    Knet requires nodeid to be less than
      critical: the nodeid is too high
      do: use numbers from 1 to 65535; a running node must be restarted to change its nodeid
      rules: node-id-out-of-range
    An IPV6 network requires that a node ID be specified
      critical: a missing nodeid is derived from the IPv4 address, and there is none
      do: give every node a nodeid
      rules: node-id-needs-ipv4
    nodeid in totem section is deprecated and ignored
      warning: totem.nodeid has no effect since 3.1.5
      do: remove it; the nodeid belongs in nodelist.node
    interface section bindnetaddr is used together with nodelist
      warning: the address in the nodelist takes precedence over bindnetaddr
      do: remove bindnetaddr
    Please migrate config file to nodelist
      warning: the file has settings of older versions
      do: "corosync-edit lint" names each of them
    No interfaces defined
      critical: the file yields no link; most often this host was not found in the nodelist, or the
        path was that of a directory
      do: compare "uname -n" and this host's addresses with name and ring0_addr of the nodes
      rules: node-list-missing, local-node-missing, interface-without-address
    No valid name found for local host
      critical: no node in the nodelist matches this host, by name or by its address on link 0
      do: compare "uname -n" with the names and "ip addr" with ring0_addr; ring1_addr is not checked
      rules: local-node-missing
    No multicast address specified for interface
      critical: udp needs a multicast address, which is derived from cluster_name if mcastaddr is
        missing
      do: set cluster_name
      rules: multicast-address-missing
    No multicast port specified for interface
      critical: the port is not the problem: another node has an address for this link, and the
        local node has none
      do: give every node the same ringX_addr keys
      rules: link-address-missing, node-without-link
    Can only set ttl on multicast transport types for interface
      critical: ttl is for udp only
      do: remove ttl
      rules: ttl-without-multicast
    Can only set link priority on knet transport type for interface
      critical: knet_link_priority is for knet only
      do: remove it
      rules: link-priority-without-knet
    This totem parser can only parse version 2 configurations
      critical: totem.version, the version of the file format, is missing or not 2
      do: set "version: 2"; the version of the configuration is config_version
      rules: totem-version
    The * parameter (* ms) may not be less than (* ms)
      critical: a timer is below corosync's minimum, possibly one that is derived from token
      do: raise it, or token, or remove it so that it is derived
      rules: timer-too-low
    The token warning parameter
      critical: token_warning is a percentage of the token timeout
      do: use 0 to 100
      rules: token-warning-too-high
    Not appropriate token or token_retransmits_before_loss_const value set
      critical: the time between retransmits, derived from both, would be below 30 ms
      do: raise token or lower the number of retransmits
      rules: timer-too-low
    The consensus timeout parameter (* ms) may not be less than join timeout (* ms)
      critical: consensus is below join
      do: remove consensus: it then is 1.2 times the token timeout
      rules: consensus-below-join
    for a multi-link configuration, all nodes must have a 'name' attribute
      critical: with more than one link nodes are known by their names
      do: set the name of every node to its "uname -n" before adding the second link
      rules: node-name-missing
    Not all nodes have the same number of links
      critical: some node lacks a ringX_addr that another has, or an interface section is for a link
        that no node uses
      do: give every node the same ringX_addr keys
      rules: link-address-missing, node-without-link
    Nodes for link * have different IP families
      critical: the addresses of a link are both IPv4 and IPv6
      do: use one family on a link; a name may resolve to either: check totem.ip_version
      rules: address-families-mixed
    Nodeid * appears twice in corosync.conf
      critical: two nodes have the same nodeid (a missing nodeid is derived from the IPv4 address)
      do: give each node a unique nodeid (with eleven or more nodes, corosync misses some
        duplicates)
      rules: duplicate-node-id, duplicate-node-id-unseen
    * is too many configured interfaces for non-Knet transport
      critical: udp and udpu have one link
      do: use knet, or remove the other links
      rules: too-many-links
    crypto_cipher & crypto_hash are only valid for the Knet transport
      critical: udp and udpu cannot encrypt
      do: use knet, or set both to none
      rules: crypto-without-knet
    parser error: | parse error in config:
      critical: corosync can't use its configuration file: it does not start, or the reload is
        refused
      do: the reason follows; "corosync-edit lint" finds all faults of the file at once
    uidgid.d path too long | uidgid.d dirname path too long | Config file path too long
    PID lock file path too long | logfile name exceed maximum system filename length
    Can't format path into key_name | Can't store path
      critical: a path or name is longer than corosync can hold, and it does not start
      do: use a shorter path
    Can't autogenerate multicast address
      critical: corosync 2 and older derive a multicast address from the cluster's name and this
        node's own address, and one of them is missing or can't be resolved
      do: set totem.cluster_name, and check whether ring0_addr of this node is an address of this
        machine
      rules: multicast-address-missing, local-node-missing
    main_iface_change_fn: Assertion
      critical: corosync aborted at startup: it found no nodeid for this node
      do: give every node a nodeid, and check whether the name and ring0_addr of this node are those
        of this machine
      rules: node-id-missing, local-node-missing
    Invalid quorum provider
      critical: quorum.provider has an invalid value
      do: use corosync_votequorum
      rules: quorum-provider-unknown
    Quorum provider: * failed to initialize
      critical: the quorum section has an error, and the daemon exits with status 20
      do: the next lines show which
    nodelist or quorum.expected_votes must be configured
      critical: at startup, the nodelist is missing or this host was not found in it, often because
        its name resolves to 127.0.1.1. At runtime, an earlier reload was refused
      do: compare "uname -n" and /etc/hosts with the nodelist, or load a correct file if a reload
        was refused
      rules: node-list-missing, node-list-ignored, local-node-missing
    two_node and quorum device cannot be configured at the same time
      critical: the device replaces two_node; the daemon does not start with both
      do: remove two_node
      rules: incompatible-with-device
    two_node and auto_tie_breaker are both specified but are not compatible
    two_node has been disabled, please fix your corosync.conf
      error: two_node and auto_tie_breaker are incompatible: two_node is disabled, so the failure of
        one node now loses quorum
      do: keep one of the two
      rules: two-node-with-tie-breaker
    auto_tie_breaker is set and the cluster has an odd number of nodes
    wait_for_all needs to be set for this configuration but it is missing
    Therefore auto_tie_breaker has been disabled
      warning: the number of votes is odd, so an even split is impossible and auto_tie_breaker is
        disabled
      do: remove auto_tie_breaker, or add wait_for_all: 1
      rules: tie-breaker-odd-votes
    auto_tie_breaker & last_man_standing not available in odd sized cluster
    auto_tie_breaker is set, the cluster has an odd number of nodes
    and last_man_standing is also set. With this situation a better
    solution would be to disable LMS, leave ATB enabled
    enable wait_for_all (mandatory for ATB in odd-numbered clusters)
    Due to this ambiguity, corosync will fail to start
      critical: auto_tie_breaker and last_man_standing are incompatible with an odd number of votes,
        and corosync does not start
      do: remove one of them, preferably last_man_standing, and add wait_for_all: 1
      rules: tie-breaker-with-last-man-standing
    auto_tie_breaker_nodes is not valid
      error: the list is neither lowest, highest nor node ids with spaces between; a comma ends it
      do: separate the node ids by spaces
    quorum.device is not compatible with
      critical: this option is incompatible with a quorum device, and corosync does not start
      do: remove the option
      rules: incompatible-with-device
    quorum.device.votes must be specified when
      critical: the device's votes cannot be computed if expected_votes is set or a node does not
        have exactly one vote
      do: set votes in the device section
      rules: device-votes-missing
    quorum.device.votes is too high or expected_votes is too low
      critical: expected_votes less the device's votes leaves fewer than 2
      do: remove expected_votes: it is computed from the nodelist
      rules: device-votes-too-high
    quorum device is registered, disabling two_node
      error: two_node and the quorum device are incompatible: the running device wins
      do: remove two_node from the quorum section
      rules: incompatible-with-device
    quorum device is not registered, allowing two_node
      error: two_node and the quorum device are incompatible, and the device is locked out
      do: remove two_node from the quorum section, then start corosync-qdevice
      rules: incompatible-with-device
    disabling quorum device operations
      error: the file has an option that excludes a quorum device; the device is not used until the
        file is corrected
      do: the preceding line names the option
      rules: incompatible-with-device
    auto_tie_breaker_node: is meaningless if auto_tie_breaker is set to 0
      warning: auto_tie_breaker_node has no effect
      do: add auto_tie_breaker: 1, or remove the key
      rules: tie-breaker-node
    Last Man Standing feature is supported only when
      error: a node has more than one vote; last_man_standing is off
      do: remove quorum_votes of the nodes, or last_man_standing
      rules: last-man-standing
    Unable to load ev_tracking file
      critical: expected_votes_tracking cannot read its file in the state directory, and the daemon
        exits
      do: remove expected_votes_tracking: it is broken
      rules: vote-tracking
    Unable to update ev_tracking_barrier on disk data | Unable to write to | Unable to create * file
      warning: expected_votes_tracking cannot write its file
      do: remove expected_votes_tracking: it is broken
      rules: vote-tracking
    will continue with current runtime data
      error: the quorum section is invalid: corosync keeps its current votes, but would not start
        with this file
      do: the preceding line shows why
    """#
}
