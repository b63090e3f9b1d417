import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

struct QuorumSimulateCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "simulate",
    abstract: "Show which node failures and network splits a cluster survives.",
    discussion: """
      By default all cases are simulated. --fail and --partition simulate only one; the command then \
      fails if no partition is quorate. If corosync runs with this file, nodes that are offline \
      and a quorum device that does not vote count as failed. No running cluster is needed or \
      changed.

        corosync-edit quorum simulate --fail uno,dos
        corosync-edit quorum simulate --partition uno,dos/tres,cuatro \\
          --device uno,dos
        corosync-edit quorum simulate new.conf --before old.conf
      """)

  @OptionGroup var input: InputFileOptions

  @Option(
    help: ArgumentHelp("Show what changes from this file to the other.", valueName: "file"),
    completion: .file())
  var before: String?

  @Option(
    help: ArgumentHelp(
      "These nodes fail at the same time; if given again, one group after another.",
      valueName: "nodes"))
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

  @Flag(help: "Simulate a cold start: all nodes were down, and each group starts separately.")
  var coldStart = false

  @Flag(help: "Don't query the running corosync.")
  var offline = false

  @OptionGroup var output: OutputOptions

  private var asksForOneCase: Bool { !fail.isEmpty || partition != nil }

  func validate() throws {
    if asksForOneCase {
      if before != nil {
        throw ValidationError("--before can't be combined with --fail or --partition")
      }
    } else if device != nil || coldStart {
      throw ValidationError("--device and --cold-start need --fail or --partition")
    }
  }

  func run() throws {
    let release = input.named.target.release
    let loaded = try load(input.files.path, for: release)
    if let before {
      try compare(try load(before, for: release), loaded)
    } else if asksForOneCase {
      try answer(QuorumSettings(loaded.configuration), loaded.path)
    } else {
      try show(loaded)
    }
  }

  private func load(_ path: String, for release: Release) throws -> ConfigurationWithUidgid {
    let loaded = try ConfigurationWithUidgid(path, for: release)
    try loaded.report(to: console, asJSON: console.format == .json)
    try loaded.configuration.checkNodeCount(at: loaded.path)
    return loaded
  }

  /// Returns the running cluster from which the failures start; nil if only the file counts.
  private func liveQuorum() -> LiveQuorum? {
    let path = input.files.path
    let isLiveFile = path == LocalDaemonProcess.file() || ClusterStateReader.isInUse(path)
    guard isLiveFile, !offline, !coldStart else { return nil }
    let reason: String
    do {
      let target = try TargetFile(input.filesForReading, console)
      if let live = try target.dryRunEditor().liveQuorum() { return live }
      reason = target.reasonForNoCluster ?? "no cluster"
    } catch {
      reason = "\(error)"
    }
    console.complain("warning: answering from the file alone, as if nothing were down: \(reason)")
    return nil
  }

  private func show(_ loaded: ConfigurationWithUidgid) throws {
    let settings = QuorumSettings(loaded.configuration)
    let survey = liveQuorum().map { QuorumSurvey($0) } ?? QuorumSurvey(settings)
    let warnings = loaded.configuration.quorumWarnings
    try console.print(
      JSONObject(survey, warnings, file: loaded.path),
      QuorumSimulationText.lines(survey, warnings: warnings, path: loaded.path))
  }

  private func compare(_ old: ConfigurationWithUidgid, _ new: ConfigurationWithUidgid) throws {
    let effect = QuorumEffect(from: old.configuration, to: new.configuration)
    let before = QuorumSurvey(QuorumSettings(old.configuration))
    let after = QuorumSurvey(QuorumSettings(new.configuration))
    let oldWarnings = old.configuration.quorumWarnings
    let newWarnings = new.configuration.quorumWarnings
    let warnings =
      [effect.warning].compactMap(\.self) + newWarnings.filter { !oldWarnings.contains($0) }
    let json: JSONObject = [
      "summary": effect.description, "quorateAfterReload": effect.isQuorateAfterReload,
      "warnings": warnings, "before": JSONObject(before, oldWarnings, file: old.path),
      "after": JSONObject(after, newWarnings, file: new.path),
    ]
    try console.print(
      json, QuorumSimulationText.lines(effect, warnings: warnings, from: before, to: after))
  }

  /// Simulates the one case of `--fail` or `--partition`; `written` are the settings in the file.
  private func answer(_ written: QuorumSettings, _ path: String) throws {
    let live = liveQuorum()
    var settings = live?.settings ?? written
    // The file may have nodes that corosync has not loaded yet; the options can name those too.
    let known = settings.ids
    settings.members += written.members.filter { !known.contains($0.id) }
    let verdicts = try simulate(settings, from: live)
    let names = NodeAndRoleLabels(settings)
    let quorateParts = verdicts.count { !$0.quorate.isEmpty }
    var lines = verdicts.isEmpty ? ["no node is left"] : verdicts.map { Self.line($0, names) }
    if quorateParts > 1 { lines.append("warning: split brain: several partitions are quorate") }
    let json: JSONObject = [
      "file": path, "quorate": quorateParts > 0, "groups": verdicts.map { JSONObject($0, names) },
    ]
    if let outages = live?.outages, !outages.isEmpty, console.format == .text {
      console.note("note: starting from the running cluster: \(outages.joined(separator: "; "))")
    }
    try console.print(json.adding(JSONObject(startingFrom: live)), lines)
    if let partition, !partition.contains("/"), fail.isEmpty {
      console.note(
        "note: nodes that --partition leaves out count as failed; write a split as A,B/C")
    }
    if quorateParts == 0 { throw ExitStatus.refused.code }
  }

  /// Returns the verdict on each partition in the case that the options describe.
  private func simulate(_ settings: QuorumSettings, from live: LiveQuorum?) throws
    -> [QuorumVerdict]
  {
    let nodes = NodeListArgumentParser(members: QuorumMemberFinder(settings))
    return try QuorumCluster.after(
      fail.map(nodes.ids), splitInto: partition.map(nodes.groups),
      // Without --device all nodes see the device, which nil stands for.
      device: device.map { $0 == "none" ? [] : try nodes.ids($0) }, coldStart: coldStart, settings,
      from: live
    ).verdicts
  }

  private static func line(_ verdict: QuorumVerdict, _ names: NodeAndRoleLabels) -> String {
    let head = names.list(verdict.nodes)
    let votes = "\(counted(verdict.votes, "vote")), \(verdict.quorum) needed"
    let device = verdict.hasDeviceVotes ? ", the device votes for it" : ""
    if verdict.isDivided {
      return "\(head): only \(names.list(verdict.quorate)) quorate, \(votes)\(device)"
    }
    let waiting =
      verdict.waitsForAll && !verdict.isQuorate ? ", waits for all nodes (wait_for_all)" : ""
    return "\(head): \(verdict.isQuorate ? "quorate" : "NOT quorate"), \(votes)\(device)\(waiting)"
  }
}
