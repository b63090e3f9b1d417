/// Checks that the file and the device's settings meet the requirements of a quorum device.
struct DeviceRequirementsCheck {
  let configuration: Configuration

  func checkFile() throws(EditError) {
    let provider = configuration.quorum.provider?.value
    guard provider == "corosync_votequorum" else {
      throw .refused(
        "a quorum device requires votequorum, but quorum.provider is "
          + (provider.map { "\"\(redacted($0))\"" } ?? "not set"),
        instead: "set it to corosync_votequorum and restart corosync on all nodes first")
    }
    if configuration.nodes.isEmpty {
      throw .refused(
        "a quorum device needs a nodelist, which this file does not have",
        instead: "list the nodes first")
    }
    if configuration.totem.clusterName?.value.isEmpty ?? true {
      throw .refused(
        "a quorum device requires totem.cluster_name, which corosync-qnetd uses to identify the "
          + "cluster",
        instead: "set it and restart corosync on all nodes first")
    }
  }

  /// Returns the value of `votes` for an algorithm; nil if the daemon works it out by itself.
  ///
  /// Throws if the device would have no votes.
  func votes(for algorithm: DeviceAlgorithm, asked: UInt32?) throws(EditError) -> UInt32? {
    let quorum = QuorumSettings(configuration)
    let allButOne = max(quorum.votesOfNodes, 1) - 1
    let needed = algorithm == .ffsplit ? 1 : allButOne
    let votes = asked ?? needed
    if votes == 0 {
      throw .refused(
        "the quorum device would have 0 votes, and so no effect",
        instead: "give it votes (with the lms algorithm it has those of all nodes but one)")
    }
    // The daemon's default, one vote less than the nodes have, suits only lms. It applies only if
    // each node has one vote and the file has no `expected_votes`.
    let daemonHasDefault =
      algorithm == .lms && quorum.hasOneVotePerNode && configuration.quorum.expectedVotes == nil
    if daemonHasDefault, asked == nil { return nil }
    return votes
  }

  /// Throws for settings that corosync-qdevice refuses or that don't fit this cluster.
  func check(_ settings: DeviceSettings) throws(EditError) {
    if let host = settings.host { try check(host: host) }
    if settings.port == 0 { throw Self.outOfRange("port", 0, "1 to 65535") }
    let times: [(String, Milliseconds?, ClosedRange<UInt32>)] = [
      ("timeout", settings.timeout, 1...UInt32.max),
      ("sync_timeout", settings.syncTimeout, 1...UInt32.max),
      ("connect_timeout", settings.connectTimeout, 1000...120_000),
      ("heuristics timeout", settings.heuristics.timeout, 1000...120_000),
      ("heuristics sync_timeout", settings.heuristics.syncTimeout, 1000...120_000),
      ("heuristics interval", settings.heuristics.interval, 1000...3_600_000),
    ]
    for (name, time, range) in times {
      guard let time, !range.contains(time.rawValue) else { continue }
      let allowed = "\(range.lowerBound) to \(range.upperBound) ms"
      throw Self.outOfRange(
        name, time.rawValue, range.upperBound == .max ? "1 or more" : allowed)
    }
    try check(settings.heuristics.commands)
  }

  private static func outOfRange(_ setting: String, _ value: UInt32, _ range: String) -> EditError {
    .refused(
      "\(setting) \"\(value)\" is out of range", instead: "corosync-qdevice accepts \(range)")
  }

  /// Throws if the host of corosync-qnetd is invalid.
  private func check(host: String) throws(EditError) {
    if host.isEmpty {
      throw .refused(
        "the corosync-qnetd host is empty",
        instead:
          "specify its IP address or host name")
    }
    // A host name may end with the dot of the DNS root.
    let name = host.hasSuffix(".") ? String(host.dropLast()) : host
    guard IPAddress(host) != nil || HostNameValidator.isPlausible(name) else {
      throw .refused(
        "host \"\(redacted(host))\" is neither an IP address nor a host name",
        instead: "a host name consists of letters, digits, \"-\", \"_\" and dots")
    }
  }

  private func check(_ commands: [DeviceHeuristics.Command]) throws(EditError) {
    let namesInFile = configuration.quorum.device?.heuristics.commands.keys.map { $0 } ?? []
    let count = Set(namesInFile + commands.map(\.name)).count
    if count > DeviceHeuristics.limit {
      throw .refused(
        "\(counted(count, "command")) exceed the limit of \(DeviceHeuristics.limit), so "
          + "corosync-qdevice would run none")
    }
    var names: Set<String> = []
    for command in commands {
      let reason: String? =
        if !names.insert(command.name).inserted {
          "it is given twice"
        } else if command.name.isEmpty || command.name.contains(".") {
          "its name must not be empty or contain a dot"
        } else {
          HeuristicsCommand(command.line.utf8).flaw?.description
        }
      if let reason {
        throw .refused(
          "command \"\(redacted(command.name))\" would not work as intended: \(reason)")
      }
    }
  }
}
