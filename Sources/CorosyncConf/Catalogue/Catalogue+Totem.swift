extension Catalogue {
  static let totem = table(
    "totem", since: Release(1, 0, 0), man: .corosyncConf, source: "totemconfig.c totem_config_read",
    effect: .fixedAtStart
  ) {
    entry("version", .uint32, "Version of the file format; must be 2.")
      .accepts(.range(2...2), else: .refusedAtStart)
      .required()
      .source("totemconfig.c totem_config_validate")

    entry("config_version", .uint64, "Version of the configuration, sent to all nodes.")
      .since(2, 1, 0)
      .defaults("0")
      .live()
      .note(
        "A node that joins with a lower version than the highest in the cluster exits. Negative "
          + "numbers wrap around, so -1 is the highest possible value. A non-numeric value crashes "
          + "corosync before 3.1.10, even on reload."
      )
      .source("cmap.c cmap_config_version_track_cb, cmap_sync_activate")

    entry("cluster_name", .string, "Name of the cluster.")
      .since(1, 99, 0)
      .note(
        "Used to derive the multicast address with udp. Required by corosync-qdevice, and read by "
          + "Pacemaker, DLM and pcs."
      )
      .source("totemconfig.c get_cluster_mcast_addr")

    entry("transport", .string, "Network transport of the whole cluster.")
      .since(1, 3, 0)
      .accepts(.words("knet"), since: .firstWithBuilds, liftedBy: .udpu, else: .refusedAtStart)
      .accepts(.words("knet", "udpu", "udp"), since: Release(3, 1, 0), else: .refusedAtStart)
      .accepts(.words("knet", "udpu", "udp"), before: Release(3, 1, 0), else: .replacedByDefault)
      .defaults("udp", .since(3, 0, 0, .literal("knet")))
      .note(
        "Before 3.1.0 an unknown value silently selected the default. udp and udpu are documented "
          + "as deprecated since 3.1.9, and since 3.2.0 need a build with --enable-udpu.")

    entry("ip_version", .string, "Address family used to resolve host names.")
      .since(2, 1, 1)
      .accepts(.words("ipv4", "ipv6", "ipv6-4", "ipv4-6"), else: .refusedByParser)
      .computedDefault("ipv6-4 for knet and udpu, ipv4 for udp")
      .note("ipv4 and ipv6 also restrict which literal addresses are accepted.")
      .source("totemconfig.c totem_config_get_ip_version")

    entry("ip_dscp", .string, "Differentiated services code point (DSCP) of outgoing packets.")
      .type(.since(3, 1, 10, .uint8))
      .since(3, 1, 10)
      .accepts(AllowedDSCPValues.values, since: Release(3, 1, 10), else: .refusedByParser)
      .defaults("0")
      .reloadEffect(.none, .since(3, 1, 10, .restartWithNotice))
      .mapAccess(.inert, .since(3, 1, 10, .readOnly))
      .note("Older versions store it as an unused string. knet needs libknet 1.32.")
      .source("coroparse.c get_dscp_value")

    entry("link_mode", .string, "How traffic is distributed over multiple links.")
      .since(2, 99, 0)
      .accepts(.words("passive", "active", "rr"), else: .refusedAtStart)
      .defaults("passive")
      .only(.knet)
      .takesEffect(.restartSilently, map: .inert)
      .note("The value is validated with every transport.")
      .source("totemconfig.c totem_config_read, totem_config_validate")

    entry("netmtu", .uint32, "Maximum size of a totem packet (MTU).")
      .zeroIsDefault()
      .computedDefault("65536 for knet, 1500 for udp and udpu", in: .bytes)
      .note("With knet this applies above the links. The MTU on the wire is knet_mtu.")
      .source("totemconfig.c totem_config_validate; totemsrp.c totemsrp_net_mtu_adjust")

    entry("clear_node_high_bit", .string, "Clear the high bit of node IDs derived from addresses.")
      .accepts(.words("yes", "no"), else: .countsAs("no"))
      .defaults("no")
      .only(.udpu, .udp)
      .takesEffect(.restartSilently, map: .readOnly)
      .note("Only if nodeid is missing and the address is IPv4.")
      .source("totemconfig.c generate_nodeid")

    entry(
      "block_unlisted_ips", .string,
      "Drop packets from addresses that are not in the nodelist."
    )
    .since(2, 4, 5).since(3, 0, 2)
    .accepts(.words("yes", "no"), else: .replacedByDefault)
    .defaults("yes")
    .only(.knet, .udpu)
    .live()
    .note(
      "If set to no, a node that was removed from the nodelist can still join. knet needs "
        + "libknet 1.10."
    )
    .source("totemconfig.c totem_volatile_config_set_boolean_value")

    entry("nodeid", .uint32, "Former location of the local node ID.")
      .deprecated(
        Release(3, 1, 5), use: "nodelist.node.nodeid", "ignored, with a warning, since 3.1.5"
      )
      .unused()
      .takesEffect(.none, map: .readOnly)
      .undocumented()

    entry("threads", .uint32, "Formerly the number of encryption threads.")
      .removed(Release(2, 0, 0), "no effect in 2.x and 3.x; only logged")
      .defaults("0")
      .takesEffect(.restartWithNotice, map: .readOnly)
  }
}

extension Catalogue {
  /// Section `totem`: encryption and authentication of the traffic.
  ///
  /// A reload changes these keys from 3.1.0 on if corosync was built with libknet 1.17 or later.
  /// Other builds restore the old values with a notice, as 3.0 did, and may then refuse the reload.
  /// Source: cfg.c remove_ro_entries.
  static let totemCrypto = table(
    "totem", man: .corosyncConf,
    source: "coroparse.c main_config_parser_cb; totemconfig.c totem_get_crypto", only: .knet,
    effect: .init(
      reload: ByRelease(.restartWithNotice, [.since(3, 1, 0, .live)]), map: ByRelease(.readOnly))
  ) {
    entry("crypto_model", .string, "Cryptographic library to use.")
      .since(2, 99, 0)
      .accepts(
        .words("nss", "openssl", "gcrypt"), of: .cryptoModels, since: Release(3, 1, 3),
        else: .refusedByParser
      )
      .accepts(.words("nss", "openssl"), before: Release(3, 1, 3), else: .refusedByParser)
      .defaults("nss")
      .reloadEffect(.restartSilently, .since(3, 1, 0, .live))
      .mapAccess(.inert, .since(3, 1, 3, .readOnly))
      .note(
        "Since 3.1.3 any model that the local libknet provides is accepted (previously nss and "
          + "openssl), so a file can be valid on one host and refused on another.")

    entry("crypto_cipher", .string, "Cipher used to encrypt cluster traffic.")
      .since(1, 99, 8)
      .accepts(
        .words("none", "aes256", "aes192", "aes128"), since: Release(3, 0, 2),
        else: .refusedByParser
      )
      .accepts(
        .words("none", "aes256", "aes192", "aes128", "3des"), before: Release(3, 0, 2),
        else: .refusedByParser
      )
      .defaults(
        to: .computed("none, but aes256 with secauth: on"),
        .inDefaultBuild(.computed("aes256; secauth: off is refused"))
      )
      .note(
        "Requires a crypto_hash other than none. Versions before 3.0.2 also accepted 3des. The "
          + "default build of 3.2.0 refuses none. Never use the names with -cbc or -ctr: 3.2.0 "
          + "accepts those that its libknet lists, and then ignores them, which can mean no "
          + "encryption."
      )

    entry("crypto_hash", .string, "HMAC hash used to authenticate cluster traffic.")
      .since(1, 99, 8)
      .accepts(
        .words("none", "md5", "sha1", "sha256", "sha384", "sha512"), else: .refusedByParser
      )
      .defaults(
        to: .computed("none, but sha256 with secauth: on"),
        .inDefaultBuild(.computed("sha256; secauth: off is refused"))
      )
      .note(
        "Can be set without a cipher. Traffic is then authenticated but not encrypted, except in "
          + "the default build of 3.2.0, which adds aes256, and refuses none.")

    entry("secauth", .string, "Shorthand for crypto_cipher: aes256 and crypto_hash: sha256.")
      .since(1, 0, 0).since(3, 0, 2, "unknown in 2.99.0 to 3.0.1")
      .accepts(.words("on", "off"), else: .countsAs("off"))
      .defaults(
        "on", .since(2, 99, 0, .literal("off")), .inDefaultBuild(.literal("on"))
      )
      .note("An explicit crypto_cipher or crypto_hash overrides the value that it implies.")
      .source("totemconfig.c totem_get_crypto")

    entry("keyfile", .string, "Path of the shared key (authkey).")
      .since(1, 0, 0)
      .accepts(.path, else: .refusedAtStartAndReload)
      .defaults("/etc/corosync/authkey")
      .note(
        "Read only if traffic is encrypted or authenticated: at startup and, since 3.1.0, on every "
          + "reload. Must have at least 128 bytes, and bytes beyond 4096 are ignored. Takes "
          + "precedence over key. A relative path is resolved against the system.state_dir that "
          + "corosync was started with. The default is set at build time."
      )
      .source("totemconfig.c totem_config_keyread, read_keyfile")

    entry("key", .string, "The shared key itself, stored in the configuration.")
      .since(1, 0, 0)
      .accepts(.text(minBytes: 127, maxBytes: 4096), else: .refusedAtStartAndReload)
      .note(
        "Read only if traffic is encrypted or authenticated and keyfile is not set. Anyone with "
          + "read access to cmap can read it. The line length limits it to about 500 bytes."
      )
      .source("totemconfig.c totem_config_keyread")
  }
}

extension Catalogue {
  /// Section `totem`: packet sizes and compression of knet.
  static let totemKnet = table(
    "totem", since: Release(2, 99, 0), man: .corosyncConf,
    source: "totemconfig.c totem_volatile_config_read; totemknet.c totemknet_configure_compression",
    only: .knet
  ) {
    entry("knet_pmtud_interval", .uint32, "Interval of path MTU discovery (PMTUD).")
      .accepts(.range(1...86400), else: .refusedByLibknet)
      .zeroIsDefault()
      .defaults("30", in: .seconds)
      .live()
      .source("totemconfig.c totem_volatile_config_read; totemknet.c totemknet_refresh_config")

    entry("knet_mtu", .string, "Fixed MTU of the links; 0 uses path MTU discovery.")
      .type(.since(3, 1, 7, .uint32))
      .since(3, 1, 7)
      .accepts(.range(0...65535), else: .refusedByLibknet)
      .defaults("0", in: .bytes)
      .live()
      .note("Use the lowest MTU of all links.")
      .source("totemconfig.c totem_volatile_config_read; totemknet.c totemknet_refresh_config")

    entry("knet_compression_model", .string, "Compression library to use.")
      .accepts(
        .words("zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd"), of: .compressionModels,
        since: Release(3, 1, 3), else: .refusedByParser
      )
      .accepts(
        .words("none", "zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd"),
        before: Release(3, 1, 3), else: .refusedByLibknet
      )
      .takesEffect(.live, map: .inert, "if set in cmap, it takes effect on the next reload")
      .note(
        "If unset, compression is disabled. Since 3.1.3 the parser accepts only the models that "
          + "the local libknet provides, and so refuses the documented value none. Earlier "
          + "versions accepted any value. Turning compression off requires a restart."
      )
      .source("coroparse.c handle_compress_model; totemknet.c totemknet_configure_compression")

    entry("knet_compression_threshold", .uint32, "Size below which packets are not compressed.")
      .accepts(.range(0...65536), else: .refusedByLibknet)
      .defaults("0", in: .bytes)
      .takesEffect(.live, map: .inert, "if set in cmap, it takes effect on the next reload")
      .note("0 selects the libknet default of 100; 1 compresses everything.")

    entry("knet_compression_level", .int32, "Compression level passed to the library.")
      .defaults("0")
      .takesEffect(.live, map: .inert, "if set in cmap, it takes effect on the next reload")
      .note("The meaning depends on the library. An unsupported level is only logged.")
  }
}

extension Catalogue {
  /// Section `totem`: keys of the release lines 1 and 2.
  static let totemLegacy = table(
    "totem", since: Release(1, 0, 0), source: "coroparse.c main_config_parser_cb (3.1.9)"
  ) {
    entry("rrp_mode", .string, "Redundant ring protocol (RRP) mode of 1.x and 2.x.")
      .removed(Release(2, 99, 0), use: "totem.link_mode", "replaced by knet links")
      .accepts(.words("none", "active", "passive"), else: .unchecked)
      .reloadEffect(.restartWithNotice, .since(3, 1, 10, .none))
      .mapAccess(.readOnly, .since(3, 1, 10, .inert))

    redundantRing("rrp_token_expired_timeout")
      .unit(.milliseconds)
    redundantRing("rrp_problem_count_timeout")
      .unit(.milliseconds)
    redundantRing("rrp_problem_count_threshold")
      .unit(.count)
    redundantRing("rrp_problem_count_mcast_threshold")
      .since(1, 4, 2)
      .unit(.count)
    redundantRing("rrp_autorecovery_check_timeout")
      .since(1, 4, 0)
      .unit(.milliseconds)

    entry("crypto_type", .string, "Crypto library or algorithm in 1.x.")
      .removed(
        Release(1, 99, 9), use: "totem.crypto_cipher",
        "replaced by crypto_cipher and crypto_hash; the parser checked it until 3.0.1"
      )
      .source("coroparse.c main_config_parser_cb (3.0.1)")

    entry("crypto_accept", .string, "Encryption accepted by 1.x during a rolling upgrade.")
      .removed(Release(1, 99, 8), "never read")
      .accepts(.words("new", "old"), else: .unchecked)
      .source("totemconfig.c (1.4)")

    entry("crypto_compat", .string, "Encryption used by 2.2.0 during a rolling upgrade.")
      .since(2, 2, 0)
      .removed(Release(2, 3, 0), "only 2.2.0 read it")
      .accepts(.words("2.0", "2.2"), else: .unchecked)
      .source("totemconfig.c totem_get_crypto (2.2.0)")

    misnamed("retransmits_before_loss", "token_retransmits_before_loss_const", until: "1.1")
    misnamed("fail_to_recv_const", "fail_recv_const", until: "1.2.2")

    entry("vsftype", .string, "Virtual synchrony filter of 1.x.")
      .removed(Release(2, 0, 0), use: "quorum.provider", "replaced by the quorum provider")
      .accepts(.words("ykd", "none"), else: .unchecked)
      .source("totemconfig.c (1.4)")
  }

  /// Makes the entry for a wrong name of the key `actual`, which only manual pages used.
  private static func misnamed(
    _ name: String, _ actual: String, until release: String
  ) -> CatalogueKeyTableRow {
    entry(name, .string, "Name of \(actual) in the man pages up to \(release).")
      .sinceUnnumbered("never")
      .removed(nil, use: "totem.\(actual)", "no version reads this name")
      .source("corosync.conf(5) up to \(release)")
  }

  /// Makes the entry of a setting of the redundant ring protocol, which knet has replaced.
  private static func redundantRing(_ name: String) -> CatalogueKeyTableRow {
    entry(name, .uint32, "Redundant ring tuning in 1.x and 2.x.")
      .type(.since(3, 1, 10, .string))
      .removed(
        Release(2, 99, 0), "no effect; the parser still checked the number until 3.1.9")
  }
}
