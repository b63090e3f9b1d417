extension Catalogue {
  static let quorum = table(
    "quorum", since: Release(1, 99, 0), man: .votequorum,
    source: "votequorum.c votequorum_readconfig",
    effect: .init(.restartSilently, map: .readOnly)
  ) {
    entry("provider", .string, "Algorithm that decides about quorum.")
      .since(1, 0, 0)
      .accepts(.words("corosync_votequorum", "corosync_ykd"), else: .refusedAtStartNotByTest)
      .takesEffect(.restartWithNotice, map: .inert)
      .man(.corosyncConf)
      .note(
        "Without it every partition acts as quorate. corosync -t does not look at the word; "
          + "corosync_ykd is not documented."
      )
      .source("vsf_quorum.c quorum_exec_init_fn")

    entry("expected_votes", .uint32, "Votes of the whole cluster.")
      .since(1, 0, 0)
      .zeroIsDefault()
      .computed("sum of quorum_votes of the node list, plus the votes of the quorum device")
      .unit(.votes)
      .live()
      .note("Beats the node list and is not compared with it; must include the device's votes.")

    entry("votes", .uint32, "Votes of the local node if there is no node list.")
      .since(1, 0, 0)
      .deprecated(
        Release(2, 0, 0), use: "nodelist.node.quorum_votes", "not read when there is a node list"
      )
      .defaults("1", in: .votes)
      .effect(.live, .since(3, 0, 0, .none))
      .access(.live, .since(3, 0, 0, .inert))

    entry("two_node", .uint8, "Let one of two nodes go on alone.")
      .since(1, 0, 0)
      .defaults("0")
      .live()
      .note(
        "Any number but 0 switches it on. Also switches wait_for_all on, unless that key is written. "
          + "Not compared with the number of nodes.")

    entry("wait_for_all", .uint8, "No quorum after a start until all nodes were seen together.")
      .computed("the value of two_node")
      .note("Written at all, even as 0, it no longer follows two_node.")

    entry("auto_tie_breaker", .uint8, "Let one half of an evenly split cluster stay quorate.")
      .defaults("0")

    entry("auto_tie_breaker_node", .string, "Which half that is.")
      .since(2, 3, 4)
      .accepts(.oneOf([.words("lowest", "highest"), .nodeIDs]), else: .unchecked)
      .defaults("lowest")
      .note("Ids are separated by blanks, a comma ends the list; unknown ids are not noticed.")
      .source("votequorum.c parse_atb_string")

    entry("last_man_standing", .uint8, "Lower expected votes step by step as nodes are lost.")
      .defaults("0")
      .note("Switched off, with a warning, when a node has more than one vote.")

    entry("last_man_standing_window", .uint32, "Wait before expected votes are lowered.")
      .defaults("10000", in: .milliseconds)

    entry("allow_downscale", .uint8, "Lower expected votes when nodes leave cleanly.")
      .since(1, 99, 7)
      .defaults("0")
      .note("Documented as incomplete and unsupported. Implies expected_votes_tracking.")

    entry("expected_votes_tracking", .uint8, "Remember the highest expected votes on disk.")
      .since(2, 3, 3)
      .defective("the file is closed right after it was opened, since 2016")
      .defaults("0")
      .source("votequorum.c load_ev_tracking_barrier, update_ev_tracking_barrier")

    entry("leaving_timeout", .uint32, "Wait for nodes that leave, in 1.x.")
      .since(1, 0, 0)
      .removed(Release(1, 99, 0), "checked as a number and never read")
      .unit(.milliseconds)
      .source("coroparse.c main_config_parser_cb")

    entry("cancel_wait_for_all", .string, "Makes the daemon stop waiting for all nodes.")
      .wanted(.uint8)
      .since(2, 3, 4)
      .set(by: .map)
      .takesEffect(.none, map: .live, "the daemon sets it back to 0")
      .man(.cmapKeys)
      .source("votequorum.c votequorum_refresh_config")

    entry("quorumdev_poll", .string, "Interval of the quorum device of 1.x.")
      .since(1, 0, 0)
      .removed(Release(1, 99, 6), use: "quorum.device.timeout", "stored as an unused string")
      .unit(.milliseconds)
      .source("services/votequorum.c (1.4)")

    entry("leave_remove", .string, "What 1.99.2 to 1.99.6 called allow_downscale.")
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
    entry("model", .string, "Kind of device; the only one is net.")
      .accepts(.words("net"), else: .refusedByQdevice)
      .takesEffect(.qdeviceRestart, map: .live, alsoLive)
      .note(
        "Without it the section is ignored. For votequorum any text makes a device count, also one "
          + "that nothing provides."
      )
      .source("votequorum.c votequorum_qdevice_is_configured; corosync-qdevice qdevice-instance.c")

    entry("votes", .uint32, "Votes of the device.")
      .computed(
        "sum of the nodes' votes - 1, if every node has one vote and expected_votes is unset"
      )
      .unit(.votes)
      .live()
      .man(.qdevice, .votequorum)
      .note("Algorithm ffsplit wants it written and 1.")
      .source("votequorum.c votequorum_readconfig")

    entry("timeout", .uint32, "How often the device must report to votequorum.")
      .defaults("10000", in: .milliseconds)
      .takesEffect(.qdeviceRestart, map: .live, alsoLive)
      .note("The heartbeat to qnetd is 0.8 of it, within 1000 to 120000.")

    entry("sync_timeout", .uint32, "The limit while a membership is synchronised.")
      .since(2, 3, 4)
      .defaults("30000", in: .milliseconds)
      .takesEffect(.qdeviceRestart, map: .live, alsoLive)

    entry("master_wins", .uint8, "Was to let the master node win.")
      .since(2, 1, 0)
      .defective("nothing reads it: the device's program decides")
      .only()
      .undocumented()
      .source("coroparse.c main_config_parser_cb")
  }

  static let deviceNet = table(
    "quorum.device.net", since: Release(2, 4, 0), man: .qdevice,
    source: "corosync-qdevice qdevice-net-instance.c",
    effect: .init(.qdeviceRestart, map: .inert)
  ) {
    entry("host", .string, "Address or name of the host with corosync-qnetd.")
      .accepts(.address, else: .refusedByQdevice)
      .required()

    entry("port", .string, "TCP port of corosync-qnetd.")
      .accepts(.range(1...65535), else: .refusedByQdevice)
      .defaults("5403", in: .portNumber)

    entry("tls", .string, "Whether the connection is encrypted.")
      .accepts(
        .words(["on", "off", "required", "yes", "no", "1", "0"], ignoringCase: true),
        else: .refusedByQdevice
      )
      .defaults("on")
      .note("All but off need a prepared NSS database.")

    entry("algorithm", .string, "How qnetd decides who gets the device's votes.")
      .accepts(.words("ffsplit", "lms", "2nodelms", "test"), else: .refusedByQdevice)
      .defaults("ffsplit")
      .note(
        "Must be the same on all nodes. ffsplit: one vote for the device and for each node; "
          + "2nodelms: exactly two nodes; test: only with a switch of corosync-qdevice.")

    entry("tie_breaker", .string, "Which of two equal partitions gets the votes.")
      .accepts(
        .oneOf([.words("lowest", "highest"), .range(1...UInt64(UInt32.max))]),
        else: .refusedByQdevice
      )
      .defaults("lowest")
      .note("Must be the same on all nodes; an unknown id is not noticed.")

    entry("connect_timeout", .string, "Limit for connecting to qnetd.")
      .accepts(.range(1000...120_000), else: .refusedByQdevice)
      .computed("0.8 * quorum.device.timeout, within 1000 to 120000", in: .milliseconds)

    entry("force_ip_version", .string, "Address family of the connection; 0 prefers IPv6.")
      .accepts(.words("0", "4", "6"), else: .refusedByQdevice)
      .defaults("0")

    entry(
      "keep_active_partition_tie_breaker", .string,
      "In a tie, prefer the partition that was quorate before."
    )
    .sinceUnnumbered("corosync-qdevice 3.0.1")
    .accepts(switchWords, else: .refusedByQdevice)
    .defaults("on")
    .note("For algorithm ffsplit; lms always does so.")
  }

  static let heuristics = table(
    "quorum.device.heuristics", since: Release(2, 4, 3), man: .qdevice,
    source: "corosync-qdevice qdevice-instance.c qdevice_instance_configure_from_cmap_heuristics",
    effect: .live
  ) {
    entry("mode", .string, "When the commands run.")
      .accepts(
        .words(["on", "off", "sync", "yes", "no", "1", "0"], ignoringCase: true),
        else: .refusedByQdevice
      )
      .defaults("off")
      .note(
        "sync: at the start, at a change of the membership and when connecting; on: also at "
          + "intervals.")

    entry("timeout", .string, "Limit for the commands when they run at intervals.")
      .accepts(.range(1000...120_000), else: .refusedByQdevice)
      .computed("quorum.device.timeout / 2", in: .milliseconds)

    entry("sync_timeout", .string, "Limit for the commands when the membership changes.")
      .accepts(.range(1000...120_000), else: .refusedByQdevice)
      .computed("quorum.device.sync_timeout / 2", in: .milliseconds)

    entry("interval", .string, "Time between regular runs.")
      .accepts(.range(1000...3_600_000), else: .refusedByQdevice)
      .computed("3 * quorum.device.timeout", in: .milliseconds)

    entry("exec_NAME", .string, "A command that must end with status 0.")
      .accepts(.command, else: .refusedByQdevice)
      .note("A NAME with a dot is ignored with a warning; more than 32 switch heuristics off.")
  }

  static let deviceDisk = table("quorum.device.disk") {
    entry("*", .string, "Settings of a model disk.")
      .sinceUnnumbered("never")
      .defective("no such model exists; votequorum would still count the device")
      .only()
      .source("coroparse.c main_config_parser_cb")
  }

  static let switchWords = ValueSet.words(
    ["on", "off", "yes", "no", "1", "0"], ignoringCase: true)

  private static let alsoLive = "votequorum takes the new value over at the reload"
}
