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

  /// Runs `corosync-edit`, and agrees to its question; `isSuccess` is nil if it was killed.
  func run(_ words: [String], on node: Int, killedInStep step: Int?) throws -> (
    isSuccess: Bool?, output: String
  )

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
  /// Commands that are joined by `&&`, and the position of the machine on which they are typed.
  private struct Line {
    var commands: [[String]]
    var node: Int
  }

  /// Runs the first command, and those that are advised; returns the violated conditions.
  ///
  /// Each moved link may take one command, and two more are allowed.
  public func play(on cluster: some RenumberedCluster) throws -> [String] {
    let wanted = renumbering(cluster.formerFile, cluster.prefix)
    var transcript: [String] = []
    // If all daemons were restarted with corrected names, nothing is left to do.
    if try differences(of: cluster, from: wanted).isEmpty { return [] }
    if living.count == 1, try hasTwoNode || !cluster.faults().isEmpty {
      return try askWithoutMajority(cluster)
    }
    var line = try firstLine(cluster, wanted, &transcript)
    var kill = killedStep
    var failures: [String] = []
    let commandLimit = max(links.count, 1) + 2
    for count in 1...commandLimit {
      var reply: (isSuccess: Bool?, output: String) = (true, "")
      for words in line.commands where reply.isSuccess == true {
        reply = try cluster.run(words, on: line.node, killedInStep: kill)
        transcript.append("\(words.joined(separator: " ")): \(reply)")
        if reply.isSuccess == true { failures += try untruths(ofSuccess: words, cluster) }
        // A refused command has no steps.
        if reply.isSuccess != false { kill = nil }
      }
      if try differences(of: cluster, from: wanted).isEmpty || count == commandLimit { break }
      if reply.isSuccess == nil, repeatsCommand { continue }
      line = try lineAfter(reply.output, line) ?? advice(cluster, &transcript)
    }
    failures += try differences(of: cluster, from: wanted)
    failures += try lossOfNames(in: cluster, from: wanted)
    if try cluster.hasLostQuorum() { failures.append("the only quorate partition lost quorum") }
    return failures.isEmpty ? [] : ["\(self)"] + failures + transcript
  }

  /// The last of two nodes has no majority, and `doctor` has to say what is missing.
  private func askWithoutMajority(_ cluster: some RenumberedCluster) throws -> [String] {
    var transcript: [String] = []
    let line = try advice(cluster, &transcript)
    for words in line.commands where words == ["doctor", "--fix"] {
      transcript.append(try cluster.run(words, on: line.node, killedInStep: nil).output)
    }
    if try cluster.faults().isEmpty, try cluster.faultsOfLinks().isEmpty { return [] }
    let isNamed = transcript.contains { $0.contains(/majority|is down|not quorate|wait_for_all/) }
    return isNamed ? [] : ["\(self)", "the missing majority is not named"] + transcript
  }

  private func firstLine(
    _ cluster: some RenumberedCluster, _ wanted: String, _ transcript: inout [String]
  ) throws -> Line {
    let path = try cluster.offer(wanted)
    switch command {
    case .advised: return try advice(cluster, &transcript)
    case .apply where isOnlyStopped && wanted == cluster.formerFile:
      return try advice(cluster, &transcript)
    case .apply: return Line(commands: [["apply", path, "--in-steps"]], node: desk)
    case .edit: return Line(commands: [["edit", "--in-steps"]], node: desk)
    case .linkMove: return Line(commands: links.map { move(of: $0, cluster.prefix) }, node: desk)
    }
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

  /// Returns the line with the `--force` that a refusal names; nil if it names none.
  private func lineAfter(_ output: String, _ line: Line) -> Line? {
    // Only a choice between two quorate partitions, or a dead node, is a reason to override anything.
    let allowed = (hasTwoNode ? ["quorum"] : []) + (dead == nil ? [] : ["members"])
    let words = line.commands.joined()
    let check = allowed.first { output.contains("--force \($0)") && !words.contains($0) }
    return check.map { check in
      Line(commands: line.commands.map { $0 + ["--force", check] }, node: line.node)
    }
  }

  /// Returns the first commands in the next step of `doctor`.
  private func advice(_ cluster: some RenumberedCluster, _ transcript: inout [String]) throws
    -> Line
  {
    let output = try cluster.run(["doctor"], on: desk, killedInStep: nil).output
    transcript.append("doctor: \(output)")
    let step = output.split(separator: "\n").drop { !$0.hasPrefix("next step") }
    let text = step.first { $0.contains("corosync-edit ") }
    // If the machines have several unused networks in common, only the user knows the right one.
    let line = (text ?? "").replacing("NETWORK", with: otherNetwork(cluster.prefix))
    let commands = line.split(separator: "corosync-edit ", omittingEmptySubsequences: false)
      .dropFirst().map { $0.split(separator: " ").filter { $0 != "&&" }.map(String.init) }
    let named = cluster.machineNames.firstIndex { line.contains("on \($0): corosync-edit ") }
    return Line(commands: commands, node: named ?? desk)
  }

  private func untruths(ofSuccess words: [String], _ cluster: some RenumberedCluster) throws
    -> [String]
  {
    let settings = Set(try cluster.contents().map(EditScenario.Texts.settings))
    let faults = try cluster.faults() + (settings.count > 1 ? ["the nodes differ"] : [])
    return faults.map { "\(words[0]) has succeeded, but \($0)" }
  }

  private func differences(of cluster: some RenumberedCluster, from wanted: String) throws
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
