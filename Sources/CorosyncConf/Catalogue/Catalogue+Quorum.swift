extension Catalogue {
  static let quorum = table(
    "quorum", since: Release(1, 99, 0), man: .votequorum,
    source: "votequorum.c votequorum_readconfig",
    effect: .init(.restartSilently, map: .readOnly)
  ) {
    entry("provider", .string, "Quorum algorithm to use.")
      .since(1, 0, 0)
      .accepts(.words("corosync_votequorum", "corosync_ykd"), else: .refusedAtStartNotByTest)
      .takesEffect(.restartWithNotice, map: .inert)
      .man(.corosyncConf)
      .note(
        "Without it every partition is considered quorate. corosync -t does not check the value. "
          + "corosync_ykd is undocumented."
      )
      .source("vsf_quorum.c quorum_exec_init_fn")

    entry("expected_votes", .uint32, "Total number of votes expected in the cluster.")
      .since(1, 0, 0)
      .zeroIsDefault()
      .computedDefault("sum of quorum_votes in the nodelist, plus the votes of the quorum device")
      .unit(.votes)
      .live()
      .note(
        "Overrides the nodelist and is not checked against it. Must include the votes of the "
          + "quorum device.")

    entry("votes", .uint32, "Votes of the local node if there is no nodelist.")
      .since(1, 0, 0)
      .deprecated(
        Release(2, 0, 0), use: "nodelist.node.quorum_votes", "not read when there is a nodelist"
      )
      .defaults("1", in: .votes)
      .reloadEffect(.live, .since(3, 0, 0, .none))
      .mapAccess(.live, .since(3, 0, 0, .inert))

    entry("two_node", .uint8, "Keep a two-node cluster quorate when one node fails.")
      .since(1, 0, 0)
      .defaults("0")
      .live()
      .note(
        "Any non-zero value enables it. Also enables wait_for_all, unless that key is set. The "
          + "number of nodes is not checked.")

    entry(
      "wait_for_all", .uint8,
      "After startup, withhold quorum until all nodes have been visible at the same time."
    )
    .computedDefault("the value of two_node")
    .note("If set explicitly, even to 0, it no longer follows two_node.")

    entry("auto_tie_breaker", .uint8, "Let one half of an evenly split cluster stay quorate.")
      .defaults("0")

    entry("auto_tie_breaker_node", .string, "Which partition stays quorate in an even split.")
      .since(2, 3, 4)
      .accepts(.oneOf([.words("lowest", "highest"), .nodeIDs]), else: .unchecked)
      .defaults("lowest")
      .note(
        "Node IDs are separated by spaces, and a comma ends the list. Unknown IDs are not "
          + "detected."
      )
      .source("votequorum.c parse_atb_string")

    entry("last_man_standing", .uint8, "Recalculate expected votes as nodes are lost.")
      .defaults("0")
      .note("Disabled, with a warning, if any node has more than one vote.")

    entry("last_man_standing_window", .uint32, "Delay before expected votes are recalculated.")
      .defaults("10000", in: .milliseconds)

    entry("allow_downscale", .uint8, "Lower expected votes when nodes leave cleanly.")
      .since(1, 99, 7)
      .defaults("0")
      .note("Documented as incomplete and unsupported. Implies expected_votes_tracking.")

    entry("expected_votes_tracking", .uint8, "Store the highest expected votes on disk.")
      .since(2, 3, 3)
      .defective("since 2016, the file is closed right after it is opened")
      .defaults("0")
      .source("votequorum.c load_ev_tracking_barrier, update_ev_tracking_barrier")

    entry("leaving_timeout", .uint32, "Time to wait for leaving nodes, in 1.x.")
      .since(1, 0, 0)
      .removed(Release(1, 99, 0), "validated as a number but never read")
      .unit(.milliseconds)
      .source("coroparse.c main_config_parser_cb")

    entry("cancel_wait_for_all", .string, "Cancels wait_for_all.")
      .readAs(.uint8)
      .since(2, 3, 4)
      .set(by: .map)
      .takesEffect(.none, map: .live, "the daemon resets it to 0")
      .man(.cmapKeys)
      .source("votequorum.c votequorum_refresh_config")

    entry("quorumdev_poll", .string, "Polling interval of the quorum device in 1.x.")
      .since(1, 0, 0)
      .removed(Release(1, 99, 6), use: "quorum.device.timeout", "stored as an unused string")
      .unit(.milliseconds)
      .source("services/votequorum.c (1.4)")

    entry("leave_remove", .string, "Name of allow_downscale in 1.99.2 to 1.99.6.")
      .since(1, 99, 2)
      .removed(
        Release(1, 99, 7), use: "quorum.allow_downscale", "renamed; stored as an unused string"
      )
      .source("votequorum.c (1.99.6)")

    entry("disallowed", .string, "Mode of votequorum in 1.x.")
      .since(1, 0, 0)
      .removed(Release(1, 99, 0), "stored as an unused string")
      .source("services/votequorum.c (1.4)")
  }

  static let device = table(
    "quorum.device", since: Release(1, 99, 6), man: .qdevice,
    source: "votequorum.c votequorum_readconfig; corosync-qdevice qdevice-instance.c"
  ) {
    entry("model", .string, "Quorum device model; only net is supported.")
      .accepts(.words("net"), else: .refusedByQdevice)
      .takesEffect(.qdeviceRestart, map: .live, noteOnVotequorum)
      .note(
        "Without it the section is ignored. votequorum counts a device for any value, even for a "
          + "model that does not exist."
      )
      .source("votequorum.c votequorum_qdevice_is_configured; corosync-qdevice qdevice-instance.c")

    entry("votes", .uint32, "Number of votes of the quorum device.")
      .computedDefault(
        "sum of the nodes' votes - 1, if every node has one vote and expected_votes is unset"
      )
      .unit(.votes)
      .live()
      .man(.qdevice, .votequorum)
      .note("The ffsplit algorithm requires it to be set to 1.")
      .source("votequorum.c votequorum_readconfig")

    entry("timeout", .uint32, "How often the device must report to votequorum.")
      .defaults("10000", in: .milliseconds)
      .takesEffect(.qdeviceRestart, map: .live, noteOnVotequorum)
      .note("The heartbeat interval to qnetd is 0.8 times this value, limited to 1000 to 120000.")

    entry("sync_timeout", .uint32, "Timeout used instead during membership synchronization.")
      .since(2, 3, 4)
      .defaults("30000", in: .milliseconds)
      .takesEffect(.qdeviceRestart, map: .live, noteOnVotequorum)

    entry("master_wins", .uint8, "Was intended to let the master node win.")
      .since(2, 1, 0)
      .defective("never read: the quorum device daemon decides")
      .unused()
      .undocumented()
      .source("coroparse.c main_config_parser_cb")
  }

  static let deviceNet = table(
    "quorum.device.net", since: Release(2, 4, 0), man: .qdevice,
    source: "corosync-qdevice qdevice-net-instance.c",
    effect: .init(.qdeviceRestart, map: .inert)
  ) {
    entry("host", .string, "IP address or host name of the corosync-qnetd server.")
      .accepts(.address, else: .refusedByQdevice)
      .required()

    entry("port", .string, "TCP port of corosync-qnetd.")
      .accepts(.range(1...65535), else: .refusedByQdevice)
      .defaults("5403", in: .portNumber)

    entry("tls", .string, "Whether the connection uses TLS.")
      .accepts(
        .words(["on", "off", "required", "yes", "no", "1", "0"], ignoringCase: true),
        else: .refusedByQdevice
      )
      .defaults("on")
      .note("Any value except off requires an initialized NSS database.")

    entry("algorithm", .string, "Algorithm by which qnetd decides which partition gets the votes.")
      .accepts(.words("ffsplit", "lms", "2nodelms", "test"), else: .refusedByQdevice)
      .defaults("ffsplit")
      .note(
        "Must be the same on all nodes. ffsplit requires one vote for the device and for each "
          + "node. 2nodelms requires exactly two nodes. test must be enabled by an option of "
          + "corosync-qdevice.")

    entry("tie_breaker", .string, "Which of two equal partitions gets the votes.")
      .accepts(
        .oneOf([.words("lowest", "highest"), .range(1...UInt64(UInt32.max))]),
        else: .refusedByQdevice
      )
      .defaults("lowest")
      .note("Must be the same on all nodes. An unknown node ID is not detected.")

    entry("connect_timeout", .string, "Timeout for connecting to qnetd.")
      .accepts(.range(1000...120_000), else: .refusedByQdevice)
      .computedDefault("0.8 * quorum.device.timeout, within 1000 to 120000", in: .milliseconds)

    entry("force_ip_version", .string, "Address family of the connection; 0 prefers IPv6.")
      .accepts(.words("0", "4", "6"), else: .refusedByQdevice)
      .defaults("0")

    entry(
      "keep_active_partition_tie_breaker", .string,
      "In a tie, prefer the previously quorate partition."
    )
    .sinceUnnumbered("corosync-qdevice 3.0.1")
    .accepts(switchWords, else: .refusedByQdevice)
    .defaults("on")
    .note("Applies to the ffsplit algorithm; lms always does this.")
  }

  static let heuristics = table(
    "quorum.device.heuristics", since: Release(2, 4, 3), man: .qdevice,
    source: "corosync-qdevice qdevice-instance.c qdevice_instance_configure_from_cmap_heuristics",
    effect: .live
  ) {
    entry("mode", .string, "When the heuristics are run.")
      .accepts(
        .words(["on", "off", "sync", "yes", "no", "1", "0"], ignoringCase: true),
        else: .refusedByQdevice
      )
      .defaults("off")
      .note(
        "sync runs them at startup, on membership changes and on connecting to qnetd. on also runs "
          + "them at regular intervals.")

    entry("timeout", .string, "Timeout for regular heuristics runs.")
      .accepts(.range(1000...120_000), else: .refusedByQdevice)
      .computedDefault("quorum.device.timeout / 2", in: .milliseconds)

    entry("sync_timeout", .string, "Timeout for the heuristics during a membership change.")
      .accepts(.range(1000...120_000), else: .refusedByQdevice)
      .computedDefault("quorum.device.sync_timeout / 2", in: .milliseconds)

    entry("interval", .string, "Interval between regular heuristics runs.")
      .accepts(.range(1000...3_600_000), else: .refusedByQdevice)
      .computedDefault("3 * quorum.device.timeout", in: .milliseconds)

    entry("exec_NAME", .string, "A heuristics command, which must exit with status 0.")
      .accepts(.command, else: .refusedByQdevice)
      .note(
        "A NAME that contains a dot is ignored with a warning. More than 32 commands disable "
          + "heuristics.")
  }

  static let deviceDisk = table("quorum.device.disk") {
    entry("*", .string, "Settings of the disk model.")
      .sinceUnnumbered("never")
      .defective("no such model exists; votequorum would still count the device")
      .unused()
      .source("coroparse.c main_config_parser_cb")
  }

  static let switchWords = ValueSet.words(
    ["on", "off", "yes", "no", "1", "0"], ignoringCase: true)

  private static let noteOnVotequorum = "votequorum applies the new value on reload"
}
