extension Catalogue {
  static let nodelist = table("nodelist", since: Release(1, 99, 0), man: .cmapKeys) {
    entry("local_node_pos", .string, "Position of the own node in the list.")
      .wanted(.uint32)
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
        "adding or removing nodes and links is live; another address for a link that stays is refused"
      )
      .note(
        "All nodes need the same links, and names when there are two or more. Resolved at the start "
          + "and at every reload. udp and udpu know link 0 only."
      )
      .source("totemconfig.c put_nodelist_members_to_config, check_things_have_not_changed")

    entry("nodeid", .uint32, "Number that identifies the node.")
      .accepts(.range(1...UInt64(UInt32.max)), else: .refusedAtStartAndReload)
      .accepts(.range(1...65535), on: [.knet], else: .refusedAtStartAndReload)
      .zeroIsDefault()
      .computed("none for knet, which needs it; the IPv4 address as a number for udp and udpu")
      .takesEffect(
        .dangerous, map: .readOnly,
        "accepted, but a running node keeps its old id and nodes no longer match"
      )
      .note("The same id twice is refused at the start only.")
      .source("totemconfig.c put_nodelist_members_to_config, check_for_duplicate_nodeids")

    entry("name", .string, "Name of the node, best its host name.")
      .since(2, 99, 1, "documented since 2.x")
      .takesEffect(.live, map: .readOnly)
      .note(
        "Needed for every node as soon as there are two links. The own node is found by it; "
          + "Pacemaker and pcs read it."
      )
      .source("totemconfig.c find_local_node, totem_volatile_config_validate")

    entry("quorum_votes", .uint32, "Votes of the node.")
      .defaults("1", in: .votes)
      .takesEffect(.live, map: .readOnly)
      .man(.votequorum)
      .source("votequorum.c votequorum_read_nodelist_configuration")

    entry("datacenterid", .string, "Site of the node, meant for corosync-qdevice.")
      .wanted(.uint32)
      .since(2, 4, 0)
      .defective("its reader wants a number, the file gives a string, and the map is read-only")
      .only()
      .takesEffect(.none, map: .readOnly)
      .undocumented()
      .source("corosync-qdevice qdevice-cmap.c")

    entry("*", .string, "Any other name is kept for other programs.")
      .takesEffect(.none, map: .readOnly)
      .undocumented()
      .source("coroparse.c main_config_parser_cb")
  }

  static let interface = table(
    "totem.interface", prefix: "totem.interface.N", since: Release(1, 0, 0), man: .corosyncConf,
    source: "totemconfig.c get_interface_params",
    effect: .init(.restartSilently, map: .inert)
  ) {
    entry("linknumber", .uint8, "Number of the link that the section is about.")
      .cmap("totem.interface.N")
      .since(2, 99, 0)
      .accepts(.range(0...7), else: .refusedAtStart)
      .accepts(.range(0...0), on: [.udpu, .udp], else: .refusedAtStart)
      .defaults("0")
      .takesEffect(
        .restartSilently, map: .inert, "the other keys of the section then belong to another link"
      )
      .note(
        "May be anywhere in the section and is not stored itself. At a reload, 8 and more end the "
          + "reading of interface settings without a message."
      )
      .source("coroparse.c main_config_parser_cb; totemconfig.c get_interface_params")

    entry("bindnetaddr", .string, "Address or network of the interface to bind to.")
      .accepts(.address, else: .refusedAtStart)
      .computed("ringX_addr of the local node")
      .only(.udp)
      .note(
        "Not needed with a node list, which wins. An address that does not resolve stops the start "
          + "with every transport.")

    entry("mcastaddr", .string, "Multicast address.")
      .accepts(.multicastAddress, else: .refusedAtStart)
      .computed("an address below 239.192.0.0/16 or ff15::/16 made from cluster_name and link")
      .only(.udp)
      .note("Must be of the family of bindnetaddr.")
      .source("totemconfig.c get_interface_params, totem_config_validate")

    entry("broadcast", .string, "Send to the broadcast address instead of a multicast one.")
      .accepts(.words("yes", "no"), else: .countsAs("no"))
      .defaults("no")
      .only(.udp)
      .note(
        "Applies to all links, and makes the default port of link N 5405 + 2 * N with every "
          + "transport.")

    entry("mcastport", .uint16, "UDP port of the link.")
      .zeroIsDefault()
      .computed("5405 + link number; 5405 + 2 * link number with broadcast: yes", in: .portNumber)
      .takesEffect(
        .restartSilently, map: .inert,
        "knet: new links and nodes use the new port at once, and cannot talk to the others; udpu: the "
          + "nodes lose the token, and form the cluster anew on the new port"
      )
      .note(
        "udp also sends from the port below. From 3.1.10 on the port read at the start is shown as "
          + "runtime.config.totem.interface.N.mcastport.")

    entry("ttl", .uint8, "How many routers multicast packets may pass.")
      .since(1, 4, 0)
      .accepts(.range(1...1), on: [.knet, .udpu], else: .refusedAtStart)
      .defaults("1", in: .hops)
      .only(.udp)
      .source("totemconfig.c get_interface_params, totem_config_validate")

    knetSetting("knet_link_priority", .uint8, "Preference of the link; the highest one is used.")
      .accepts(.range(1...1), on: [.udpu, .udp], else: .refusedAtStart)
      .defaults("1")
      .note("Used with link_mode: passive; 0 acts as 1.")
      .source("totemconfig.c get_interface_params; totemknet.c totemknet_refresh_config")

    knetSetting("knet_ping_interval", .uint32, "Interval of the probes of the link.")
      .accepts(signed, else: .dropped)
      .zeroIsDefault()
      .computed("token timeout in use / (2 * knet_pong_count)", in: .milliseconds)
      .takesEffect(.live, map: .inert, pingDefault)
      .source("totemconfig.c calc_knet_ping_timers")

    knetSetting(
      "knet_ping_timeout", .uint32, "Time without an answer after which the link is down."
    )
    .accepts(signed, else: .dropped)
    .zeroIsDefault()
    .computed("token timeout in use / knet_pong_count", in: .milliseconds)
    .takesEffect(.live, map: .inert, pingDefault)
    .note("libknet 1.27 refuses less than 200; from 3.1.8 on that ends the start.")
    .source("totemconfig.c calc_knet_ping_timers")

    knetSetting(
      "knet_ping_precision", .uint32, "Number of probes that the average latency is made of."
    )
    .accepts(signed, else: .dropped)
    .zeroIsDefault()
    .defaults("2048", in: .samples)

    knetSetting("knet_pong_count", .uint32, "Answers needed before the link counts as up.")
      .accepts(.range(0...255), else: .refusedByLibknet)
      .zeroIsDefault()
      .defaults("2", in: .count)
      .note("libknet keeps eight bits of it. Divides token into the two ping timers.")

    knetSetting("knet_transport", .string, "Protocol below the link.")
      .accepts(.words("udp", "sctp"), else: .refusedAtStart)
      .defaults("udp")
      .takesEffect(.refusedOnExistingLink, map: .inert)
      .note(
        "sctp is deprecated since 3.1.10 and gone in libknet 2. At a reload an unknown word ends the "
          + "reading of interface settings without a message."
      )
      .source("totemconfig.c get_interface_params, check_things_have_not_changed")

    entry("ringnumber", .string, "Old name of linknumber.")
      .cmap("totem.interface.ringnumber")
      .removed(
        Release(2, 99, 0), use: "totem.interface.linknumber",
        "ignored: the section then silently configures link 0"
      )
      .source("coroparse.c main_config_parser_cb (2.4.6)")

    entry("dynamic", .string, "Named by manual pages until 2.3.3.")
      .cmap("totem.interface.dynamic")
      .removed(nil, "no release reads it")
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
        "ignored with a node list, and 3.x does not start without one"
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
  private static let signed = ValueSet.range(0...UInt64(Int32.max))

  private static let pingDefault =
    "up to 3.1.10 a reload computes the default from the token timeout before it"
}
