extension Catalogue {
  static let logging =
    table(
      "logging", since: Release(1, 0, 0), man: .corosyncConf,
      source: "logconfig.c corosync_main_config_format_set", effect: .live
    ) {
      entry("timestamp", .string, "Prefix each log message with a timestamp.")
        .accepts(.words("on", "off", "hires"), else: .refusedAtStart)
        .defaults("off", .since(2, 99, 4, .literal("hires")))
        .note("hires is supported since 2.99.4, and falls back to on if libqb does not support it.")

      entry("fileline", .string, "Include the source file and line in each log message.")
        .accepts(.words("on", "off"), else: .refusedAtStart)
        .defaults("off")

      entry("function_name", .string, "Include the function name in each log message.")
        .accepts(.words("on", "off"), else: .refusedAtStart)
        .defaults("off")

      entry("blackbox", .string, "Enable the blackbox (in-memory flight recorder).")
        .since(2, 4, 4).since(2, 99, 1)
        .accepts(.words("on", "off"), else: .refusedAtStart)
        .defaults("on")
        .source("logconfig.c corosync_main_config_blackbox_set")
    } + sharedKeys("logging", prefix: "logging")

  static let subsystem =
    table(
      "logging.logger_subsys", prefix: "logging.logger_subsys.S", since: Release(1, 0, 0),
      man: .corosyncConf, source: "coroparse.c; logconfig.c corosync_main_config_read_logging"
    ) {
      entry("subsys", .string, "Name of the subsystem that this section configures.")
        .accepts(.text(minBytes: 1, maxBytes: 63), else: .unchecked)
        .required()
        .live()
        .note(
          "Known subsystems: MAIN, TOTEM, KNET, APIDEF, CFG, CMAP, CPG, MON, PLOAD, QB, QUORUM, "
            + "SERV, STATS, SYNC, VOTEQ, WD, YKD, and QDEVICE for corosync-qdevice. A name that is "
            + "empty or contains a dot is ignored. At most 32 subsystems are applied.")
    }
    + sharedKeys("logging.logger_subsys", prefix: "logging.logger_subsys.S")

  /// Section `logging.logging_daemon`: log settings of another program, from releases in which
  /// several programs shared the file.
  static let loggingDaemon =
    table(
      "logging.logging_daemon", prefix: "logging.logging_daemon.D.S", since: Release(1, 0, 0),
      source: "coroparse.c main_config_parser_cb"
    ) {
      entry("name", .string, "Name of the daemon.")
        .required()
        .takesEffect(.none, map: .inert, "live for the name corosync")
        .note(
          "With the name corosync, the section acts as logging or, with subsys, as "
            + "logging.logger_subsys. corosync 3 reads no other name.")

      entry("subsys", .string, "Subsystem of the daemon.")
        .takesEffect(.none, map: .inert, "live for the name corosync")
    }
    + sharedKeys("logging.logging_daemon", prefix: "logging.logging_daemon.D.S").map { row in
      if row.retirement?.kind == .removed { return row }
      // corosync reads these keys only if the section's name is "corosync".
      return row.unchecked().undocumented()
        .takesEffect(.none, map: .inert, "live for the name corosync")
    }

  /// The keys that `logging` and its subsections share.
  private static func sharedKeys(_ section: String, prefix: String) -> [CatalogueKeyTableRow] {
    /// Returns a key's default: `valueInLogging` for `logging`, from which subsections inherit.
    func inheritedDefault(_ valueInLogging: String?) -> CatalogueKey.DefaultValue {
      guard section == "logging" else { return .computed("the value in logging") }
      return valueInLogging.map { .literal($0) } ?? .none
    }
    return table(
      section, prefix: prefix, since: Release(1, 0, 0), man: .corosyncConf,
      source: "logconfig.c corosync_main_config_set"
    ) {
      destination("to_stderr", "Log to standard error.").defaults(to: inheritedDefault("yes"))
      destination("to_syslog", "Log to syslog.").defaults(to: inheritedDefault("yes"))
      destination("to_logfile", "Log to the file named by logfile.")
        .defaults(to: inheritedDefault("no"))
      markedAsOldName(
        destination("to_file", "Old name of to_logfile."), of: "to_logfile", in: section
      )
      .defaults(to: inheritedDefault("no"))
      .undocumented()

      entry("logfile", .string, "Path of the log file.")
        .accepts(.path, else: .refusedAtStart)
        .defaults(to: inheritedDefault(nil))
        .live()
        .note(
          "Opened and created even without to_logfile, and also by corosync -t. On reload, a file "
            + "that cannot be opened is silently ignored.")

      threshold("logfile_priority", "Minimum priority of messages written to the log file.")
        .defaults(to: inheritedDefault("info"))
      threshold("syslog_priority", "Minimum priority of messages sent to syslog.")
        .defaults(to: inheritedDefault("info"))
      markedAsOldName(
        threshold("syslog_level", "Old name of syslog_priority."), of: "syslog_priority",
        in: section
      )
      .defaults(to: inheritedDefault("info"))
      .undocumented()

      entry("syslog_facility", .string, "Syslog facility.")
        .accepts(.words(facilities, ignoringCase: false), else: .refusedAtStart)
        .defaults("daemon")
        .live()
        .note(
          "The man page lists only daemon and local0 to local7. All subsystems share one facility, "
            + "and a section without this key resets it to daemon for all of them.")

      entry("debug", .string, "Log debug messages; trace logs even more.")
        .accepts(.words("on", "off", "trace"), else: .refusedAtStart)
        .defaults("off")
        .live()
        .note("Also read by corosync-qdevice, which does not support trace.")

      entry("tags", .string, "Trace message filter, before 1.0.")
        .sinceUnnumbered("openais and corosync 0.90 to 0.97")
        .removed(Release(0, 98, 0), "read up to 0.97, but still documented in the 1.x man pages")
        .source("mainconfig.c (0.97)")
    }
  }

  /// Marks an entry as the old name of the key `name`.
  ///
  /// In `logging` itself the old name has no effect since 2.3.6, because the daemon overrides it
  /// with the value or the default of the new key.
  private static func markedAsOldName(
    _ entry: CatalogueKeyTableRow, of name: String, in section: String
  ) -> CatalogueKeyTableRow {
    let replacement = "\(section).\(name)"
    guard section == "logging" else {
      return entry.deprecated(nil, use: replacement, "works, with a warning")
    }
    return entry.defective(
      since: Release(2, 3, 6), use: replacement, "\(name) or its default overrides it"
    )
    .reloadEffect(.live, .since(2, 3, 6, .none))
  }

  /// Makes the entry of a switch for one destination of log messages.
  private static func destination(_ name: String, _ summary: String) -> CatalogueKeyTableRow {
    entry(name, .string, summary)
      .accepts(.words("yes", "no", "on", "off"), else: .refusedAtStart)
      .live()
      .source("logconfig.c corosync_main_config_log_destination_set")
  }

  /// Makes the entry of the lowest priority that a destination logs.
  private static func threshold(_ name: String, _ summary: String) -> CatalogueKeyTableRow {
    entry(name, .string, summary)
      .accepts(.words(priorities, ignoringCase: true), else: .refusedAtStart)
      .live()
      .note("debug: on overrides it.")
  }

  private static let priorities = [
    "emerg", "alert", "crit", "err", "error", "warning", "notice", "info", "debug",
  ]

  private static let facilities =
    [
      "auth", "authpriv", "cron", "daemon", "ftp", "kern", "lpr", "mail", "news", "syslog", "user",
      "uucp",
    ] + (0...7).map { "local\($0)" }

  static let loadTest = table(
    "pload", since: Release(1, 99, 8), source: "pload.c pload_read_config"
  ) {
    entry("count", .string, "Number of messages sent by the load test.")
      .readAs(.uint32)
      .defective("corosync expects a number but the parser stores a string, so the default is used")
      .accepts(.range(0...UInt64(UInt32.max)), else: .unchecked)
      .defaults("1500000", in: .messages)
      .takesEffect(.none, map: .live)

    entry("size", .string, "Message size of the load test.")
      .readAs(.uint32)
      .defective("corosync expects a number but the parser stores a string, so the default is used")
      .accepts(.range(0...UInt64(UInt32.max)), else: .unchecked)
      .defaults("300", in: .bytes)
      .takesEffect(.none, map: .live)

    entry("start", .string, "Starts the load test, after which daemons exit.")
      .accepts(
        .words("i_totally_understand_pload_will_crash_my_cluster_and_kill_corosync_on_exit"),
        else: .unchecked
      )
      .takesEffect(.dangerous, map: .live, "starts when the key appears")
  }

  /// Keys that clients set in the daemon's map and that do not belong in a file.
  static let mapOnly =
    table("cfg", since: Release(1, 0, 0), man: .cmapKeys) {
      entry("shutdown_timeout", .string, "Time to wait for clients to reply to a shutdown request.")
        .readAs(.uint32)
        .set(by: .map)
        .accepts(.range(0...UInt64(UInt32.max)), else: .unchecked)
        .defaults("5000", in: .milliseconds)
        .takesEffect(.none, map: .live, "the parser stores a string, which is the wrong type")
        .source("cfg.c message_handler_req_lib_cfg_tryshutdown")
    }
    + table("runtime", since: Release(2, 99, 4), man: .cmapKeys) {
      entry("force_gather", .string, "Forces the node to form a new membership.")
        .set(by: .map)
        .accepts(.words("yes"), else: .unchecked)
        .takesEffect(.dangerous, map: .live)
        .source("main.c force_gather_notify_fn")
    }
    + table("runtime.blackbox", since: Release(1, 99, 0), man: .cmapKeys) {
      entry("dump_flight_data", .string, "Any change dumps the blackbox (flight recorder) to disk.")
        .set(by: .map)
        .takesEffect(.none, map: .live)
        .source("main.c fplay_key_change_notify_fn")

      entry("dump_state", .string, "Any change makes the services log their state.")
        .set(by: .map)
        .takesEffect(.none, map: .live)
        .source("main.c fplay_key_change_notify_fn")
    }
    + table("uidgid.uid", since: Release(1, 99, 0), man: .cmapKeys) {
      entry("*", .string, "Grants IPC access to this UID until the next restart.")
        .cmap("uidgid.uid.I")
        .readAs(.uint8)
        .set(by: .map)
        .takesEffect(.none, map: .live)
        .source("ipc_glue.c cs_ipcs_connection_accept")
    }
    + table("uidgid.gid", since: Release(1, 99, 0), man: .cmapKeys) {
      entry("*", .string, "Grants IPC access to this GID until the next restart.")
        .cmap("uidgid.gid.I")
        .readAs(.uint8)
        .set(by: .map)
        .takesEffect(.none, map: .live)
        .source("ipc_glue.c cs_ipcs_connection_accept")
    }

  /// Keys that only openais and corosync 1.x read; later releases store them as unused strings.
  static let legacy =
    table("", since: Release(1, 0, 0), source: "main.c (1.4)") {
      entry("compatibility", .string, "Wire compatibility of 1.x with openais.")
        .removed(Release(1, 99, 8), "stored as an unused string")
        .accepts(.words("whitetank", "none"), else: .unchecked)
    }
    + table("service", since: Release(1, 0, 0), source: "service.c (1.4)") {
      entry("name", .string, "Plugin to load, such as pacemaker.").ofPlugins()
      entry("ver", .string, "Interface version of the plugin.").ofPlugins()
      entry("use_mgmtd", .string, "Whether Pacemaker's plugin starts its mgmtd.").ofPlugins()
      entry("use_logd", .string, "Whether Pacemaker's plugin logs through logd.").ofPlugins()
      entry("clustername", .string, "Cluster name for Pacemaker's plugin.").ofPlugins()
    }
    + table("aisexec", source: "openais 0.80") {
      entry("user", .string, "User who may use openais; common in old Pacemaker guides.")
        .sinceUnnumbered("openais 0.80")
        .removed(Release(0, 98, 0), use: "uidgid.uid", "read up to 0.97")
        .source("mainconfig.c (0.97)")
      entry("group", .string, "Group that may use openais; common in old Pacemaker guides.")
        .sinceUnnumbered("openais 0.80")
        .removed(Release(0, 98, 0), use: "uidgid.gid", "read up to 0.97")
        .source("mainconfig.c (0.97)")
      entry("defaultservices", .string, "Replaces the default services of 1.x.")
        .since(1, 0, 0)
        .removed(Release(1, 99, 0), "services are built in")
    }
    + table("amf", source: "openais plugins") {
      entry("mode", .string, "Enables the openais Availability Management Framework.")
        .sinceUnnumbered("openais")
        .removed(Release(1, 0, 0), "only openais plugins read it")
        .accepts(.words("enabled", "disabled"), else: .unchecked)
    }
    + table("event", source: "openais plugins") {
      entry("delivery_queue_size", .string, "Queue setting of the openais event service.")
        .sinceUnnumbered("openais")
        .removed(Release(1, 0, 0), "only openais plugins read it")
      entry("delivery_queue_resume", .string, "Queue setting of the openais event service.")
        .sinceUnnumbered("openais")
        .removed(Release(1, 0, 0), "only openais plugins read it")
    }
    + table("logging.logger", source: "openais 0.80") {
      entry("ident", .string, "openais component that this section configures.").ofOpenAIS()
      entry("debug", .string, "Debug messages of the component.").ofOpenAIS()
      entry("tags", .string, "Trace message filter of the component.").ofOpenAIS()
    }
    + table("qb", since: Release(2, 1, 1), source: "ipc_glue.c (2.4)") {
      entry("ipc_type", .string, "Old name of system.qb_ipc_type.")
        .removed(Release(2, 99, 4), use: "system.qb_ipc_type", "stored as an unused string")
        .accepts(.words("native", "shm", "socket"), else: .unchecked)
    }
}

extension CatalogueKeyTableRow {
  /// Marks a key that no release of corosync has read.
  fileprivate consuming func ofOpenAIS() -> Self {
    sinceUnnumbered("openais 0.80")
      .removed(Release(0, 90, 0), "replaced by logging.logger_subsys")
  }

  /// Marks a key that only plugins of 1.x read.
  fileprivate consuming func ofPlugins() -> Self {
    removed(Release(2, 0, 0), "services are built in since 2.0")
  }
}
