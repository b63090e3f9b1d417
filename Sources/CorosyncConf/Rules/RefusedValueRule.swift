/// Finds values, keys and sections that the daemon's parser refuses though the line is well formed.
package enum RefusedValueRule: Rule {
  package static let stage = RuleStage.parse
  package static let explanation = RuleExplanation(
    finds:
      "Values, keys and sections that corosync's parser refuses although the line is well-formed.",
    why: "corosync stops at the first such line, so it does not start and refuses to reload. Some "
      + "values make it abort instead (up to 3.1.9, a non-numeric config_version). A running "
      + "daemon also aborts on reload, which takes down every node that has the file.",
    example: ExampleBuilder.totem("token: abc"),
    fix: "Use a valid value. \"explain KEY\" lists them.",
    source: "coroparse.c main_config_parser_cb, uidgid_config_parser_cb")

  package static let ids: [RuleID] = [
    "value-out-of-range", "value-aborts-daemon", "unknown-word", "unstorable-name",
    "unknown-user", "unknown-group", "key-not-allowed", "section-not-allowed",
    "identifying-key-missing", "section-crashes-daemon",
  ]

  package static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let problems = subject.projection.problems.filter { $0.source == .main }
    if problems.isEmpty { return [] }
    let sections = subject.document.sections
    let firstSubsections = Dictionary(
      keepingFirst: sections.indices.compactMap { index in
        sections[index].parent.map { parent in (parent, index) }
      })
    return problems.map { problem in
      // A name that begins with the comment sign of another language was meant as a comment.
      if case .unstorableName = problem.kind,
        let marker = ForeignCommentMarker(atStartOf: subject.document[problem.range])
      {
        return Diagnostic(id(of: problem.kind), .error, at: problem.range, marker.message)
      }
      guard let section = crashingSection(of: problem, firstSubsections, subject) else {
        return finding(problem, subject.secrets)
      }
      return Diagnostic(
        id(of: problem.kind), .error, at: sections[section].name,
        message(ofCrashingSection: subject.sections[section].path, subject.secrets))
    }
  }

  /// Returns the index of the section that makes the daemon crash; nil for other problems.
  ///
  /// The crash itself comes later: at the closing brace of the enclosing section, or at a key.
  ///
  /// `firstSubsections` maps the index of each section to that of its first subsection.
  private static func crashingSection(
    of problem: ValueProblem, _ firstSubsections: [Int: Int], _ subject: RuleSubject
  ) -> Int? {
    let section = subject.document.lines[problem.line].section
    switch problem.kind {
    case .nestedLogger, .nestedInterface:
      // The line is either in the unknown section itself, or in the known one around it.
      let isInUnknownSection = subject.sections[section].known == nil
      return isInUnknownSection ? section : firstSubsections[section]
    case .memberOutsideInterface:
      let isAtTopLevel = section == 0
      return isAtTopLevel ? nil : section
    default: return nil
    }
  }

  private static func message(ofCrashingSection path: String, _ secrets: Secrets) -> String {
    "the section \"\(secrets.redacted(path))\" crashes this version of corosync; remove it"
  }

  /// Returns the finding for a refusal; its place is in the file that the refusal is about.
  fileprivate static func finding(_ problem: ValueProblem, _ secrets: Secrets) -> Diagnostic {
    Diagnostic(id(of: problem.kind), .error, at: problem.range, message(for: problem, secrets))
  }

  /// Returns the name of the finding for a kind of refusal.
  package static func id(of kind: ValueProblem.Kind) -> RuleID {
    switch kind {
    case .integerRange, .unsignedInteger, .dscp: "value-out-of-range"
    case .unsignedAborts: "value-aborts-daemon"
    case .badWord: "unknown-word"
    case .unstorableName: "unstorable-name"
    case .unknownUser, .reservedUserID, .longName: "unknown-user"
    case .unknownGroup, .reservedGroupID: "unknown-group"
    case .uidgidItem, .memberItem: "key-not-allowed"
    case .uidgidSubsection, .uidgidForeignSection, .memberSubsection: "section-not-allowed"
    case .loggerWithoutSubsystem, .daemonWithoutName: "identifying-key-missing"
    case .nestedLogger, .nestedInterface, .memberOutsideInterface: "section-crashes-daemon"
    }
  }

  private static func message(for problem: ValueProblem, _ secrets: Secrets) -> String {
    let key = "\"\(secrets.redacted(problem.key))\""
    let value = "\"\(redacted(problem.value))\""
    return switch problem.kind {
    case .integerRange(let min, let max):
      "value \(value) of \(key) is not an integer from \(min) to \(max)"
    case .unsignedInteger: "value \(value) of \(key) is not an integer from 0 to \(UInt64.max)"
    case .unsignedAborts:
      "value \(value) of \(key) is not an integer, and makes corosync abort on every node that "
        + "reloads the file; use a positive integer"
    case .dscp:
      "value \(value) of \(key) is neither a number from 0 to 63 nor a name such as \"ef\""
    case .unstorableName:
      "name \(key) can't be stored: names have 3 to 255 bytes of letters, digits, and \"._-/:\""
    case .badWord(let allowed):
      "value \(value) of \(key) is not one of \(allowed.map { "\"\($0)\"" }.joined(separator: ", "))"
    case .unknownUser where problem.value.isEmpty:
      "the user name is missing; add it, or remove the key"
    case .unknownGroup where problem.value.isEmpty:
      "the group name is missing; add it, or remove the key"
    case .unknownUser: "user \(value) does not exist on this machine"
    case .unknownGroup: "group \(value) does not exist on this machine"
    case .reservedUserID, .reservedGroupID: "the ID \(value) is reserved; use a different one"
    case .longName: "the name is so long that corosync aborts; use a name that exists"
    case .uidgidItem: "key \(key) is not allowed here; only \"uid\" and \"gid\" are"
    case .memberItem: "key \(key) is not allowed here; only \"memberaddr\" is"
    case .uidgidSubsection, .memberSubsection:
      // `key` is the section's path, and `range` its name. Without the name and the dot before it,
      // the path is that of the enclosing section.
      "a section is not allowed in \"\(secrets.redacted(problem.key.dropLast(problem.range.count + 1)))\""
    case .uidgidForeignSection: "only \"uidgid\" sections are allowed in this directory, not \(key)"
    case .loggerWithoutSubsystem: "\"subsys\" is missing; add it with the subsystem's name"
    case .daemonWithoutName: "\"name\" is missing; add it with the daemon's name"
    case .nestedLogger, .nestedInterface, .memberOutsideInterface:
      message(ofCrashingSection: String(decoding: problem.key, as: UTF8.self), secrets)
    }
  }
}

extension RefusedValueRule {
  package static func explanation(of id: RuleID) -> RuleExplanation {
    explanations[id] ?? explanation
  }

  private static let explanations: [RuleID: RuleExplanation] = [
    "value-out-of-range": explanation.about(
      "A value that is not a number in the key's range, for keys that the parser validates.",
      fix: "Use a number in the valid range. \"explain KEY\" shows it.",
      example: ExampleBuilder.totem("token: abc")),
    "value-aborts-daemon": explanation.about(
      "A config_version, or a poll_period within resources, that is not a number, up to 3.1.9.",
      fix: "Use a positive integer.",
      example: ExampleBuilder.with { $0.setTotem("config_version", "one") }),
    "unknown-word": explanation.about(
      "A value that the key does not accept, for keys that the parser checks.",
      fix: "Use one of the values that the message lists.",
      example: ExampleBuilder.totem("ip_version: ipv5")),
    "unknown-user": explanation.about(
      "A uid that is empty, longer than 440 bytes, the number 4294967295 or, if users are looked "
        + "up, not a user of the machine.",
      fix: "Use the name of a user that exists on every node, or a numeric UID.",
      example: ExampleBuilder.tail("uidgid {", "  uid:", "}")),
    "unknown-group": explanation.about(
      "A gid that is empty, the number 4294967295 or, if groups are looked up, not a group of the "
        + "machine.",
      fix: "Use the name of a group that exists on every node, or a numeric GID.",
      example: ExampleBuilder.tail("uidgid {", "  gid:", "}")),
    "unstorable-name": explanation.about(
      "A key name that corosync can't store in cmap. Including the names of the enclosing "
        + "sections, it must have 3 to 255 bytes of letters, digits, and \"._-/:\".",
      fix: "Use a different name.",
      example: ExampleBuilder.with { $0.nodes[2].append("b\u{FC}ro: 2") }),
    "key-not-allowed": explanation.about(
      "A key other than uid and gid in uidgid, or other than memberaddr in member.",
      fix: "Remove the key.", example: ExampleBuilder.tail("uidgid {", "  user: 0", "}")),
    "section-not-allowed": explanation.about(
      "A section within uidgid or member, since 3.1.10.", fix: "Remove the section.",
      example: ExampleBuilder.tail("uidgid {", "  more {", "  }", "}")),
    "identifying-key-missing": explanation.about(
      "A logger_subsys section without subsys, or logging_daemon without name.",
      fix: "Add the key.",
      example: ExampleBuilder.tail("logging {", "  logger_subsys {", "    debug: on", "  }", "}")),
    "section-crashes-daemon": explanation.about(
      "A section within interface, logger_subsys or logging_daemon, or a member outside interface. "
        + "Up to 3.1.9 this causes a use-after-free in corosync.",
      fix: "Remove the section.",
      example: ExampleBuilder.tail(
        "logging {", "  logger_subsys {", "    subsys: QB", "    more {", "    }", "  }", "}")),
  ]
}

extension UidgidFile {
  /// Returns the reasons why the daemon refuses this file, by position.
  ///
  /// `index` is the place of the file among those that the projection was made with.
  package func refusals(in projection: Projection, at index: Int) -> [Diagnostic] {
    let secrets = Secrets(in: document)
    let values = projection.problems.filter { $0.source == .uidgidFile(index) }
      .map { RefusedValueRule.finding($0, secrets) }
    return (SyntaxRule.findings(in: document) + values).sortedByPosition()
  }
}
