extension Catalogue {
  /// Section `totem`: timers and counters of the protocol.
  static let totemTimers = table(
    "totem", since: Release(1, 0, 0), man: .corosyncConf,
    source: "totemconfig.c totem_volatile_config_read", effect: .live
  ) {
    timer("token", "Base of the time without a token after which a node counts as lost.")
      .defaults("1000", .since(3, 1, 0, .literal("3000")))
      .note(
        "In use is token + (n - 2) * token_coefficient when link 0 has n > 2 members, shown as "
          + "runtime.config.totem.token. Other defaults need that to be at least 126; libknet 1.27 "
          + "needs token / knet_pong_count to be at least 200.")

    entry("token_coefficient", .uint32, "Added to token for every node above two.")
      .since(2, 3, 4)
      .defaults("650", in: .milliseconds)
      .note("Counts the members of link 0: without any ring0_addr nothing is added.")

    entry("token_warning", .uint32, "Share of the token timeout after which a warning is logged.")
      .since(2, 99, 4)
      .accepts(.range(0...100), else: .refusedAtStartAndReload)
      .defaults("75", in: .percent)
      .note("0 switches the warning off.")
      .source(validation)

    timer("token_retransmit", "Time without a token after which it is sent again.")
      .computed("token / (token_retransmits_before_loss_const + 0.2), rounded down")
      .note("If neither it nor hold is below token, an idle ring is lost again and again.")

    timer("hold", "How long the representative keeps the token of an idle ring.", min: 14)
      .computed("token_retransmit * 0.8 - 10, rounded down")

    entry(
      "token_retransmits_before_loss_const", .uint32,
      "How often the token is sent again before it counts as lost."
    )
    .zeroIsDefault()
    .defaults("4", in: .count)
    .note("Divides token into the default of token_retransmit, which has a minimum.")
    .source(validation)

    timer("join", "Wait for join messages when a membership forms.")
      .defaults("50")

    entry("send_join", .uint32, "Upper limit of a random delay before a join message is sent.")
      .defaults("0", in: .milliseconds)
      .note(
        "The daemon does nothing else meanwhile. From the token timeout on nodes hardly come together. "
          + "The microseconds are counted in 32 bits."
      )
      .source("totemconfig.c totem_volatile_config_read; totemsrp.c memb_join_message_send")

    timer("consensus", "Wait for agreement on a membership before a new round starts.")
      .computed("1.2 * the token timeout in use, rounded down")
      .note(
        "Must not be less than join. At least 1.2 * token is recommended but not checked, and a "
          + "written value does not grow with token_coefficient.")

    timer("merge", "Interval of the search for other partitions on a quiet network.")
      .defaults("200")
      .note("Nodes that start one after the other find each other by it, too.")

    timer("downcheck", "Interval of the check whether a lost interface is back.")
      .defaults("1000")
      .only(.udpu, .udp)

    entry("fail_recv_const", .uint32, "Rotations without expected messages before a regrouping.")
      .zeroIsDefault()
      .defaults("2500", in: .tokenRotations)

    entry("seqno_unchanged_const", .uint32, "Idle rotations before the token is held.")
      .zeroIsDefault()
      .defaults("30", in: .tokenRotations)
      .note("A very high number keeps the token going round on an idle ring, and a processor busy.")

    entry("heartbeat_failures_allowed", .uint32, "Missed heartbeats that are tolerated.")
      .defaults("0", in: .count)
      .takesEffect(.restartSilently, map: .inert, "the heartbeat is set up at the start only")
      .note("0 switches the heartbeat off.")
      .source("totemconfig.c totem_volatile_config_read; totemsrp.c totemsrp_initialize")

    timer("max_network_delay", "Expected delay of a packet, for the heartbeat only.")
      .defaults("50")
      .takesEffect(.restartSilently, map: .inert, "the heartbeat is set up at the start only")

    entry("window_size", .uint32, "Messages that all nodes together may send in one rotation.")
      .zeroIsDefault()
      .defaults("50", in: .messages)

    entry("max_messages", .uint32, "Messages that one node may send for each token.")
      .zeroIsDefault()
      .defaults("17", in: .messages)

    entry(
      "miss_count_const", .uint32, "Tokens that a message may be missing before it is asked for."
    )
    .since(1, 3, 1)
    .zeroIsDefault()
    .defaults("5", in: .count)

    entry(
      "cancel_token_hold_on_retransmit", .string, "Don't hold the token while messages are missing."
    )
    .since(2, 4, 6).since(3, 1, 6)
    .accepts(.words("yes", "no"), else: .replacedByDefault)
    .defaults("no")
    .source("totemconfig.c totem_volatile_config_set_boolean_value")
  }

  /// Makes the entry of a timer with a lower limit, by default `MINIMUM_TIMEOUT` of totemconfig.c.
  private static func timer(
    _ name: String, _ summary: String, min: UInt64 = 30
  ) -> CatalogueKeyTableRow {
    entry(name, .uint32, summary)
      .accepts(.range(min...UInt64(UInt32.max)), else: .refusedAtStartAndReload)
      .zeroIsDefault()
      .unit(.milliseconds)
      .source(validation)
  }

  private static let validation =
    "totemconfig.c totem_volatile_config_read, totem_volatile_config_validate"
}
