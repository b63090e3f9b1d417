import CorosyncConf

/// The daemon's messages about values that it refuses, for comparison with its real output.
extension ValueProblem {
  /// True if the daemon dies instead of refusing the file with a message.
  ///
  /// If it uses freed memory that is in use again, it may also keep running with damaged memory.
  var isFatal: Bool {
    switch kind {
    case .unsignedAborts, .longName, .nestedLogger, .nestedInterface, .memberOutsideInterface: true
    default: false
    }
  }

  /// The name of the failed check, such as `value.int-range`.
  ///
  /// For a word that is not allowed it is the name of the key.
  var check: String {
    switch kind {
    case .integerRange: "value.int-range"
    case .unsignedInteger: "value.unsigned"
    case .unsignedAborts: "value.unsigned-abort"
    case .dscp: "value.dscp"
    case .unstorableName: "value.store"
    case .badWord: String(decoding: key, as: UTF8.self)
    case .unknownUser, .reservedUserID: "uidgid.user"
    case .unknownGroup, .reservedGroupID: "uidgid.group"
    case .longName: "uidgid.long-name"
    case .uidgidItem: "uidgid.item"
    case .uidgidSubsection: "uidgid.subsection"
    case .uidgidForeignSection: "uidgid.foreign-section"
    case .memberItem: "member.item"
    case .memberSubsection: "member.subsection"
    case .loggerWithoutSubsystem: "logger.no-subsys"
    case .daemonWithoutName: "logger.no-name"
    case .nestedLogger: "logger.nested"
    case .nestedInterface: "interface.nested"
    case .memberOutsideInterface: "member.outside-interface"
    }
  }

  /// The size of the buffer in which the daemon formats its messages about values.
  private static let messageLimit = 256

  /// True if the message doesn't fit the daemon's buffer.
  ///
  /// The daemon then prints only `Can't format parser error message`.
  var isMessageTooLong: Bool {
    switch kind {
    case .integerRange, .unsignedInteger, .dscp, .unstorableName:
      rawMessage.count >= Self.messageLimit
    default: false
    }
  }

  /// The daemon's message without `parser error: FILE:LINE: `, escaped for a terminal.
  ///
  /// If the daemon dies without a message, this says how. Together with the prefix there is room
  /// for 383 bytes. If a message is longer, the daemon prints only `Can't format parser error
  /// message`, without file and line.
  var daemonMessage: String {
    isMessageTooLong ? "Can't format parser error message" : escaped(rawMessage)
  }

  /// The message with bytes of the file in it, which are not escaped.
  private var rawMessage: [UInt8] {
    switch kind {
    case .integerRange(let min, let max): expected("integer in range (\(min)..\(max))")
    case .unsignedInteger: expected("unsigned integer")
    case .dscp: expected("number (0..63) or symbolical dscp value")
    case .unstorableName:
      "Can't store key \"".utf8 + key
        + Array("\" into icmap, returned error is CS_ERR_NAME_TOO_LONG".utf8)
    case .unknownUser: missing("user", "passwd")
    case .unknownGroup: missing("group", "group")
    default: Array(fixedMessage.utf8)
    }
  }

  private func expected(_ what: String) -> [UInt8] {
    "Value of key \"".utf8 + key + Array("\" is expected to be \(what), but \"".utf8) + value
      + Array("\" was given".utf8)
  }

  private func missing(_ what: String, _ file: String) -> [UInt8] {
    "The '".utf8 + value
      + Array("' \(what) is not found in /etc/\(file), please read the documentation.".utf8)
  }

  /// The messages that contain nothing from the file.
  private var fixedMessage: String {
    switch kind {
    case .badWord(let allowed): WordMessage.text(key: key, allowed: allowed)
    case .uidgidItem: "uidgid: Only uid and gid are allowed items"
    case .uidgidSubsection: "Subsections are not allowed within uidgid section"
    case .uidgidForeignSection: "uidgid: Can't add subsection different than uidgid"
    case .memberItem: "Only memberaddr is allowed in member section"
    case .memberSubsection: "Subsections are not allowed within totem.interface.member section"
    case .loggerWithoutSubsystem: "No subsys key in logger_subsys directive"
    case .daemonWithoutName: "No name key in logging_daemon directive"
    case .unsignedAborts: "the daemon aborts: an assertion fails"
    case .longName: "the daemon aborts: a buffer overflows"
    case .nestedLogger, .nestedInterface:
      "the daemon uses memory that it has freed, and most likely dies"
    case .memberOutsideInterface: "the daemon dies: the list of members is not there yet"
    default: ""
    }
  }
}

/// The daemon's messages about words that a key doesn't accept.
private enum WordMessage {
  static func text(key: [UInt8], allowed: [String]) -> String {
    let key = String(decoding: key, as: UTF8.self)
    return switch key {
    case "totem.ip_version": "Invalid ip_version type"
    case "totem.crypto_model": "Invalid crypto model. Should be \(list(allowed))"
    case "totem.crypto_cipher": "Invalid cipher type. Should be \(list(allowed))"
    case "totem.crypto_hash": "Invalid hash type. Should be \(list(allowed))"
    case "totem.knet_compression_model":
      "Invalid compression model. Should be \(list(allowed))"
    case "system.sched_rr": "Invalid system.sched_rr value"
    default: "Invalid \(key)"
    }
  }

  /// Joins words as the daemon does: `a, b or c`.
  private static func list(_ words: [String]) -> String {
    guard let last = words.last, words.count > 1 else { return words.first ?? "" }
    return words.dropLast().joined(separator: ", ") + " or " + last
  }
}

extension Refusal {
  var daemonMessage: String {
    switch self {
    case .syntax(let problem, _): problem.kind.daemonMessage
    case .value(let problem): problem.daemonMessage
    }
  }
}
