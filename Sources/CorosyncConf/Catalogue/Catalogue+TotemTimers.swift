extension Catalogue {
  /// Section `totem`: timers and counters of the protocol.
  static let totemTimers = table(
    "totem", since: Release(1, 0, 0), man: .corosyncConf,
    source: "totemconfig.c totem_volatile_config_read", effect: .live
  ) {
    timer("token", "Base time without a token after which token loss is declared.")
      .defaults("1000", .since(3, 1, 0, .literal("3000")))
      .note(
        "The effective timeout is token + (n - 2) * token_coefficient if link 0 has n > 2 members, "
          + "and is shown as runtime.config.totem.token. The defaults of other timers require it "
          + "to be at least 126. libknet 1.27 requires token / knet_pong_count to be at least 200.")

    entry(
      "token_coefficient", .uint32,
      "Added to the token timeout for each node beyond the second."
    )
    .since(2, 3, 4)
    .defaults("650", in: .milliseconds)
    .note("Only members of link 0 are counted, so nothing is added if no node has a ring0_addr.")

    entry(
      "token_warning", .uint32,
      "Percentage of the token timeout after which a warning is logged."
    )
    .since(2, 99, 4)
    .accepts(.range(0...100), else: .refusedAtStartAndReload)
    .defaults("75", in: .percent)
    .note("0 disables the warning.")
    .source(sourceOfCheckedTimers)

    timer("token_retransmit", "Time without a token after which the token is retransmitted.")
      .computedDefault("token / (token_retransmits_before_loss_const + 0.2), rounded down")
      .note("If neither this nor hold is below token, an idle ring repeatedly loses the token.")

    timer("hold", "How long the representative holds the token when the ring is idle.", min: 14)
      .computedDefault("token_retransmit * 0.8 - 10, rounded down")

    entry(
      "token_retransmits_before_loss_const", .uint32,
      "Number of token retransmits before the token is declared lost."
    )
    .zeroIsDefault()
    .defaults("4", in: .count)
    .note(
      "The default of token_retransmit, which has a minimum, is derived from it and from token."
    )
    .source(sourceOfCheckedTimers)

    timer("join", "Time to wait for join messages in the membership protocol.")
      .defaults("50")

    entry("send_join", .uint32, "Upper limit of a random delay before a join message is sent.")
      .defaults("0", in: .milliseconds)
      .note(
        "The daemon blocks during the delay. At or above the token timeout, nodes rarely form a "
          + "membership. The delay is computed in microseconds, in 32 bits."
      )
      .source("totemconfig.c totem_volatile_config_read; totemsrp.c memb_join_message_send")

    timer(
      "consensus",
      "Time to wait for consensus before a new round of membership configuration starts."
    )
    .computedDefault("1.2 * the effective token timeout, rounded down")
    .note(
      "Must not be less than join. At least 1.2 * token is recommended but not enforced. An "
        + "explicit value does not scale with token_coefficient.")

    timer("merge", "Interval between checks for other partitions when the network is idle.")
      .defaults("200")
      .note("Nodes that start at different times also find each other this way.")

    timer("downcheck", "Interval between checks whether a failed network interface is back up.")
      .defaults("1000")
      .only(.udpu, .udp)

    entry(
      "fail_recv_const", .uint32,
      "Token rotations without expected messages before a new membership is formed."
    )
    .zeroIsDefault()
    .defaults("2500", in: .tokenRotations)

    entry("seqno_unchanged_const", .uint32, "Idle token rotations before the token is held.")
      .zeroIsDefault()
      .defaults("30", in: .tokenRotations)
      .note("A very high value keeps the token rotating on an idle ring, which keeps a CPU busy.")

    entry("heartbeat_failures_allowed", .uint32, "Number of missed heartbeats that are tolerated.")
      .defaults("0", in: .count)
      .takesEffect(.restartSilently, map: .inert, "the heartbeat is configured only at startup")
      .note("0 disables the heartbeat.")
      .source("totemconfig.c totem_volatile_config_read; totemsrp.c totemsrp_initialize")

    timer("max_network_delay", "Expected network delay, used only for the heartbeat.")
      .defaults("50")
      .takesEffect(.restartSilently, map: .inert, "the heartbeat is configured only at startup")

    entry(
      "window_size", .uint32,
      "Maximum number of messages that all nodes may send in one token rotation."
    )
    .zeroIsDefault()
    .defaults("50", in: .messages)

    entry(
      "max_messages", .uint32,
      "Maximum number of messages that one node may send on receipt of the token."
    )
    .zeroIsDefault()
    .defaults("17", in: .messages)

    entry(
      "miss_count_const", .uint32,
      "Number of token receipts for which a message may be missing before it is retransmitted."
    )
    .since(1, 3, 1)
    .zeroIsDefault()
    .defaults("5", in: .count)

    entry(
      "cancel_token_hold_on_retransmit", .string,
      "Don't hold the token while messages need retransmission."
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
      .source(sourceOfCheckedTimers)
  }

  private static let sourceOfCheckedTimers =
    "totemconfig.c totem_volatile_config_read, totem_volatile_config_validate"
}
