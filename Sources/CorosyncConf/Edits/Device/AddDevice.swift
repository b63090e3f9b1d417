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
    // Without a mode the heuristics would never run.
    if settings.heuristics.mode == nil, !settings.heuristics.isEmpty {
      settings.heuristics.mode = .sync
    }
    self.settings = settings
  }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let configuration = index.configuration
    try Self.refusePresent(in: configuration)
    let requirements = DeviceRequirementsCheck(configuration: configuration)
    try requirements.checkFile()
    try requirements.check(settings)
    let votes = try requirements.votes(for: algorithm, asked: settings.votes)
    // If `votes` is nil, the daemon computes them, and the file has no `expected_votes` to adjust.
    let keys = given([("model", "net"), ("votes", votes.map { "\($0)" })]) + settings.devicePairs
    let subsections = [
      NewSection("net", settings.netPairs), NewSection("heuristics", settings.heuristics.pairs),
    ]
    let device = NewSection("device", keys, subsections.filter { !$0.pairs.isEmpty })
    return try twoNodeRemoval(configuration)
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
      throw .deviceKeysOutsideSection
    }
  }

  private func twoNodeRemoval(_ configuration: Configuration) throws(EditError) -> [SourceEdit] {
    guard configuration.quorum.twoNode?.value == true else { return [] }
    return try UnsetKey(QuorumOption.twoNode.path).edits(in: configuration.index)
  }
}

/// Removes the quorum device, whatever its model, with everything in its section.
///
/// `two_node` is enabled if the cluster has two nodes and neither would be quorate alone, with the
/// same exceptions as in ``RemoveNode``.
///
/// If nodes and the device are lost together, apply this after their ``RemoveNode`` operations, in the
/// same change: either removal alone can cost the remaining nodes their quorum.
///
/// Throws ``EditError`` if there is no device.
public struct RemoveDevice: EditOperation {
  /// True if `two_node: 1` is written in any case.
  public let restoresTwoNode: Bool

  /// Creates the removal; `restoringTwoNode` writes `two_node: 1` in any case.
  public init(restoringTwoNode: Bool = false) { restoresTwoNode = restoringTwoNode }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    if index.sections(.device).isEmpty {
      let hasDeviceKeys = !Projection(index.document).entries(prefix: "quorum.device.").isEmpty
      throw hasDeviceKeys ? .deviceKeysOutsideSection : .noDevice
    }
    let quorumUpdater = QuorumSectionUpdater(index.configuration)
    let removal =
      try UnsetKey(.device).edits(in: index) + quorumUpdater.expectedVotesEdits(deviceVotes: 0)
    guard restoresTwoNode else { return try removal + quorumUpdater.twoNodeEdits(after: removal) }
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
    let configuration = index.configuration
    try Self.requireDevice(in: configuration)
    try DeviceRequirementsCheck(configuration: configuration).check(settings)
    return try voteEdits(configuration)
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
    if !hasSection { throw .deviceKeysOutsideSection }
  }

  /// Returns the edits of `votes`; empty if neither the votes nor the algorithm change.
  private func voteEdits(_ configuration: Configuration) throws(EditError) -> [SourceEdit] {
    guard settings.votes != nil || settings.algorithm != nil else { return [] }
    let path = ConfigurationPath.device.appending("votes")
    let algorithmInFile = configuration.quorum.device?.net.algorithm?.value ?? "ffsplit"
    // `algorithm` is nil for `2nodelms` and `test`. It is not known how many votes these need, so
    // the given votes are used unchanged.
    let algorithm = settings.algorithm ?? DeviceAlgorithm(rawValue: algorithmInFile)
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
    // There are no votes to write, so the key goes and the daemon computes them.
    return index.pair(path) == nil ? [] : try UnsetKey(path).edits(in: index)
  }
}

extension EditError {
  fileprivate static let deviceWithoutModel = EditError.refused(
    "the \"quorum.device\" section has no \"model\", so corosync ignores it",
    advising: .removeDevice)

  fileprivate static let noDevice = EditError.refused(
    "there is no quorum device", advising: .addDevice)

  fileprivate static let deviceKeysOutsideSection = EditError.refused(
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
