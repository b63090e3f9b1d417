/// The machines of a ``RenumberingScenario``, after they were renumbered.
public protocol RenumberedCluster {
  /// The first two bytes of the addresses.
  var prefix: String { get }

  /// The file from before the renumbering.
  var formerFile: String { get }

  /// The names of all machines, by position.
  var machineNames: [String] { get }

  /// Makes a file available on all machines, also as the result of `edit`; returns its path.
  func offer(_ text: String) throws -> String

  /// Runs `corosync-edit`, and agrees to its question.
  func run(_ command: TypedCommand, killedInStep step: Int?) throws -> AdviceFollower.Reply

  /// Returns the files of the living machines, and what their daemons run.
  func contents() throws -> [String]

  /// Returns the reasons why these machines are not one quorate cluster without unfinished work.
  func faults() throws -> [String]

  /// Returns the links between these machines that are down, or use outdated addresses.
  func faultsOfLinks() throws -> [String]

  /// Returns true if the only partition that had quorum after the renumbering has lost it since.
  func hasLostQuorum() throws -> Bool
}

// MARK: The user and the judge

extension RenumberingScenario {
  /// Runs the first command, and lets an ``AdviceFollower`` go on; returns the violated conditions.
  ///
  /// Each moved link may take one command, and two more are allowed. Then all living nodes are
  /// members, run the wanted file, and have no record. A command that has succeeded has left a
  /// whole cluster, and a partition that was the only quorate one has never lost quorum.
  public func play(on cluster: some RenumberedCluster) throws -> [String] {
    let wanted = renumbering(cluster.formerFile, cluster.prefix)
    // If all daemons were restarted with corrected names, nothing is left to do.
    if try differences(of: cluster, from: wanted).isEmpty { return [] }
    if living.count == 1, try hasTwoNode || !cluster.faults().isEmpty {
      return try askWithoutMajority(cluster)
    }
    let advised = AdvisedRenumbering(self, on: cluster, wanting: wanted)
    var follower = AdviceFollower(faultCount: links.count)
    var failures: [String] = []
    do {
      let first = try advised.run(all: firstCommands(cluster, wanted))
      try follower.runSession(after: first, on: advised)
    } catch let failure as AdviceFollower.Failure {
      failures.append(failure.flaw.rawValue)
    }
    if advised.commandCount > max(links.count, 1) + 2 { failures.append("too many commands") }
    failures += try advised.untruths + differences(of: cluster, from: wanted)
    failures += try lossOfNames(in: cluster, from: wanted)
    if try cluster.hasLostQuorum() { failures.append("the only quorate partition lost quorum") }
    return failures.isEmpty ? [] : ["\(self)"] + failures + advised.transcript
  }

  /// The last of two nodes has no majority, and `doctor` has to say what is missing.
  private func askWithoutMajority(_ cluster: some RenumberedCluster) throws -> [String] {
    let doctor = TypedCommand(arguments: ["doctor"], on: cluster.machineNames[desk])
    var transcript = [try cluster.run(doctor, killedInStep: nil).output]
    let offer = PrintedAdvice.offers(in: transcript[0], of: doctor, isCauseFixed: false).first
    for command in offer ?? [] where command.words.dropFirst() == ["doctor", "--fix"] {
      transcript.append(try cluster.run(command, killedInStep: nil).output)
    }
    if try cluster.faults().isEmpty, try cluster.faultsOfLinks().isEmpty { return [] }
    let isNamed = transcript.contains { $0.contains(/majority|is down|not quorate|wait_for_all/) }
    return isNamed ? [] : ["\(self)", "the missing majority is not named"] + transcript
  }

  private func firstCommands(_ cluster: some RenumberedCluster, _ wanted: String) throws
    -> [TypedCommand]
  {
    let path = try cluster.offer(wanted)
    let lines: [[String]] =
      switch command {
      case .advised: [["doctor"]]
      case .apply where isOnlyStopped && wanted == cluster.formerFile: [["doctor"]]
      case .apply: [["apply", path, "--in-steps"]]
      case .edit where isCorrectedAtDesk: [["apply", path, "--in-steps"]]
      case .edit: [["edit", "--in-steps"]]
      case .linkMove: links.map { move(of: $0, cluster.prefix) }
      }
    return lines.map { TypedCommand(arguments: $0, on: cluster.machineNames[desk]) }
  }

  /// True if the file that `edit` would open has the new addresses, so that there is nothing to type.
  private var isCorrectedAtDesk: Bool {
    daemon == .corrected && moved.contains(desk) && !isOnPmxcfs
  }

  /// True if no daemon runs with an old address.
  ///
  /// If the file needs no change either, the cluster looks like one that was stopped on purpose,
  /// which `apply` must not start.
  private var isOnlyStopped: Bool {
    daemon == .stopped && living.allSatisfy { moved.contains($0) || $0 == restartedBystander }
  }

  private func move(of link: Int, _ prefix: String) -> [String] {
    let move = ["link", "move", "\(link)"]
    if addresses == .otherNetwork { return move + ["--network", otherNetwork(prefix)] }
    return move + moved.flatMap { ["--addr", "\($0 + 1)=\(newAddress(of: $0, on: link, prefix))"] }
  }

  func untruths(ofSuccess command: TypedCommand, _ cluster: some RenumberedCluster) throws
    -> [String]
  {
    let settings = Set(try cluster.contents().map(EditScenario.Texts.settings))
    let faults = try cluster.faults() + (settings.count > 1 ? ["the nodes differ"] : [])
    return faults.map { "\(command) has succeeded, but \($0)" }
  }

  func differences(of cluster: some RenumberedCluster, from wanted: String) throws
    -> [String]
  {
    func settings(in text: String) -> [String] {
      let resolved = replacingAddresses(in: text) { _, _, written in
        (commonAddress(of: written, cluster.prefix) ?? written).replacing(":", with: "-")
      }
      return EditScenario.Texts.settings(in: resolved)
    }
    let expected = settings(in: wanted)
    let others = try cluster.contents().map(settings).filter { $0 != expected }
    let faults = try cluster.faults() + others.prefix(1).map { "a node has or runs \($0)" }
    return faults.isEmpty ? try cluster.faultsOfLinks() : faults
  }

  private func lossOfNames(in cluster: some RenumberedCluster, from wanted: String) throws
    -> [String]
  {
    // The first move takes all names along, so the second asks for an address on a healthy link.
    if command == .linkMove, links.count > 1 { return [] }
    let settings = EditScenario.Texts.settings(in: wanted)
    let areKept = try cluster.contents().allSatisfy {
      EditScenario.Texts.settings(in: $0) == settings
    }
    return hosts == nil || areKept ? [] : ["a host name with the right address was replaced"]
  }
}
