import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

struct QuorumSimulateCommand: ResultCommand, LookingCommand {
  static let configuration = CommandConfiguration(
    commandName: "simulate",
    abstract: "Show after which failures and splits a cluster has quorum.",
    discussion: """
      The simulation follows corosync's own steps on each node, with the options of the file and \
      the algorithm of the quorum device. No running cluster is needed or touched.

      By default all cases are simulated: nodes that fail at the same time, with and without the \
      device; splits into two parts; failures one after another; and a start after all nodes were \
      off. Equal nodes are treated as interchangeable.

      --fail and --partition simulate only one case. Give the nodes by name or nodeid. The command \
      then ends with status 0 if some part of the cluster is quorate, with 1 if none is. If you \
      give --fail several times, the groups fail one after another, and the window of \
      last_man_standing passes between them.

        corosync-edit quorum simulate --fail uno,dos
        corosync-edit quorum simulate --partition uno,dos/tres,cuatro \\
          --device uno,dos
        corosync-edit quorum simulate new.conf --before old.conf
      """)

  @OptionGroup var input: InputOptions

  @Option(
    help: ArgumentHelp("Show what changes from this file to the other.", valueName: "file"),
    completion: .file())
  var before: String?

  @Option(
    help: ArgumentHelp("These nodes fail at the same time.", valueName: "nodes"))
  var fail: [String] = []

  @Option(
    help: ArgumentHelp(
      "Split the nodes into these groups, separated by slashes; nodes that are left out fail.",
      valueName: "groups"))
  var partition: String?

  @Option(
    help: ArgumentHelp(
      "The nodes that see the quorum device, or none. Default: all.", valueName: "nodes"))
  var device: String?

  @Flag(help: "All nodes were off before, and each group starts separately.")
  var coldStart = false

  @OptionGroup var output: OutputOptions

  func validate() throws {
    let isQuestion = !fail.isEmpty || partition != nil
    if before != nil && isQuestion {
      throw ValidationError("--before compares two files; it takes no --fail and no --partition")
    }
    if (device != nil || coldStart) && !isQuestion {
      throw ValidationError("--device and --cold-start belong to --fail or --partition")
    }
  }

  func run() throws {
    let release = input.named.target.release
    let loaded = try load(input.files.file ?? Daemon.file(), for: release)
    if let before {
      try compare(try load(before, for: release), loaded)
    } else if fail.isEmpty && partition == nil {
      try show(loaded)
    } else {
      try answer(QuorumSettings(loaded.configuration), loaded.path)
    }
  }

  private func load(_ path: String, for release: Release) throws -> LoadedConfiguration {
    let loaded = try LoadedConfiguration(path, for: release)
    try loaded.report(to: output.console, asJSON: output.format == .json)
    try loaded.configuration.checkNodeCount(at: loaded.path)
    return loaded
  }

  private func show(_ loaded: LoadedConfiguration) throws {
    let survey = QuorumSurvey(QuorumSettings(loaded.configuration))
    let warnings = loaded.configuration.quorumWarnings
    try output.print(
      JSONObject(survey, warnings, file: loaded.path),
      QuorumReport(survey, warnings: warnings, path: loaded.path).lines)
  }

  private func compare(_ old: LoadedConfiguration, _ new: LoadedConfiguration) throws {
    let effect = QuorumEffect(from: old.configuration, to: new.configuration)
    let before = QuorumSurvey(QuorumSettings(old.configuration))
    let after = QuorumSurvey(QuorumSettings(new.configuration))
    let (known, found) = (old.configuration.quorumWarnings, new.configuration.quorumWarnings)
    let warnings = [effect.warning].compactMap(\.self) + found.filter { !known.contains($0) }
    let json: JSONObject = [
      "summary": effect.description, "quorateAfterReload": effect.isQuorateAfterReload,
      "warnings": warnings, "before": JSONObject(before, known, file: old.path),
      "after": JSONObject(after, found, file: new.path),
    ]
    try output.print(
      json, QuorumComparison(effect, warnings: warnings, from: before, to: after).lines)
  }

  private func answer(_ settings: QuorumSettings, _ path: String) throws {
    let cluster = try QuorumQuestion(
      settings, fail: fail, partition: partition, device: device, coldStart: coldStart
    ).cluster
    let verdicts = cluster.verdicts
    let names = QuorumNames(settings)
    let quorateParts = verdicts.count { !$0.quorate.isEmpty }
    var lines = verdicts.isEmpty ? ["no node is left"] : verdicts.map { Self.line($0, names) }
    if quorateParts > 1 { lines.append("warning: several parts act at once: split brain") }
    let json: JSONObject = [
      "file": path, "quorate": quorateParts > 0, "groups": verdicts.map { JSONObject($0, names) },
    ]
    try output.print(json, lines)
    if let partition, !partition.contains("/"), fail.isEmpty {
      output.console.note(
        "note: nodes that --partition leaves out count as failed; write a split as A,B/C")
    }
    if quorateParts == 0 { throw ExitStatus.refused.code }
  }

  private static func line(_ verdict: QuorumVerdict, _ names: QuorumNames) -> String {
    let head = names.list(verdict.nodes)
    let votes = "\(counted(verdict.votes, "vote")), \(verdict.quorum) needed"
    let device = verdict.hasDeviceVotes ? ", the device votes for it" : ""
    if verdict.isDivided {
      return "\(head): only \(names.list(verdict.quorate)) quorate, \(votes)\(device)"
    }
    let waiting = verdict.waitsForAll && !verdict.isQuorate ? ", waits for all nodes" : ""
    return "\(head): \(verdict.isQuorate ? "quorate" : "NOT quorate"), \(votes)\(device)\(waiting)"
  }
}

extension JSONObject {
  fileprivate init(_ verdict: QuorumVerdict, _ names: QuorumNames) {
    self = [
      "nodes": verdict.nodes.map { names.name($0) }, "quorate": verdict.isQuorate,
      // All nodes or none, unless a device votes only for some of them.
      "quorateNodes": verdict.quorate.map { names.name($0) }, "votes": verdict.votes,
      "expectedVotes": verdict.expectedVotes, "needed": verdict.quorum,
      "deviceVotes": verdict.hasDeviceVotes, "waitsForAll": verdict.waitsForAll,
    ]
  }

  fileprivate init(_ survey: QuorumSurvey, _ warnings: [String], file: String) {
    let names = QuorumNames(survey.settings)
    let roles = survey.roles.map { role -> JSONObject in
      [
        "nodes": role.nodes.map { names.name($0.id) }, "votes": role.votes,
        "breaksTies": role.breaksTies,
      ]
    }
    let splits = survey.splits.map { split -> JSONObject in
      [
        "groups": split.verdicts.map { JSONObject($0, names) }, "splitBrain": split.isSplitBrain,
      ]
    }
    self = [
      "file": file, "complete": survey.isComplete, "roles": roles, "votes": survey.whole.votes,
      "expectedVotes": survey.whole.expectedVotes, "needed": survey.whole.quorum,
      "options": survey.settings.optionsInEffect, "device": survey.settings.deviceJSON,
      "survivedAtOnce": survey.survivedAtOnce, "survivedInARow": survey.survivedInARow,
      "neededToStart": survey.neededToStart,
      "failures": survey.failures.map { JSONObject($0, names) },
      "smallestLosses": survey.smallestLosses.map { JSONObject($0, names) }, "splits": splits,
      "warnings": warnings,
    ]
  }

  /// Describes a failure of several nodes at once; the listed nodes are one example of all
  /// equivalent failures.
  private init(_ failure: QuorumSurvey.Failure, _ names: QuorumNames) {
    self = [
      "nodes": failure.nodes.map { names.name($0) }, "count": failure.nodes.count,
      "device": failure.isDeviceLost, "survived": failure.isSurvived,
      "votes": failure.verdict?.votes, "needed": failure.verdict?.quorum,
    ]
  }
}

/// One case that the user asks about.
struct QuorumQuestion {
  let cluster: QuorumCluster

  init(
    _ settings: QuorumSettings, fail: [String], partition: String?, device: String?,
    coldStart: Bool
  ) throws {
    let nodes = QuorumNodeList(settings: settings)
    let failures = try fail.map { try nodes.ids($0) }
    let groups = try partition.map { try Self.groups($0, nodes) }
    let reach = try device.map { $0 == "none" ? [] : try nodes.ids($0) }
    var cluster = coldStart ? QuorumCluster(settings) : .running(settings)
    var left = settings.ids
    for failure in failures {
      left.subtract(failure)
      // With a cold start the failed nodes have never run, so there is nothing to wait for.
      if coldStart { continue }
      cluster.form([left], device: reach)
      if failure != failures.last || groups != nil { cluster.passWindow() }
    }
    if let groups {
      cluster.form(groups.map { $0.intersection(left) }, device: reach)
    } else if coldStart {
      cluster.form([left], device: reach)
    }
    self.cluster = cluster
  }

  private static func groups(_ text: String, _ nodes: QuorumNodeList) throws -> [Set<NodeID>] {
    var seen: Set<NodeID> = []
    return try text.split(separator: "/", omittingEmptySubsequences: false).map { part in
      let group = try nodes.ids(String(part))
      guard seen.isDisjoint(with: group) else {
        throw ValidationError("--partition \(text): a node can be in one group only")
      }
      seen.formUnion(group)
      return group
    }
  }
}

/// Reads lists of nodes: names or ids, separated by commas.
struct QuorumNodeList {
  let settings: QuorumSettings

  func ids(_ text: String) throws -> Set<NodeID> {
    Set(try text.split(separator: ",", omittingEmptySubsequences: false).map { try id(String($0)) })
  }

  func id(_ text: String) throws -> NodeID {
    let member =
      settings.members.first { $0.label == text }
      ?? settings.members.first { UInt32(text) == $0.id.rawValue }
    guard let member else {
      throw Failure(.refused, "no node has the name or nodeid \"\(escaped(text))\"; \(known)")
    }
    return member.id
  }

  private var known: String {
    if settings.members.isEmpty { return "the file lists no nodes" }
    return "the nodes are " + settings.members.map { escaped($0.label) }.joined(separator: ", ")
  }
}
