extension Catalogue {
  static let nodelist = table("nodelist", since: Release(1, 99, 0), man: .cmapKeys) {
    entry("local_node_pos", .string, "Position of the local node in the nodelist.")
      .readAs(.uint32)
      .set(by: .daemon)
      .takesEffect(.none, map: .readOnly)
      .note("Missing after a refused reload.")
      .source("totemconfig.c find_local_node")
  }

  static let node = table(
    "nodelist.node", prefix: "nodelist.node.P", since: Release(1, 99, 0), man: .corosyncConf
  ) {
    entry("ringX_addr", .string, "Address of the node on link X, 0 to 7.")
      .accepts(.address, else: .refusedAtStartAndReload)
      .required()
      .takesEffect(
        .refusedOnExistingLink, map: .readOnly,
        "nodes and links can be added and removed at runtime; changing the address of an existing "
          + "link is refused"
      )
      .note(
        "All nodes need the same links, and need names if there is more than one link. Resolved at "
          + "startup and on every reload. udp and udpu support link 0 only."
      )
      .source("totemconfig.c put_nodelist_members_to_config, check_things_have_not_changed")

    entry("nodeid", .uint32, "Unique identifier of the node.")
      .accepts(.range(1...UInt64(UInt32.max)), else: .refusedAtStartAndReload)
      .accepts(.range(1...65535), on: [.knet], else: .refusedAtStartAndReload)
      .zeroIsDefault()
      .computedDefault("required for knet; derived from the IPv4 address for udp and udpu")
      .takesEffect(
        .dangerous, map: .readOnly,
        "accepted, but a running node keeps its old id and nodes no longer match"
      )
      .note("A duplicate nodeid is refused only at startup.")
      .source("totemconfig.c put_nodelist_members_to_config, check_for_duplicate_nodeids")

    entry("name", .string, "Name of the node, preferably its host name.")
      .since(2, 99, 1, "documented since 2.x")
      .takesEffect(.live, map: .readOnly)
      .note(
        "Required for every node if there is more than one link. corosync identifies the local "
          + "node by it, and Pacemaker and pcs read it."
      )
      .source("totemconfig.c find_local_node, totem_volatile_config_validate")

    entry("quorum_votes", .uint32, "Number of votes of the node.")
      .defaults("1", in: .votes)
      .takesEffect(.live, map: .readOnly)
      .man(.votequorum)
      .source("votequorum.c votequorum_read_nodelist_configuration")

    entry("datacenterid", .string, "Site of the node, meant for corosync-qdevice.")
      .readAs(.uint32)
      .since(2, 4, 0)
      .defective(
        "corosync-qdevice expects a number but the parser stores a string, and the cmap key is "
          + "read-only"
      )
      .unused()
      .takesEffect(.none, map: .readOnly)
      .undocumented()
      .source("corosync-qdevice qdevice-cmap.c")

    entry("*", .string, "Any other key is stored for use by other programs.")
      .takesEffect(.none, map: .readOnly)
      .undocumented()
      .source("coroparse.c main_config_parser_cb")
  }

  static let interface = table(
    "totem.interface", prefix: "totem.interface.N", since: Release(1, 0, 0), man: .corosyncConf,
    source: "totemconfig.c get_interface_params",
    effect: .init(.restartSilently, map: .inert)
  ) {
    entry("linknumber", .uint8, "Number of the link that this section configures.")
      .cmap("totem.interface.N")
      .since(2, 99, 0)
      .accepts(.range(0...7), else: .refusedAtStart)
      .accepts(.range(0...0), on: [.udpu, .udp], else: .refusedAtStart)
      .defaults("0")
      .takesEffect(
        .restartSilently, map: .inert,
        "the other keys of the section then apply to a different link"
      )
      .note(
        "Can be anywhere in the section and is not stored in cmap. On reload, a value of 8 or more "
          + "silently stops the parsing of interface settings."
      )
      .source("coroparse.c main_config_parser_cb; totemconfig.c get_interface_params")

    entry("bindnetaddr", .string, "Address or network of the interface to bind to.")
      .accepts(.address, else: .refusedAtStart)
      .computedDefault("ringX_addr of the local node")
      .only(.udp)
      .note(
        "Not needed with a nodelist, which takes precedence. An address that does not resolve "
          + "prevents startup with any transport.")

    entry("mcastaddr", .string, "Multicast address.")
      .accepts(.multicastAddress, else: .refusedAtStart)
      .computedDefault(
        "an address in 239.192.0.0/16 or ff15::/16, derived from cluster_name and the link"
      )
      .only(.udp)
      .note("Must be in the same address family as bindnetaddr.")
      .source("totemconfig.c get_interface_params, totem_config_validate")

    entry("broadcast", .string, "Use broadcast instead of multicast.")
      .accepts(.words("yes", "no"), else: .countsAs("no"))
      .defaults("no")
      .only(.udp)
      .note(
        "Applies to all links, and makes the default port of link N 5405 + 2 * N with every "
          + "transport.")

    entry("mcastport", .uint16, "UDP port of the link.")
      .zeroIsDefault()
      .computedDefault(
        "5405 + link number; 5405 + 2 * link number with broadcast: yes", in: .portNumber
      )
      .takesEffect(
        .restartSilently, map: .inert,
        "knet: new links and nodes use the new port immediately, and cannot talk to the others; "
          + "udpu: the nodes lose the token, and form a new membership on the new port"
      )
      .note(
        "udp also sends from mcastport - 1. Since 3.1.10 the port read at startup is shown as "
          + "runtime.config.totem.interface.N.mcastport.")

    entry("ttl", .uint8, "Time to live (TTL) of multicast packets.")
      .since(1, 4, 0)
      .accepts(.range(1...1), on: [.knet, .udpu], else: .refusedAtStart)
      .defaults("1", in: .hops)
      .only(.udp)
      .source("totemconfig.c get_interface_params, totem_config_validate")

    knetSetting(
      "knet_link_priority", .uint8,
      "Priority of the link; the link with the highest priority is used."
    )
    .accepts(.range(1...1), on: [.udpu, .udp], else: .refusedAtStart)
    .defaults("1")
    .note("Used with link_mode: passive; 0 acts as 1.")
    .source("totemconfig.c get_interface_params; totemknet.c totemknet_refresh_config")

    knetSetting("knet_ping_interval", .uint32, "Interval between knet pings on the link.")
      .accepts(fittingInt32, else: .dropped)
      .zeroIsDefault()
      .computedDefault("effective token timeout / (2 * knet_pong_count)", in: .milliseconds)
      .takesEffect(.live, map: .inert, noteOnPingDefault)
      .source("totemconfig.c calc_knet_ping_timers")

    knetSetting(
      "knet_ping_timeout", .uint32, "Time without a pong after which the link is marked down."
    )
    .accepts(fittingInt32, else: .dropped)
    .zeroIsDefault()
    .computedDefault("effective token timeout / knet_pong_count", in: .milliseconds)
    .takesEffect(.live, map: .inert, noteOnPingDefault)
    .note("libknet 1.27 refuses values below 200. Since 3.1.8, corosync then fails to start.")
    .source("totemconfig.c calc_knet_ping_timers")

    knetSetting(
      "knet_ping_precision", .uint32,
      "Number of samples used to calculate the average link latency."
    )
    .accepts(fittingInt32, else: .dropped)
    .zeroIsDefault()
    .defaults("2048", in: .samples)

    knetSetting(
      "knet_pong_count", .uint32,
      "Number of pongs required before the link is marked up."
    )
    .accepts(.range(0...255), else: .refusedByLibknet)
    .zeroIsDefault()
    .defaults("2", in: .count)
    .note("libknet truncates it to 8 bits. Both ping timers are derived from it and from token.")

    knetSetting("knet_transport", .string, "IP transport protocol of the link.")
      .accepts(.words("udp", "sctp"), else: .refusedAtStart)
      .defaults("udp")
      .takesEffect(.refusedOnExistingLink, map: .inert)
      .note(
        "sctp is deprecated since 3.1.10 and removed in libknet 2. On reload, an unknown value "
          + "silently stops the parsing of interface settings."
      )
      .source("totemconfig.c get_interface_params, check_things_have_not_changed")

    entry("ringnumber", .string, "Old name of linknumber.")
      .cmap("totem.interface.ringnumber")
      .removed(
        Release(2, 99, 0), use: "totem.interface.linknumber",
        "ignored: the section then silently configures link 0"
      )
      .source("coroparse.c main_config_parser_cb (2.4.6)")

    entry("dynamic", .string, "Documented in the man pages up to 2.3.3.")
      .cmap("totem.interface.dynamic")
      .removed(nil, "no version reads it")
      .source("corosync.conf(5) of 1.x")
  }

  static let member = table(
    "totem.interface.member", source: "totemconfig.c get_interface_params"
  ) {
    entry("memberaddr", .string, "Address of one peer.")
      .cmap("totem.interface.N.member.M")
      .since(1, 3, 0)
      .accepts(.address, else: .refusedAtStart)
      .only(.udpu)
      .takesEffect(.restartSilently, map: .inert)
      .deprecated(
        Release(2, 0, 0), use: "nodelist.node.ringX_addr",
        "ignored if there is a nodelist, which 3.x requires"
      )
      .note("The last member of a section gets the number 0.")
  }

  /// Makes the entry of a setting that knet has for each link.
  private static func knetSetting(
    _ name: String, _ type: CmapType, _ summary: String
  ) -> CatalogueKeyTableRow {
    entry(name, type, summary).since(2, 99, 0).only(.knet).takesEffect(.live, map: .inert)
  }

  /// The values that fit into the daemon's signed variables.
  private static let fittingInt32 = ValueSet.range(0...UInt64(Int32.max))

  private static let noteOnPingDefault =
    "up to 3.1.10, a reload derives the default from the previous token timeout"
}
