extension Catalogue {
  static let uidgid = table(
    "uidgid", since: Release(1, 0, 0), man: .corosync, source: "coroparse.c main_config_parser_cb"
  ) {
    entry("uid", .uint8, "User that is allowed to connect to corosync over IPC.")
      .cmap("uidgid.config.uid.I")
      .accepts(.user, else: .refusedByParser)
      .takesEffect(.live, map: .readOnly)
      .man(.corosync, .cmapKeys)
      .note("Stored in cmap as 1 under the numeric UID. The key can be repeated, also in uidgid.d.")

    entry("gid", .uint8, "Group that is allowed to connect to corosync over IPC.")
      .cmap("uidgid.config.gid.I")
      .accepts(.group, else: .refusedByParser)
      .takesEffect(.live, map: .readOnly)
      .man(.corosync, .cmapKeys)
      .note(
        "Stored in cmap as 1 under the numeric GID. The key can be repeated, also in uidgid.d. "
          + "Only the primary group of a client is checked.")
  }

  static let system = table(
    "system", since: Release(2, 99, 4), man: .corosyncConf, source: "main.c main",
    effect: .fixedAtStart
  ) {
    entry("qb_ipc_type", .string, "IPC mechanism between local clients and the daemon.")
      .accepts(.words("native", "shm", "socket"), else: .refusedByParser)
      .defaults("native")
      .source("ipc_glue.c")

    entry("sched_rr", .string, "Use real-time scheduling (SCHED_RR).")
      .accepts(.words("yes", "no"), else: .refusedByParser)
      .defaults("yes")

    entry("priority", .string, "Nice value, used without real-time scheduling.")
      .accepts(
        .oneOf([
          .words("max", "min"), .number(min: Int64(Int32.min), max: UInt64(Int32.max)),
        ]), else: .refusedAtStartNotByTest
      )
      .defaults("0")
      .note(
        "Defaults to max if real-time scheduling is enabled but fails. corosync -t does not check "
          + "the value.")

    entry("move_to_root_cgroup", .string, "Move the daemon to the root cgroup.")
      .accepts(.words("yes", "no", "auto"), since: Release(3, 1, 5), else: .refusedByParser)
      .accepts(.words("yes", "no"), before: Release(3, 1, 5), else: .refusedByParser)
      .defaults("yes", .since(3, 1, 5, .literal("auto")))
      .note("auto is supported since 3.1.5.")

    entry(
      "allow_knet_handle_fallback", .string,
      "Fall back to an unprivileged knet handle if privileges are denied."
    )
    .since(3, 1, 1)
    .accepts(.words("yes", "no"), since: Release(3, 1, 1), else: .refusedByParser)
    .defaults("no")
    .only(.knet)
    .source("totemknet.c totemknet_initialize")

    entry("state_dir", .string, "Working directory of the daemon.")
      .since(3, 0, 0)
      .accepts(.path, else: .refusedAtStart)
      .computedDefault("environment variable STATE_DIRECTORY since 3.1.10, else /var/lib/corosync")
      .note("corosync -t also changes to this directory.")
      .source("main.c main; util.c get_state_dir")

    entry("run_dir", .string, "Old name of state_dir.")
      .removed(Release(3, 0, 0), use: "system.state_dir", "stored as an unused string")
      .mapAccess(.readOnly)
      .source("main.c (2.99)")
  }

  static let nozzle = table(
    "nozzle", since: Release(3, 0, 2), man: .corosyncConf, source: "totemknet.c setup_nozzle",
    only: .knet, effect: .init(.live, map: .inert)
  ) {
    entry("name", .string, "Name of the nozzle device; no device is created without it.")
      .accepts(.text(minBytes: 1, maxBytes: 15), else: .refusedByLibknet)

    entry("ipaddr", .string, "IP address of the device; the nodeid is used as the host part.")
      .accepts(.networkAddress, else: .refusedByLibknet)
      .required()

    entry("ipprefix", .string, "Prefix length of the network.")
      .accepts(.range(8...64), else: .refusedByLibknet)
      .required()
      .note("At most 30 for IPv4.")

    entry("macaddr", .string, "MAC address; the nodeid replaces its last two bytes.")
      .accepts(.hardwareAddress, else: .refusedByLibknet)
      .defaults("54:54:01:00:00:00")
  }

  static let resources = table(
    "resources", since: Release(1, 99, 0), source: "wd.c watchdog_timeout_apply, wd_scan_resources"
  ) {
    entry("watchdog_device", .string, "Path of the watchdog device; empty or off disables it.")
      .since(2, 3, 6)
      .accepts(.oneOf([.words("off", ""), .path]), else: .unchecked)
      .takesEffect(.restartSilently, map: .inert)
      .man(.corosyncConf)
      .note("For builds with watchdog support.")
      .source("wd.c setup_watchdog")

    entry("watchdog_timeout", .uint32, "Time after which the watchdog resets the host.")
      .accepts(.range(2...120), else: .replacedByDefaultWithWarning)
      .defaults("6", in: .seconds)
      .live()
      .note("For builds with watchdog support. The daemon writes the effective value back to cmap.")
  }

  static let memoryUsed = table(
    "resources.system.memory_used", since: Release(1, 2, 2), source: "mon.c mon_config_changed"
  ) {
    entry("max", .string, "Memory usage above which the resource is considered failed.")
      .accepts(.number(min: 0, max: UInt64(Int32.max)), else: .unchecked)
      .unit(.percent)
      .takesEffect(.live, map: .live, noteOnAddedLimit)
      .note("Without it the resource is not monitored. For builds with monitoring support.")
    pollPeriod()
    recovery()
  }

  static let load = table(
    "resources.system.load_15min", since: Release(1, 2, 2), source: "mon.c mon_config_changed"
  ) {
    entry("max", .string, "Load average above which the resource is considered failed.")
      .accepts(.fraction, else: .unchecked)
      .unit(.load)
      .takesEffect(.live, map: .live, noteOnAddedLimit)
      .note("Without it the resource is not monitored. For builds with monitoring support.")
    pollPeriod()
    recovery()
  }

  static let process = table("resources.process", since: Release(1, 0, 0), source: "wd.c; sam.c") {
    entry("*", .string, "State of a monitored process, which reports it through libsam.")
      .set(by: .map)
      .takesEffect(.none, map: .live)
      .note("poll_period is stored as a 64-bit integer, all other keys as strings.")
  }

  static let processMemory = table(
    "resources.process.memory_used", since: Release(1, 2, 2), source: "coroparse.c"
  ) {
    pollPeriod().unused().takesEffect(.none, map: .inert)
  }

  private static let noteOnAddedLimit = "if it was unset, it takes effect at the next start"

  /// Makes the entry `poll_period`, which every monitored resource has.
  private static func pollPeriod() -> CatalogueKeyTableRow {
    entry("poll_period", .uint64, "Polling interval.")
      .since(1, 99, 0)
      .readAs(.string)
      .defective("corosync expects a string but the parser stores a number, so the default is used")
      .accepts(.range(500...120_000), else: .unchecked)
      .defaults("3000", in: .milliseconds)
      .takesEffect(.none, map: .live, "set it in cmap, as a string")
      .source("mon.c mon_config_changed; wd.c wd_resource_create")
  }

  /// Makes the entry `recovery`, which every monitored resource of the host has.
  private static func recovery() -> CatalogueKeyTableRow {
    entry("recovery", .string, "Recovery action when the resource has failed.")
      .accepts(.words("watchdog", "quit", "reboot", "shutdown", "none"), else: .unchecked)
      .live()
      .note("reboot and shutdown act on the host immediately. For builds with watchdog support.")
      .source("wd.c wd_resource_failed")
  }
}
