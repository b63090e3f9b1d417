import CorosyncConf

/// All checks, with the rules and files that cover them.
enum CoverageTable {
  static let uncovered: [UncoveredCheck] = [
    UncoveredCheck("file.unreadable", "the command that reads the file tells it"),
    UncoveredCheck(
      "uidgid.foreign-section", "in files of uidgid.d, which are not part of the configuration"),
    UncoveredCheck("uidgid.path", "about names of folders on the host"),
    UncoveredCheck("crypto.required", "a choice of builds of the development branch"),
    UncoveredCheck("key.read", "about a file on the host"),
    UncoveredCheck("key.file-short", "about a file on the host"),
    UncoveredCheck("key.too-long", "a line has no room for such a key"),
    UncoveredCheck("key.load", "internal to the daemon"),
    UncoveredCheck("reload.link-changed", "compares two configurations: a hazard of the plan"),
    UncoveredCheck("reload.address-changed", "compares two configurations: a hazard of the plan"),
    UncoveredCheck("reload.recreate", "follows from the two before"),
    UncoveredCheck("link.ttl-range", "the parser refuses such values"),
    UncoveredCheck("link.priority-range", "the parser refuses such values"),
    UncoveredCheck("knet.link-config", "about addresses and ports of the host"),
    UncoveredCheck("udp.bind", "about addresses of the host"),
    UncoveredCheck("cmap.totem-change", "about clients of the map"),
    UncoveredCheck("reload.ro-entry", "compares two configurations: told by the plan"),
    UncoveredCheck("reload.crypto-unsupported", "about the library that corosync was built with"),
    UncoveredCheck("heuristics.exec-type", "about clients of the map"),
    UncoveredCheck("qdevice.nss", "about files on the host"),
    UncoveredCheck("qnetd.differs", "about other nodes"),
    UncoveredCheck("qnetd.duplicate-id", "about other clusters; see the rules for several files"),
    UncoveredCheck("qnetd.heartbeat", "about the settings of corosync-qnetd"),
    UncoveredCheck("qnetd.tls", "about the settings of corosync-qnetd"),
  ]

  /// A lookup of host names in which `tres` has a loopback address.
  static let names = Resolver { name in
    [IPAddress(name == "tres" ? "127.0.1.1" : "10.0.0.9")].compactMap(\.self)
  }

  static func nodes(_ count: Int) -> String {
    ExampleBuilder.with {
      $0.nodes = (1...count).map {
        ["name: n\($0)", "nodeid: \($0)", "ring0_addr: 10.0.\($0 / 200).\($0 % 200 + 1)"]
      }
    }
  }

  static func subsystems(_ count: Int) -> String {
    ExampleBuilder.with { example in
      example.tail = ["logging {"]
      for number in 1...count {
        example.tail += ["logger_subsys {", "subsys: S\(number)", "}"]
      }
      example.tail.append("}")
    }
  }

  static func commands(_ count: Int) -> String {
    ExampleBuilder.with {
      $0.addDevice("lms")
      $0.heuristics = ["mode: on"] + (1...count).map { "exec_\($0): /bin/true" }
    }
  }

  /// Three nodes with two links; the second addresses are `shift` above the first ones.
  static func twoLinks(_ first: String, _ second: String, _ shift: Int) -> String {
    ExampleBuilder.with {
      $0.nodes = (1...3).map {
        [
          "name: n\($0)", "nodeid: \($0)", "ring0_addr: \(first)\($0 * 3)",
          "ring1_addr: \(second)\($0 * 3 + shift)",
        ]
      }
    }
  }

  /// Three nodes with default timers, which expel a silent node after 8030 ms.
  static func pingTimeout(_ timeout: Int, links: ClosedRange<Int> = 0...1, mode: String = "passive")
    -> String
  {
    ExampleBuilder.with { file in
      file.totem.append("link_mode: \(mode)")
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: links) }
      file.interfaces = [["knet_ping_interval: 1000", "knet_ping_timeout: \(timeout)"]]
    }
  }

  /// Both links have the same number of addresses, but not of the same nodes.
  static let mixedLinks = ExampleBuilder.with {
    $0.nodes = [
      ExampleBuilder.node(1, links: 0...1), ExampleBuilder.node(2),
      ExampleBuilder.node(3, links: 1...1),
    ]
  }
}

extension CoverageTable {
  static let reading: [CoverageRow] = [
    CoverageRow(
      "lex.line-too-long", of: "line-too-long",
      ExampleBuilder.tail("# " + String(repeating: "c", count: 509)),
      ExampleBuilder.tail("# " + String(repeating: "c", count: 508))),
    CoverageRow(
      "lex.section-name-missing", of: "section-name-missing", ExampleBuilder.tail("{", "}"),
      ExampleBuilder.tail("x {", "}")),
    CoverageRow(
      "lex.extra-after-open", of: "text-after-opening-brace",
      ExampleBuilder.tail("logging { a b", "}"),
      ExampleBuilder.tail("logging {", "}")),
    CoverageRow(
      "lex.section-path-too-long", of: "section-path-too-long",
      ExampleBuilder.tail(String(repeating: "s", count: 254) + " {", "}"),
      ExampleBuilder.tail(String(repeating: "s", count: 253) + " {", "}")),
    CoverageRow(
      "lex.key-empty", of: "key-name-missing", ExampleBuilder.tail("logging {", ":v", "}"),
      ExampleBuilder.tail("logging {", ": v", "}"), release: Release(3, 1, 10)),
    CoverageRow(
      "lex.key-path-too-long", of: "key-path-too-long",
      ExampleBuilder.tail(String(repeating: "k", count: 254) + ": v"),
      ExampleBuilder.tail(String(repeating: "k", count: 253) + ": v")),
    CoverageRow(
      "lex.extra-around-close", of: "text-around-closing-brace",
      ExampleBuilder.tail("logging {", "} a b"),
      ExampleBuilder.tail("logging {", "}")),
    CoverageRow(
      "lex.unexpected-close", of: "unexpected-closing-brace", ExampleBuilder.tail("}"),
      ExampleBuilder.tail("# }")
    ),
    CoverageRow(
      "lex.not-a-statement", of: "not-a-statement", ExampleBuilder.tail("word"),
      ExampleBuilder.tail("word:")),
    CoverageRow(
      "lex.missing-close", of: "section-not-closed", ExampleBuilder.tail("logging {"),
      ExampleBuilder.tail("logging {", "}")),
    CoverageRow(
      "lex.crash-nested-logger", of: "section-crashes-daemon",
      ExampleBuilder.tail("logging {", "logger_subsys {", "subsys: A", "x {", "}", "}", "}"),
      ExampleBuilder.tail("logging {", "logger_subsys {", "subsys: A", "}", "}")),
    CoverageRow(
      "lex.crash-nested-interface", of: "section-crashes-daemon",
      ExampleBuilder.with { $0.interfaces = [["knet_transport: udp", "x {", "}"]] },
      ExampleBuilder.with { $0.interfaces = [["x {", "}"]] }),
  ]
}

extension CoverageTable {
  static let values: [CoverageRow] = [
    CoverageRow(
      "value.int-range", of: "value-out-of-range", ExampleBuilder.totem("send_join: 4294967296"),
      ExampleBuilder.totem("send_join: 4294967295")),
    CoverageRow(
      "value.unsigned", of: "value-out-of-range",
      ExampleBuilder.with { $0.setTotem("config_version", "x") },
      ExampleBuilder.with { $0.setTotem("config_version", "2") }, release: Release(3, 1, 10)),
    CoverageRow(
      "value.unsigned-abort", of: "value-aborts-daemon",
      ExampleBuilder.with { $0.setTotem("config_version", "x") },
      ExampleBuilder.with { $0.setTotem("config_version", "2") }),
    CoverageRow(
      "value.dscp", of: "value-out-of-range", ExampleBuilder.totem("ip_dscp: 64"),
      ExampleBuilder.totem("ip_dscp: 63"), release: Release(3, 1, 10)),
    CoverageRow(
      "value.store", of: "unstorable-name", ExampleBuilder.tail("ab: c"),
      ExampleBuilder.tail("abc: c")),
    CoverageRow(
      "value.message-too-long", of: "value-out-of-range",
      ExampleBuilder.totem("token: " + String(repeating: "9", count: 300)),
      ExampleBuilder.totem("token: 9999")),
    CoverageRow(
      "totem.ip_version", of: "unknown-word", ExampleBuilder.totem("ip_version: ipv5"),
      ExampleBuilder.totem("ip_version: ipv4-6")),
    CoverageRow(
      "totem.crypto_model", of: "unknown-word", ExampleBuilder.totem("crypto_model: gnutls"),
      ExampleBuilder.totem("crypto_model: nss")),
    CoverageRow(
      "totem.crypto_cipher", of: "unknown-word",
      ExampleBuilder.with { $0.setTotem("crypto_cipher", "aes512") },
      ExampleBuilder.with { $0.setTotem("crypto_cipher", "aes192") }),
    CoverageRow(
      "totem.crypto_hash", of: "unknown-word",
      ExampleBuilder.with { $0.setTotem("crypto_hash", "sha2") },
      ExampleBuilder.with { $0.setTotem("crypto_hash", "sha384") }),
    CoverageRow(
      "totem.knet_compression_model", of: "unknown-word",
      ExampleBuilder.totem("knet_compression_model: none"),
      ExampleBuilder.totem("knet_compression_model: zlib")),
    CoverageRow(
      "system.qb_ipc_type", of: "unknown-word",
      ExampleBuilder.tail("system {", "qb_ipc_type: pipe", "}"),
      ExampleBuilder.tail("system {", "qb_ipc_type: shm", "}")),
    CoverageRow(
      "system.sched_rr", of: "unknown-word", ExampleBuilder.tail("system {", "sched_rr: on", "}"),
      ExampleBuilder.tail("system {", "sched_rr: yes", "}")),
    CoverageRow(
      "system.move_to_root_cgroup", of: "unknown-word",
      ExampleBuilder.tail("system {", "move_to_root_cgroup: auto", "}"),
      ExampleBuilder.tail("system {", "move_to_root_cgroup: yes", "}"), release: Release(3, 1, 4)),
    CoverageRow(
      "system.allow_knet_handle_fallback", of: "unknown-word",
      ExampleBuilder.tail("system {", "allow_knet_handle_fallback: 1", "}"),
      ExampleBuilder.tail("system {", "allow_knet_handle_fallback: yes", "}")),
    CoverageRow(
      "uidgid.user", of: "unknown-user", ExampleBuilder.tail("uidgid {", "uid: nosuch", "}"),
      ExampleBuilder.tail("uidgid {", "uid: root", "}")),
    CoverageRow(
      "uidgid.group", of: "unknown-group", ExampleBuilder.tail("uidgid {", "gid: nosuch", "}"),
      ExampleBuilder.tail("uidgid {", "gid: 4294967294", "}")),
    CoverageRow(
      "uidgid.long-name", of: "unknown-user",
      ExampleBuilder.tail("uidgid {", "uid: " + String(repeating: "u", count: 441), "}"),
      ExampleBuilder.tail("uidgid {", "uid: root", "}")),
    CoverageRow(
      "uidgid.long-name", of: "unknown-user",
      ExampleBuilder.tail("uidgid {", "uid: " + String(repeating: "u", count: 441), "}"),
      ExampleBuilder.tail("uidgid {", "uid: " + String(repeating: "u", count: 440), "}"),
      looksUpUsers: false),
    CoverageRow(
      "uidgid.user", of: "unknown-user", ExampleBuilder.tail("uidgid {", "uid:", "}"),
      ExampleBuilder.tail("uidgid {", "uid: nosuch", "}"), looksUpUsers: false),
    CoverageRow(
      "uidgid.group", of: "unknown-group", ExampleBuilder.tail("uidgid {", "gid:", "}"),
      ExampleBuilder.tail("uidgid {", "gid: nosuch", "}"), looksUpUsers: false),
    CoverageRow(
      "uidgid.item", of: "key-not-allowed", ExampleBuilder.tail("uidgid {", "user: root", "}"),
      ExampleBuilder.tail("uidgid {", "uid: root", "}")),
    CoverageRow(
      "uidgid.subsection", of: "section-not-allowed",
      ExampleBuilder.tail("uidgid {", "x {", "}", "}"),
      ExampleBuilder.tail("uidgid {", "}"), release: Release(3, 1, 10)),
    CoverageRow(
      "member.item", of: "key-not-allowed",
      ExampleBuilder.with { $0.interfaces = [["member {", "other: 1", "}"]] },
      ExampleBuilder.with { $0.interfaces = [["member {", "memberaddr: 10.0.0.1", "}"]] }),
    CoverageRow(
      "member.subsection", of: "section-not-allowed",
      ExampleBuilder.with { $0.interfaces = [["member {", "x {", "}", "}"]] },
      ExampleBuilder.with { $0.interfaces = [["member {", "}"]] }, release: Release(3, 1, 10)),
    CoverageRow(
      "logger.no-subsys", of: "identifying-key-missing",
      ExampleBuilder.tail("logging {", "logger_subsys {", "debug: on", "}", "}"),
      ExampleBuilder.tail("logging {", "logger_subsys {", "debug: on", "subsys: A", "}", "}")),
    CoverageRow(
      "logger.no-name", of: "identifying-key-missing",
      ExampleBuilder.tail("logging {", "logging_daemon {", "debug: on", "}", "}"),
      ExampleBuilder.tail("logging {", "logging_daemon {", "name: q", "}", "}")),
    CoverageRow(
      "interface.timer-over-31-bit", of: "value-ignored",
      ExampleBuilder.with { $0.interfaces = [["knet_ping_precision: 2147483648"]] },
      ExampleBuilder.with { $0.interfaces = [["knet_ping_precision: 2147483647"]] }),
  ]
}
