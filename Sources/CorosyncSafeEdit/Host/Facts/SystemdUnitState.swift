import CorosyncReport
import CorosyncStore

/// The state of a service in systemd.
package struct SystemdUnitState: Codable, Sendable, Hashable {
  /// The names of the services that a cluster node can have.
  static let names = ["corosync", "corosync-qdevice", "pacemaker", "pve-cluster"]

  /// The load state: `loaded`, `masked` or `not-found`.
  var load = "not-found"

  /// The active state, such as `active`, `inactive` or `failed`.
  var active = "inactive"

  /// The state of the unit file, such as `enabled` or `disabled`; empty if there is none.
  var file = ""

  /// The reason why the service last ended, such as `success`, `exit-code` or `start-limit-hit`.
  var result = "success"

  /// True if a condition of the unit prevented the last start.
  var isSkipped = false

  /// The id of the last run in the journal; empty if there was none.
  var run = ""

  /// The exit status of the last run, or the number of the signal that ended it.
  var status = 0

  /// True if the last run ended before the service was ready.
  var hasFailedToStart = false

  /// The names of the units that stop with this one; nil if none was reported.
  var dependents: [String]?

  /// The names of the units whose start also starts this one; nil if none was reported.
  var starters: [String]?

  /// True if Pacemaker has started the unit as a resource, for which it adds a drop-in.
  var isResource: Bool?

  var isInstalled: Bool { load != "not-found" }
  var isMasked: Bool { load == "masked" || file.hasPrefix("masked") }

  /// `enabled-runtime` has its links in `/run`, which a reboot empties.
  var isEnabledAtBoot: Bool { ["enabled", "alias"].contains(file) }

  /// True if `systemctl enable` would make the service start at boot; a static unit is neither.
  var isDisabledAtBoot: Bool { ["disabled", "enabled-runtime"].contains(file) }

  /// Returns the states by the names of the services; nil if systemd does not run.
  static func all() throws -> [String: SystemdUnitState]? {
    guard InitSystem.here == .systemd else { return nil }
    let properties =
      "Id,LoadState,ActiveState,UnitFileState,Result,ConditionResult,ConditionTimestamp,InvocationID,"
      + "ExecMainStatus,ExecMainStartTimestampMonotonic,ActiveEnterTimestampMonotonic"
    let show = ExternalProgram("systemctl", ["show", "--property=\(properties)"] + names)
    let result = try show.run()
    guard result.isSuccess else { throw NodeRefusal(result.explaining("systemctl failed")) }
    return try states(of: names, inOutput: result.text)
  }

  /// Parses the output of `systemctl show` for some units; throws if it lacks a state of one.
  ///
  /// `needed` are further properties that each unit must have, even if they are empty.
  static func states(of units: [String], inOutput text: String, needing needed: [Substring] = [])
    throws(NodeRefusal) -> [String: SystemdUnitState]
  {
    // The block of an alias has the name of the unit behind it, so the blocks are only counted.
    let described = text.split(separator: "\n\n").count { block in
      let properties = Set(block.split(separator: "\n").map { $0.prefix { $0 != "=" } })
      return properties.isSuperset(
        of: ["Id", "LoadState", "ActiveState", "UnitFileState"] + needed)
    }
    guard described == units.count, text.hasSuffix("\n") else {
      throw NodeRefusal("the output of systemctl lacks the state of a service")
    }
    return parse(text)
  }

  /// Returns the errors of the last run from the journal.
  func loggedErrors() -> [LogLine] {
    guard !run.isEmpty, run.allSatisfy(\.isHexDigit) else { return [] }
    return DaemonLogReader.journalErrors(["_SYSTEMD_INVOCATION_ID=\(run)"])
  }

  /// Parses the output of `systemctl show`, a block of lines `Name=value` for each service.
  static func parse(_ text: String) -> [String: SystemdUnitState] {
    var states: [String: SystemdUnitState] = [:]
    for block in text.split(separator: "\n\n") {
      let pairs = block.split(separator: "\n").map { line in
        (line.prefix { $0 != "=" }, String(line.drop { $0 != "=" }.dropFirst()))
      }
      let values = Dictionary(pairs, uniquingKeysWith: { first, _ in first })
      guard let id = values["Id"] else { continue }
      func number(_ name: Substring) -> Int { values[name].flatMap { Int($0) } ?? 0 }
      // Before the first start, no condition has been checked.
      let wasChecked = values["ConditionTimestamp"]?.isEmpty == false
      let isSkipped = wasChecked && values["ConditionResult"] == "no"
      func units(_ properties: Substring...) -> [String]? {
        let names = properties.flatMap { values[$0]?.split(separator: " ") ?? [] }
        return names.isEmpty ? nil : names.map(name(ofUnit:))
      }
      states[name(ofUnit: id[...])] = SystemdUnitState(
        load: values["LoadState"] ?? "", active: values["ActiveState"] ?? "",
        file: values["UnitFileState"] ?? "", result: values["Result"] ?? "", isSkipped: isSkipped,
        run: values["InvocationID"] ?? "", status: number("ExecMainStatus"),
        hasFailedToStart: number("ActiveEnterTimestampMonotonic")
          < number("ExecMainStartTimestampMonotonic"),
        dependents: units("RequiredBy", "BoundBy", "ConsistsOf"),
        starters: units("RequiredBy", "BoundBy", "WantedBy"),
        isResource: values["DropInPaths"]?.contains("/50-pacemaker.conf"))
    }
    return states
  }

  /// Returns the name of a unit without `.service`; systemctl quotes names that have a backslash.
  private static func name(ofUnit unit: Substring) -> String {
    let name = String(unit).replacing("\"", with: "").replacing(#"\\"#, with: #"\"#)
    return name.hasSuffix(".service") ? String(name.dropLast(8)) : name
  }
}
