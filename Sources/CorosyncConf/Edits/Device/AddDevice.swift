/// Adds a quorum device of model net: a section `quorum.device` with the votes that its algorithm
/// needs.
///
/// `two_node` is removed, since it can't be combined with a device and a reload disables it. If the
/// file has `expected_votes`, the value is adjusted so that it still counts all votes, here and in
/// ``RemoveDevice`` and ``SetDevice``.
///
/// Throws ``EditError`` if the file can't have a device or a setting does not fit.
public struct AddDevice: EditOperation {
  private let algorithm: DeviceAlgorithm
  private let settings: DeviceSettings

  /// Creates the addition of a device; `host` and `algorithm` replace those in `settings`.
  ///
  /// - Parameters:
  ///   - host: The name or address of the host that runs corosync-qnetd.
  ///   - algorithm: The algorithm that decides which partition gets the device's votes.
  ///   - settings: The other settings of the device.
  public init(
    host: String, algorithm: DeviceAlgorithm, _ settings: DeviceSettings = DeviceSettings()
  ) {
    self.algorithm = algorithm
    var settings = settings
    settings.host = host
    settings.algorithm = algorithm
    if settings.heuristics.mode == nil, !settings.heuristics.isEmpty {
      settings.heuristics.mode = .sync
    }
    self.settings = settings
  }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let configuration = Configuration(index.document)
    try Self.refusePresent(in: configuration)
    let requirements = DeviceRequirementsCheck(configuration: configuration)
    try requirements.checkFile()
    try requirements.check(settings)
    let votes = try requirements.votes(for: algorithm, asked: settings.votes)
    let device = NewSection(
      "device", given([("model", "net"), ("votes", votes.map { "\($0)" })]) + settings.devicePairs,
      [
        NewSection("net", settings.netPairs), NewSection("heuristics", settings.heuristics.pairs),
      ].filter { !$0.pairs.isEmpty })
    return try withoutTwoNode(configuration)
      + QuorumSectionUpdater(configuration).expectedVotesEdits(deviceVotes: votes ?? 0)
      + [index.adding(device, to: .quorum)]
  }

  private static func refusePresent(in configuration: Configuration) throws(EditError) {
    if let device = configuration.quorum.device {
      let host = device.net.host.map { ", with host \"\(redacted($0.value))\"" } ?? ""
      throw .refused("a quorum device is already configured\(host)", advising: .changeDevice)
    }
    if !configuration.index.sections(.device).isEmpty { throw .deviceWithoutModel }
    if !configuration.projection.entries(prefix: "quorum.device.").isEmpty {
      throw .deviceWrittenOtherwise
    }
  }

  private func withoutTwoNode(_ configuration: Configuration) throws(EditError) -> [SourceEdit] {
    guard configuration.quorum.twoNode?.value == true else { return [] }
    return try UnsetKey(QuorumOption.twoNode.path).edits(in: configuration.index)
  }
}

/// Removes the quorum device, whatever its model, with everything in its section.
///
/// `two_node` is enabled if the cluster has two nodes and neither would be quorate alone, with the
/// same exceptions as in ``RemoveNode``.
///
/// Throws ``EditError`` if there is no device.
public struct RemoveDevice: EditOperation {
  /// True if `two_node: 1` is written in any case.
  public let restoresTwoNode: Bool

  /// Creates the removal; `restoringTwoNode` writes `two_node: 1` in any case.
  public init(restoringTwoNode: Bool = false) { restoresTwoNode = restoringTwoNode }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    if index.sections(.device).isEmpty {
      let isPresent = !Projection(index.document).entries(prefix: "quorum.device.").isEmpty
      throw isPresent ? .deviceWrittenOtherwise : .noDevice
    }
    let adjustment = QuorumSectionUpdater(Configuration(index.document))
    let removal =
      try UnsetKey(.device).edits(in: index) + adjustment.expectedVotesEdits(deviceVotes: 0)
    guard restoresTwoNode else { return try removal + adjustment.twoNodeEdits(after: removal) }
    return try removal + SetKey(QuorumOption.twoNode.path, to: "1").edits(in: index)
  }
}

/// Changes settings of the quorum device.
///
/// With a new algorithm the device also gets the votes that this algorithm needs. Heuristics with
/// commands get mode sync if they have no mode.
///
/// Throws ``EditError`` if there is no device of model net or a setting does not fit.
public struct SetDevice: EditOperation {
  /// The new settings.
  public let settings: DeviceSettings

  /// Creates the change of the existing device.
  public init(_ settings: DeviceSettings) { self.settings = settings }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let configuration = Configuration(index.document)
    try Self.requireDevice(in: configuration)
    try DeviceRequirementsCheck(configuration: configuration).check(settings)
    return try votes(configuration)
      + index.setting(settings.devicePairs, in: .device)
      + index.setting(settings.netPairs, in: .device.appending("net"))
      + index.setting(heuristics(configuration).pairs, in: .device.appending("heuristics"))
  }

  /// Returns the heuristics to write, with mode sync added if there are commands but no mode.
  ///
  /// Without a mode the commands would never run.
  private func heuristics(_ configuration: Configuration) -> DeviceHeuristics {
    var heuristics = settings.heuristics
    if !heuristics.commands.isEmpty, configuration.quorum.device?.heuristics.mode == nil {
      heuristics.mode = heuristics.mode ?? .sync
    }
    return heuristics
  }

  private static func requireDevice(in configuration: Configuration) throws(EditError) {
    let hasSection = !configuration.index.sections(.device).isEmpty
    guard let device = configuration.quorum.device else {
      throw hasSection ? .deviceWithoutModel : .noDevice
    }
    if device.model.value != "net" {
      throw .refused(
        "the quorum device has model \"\(redacted(device.model.value))\", which is not supported",
        advising: .replaceDevice)
    }
    if !hasSection { throw .deviceWrittenOtherwise }
  }

  /// Returns the edits of `votes`; empty if neither the votes nor the algorithm change.
  private func votes(_ configuration: Configuration) throws(EditError) -> [SourceEdit] {
    guard settings.votes != nil || settings.algorithm != nil else { return [] }
    let path = ConfigurationPath.device.appending("votes")
    let former = configuration.quorum.device?.net.algorithm?.value ?? "ffsplit"
    // It is not known here how many votes `2nodelms` and `test` need, so with these algorithms the
    // given votes are used unchanged.
    let algorithm = settings.algorithm ?? DeviceAlgorithm(rawValue: former)
    var votes = settings.votes
    if let algorithm {
      votes = try DeviceRequirementsCheck(configuration: configuration)
        .votes(for: algorithm, asked: votes)
    }
    let index = configuration.index
    if let votes {
      return try SetKey(path, to: "\(votes)").edits(in: index)
        + QuorumSectionUpdater(configuration).expectedVotesEdits(deviceVotes: votes)
    }
    return index.pair(path) == nil ? [] : try UnsetKey(path).edits(in: index)
  }
}

/// Checks that the file and the device's settings meet the requirements of a quorum device.
private struct DeviceRequirementsCheck {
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
    let all = algorithm == .ffsplit ? 1 : max(quorum.votesOfNodes, 1) - 1
    if (asked ?? all) == 0 {
      throw .refused(
        "the quorum device would have 0 votes, and so no effect",
        instead: "give it votes (with the lms algorithm it has those of all nodes but one)")
    }
    // If the file has `expected_votes`, the daemon needs the device's votes in the file too.
    let isKnown =
      algorithm == .lms && quorum.hasOneVotePerNode && configuration.quorum.expectedVotes == nil
    return isKnown ? asked : asked ?? all
  }

  /// Throws for settings that corosync-qdevice refuses or that don't fit this cluster.
  func check(_ settings: DeviceSettings) throws(EditError) {
    if let host = settings.host { try check(host: host, settings.hostAddresses) }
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

  private func check(host: String, _ known: [IPAddress]) throws(EditError) {
    if host.isEmpty {
      throw .refused(
        "the corosync-qnetd host is empty",
        instead:
          "specify its IP address or host name")
    }
    // An IPv6 address may name its interface, and a host name may end with the dot of the DNS root.
    let name = host.hasSuffix(".") ? String(host.dropLast()) : host
    guard IPAddress(host) != nil || HostNameValidator.isPlausible(name) else {
      throw .refused(
        "host \"\(redacted(host))\" is neither an IP address nor a host name",
        instead: "a host name consists of letters, digits, \"-\", \"_\" and dots")
    }
    let identities = ([IPOrHostName(name)] + known.map(IPOrHostName.address)).map(\.identity)
    for node in configuration.nodes {
      let texts = node.addresses.texts + [node.name?.value].compactMap(\.self)
      if texts.contains(where: { identities.contains(IPOrHostName($0).identity) }) {
        throw .refused(
          "host \"\(redacted(host))\" is \(node.quotedMention) of this cluster",
          instead: "corosync-qnetd must run outside the cluster")
      }
    }
  }

  private func check(_ commands: [DeviceHeuristics.Command]) throws(EditError) {
    let former = configuration.quorum.device?.heuristics.commands.keys.map { $0 } ?? []
    let count = Set(former + commands.map(\.name)).count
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

extension EditError {
  fileprivate static let deviceWithoutModel = EditError.refused(
    "the \"quorum.device\" section has no \"model\", so corosync ignores it",
    advising: .removeDevice)

  fileprivate static let noDevice = EditError.refused(
    "there is no quorum device", advising: .addDevice)

  fileprivate static let deviceWrittenOtherwise = EditError.refused(
    "quorum device keys are set outside a \"device\" section",
    instead: "move them there first")
}

extension DocumentIndex {
  /// Returns the edits that set keys in a section of the device; a missing section is added at the
  /// end of the section around it.
  fileprivate func setting(
    _ pairs: [KeyValue], in path: ConfigurationPath
  ) throws(EditError) -> [SourceEdit] {
    if pairs.isEmpty { return [] }
    if sections(path).isEmpty {
      return [try adding(NewSection(path.last.name, pairs), to: path.parent ?? .quorum)]
    }
    var edits: [SourceEdit] = []
    for (key, value) in pairs {
      edits += try SetKey(path.appending(key), to: value).edits(in: self)
    }
    return edits
  }

  /// Returns the edit that adds a new section at the end of an existing one.
  fileprivate func adding(
    _ section: NewSection, to parent: ConfigurationPath
  ) throws(EditError) -> SourceEdit {
    guard let around = sections(parent).last else { throw .noSuchSection(parent) }
    let indentation = KeyLineStyle(section: around, in: self).indentation
    return InsertionPoint(atEndOfSection: around, of: document)
      .insert(
        try section.lines(indentation, step: document.indentationStep, document.lineEnd))
  }
}

extension ConfigurationPath {
  /// `quorum.device`.
  fileprivate static let device = quorum.appending("device")
}
