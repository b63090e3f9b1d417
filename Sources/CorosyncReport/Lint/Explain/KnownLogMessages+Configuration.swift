extension KnownLogMessages {
  /// The messages of corosync about its file: reading it, checking it, and starting with it.
  static let configuration = #"""
    == corosync
    Can't read file
      critical: corosync cannot open its configuration file, so it does not start, or the reload is
        refused
      do: look at the reason at the end: the file is missing or not readable; on Proxmox VE the copy
        in /etc/corosync comes from /etc/pve/corosync.conf
    Line too long
      critical: corosync reads 510 bytes of a line; a longer one, also a comment, refuses the whole
        file
      do: shorten the line; if it is short, it contains a NUL byte
      rules: line-too-long
    Missing section name before opening bracket
      critical: there is nothing before a "{", which opens a section even in or after a value
      do: write the section's name before it, or take the brace out of the value
      rules: section-name-missing
    Extra characters after opening bracket
      critical: "{" opens a section wherever it is in a line, and must be the last byte of the line
      do: break the line after the brace; a value or a comment after a key cannot contain one
      rules: text-after-opening-brace
    Start of section makes total cmap path too long
      critical: the names of nested sections are together longer than 254 bytes
      do: look for a missing "}" above: sections then pile up
      rules: section-path-too-long
    Key name can't be empty
      critical: a line starts with ":"
      do: write the key before it, or remove it
      rules: key-name-missing
    New key makes total cmap path too long
      critical: the names of the key and the sections around it are together longer than 254 bytes
      do: shorten the key's name; most likely a text was taken for a key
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
      critical: the file ends within a section; the reported line is the last one, not that of the
        fault
      do: find the section that is not closed
      rules: section-not-closed
    Can't format parser error message
      critical: the true message is too long to be printed, so file and line are lost
      do: run "corosync-edit lint" on the file; it has no such limit
    Unable to reload config file:
      error: the reload was refused while the file was read; the daemon runs on with its old
        configuration, but the file in place would stop it from starting, and the flag
        config.totemconfig_reload_in_progress stays set until the next good reload
      do: repair the file and reload again; the reason follows the colon
    Value of key "*" is expected to be integer in range (*..*), but "*" was given
      critical: the value is not a decimal number of that range; the whole file is refused
      do: write a plain number: no unit, no text after it (a "#" there is part of the value)
      rules: value-out-of-range
    Value of key "*" is expected to be unsigned integer, but "*" was given
      critical: the value is not a number; releases up to 3.1.9 abort at this, running ones too when
        they reload
      do: write a number without a sign
      rules: value-out-of-range, value-aborts-daemon
    Assertion `safe_atoq_range*' failed
      critical: config_version (or poll_period in section resources) is not a number; releases up to
        3.1.9 abort at this, running ones too when they reload, on every node that has the file
      do: write a plain number, without text or a comment after it, before the next reload
      rules: value-aborts-daemon
    Value of key "*" is expected to be number (0..63)
      critical: the value is neither such a number nor one of the known names
      do: write a number from 0 to 63 or a name such as "ef"
      rules: value-out-of-range
    Can't store key "*" into icmap
      critical: the name is not too long: it is shorter than 3 bytes or has a character that names
        of the map cannot have
      do: use letters, digits and . _ - / : only
      rules: unstorable-name
    Invalid ip_version type
      critical: totem.ip_version is an unknown word
      do: write ipv4, ipv6, ipv4-6 or ipv6-4
      rules: unknown-word
    Invalid crypto model. Should be
      critical: libknet of this host does not offer the model; another host may
      do: use one of the list, on all nodes, or install libknet's plugin package
      rules: unknown-word
    Invalid cipher type | Invalid hash type
      critical: totem.crypto_cipher or totem.crypto_hash is an unknown word
      do: use one of the list, the same on all nodes
      rules: unknown-word
    Invalid compression model. Should be
      critical: libknet of this host does not offer the model; "none", though documented, is refused
        too
      do: remove the key for no compression
      rules: unknown-word
    Invalid system
      critical: the value of the key is an unknown word
      do: "corosync-edit explain" with the key shows the words
      rules: unknown-word
    getpwnam_r(): | The '*' user is not found in /etc/passwd | getgrnam_r():
    The '*' group is not found in /etc/group
      critical: a user or group of a section uidgid is unknown on this host; other hosts may know it
      do: create it before the reload, or write its number, which need not exist
      rules: unknown-user, unknown-group
    uidgid: Only uid and gid are allowed items
      critical: a section uidgid, in the file or in uidgid.d, has another key
      do: remove it; editors' backup files in uidgid.d are read too
      rules: key-not-allowed
    uidgid: Can't add subsection different than uidgid
      critical: a file in the folder uidgid.d has another section; every file there is read,
        whatever its name
      do: remove the section, or the whole file if it is an editor's backup
    Only memberaddr is allowed in member section
      critical: a section totem.interface.member has another key
      do: remove it; better replace the members by a node list
      rules: key-not-allowed
    Subsections are not allowed within * section
      critical: a section is not allowed at this place
      do: look for a missing "}" above it
      rules: section-not-allowed
    No subsys key in logger_subsys directive | No name key in logging_daemon directive
      critical: a section logger_subsys or logging_daemon does not say what it is for
      do: add "subsys", such as "subsys: QUORUM", or "name", such as "name: corosync"
      rules: identifying-key-missing
    unknown value for
      critical: a key of section logging has a word that it does not take; the daemon does not start
        (exit code 7), while a reload ignores it
      do: write yes or no for to_stderr, to_syslog and to_logfile; on or off for most others
      rules: logging-value-unknown
    unable to create new logging subsystem
      critical: there are more than 32 sections logger_subsys, or a name has 64 bytes or more
      do: remove those that are not needed
      rules: subsystem-refused
    unknown syslog * specified | unknown logfile priority specified
      critical: syslog does not know the facility or priority
      do: use the words of syslog(3) in lower case, such as daemon and info
      rules: logging-value-unknown
    Can't open logfile '*' for reason:
      critical: the file cannot be opened for appending; the daemon does not start (exit code 7)
      do: create its directory on this node; each node needs it
    the * config parameter has been obsoleted
      warning: the old name still works
      do: use to_logfile for to_file and syslog_priority for syslog_level
    Cannot chdir to state directory
      critical: the directory for cores and state is missing or not accessible; exit code 16
      do: create /var/lib/corosync, or what system.state_dir says
    Invalid transport type. Should be
      critical: totem.transport is an unknown word
      do: write knet, or remove the key: it is the default
      rules: transport-unknown
    crypto_cipher requires crypto_hash with value other than none
      critical: encryption without authentication is refused
      do: set crypto_hash, such as sha256
      rules: cipher-without-hash
    corosync is compiled to require enabled encryption
      critical: this build refuses traffic without encryption
      do: for a new cluster set crypto_cipher and crypto_hash; else put the old release back on this
        node, switch encryption on for all nodes, and upgrade then: a node that encrypts alone stays
        alone
    Could not open *: | Could only read * bits of minimum | Could not read *:
    can't load private key | key is too long
      critical: encryption is on, and this node's key file is missing, too short (fewer than 128
        bytes) or not readable
      do: copy the key file from another node, with mode 0400; only for a new cluster make one with
        corosync-keygen, and give it to all nodes
    totem.link_mode is too long | The Knet link mode "*" specified is invalid
      critical: link_mode is an unknown word
      do: write passive, active or rr
      rules: link-mode-unknown
    WARNING SCTP transport is deprecated
      warning: the link still works; a later release has no SCTP
      do: remove knet_transport
      rules: transport-deprecated
    member section is deprecated | member section is used together with nodelist. Members ignored
      warning: the peers are in sections member, as in corosync 1.x; beside a node list these have
        no effect
      do: write a node list, and remove them
      rules: member-section
    key is too short
      critical: totem.key has 126 bytes or less
      do: use a key file: a key in the file can be read by everyone who may ask the map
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
      do: look at this node's ringX_addr; on other nodes the same fault is reported as a node
        address
      rules: interface-address-invalid, address-invalid
    failed to parse mcast address '*' | mcastaddr is not a correct multicast address for interface
    Multicast address family does not match bind address family for interface
      critical: mcastaddr is not a multicast address (224.0.0.0/4 or ff00::/8), or IPv6 while the
        nodes have IPv4
      do: write a multicast address of the family of the nodes
      rules: interface-address-invalid, multicast-address-invalid
    failed to parse node address '*'
      critical: an address of a node is not of the wanted family and cannot be resolved on this
        host; a reload is refused for it too, also for a node that did not change
      do: write an address instead of a name, or look at DNS, /etc/hosts and totem.ip_version
      rules: address-invalid
    Unrecognised knet_transport
      critical: knet_transport is an unknown word
      do: write udp, or remove the key
      rules: knet-transport-unknown
    Knet requires an explicit nodeid for the local node
    Knet requires an explicit nodeid to be specified for address '*'
      critical: a node has no nodeid, or 0
      do: give every node a nodeid of its own
      rules: node-id-missing
    Knet requires nodeid to be less than
      critical: the nodeid is too high
      do: use numbers from 1 to 65535; changing that of a running node needs its restart
      rules: node-id-out-of-range
    An IPV6 network requires that a node ID be specified
      critical: without nodeid the number is made of an IPv4 address, and there is none
      do: give every node a nodeid
      rules: node-id-needs-ipv4
    nodeid in totem section is deprecated and ignored
      warning: totem.nodeid has no effect since 3.1.5
      do: remove it; the nodeid belongs in nodelist.node
    interface section bindnetaddr is used together with nodelist
      warning: the address of the node list counts, bindnetaddr does not
      do: remove bindnetaddr
    Please migrate config file to nodelist
      warning: the file has settings of older releases
      do: "corosync-edit lint" names each of them
    No interfaces defined
      critical: no link came out of the file; most often this host was not found in the node list,
        or the path was that of a directory
      do: compare "uname -n" and this host's addresses with name and ring0_addr of the nodes
      rules: node-list-missing, local-node-missing, interface-without-address
    No valid name found for local host
      critical: no node of the list is this host: neither its name nor an address of link 0 fits
      do: compare "uname -n" with the names and "ip addr" with ring0_addr; ring1_addr is not looked
        at
      rules: local-node-missing
    No multicast address specified for interface
      critical: udp needs a multicast address, which is made of cluster_name if mcastaddr is missing
      do: set cluster_name
      rules: multicast-address-missing
    No multicast port specified for interface
      critical: the port is not the matter: another node has an address for this link, and this
        host's node has none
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
      critical: totem.version is missing or not 2; it is not the version of the content
      do: write "version: 2"; what changes with the content is config_version
      rules: totem-version
    The * parameter (* ms) may not be less than (* ms)
      critical: a timer is below the least that the daemon takes; it may be one that was derived
        from token
      do: raise it, or token, or remove it so that it is derived
      rules: timer-too-low
    The token warning parameter
      critical: token_warning is a share of the token timeout in percent
      do: write 0 to 100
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
      do: add a name, that of "uname -n", to every node, before the second link is added
      rules: node-name-missing
    Not all nodes have the same number of links
      critical: some node lacks a ringX_addr that another has, or a section interface is for a link
        that no node uses
      do: give every node the same ringX_addr keys
      rules: link-address-missing, node-without-link
    Nodes for link * have different IP families
      critical: the addresses of a link are both IPv4 and IPv6
      do: use one family on a link; a name may resolve to either: look at totem.ip_version
      rules: address-families-mixed
    Nodeid * appears twice in corosync.conf
      critical: two nodes have one nodeid; without nodeid it is made of the IPv4 address
      do: give each node its own; with eleven nodes or more the daemon does not see every case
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
      critical: corosync 2 and older make a multicast address of the cluster's name and this node's
        own address, and one of them is missing or can't be resolved
      do: set totem.cluster_name, and check whether ring0_addr of this node is an address of this
        machine
      rules: multicast-address-missing, local-node-missing
    main_iface_change_fn: Assertion
      critical: corosync stopped itself at its start: it found no nodeid for this node
      do: give every node a nodeid, and check whether the name and ring0_addr of this node are those
        of this machine
      rules: node-id-missing, local-node-missing
    Invalid quorum provider
      critical: quorum.provider is an unknown word
      do: write corosync_votequorum
      rules: quorum-provider-unknown
    Quorum provider: * failed to initialize
      critical: section quorum has a fault, and the daemon exits with code 20
      do: the next lines show which
    nodelist or quorum.expected_votes must be configured
      critical: at start: there is no node list, or this host was not found in it, often because its
        name resolves to 127.0.1.1; while it runs: a reload was refused before
      do: compare "uname -n" and /etc/hosts with the node list; after a refused reload load a
        correct file
      rules: node-list-missing, node-list-ignored, local-node-missing
    two_node and quorum device cannot be configured at the same time
      critical: the device replaces two_node; the daemon does not start with both
      do: remove two_node
      rules: incompatible-with-device
    two_node and auto_tie_breaker are both specified but are not compatible
    two_node has been disabled, please fix your corosync.conf
      error: two_node and auto_tie_breaker exclude each other: two_node is off, and the loss of one
        node now takes quorum away
      do: keep one of the two
      rules: two-node-with-tie-breaker
    auto_tie_breaker is set and the cluster has an odd number of nodes
    wait_for_all needs to be set for this configuration but it is missing
    Therefore auto_tie_breaker has been disabled
      warning: the votes are an odd number, so there are no two equal halves, and auto_tie_breaker
        is off
      do: remove auto_tie_breaker, or add wait_for_all: 1
      rules: tie-breaker-odd-votes
    auto_tie_breaker & last_man_standing not available in odd sized cluster
    auto_tie_breaker is set, the cluster has an odd number of nodes
    and last_man_standing is also set. With this situation a better
    solution would be to disable LMS, leave ATB enabled
    enable wait_for_all (mandatory for ATB in odd-numbered clusters)
    Due to this ambiguity, corosync will fail to start
      critical: auto_tie_breaker and last_man_standing don't go together with an odd number of
        votes, and corosync does not start
      do: remove one of them; best keep auto_tie_breaker and add wait_for_all: 1
      rules: tie-breaker-with-last-man-standing
    auto_tie_breaker_nodes is not valid
      error: the list is neither lowest, highest nor node ids with blanks between; a comma ends it
      do: separate the node ids by blanks
    quorum.device is not compatible with
      critical: a quorum device and this option exclude each other; the daemon does not start
      do: remove the option
      rules: incompatible-with-device
    quorum.device.votes must be specified when
      critical: the device's votes cannot be computed if expected_votes is set or nodes have other
        votes than 1
      do: set votes in section device
      rules: device-votes-missing
    quorum.device.votes is too high or expected_votes is too low
      critical: expected_votes less the device's votes leaves fewer than 2
      do: remove expected_votes: it is computed from the node list
      rules: device-votes-too-high
    quorum device is registered, disabling two_node
      error: two_node and the quorum device exclude each other: the running device wins
      do: remove two_node from section quorum
      rules: incompatible-with-device
    quorum device is not registered, allowing two_node
      error: two_node and the quorum device exclude each other, and the device is locked out
      do: remove two_node from section quorum, then start corosync-qdevice
      rules: incompatible-with-device
    disabling quorum device operations
      error: the file has an option that excludes a quorum device; the device is not used until the
        file is corrected
      do: the line before names the option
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
        ends
      do: remove expected_votes_tracking: it is broken
      rules: vote-tracking
    Unable to update ev_tracking_barrier on disk data | Unable to write to | Unable to create * file
      warning: expected_votes_tracking cannot write its file
      do: remove expected_votes_tracking: it is broken
      rules: vote-tracking
    will continue with current runtime data
      error: the file's section quorum cannot be used, and the daemon goes on with the votes that it
        had; it would not start with this file
      do: the line before shows why
    """#
}
