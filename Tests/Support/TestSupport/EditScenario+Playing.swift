/// A cluster, simulated or real, on which an ``EditScenario`` is played.
public protocol EditedCluster {
  var texts: EditScenario.Texts { get }

  /// Writes a file without this program; on pmxcfs to the shared file if it is for all nodes.
  func write(_ text: String, on nodes: [Int], reloading: Bool) throws

  /// Makes a text that of `edit`'s editor; returns the path of a file that has it.
  func offer(_ text: String) throws -> String

  /// Runs `corosync-edit` with `--yes`; returns whether it has succeeded, and all that it printed.
  func run(_ words: [String], on node: Int) throws -> (isSuccess: Bool, output: String)

  /// Returns the keys that a node's daemon has loaded, as a file or as corosync-cmapctl prints them.
  func loadedKeys(on node: Int) throws -> String

  /// Returns the files of all nodes, and on pmxcfs the shared one.
  func files() throws -> [String]

  /// Returns a value that changes whenever a node leaves or joins.
  func membership() throws -> String

  /// True if some file on some node has exactly this text.
  func keeps(_ text: String) throws -> Bool
}

extension EditScenario {
  /// Makes the hand edit; returns its text, or nil if the scenario has none.
  @discardableResult
  public func prepare(_ cluster: some EditedCluster) throws -> String? {
    guard let handEdit else { return nil }
    let text = cluster.texts.text(of: handEdit, wanting: change)
    try cluster.write(text, on: editedNodes, reloading: handEdit.isReloaded)
    return text
  }

  /// Returns the words of the user's command.
  public func words(for cluster: some EditedCluster) throws -> [String] {
    let path = try cluster.offer(cluster.texts.applying(change, to: cluster.texts.running))
    let steps = allowsSteps ? ["--in-steps"] : []
    return switch command {
    case .edit: ["edit"] + steps
    case .apply: ["apply", path] + steps
    case .operation: cluster.texts.operation(for: change) ?? []
    case .reload: ["reload"]
    case .verify: ["verify"]
    }
  }

  /// Runs the command after the hand edit, and follows its advice; returns what has gone wrong.
  ///
  /// The verdict on the first command must be the one that the scenario predicts. In the end, all
  /// daemons and files have the wanted settings, no member was lost, and the edit is still on some
  /// disk. Exchanged nodeids must be refused with the reason.
  public func play(on cluster: some EditedCluster, after edited: String?) throws -> [String] {
    let membership = try cluster.membership()
    let words = try words(for: cluster)
    let first = try cluster.run(words, on: desk)
    var failures: [String] = []
    if let isAcceptedAtOnce, first.isSuccess != isAcceptedAtOnce {
      failures.append("the verdict is wrong: \(first.output)")
    }
    var expected = cluster.texts.applying(change, to: cluster.texts.running)
    if change == .nodeIDs {
      if first.isSuccess || first.output.contains(/--in-steps|--restart/) && !isObstructed {
        failures.append(
          "an impossible file is accepted, or a way to it is offered: \(first.output)")
      }
      if !isObstructed, !first.output.contains("can't reassign a nodeid") {
        failures.append("the refusal does not say why the file is wrong: \(first.output)")
      }
    } else {
      if !first.isSuccess {
        let (commands, keepsEdit) = commands(following: first.output, after: words)
        if keepsEdit, let edited { expected = cluster.texts.applying(change, to: edited) }
        failures += try follow(commands, given: first.output, on: cluster)
      }
      if failures.isEmpty { failures = try differences(of: cluster, from: expected) }
    }
    let after = try cluster.membership()
    if after != membership { failures.append("the membership was \(membership), and is \(after)") }
    if let edited, handEdit?.content != .wanted, try !cluster.keeps(edited) {
      failures.append("the hand edit is lost")
    }
    return failures
  }

  /// Returns the ways in which the daemons and the files do not all have the settings of a text.
  public func differences(of cluster: some EditedCluster, from text: String) throws -> [String] {
    let expected = Texts.settings(in: text)
    var failures: [String] = []
    for node in 0..<Self.nodeCount {
      let loaded = Texts.settings(in: try cluster.loadedKeys(on: node))
      if loaded != expected { failures.append("node \(node + 1) runs \(loaded), not \(expected)") }
    }
    let files = Set(try cluster.files())
    if files.count > 1 { failures.append("the files differ: \(files)") }
    if files.contains(where: { Texts.settings(in: $0) != expected }) {
      failures.append("a file does not have \(expected): \(files)")
    }
    return failures
  }

  /// Returns the commands that a user types after a refusal, at most two.
  private func commands(following output: String, after words: [String])
    -> (commands: [[String]], keepsEdit: Bool)
  {
    func advised(to verb: String) -> [String]? {
      let start = "to \(verb) it: corosync-edit "
      let line = output.split(separator: "\n").first { $0.contains(start) }
      return line?.split(separator: start).last?.split(separator: " ").map(String.init)
    }
    for option in ["--in-steps", "--if-needed"] where output.contains("add \(option)") {
      return ([words + [option]], false)
    }
    if output.contains("ping timers; run \"corosync-edit reload\""), advised(to: "apply") == nil {
      return ([["reload"]], false)
    }
    guard isObstructed else { return (advised(to: "apply").map { [$0] } ?? [], false) }
    // Each way out is taken by some scenarios.
    if command == .operation, desk == 0, let finish = advised(to: "apply") {
      return ([finish, words], true)
    }
    if command == .apply, output.contains("to replace it with this change, add --force version") {
      return ([words + ["--force", "version"]], false)
    }
    return (advised(to: "discard").map { [$0, words] } ?? [], false)
  }

  private func follow(_ commands: [[String]], given advice: String, on cluster: some EditedCluster)
    throws -> [String]
  {
    if commands.isEmpty { return ["the refusal names no way: \(advice)"] }
    for words in commands {
      let result = try cluster.run(words, on: desk)
      guard result.isSuccess else { return ["\(words) fails: \(result.output) after: \(advice)"] }
    }
    return []
  }
}
