/// A cluster whose machines get new addresses before its file does, with the user who finishes that.
///
/// The simulation and real clusters play the same scenarios, with the same judge.
public struct RenumberingScenario: Sendable, CustomStringConvertible {
  public enum Addresses: CaseIterable, Sendable {
    /// Unused addresses in the same network.
    case unused

    /// Each machine gets the old address of the next one, and the last one that of the first.
    case rotated

    /// Addresses in another network, in which the other machines have one too.
    case otherNetwork
  }

  /// What has happened to the renumbered machines since.
  public enum Daemon: CaseIterable, Sendable {
    case untouched, stopped

    /// Its file was corrected by hand, and corosync was restarted with it.
    case corrected
  }

  /// The user's first command.
  public enum Command: CaseIterable, Sendable { case advised, linkMove, apply, edit }

  public var nodeCount = 3
  public var linkCount = 1
  public var isOnPmxcfs = false
  public var hasTwoNode = false

  /// The positions of the renumbered machines, from 0.
  public var moved = [2]

  /// The links on which they are renumbered.
  public var links = [0]
  public var addresses = Addresses.unused
  public var daemon = Daemon.untouched

  /// The position of the machine on which the user works.
  public var desk = 0
  public var command = Command.advised

  /// The number of the step in which the first command is killed; nil if it is not.
  public var killedStep: Int?

  /// True if the user then repeats the command, and does not ask `doctor`.
  public var repeatsCommand = false

  /// Creates the scenario in which the last of three machines has a new address.
  public init(_ adjust: (inout Self) -> Void = { _ in }) { adjust(&self) }

  public init(seed: UInt64) {
    var random = SplitMix64(seed: seed)
    nodeCount = random.number(2...5)
    linkCount = random.number(1...2)
    isOnPmxcfs = random.chance(50)
    hasTwoNode = nodeCount == 2 && random.chance(50)
    let count = random.pick([1, 1, nodeCount, random.number(1...nodeCount)])
    moved = Array((0..<nodeCount).shuffled(using: &random).prefix(count)).sorted()
    links = linkCount == 1 ? [0] : random.pick([[0], [1], [0, 1]])
    addresses = random.pick(Addresses.allCases)
    if addresses == .rotated && count == 1 || addresses == .otherNetwork && links.count > 1 {
      addresses = .unused
    }
    // A machine that is still a member has no reason to be touched.
    daemon = links.count < linkCount ? .untouched : random.pick([.untouched] + Daemon.allCases)
    desk = random.number(0...(nodeCount - 1))
    command = random.pick(Command.allCases)
    killedStep = random.chance(60) ? random.number(1...6) : nil
    repeatsCommand = random.chance(50)
  }

  public var description: String {
    let kill = killedStep.map {
      ", killed in step \($0), \(repeatsCommand ? "repeated" : "advised")"
    }
    return "\(nodeCount) nodes, \(linkCount) links\(isOnPmxcfs ? ", pmxcfs" : "")"
      + "\(hasTwoNode ? ", two_node" : ""); \(moved) on links \(links): \(addresses), \(daemon); "
      + "\(command) on \(desk)\(kill ?? "")"
  }

  // MARK: Addresses

  /// Returns the address that a machine had on a link; `prefix` has its first two bytes.
  public func oldAddress(of node: Int, on link: Int, _ prefix: String) -> String {
    "\(prefix).\(link).\(node + 1)"
  }

  /// Returns the address that a machine should have in the file.
  public func newAddress(of node: Int, on link: Int, _ prefix: String) -> String {
    let old = oldAddress(of: node, on: link, prefix)
    guard links.contains(link) else { return old }
    switch (addresses, moved.firstIndex(of: node)) {
    case (.otherNetwork, _): return "\(prefix).2.\(node + 1)"
    case (_, nil): return old
    case (.unused, _): return "\(prefix).\(link).\(node + 31)"
    case (.rotated, let position?):
      return oldAddress(of: moved[(position + 1) % moved.count], on: link, prefix)
    }
  }

  /// Returns the addresses of a machine's interface for a link, after the renumbering.
  public func interface(of node: Int, on link: Int, _ prefix: String) -> [String] {
    let old = oldAddress(of: node, on: link, prefix)
    let new = newAddress(of: node, on: link, prefix)
    return moved.contains(node) || old == new ? [new] : [old, new]
  }

  /// Returns a file with the new addresses.
  public func renumbering(_ text: String, _ prefix: String) -> String {
    var replacements: [String: String] = [:]
    for node in 0..<nodeCount {
      for link in links {
        replacements[oldAddress(of: node, on: link, prefix)] = newAddress(
          of: node, on: link, prefix)
      }
    }
    return text.replacing(/\d+\.\d+\.\d+\.\d+/) {
      replacements[String($0.output)] ?? String($0.output)
    }
  }
}

/// The machines of a ``RenumberingScenario``, after they were renumbered.
public protocol RenumberedCluster {
  /// The first two bytes of the addresses.
  var prefix: String { get }

  /// The file from before the renumbering.
  var formerFile: String { get }

  /// Makes a file available on all machines, also as the result of `edit`; returns its path.
  func offer(_ text: String) throws -> String

  /// Runs `corosync-edit`, and agrees to its question; `isSuccess` is nil if it was killed.
  func run(_ words: [String], on node: Int, killedInStep step: Int?) throws -> (
    isSuccess: Bool?, output: String
  )

  /// Returns the files of all machines, and what their daemons run.
  func contents() throws -> [String]

  /// Returns the reasons why the machines are not one quorate cluster without unfinished work.
  func faults() throws -> [String]

  /// Returns true if the only partition that had quorum after the renumbering has lost it since.
  func hasLostQuorum() throws -> Bool
}

// MARK: The user and the judge

extension RenumberingScenario {
  private typealias Line = [[String]]

  /// Runs the first command, and at most two that are advised; returns the violated conditions.
  public func play(on cluster: some RenumberedCluster) throws -> [String] {
    let wanted = renumbering(cluster.formerFile, cluster.prefix)
    var transcript: [String] = []
    var line = try firstLine(cluster, wanted, &transcript)
    var kill = killedStep
    var failures: [String] = []
    for count in 0...2 {
      var reply: (isSuccess: Bool?, output: String) = (true, "")
      for words in line where reply.isSuccess == true {
        reply = try cluster.run(words, on: desk, killedInStep: kill)
        transcript.append("\(words.joined(separator: " ")): \(reply)")
        if reply.isSuccess == true { failures += try untruths(ofSuccess: words, cluster) }
        // A refused command has no steps.
        if reply.isSuccess != false { kill = nil }
      }
      if try differences(of: cluster, from: wanted).isEmpty || count == 2 { break }
      if reply.isSuccess == nil, repeatsCommand { continue }
      line = try lineAfter(reply.output, line) ?? advice(cluster, &transcript)
    }
    failures += try differences(of: cluster, from: wanted)
    if try cluster.hasLostQuorum() { failures.append("the only quorate partition lost quorum") }
    return failures.isEmpty ? [] : ["\(self)"] + failures + transcript
  }

  private func firstLine(
    _ cluster: some RenumberedCluster, _ wanted: String, _ transcript: inout [String]
  ) throws -> Line {
    let path = try cluster.offer(wanted)
    switch command {
    case .advised: return try advice(cluster, &transcript)
    case .apply: return [["apply", path, "--in-steps"]]
    case .edit: return [["edit", "--in-steps"]]
    case .linkMove:
      return links.map { link in
        let move = ["link", "move", "\(link)"]
        if addresses == .otherNetwork { return move + ["--network", "\(cluster.prefix).2.0/24"] }
        return move
          + moved.flatMap {
            ["--addr", "\($0 + 1)=\(newAddress(of: $0, on: link, cluster.prefix))"]
          }
      }
    }
  }

  /// Returns the line with the `--force` that a refusal names; nil if it names none.
  private func lineAfter(_ output: String, _ line: Line) -> Line? {
    // Only a choice between two quorate partitions is a reason to override anything.
    guard hasTwoNode, output.contains("--force quorum") else { return nil }
    return line.map { $0 + ["--force", "quorum"] }
  }

  /// Returns the commands in the first line of `doctor` that has any.
  private func advice(_ cluster: some RenumberedCluster, _ transcript: inout [String]) throws
    -> Line
  {
    let output = try cluster.run(["doctor"], on: desk, killedInStep: nil).output
    transcript.append("doctor: \(output)")
    let text = output.split(separator: "\n").first {
      $0.contains("corosync-edit ") && !$0.contains("\"")
    }
    // If the machines have several unused networks in common, only the user knows the right one.
    let line = (text ?? "").replacing("NETWORK", with: "\(cluster.prefix).2.0/24")
    return line.split(separator: "corosync-edit ", omittingEmptySubsequences: false)
      .dropFirst().map { $0.split(separator: " ").filter { $0 != "&&" }.map(String.init) }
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
    let settings = EditScenario.Texts.settings(in: wanted)
    let others = try cluster.contents().map(EditScenario.Texts.settings).filter { $0 != settings }
    return try cluster.faults() + others.prefix(1).map { "a node has or runs \($0)" }
  }
}
