/// An operator who types what the program prints, and asks `doctor` if it prints no command.
///
/// The operator fixes an outside cause only if the output names it, and then asks `doctor` again.
///
/// If an output offers several things to do, one session follows the first. Each of the others gets a
/// session of its own, on a cluster that is set up again in the same way.
public struct AdviceFollower {
  /// What a command has printed and done.
  public struct Reply: Sendable {
    public let command: TypedCommand

    /// The exit status; nil if the command was killed.
    public let status: Int32?
    public let output: String

    /// The quorum, members and resources that were lost while it ran.
    public var losses: [Loss] = []

    /// True if the command has started a daemon behind a closed port, and has stopped it again.
    public var hasStartedInVain = false

    /// True if the command has finished or undone a job, which was announced when that began.
    public var endsJob = false

    /// True if an unfinished job or series is on record on the machine afterwards.
    public var leavesRecord = false

    /// True if a change was open on the machine before, and none is afterwards.
    public var closesChange = false

    /// True if something has failed or come back that the command could not know of.
    public var isOutdated = false

    /// True if the user has fixed what made the command fail.
    public var isCauseFixed = false

    public init(to command: TypedCommand, status: Int32?, output: String) {
      self.command = command
      self.status = status
      self.output = output
    }
  }

  /// The ways in which advice can be wrong.
  public enum Flaw: String, Sendable {
    /// A refusal is no flaw if the members have changed since the command was printed.
    case refused = "an advised command is refused"
    /// The command fails on a full disk, or starts a daemon in vain behind a closed port.
    case defeated = "an advised command fails on a fault that was named before"
    /// This is no flaw if the recovery has only rolled back a step that was open.
    case failedRecovery = "an advised recovery fails, and leaves the work unfinished"
    case needlessForce = "an advised --force is not needed"
    case circle = "a state comes back after its advice was followed"
    case unexplained = "a fault remains without a command or a cause"
    /// Quorum, a member or a resource is lost without a warning about quorum, that node or that
    /// resource; a step in a plan is no warning. The restart of a healthy member by a repair counts
    /// too, as does a restart of pmxcfs that makes `/etc/pve` hang on other nodes.
    case unannouncedLoss = "something is lost without a warning"
    /// ssh reaches a node that runs corosync in another partition.
    case forcedQuorum = "forcing quorum is advised beside a node that is known to run"
    /// The return causes a loss, or the node reaches only some members.
    case harmfulReturn = "a node that was only unplugged does harm when it comes back"
    case repeatedError = "an error is printed twice"
    /// No simulated machine has a wrong clock or MTU, so these are always false.
    case falseCause = "an outside cause is named that is absent"
    case forgottenCause = "a closed port is no longer named, although it is still closed"
    /// Nodes that are dead for good don't count.
    case stranded = "the advice ends before the cluster is whole"
    /// One round for each fault is allowed, and two more.
    case detour = "the cluster is whole only after too many rounds"
  }

  /// A flaw, and the session that has ended with it.
  public struct Failure: Error {
    public let flaw: Flaw
    public let transcript: [String]
  }

  private struct Attempt: Hashable {
    enum Origin {
      case advice, ownIdea

      /// The operator leaves out an advised `--force`, to see if it is needed.
      case doubt
    }

    let state: AnyHashable
    let offer: PrintedAdvice.Offer
    var origin = Origin.advice

    /// The causes that are fixed before the commands.
    var causes: [NamedCause] = []

    var isInquiry: Bool { causes.isEmpty && offer.allSatisfy(\.isInquiry) }

    /// The attempt without its state if it is for `systemctl`, whose lines could come in any order.
    var alternative: Attempt {
      offer.contains(where: \.isOurs) ? self : Attempt(state: "any", offer: offer)
    }
  }

  /// The number of offers after which a session counts as endless.
  private static let patience = 16

  /// The most commands and fixes by hand that a session may need.
  private let roundLimit: Int

  /// The commands that the operator types without advice, each at the start of its own session.
  private let ownIdeas: [TypedCommand]

  /// True if an advised `recover` must end the work, and must need each of its `--force` options.
  private let judgesRecovery: Bool

  /// The sessions to come, each as the positions of the offers with which it begins.
  private var pending: [[Int]] = [[]]

  /// The attempts that some session has made, or will make.
  private var covered: Set<Attempt> = []

  /// The reply with which the latest session began.
  private var first: Reply?

  /// The commands and outputs of the latest session.
  public private(set) var transcript: [String] = []

  /// Creates an operator who expects to arrive after at most two more rounds than there are faults.
  public init(faultCount: Int, ownIdeas: [TypedCommand] = [], judgesRecovery: Bool = false) {
    roundLimit = faultCount + 2
    self.ownIdeas = ownIdeas
    self.judgesRecovery = judgesRecovery
  }

  /// True if an offer has not been followed yet.
  public var needsSession: Bool { !pending.isEmpty }

  /// Follows advice from a first output on, until there is no more; throws ``Failure``.
  public mutating func runSession(after first: Reply, on cluster: some AdvisedCluster) throws {
    let beginning = pending.removeFirst()
    let doctor = TypedCommand("corosync-edit doctor", on: first.command.node)
    var choices: [Int] = []
    var made: Set<Attempt> = []
    var last = first
    var rounds = 0
    var closedPorts: [NamedCause] = []
    self.first = first
    transcript = []
    try read(first)
    if first.command == doctor { made = [Attempt(state: try cluster.state(), offer: [doctor])] }

    while choices.count < Self.patience {
      if last.isDiagnosis { try requireCause(in: last, on: cluster) }
      if last.command == doctor { try requireMention(of: &closedPorts, in: last, on: cluster) }
      try refuseForcedQuorum(in: last, on: cluster)
      var attempts = try attempts(after: last, orElse: doctor, besides: made, on: cluster)
      if judgesRecovery, !last.isOutdated { attempts += attempts.flatMap(doubts) }
      if choices.isEmpty, !ownIdeas.isEmpty {
        let state = try cluster.state()
        attempts += ownIdeas.map { Attempt(state: state, offer: [$0], origin: .ownIdea) }
      }
      if attempts.isEmpty {
        try requireArrival(after: rounds, on: cluster)
        guard try reconnectUnpluggedNode(on: cluster) else { return }
        rounds = 0
        last = try follow([doctor], from: last, on: cluster)
        made = [Attempt(state: try cluster.state(), offer: [doctor])]
        continue
      }
      let repeated = attempts.filter { !$0.isInquiry && made.contains($0) }
      guard repeated.isEmpty else { throw failure(.circle) }
      let planned = beginning.dropFirst(choices.count).first
      guard let choice = planned ?? choose(among: attempts, after: choices) else { return }
      choices.append(choice)
      if !last.isOutdated { made.insert(attempts[choice]) }
      if !attempts[choice].isInquiry { rounds += 1 }
      fix(attempts[choice].causes, namedIn: last, on: cluster)
      let offer = attempts[choice].offer
      switch attempts[choice].origin {
      case .advice: last = try follow(offer, from: last, on: cluster)
      case .ownIdea: last = try enter(offer[0], on: cluster)
      case .doubt:
        if try enter(offer[0], on: cluster).status == 0 { throw failure(.needlessForce) }
        return
      }
    }
    throw failure(.circle)
  }

  /// Returns an advised `recover` once without each of its `--force` options.
  private func doubts(about attempt: Attempt) -> [Attempt] {
    guard attempt.offer.count == 1, let command = attempt.offer.first, command.isRecovery else {
      return []
    }
    return command.words.indices.filter { command.words[$0] == "--force" }.map { index in
      var plain = command
      plain.words.removeSubrange(index...index + 1)
      return Attempt(state: attempt.state, offer: [plain], origin: .doubt)
    }
  }

  private mutating func enter(_ command: TypedCommand, on cluster: some AdvisedCluster) throws
    -> Reply
  {
    let reply = try cluster.run(command)
    try read(reply)
    return reply
  }

  /// Returns what can be tried now; nobody asks the same question twice in the same state.
  private func attempts(
    after reply: Reply, orElse doctor: TypedCommand, besides made: Set<Attempt>,
    on cluster: some AdvisedCluster
  ) throws -> [Attempt] {
    let state = try cluster.state()
    let output = cluster.fillingPlaceholders(in: reply.output, on: reply.command.node)
    let causes = reply.isDiagnosis ? try fixableCauses(namedIn: reply, on: cluster) : []
    // The operator has looked for what the last repair found, and it is gone.
    let isRecalledCauseGone = reply.namedCauses.contains(where: \.isRecalled) && causes.isEmpty
    var attempts = PrintedAdvice.offers(
      in: output, of: reply.command, isCauseFixed: reply.isCauseFixed || isRecalledCauseGone
    )
    .filter { $0.allSatisfy(cluster.canRun) }
    .map { Attempt(state: state, offer: $0) }
    .filter { !($0.isInquiry && made.contains($0)) }
    if !causes.isEmpty {
      // To ask again is what the fix by hand ends with.
      attempts.removeAll(where: \.isInquiry)
      attempts.insert(Attempt(state: state, offer: [doctor], causes: causes), at: 0)
    }
    return attempts.isEmpty && reply.command != doctor
      ? [Attempt(state: state, offer: [doctor])] : attempts
  }

  private func fixableCauses(namedIn report: Reply, on cluster: some AdvisedCluster) throws
    -> [NamedCause]
  {
    let desk = report.command.node
    let named = report.namedCauses
    let absent = named.filter { cause in
      !cause.isRecalled && cluster.presence(of: cause, seenFrom: desk) == .absent
    }
    guard absent.isEmpty else { throw failure(.falseCause, absent.map { "there is no \($0)" }) }
    return named.filter { cluster.presence(of: $0, seenFrom: desk) == .fixable }
  }

  /// Throws if a report names no fault of the network, although a port of the previous report is
  /// still closed; then takes the ports of this report.
  private func requireMention(
    of closedPorts: inout [NamedCause], in report: Reply, on cluster: some AdvisedCluster
  ) throws {
    let desk = report.command.node
    let remaining = closedPorts.filter { cluster.presence(of: $0, seenFrom: desk) == .fixable }
    let named = report.namedCauses
    guard remaining.isEmpty || named.contains(where: { [.filter, .path].contains($0.kind) }) else {
      throw failure(.forgottenCause, remaining.map { "there is still a \($0)" })
    }
    closedPorts = named.filter { $0.kind == .filter }
  }

  private mutating func fix(
    _ causes: [NamedCause], namedIn report: Reply, on cluster: some AdvisedCluster
  ) {
    if causes.isEmpty { return }
    transcript.append("(fixed by hand: \(causes))")
    cluster.fix(causes, seenFrom: report.command.node)
  }

  private func requireArrival(after rounds: Int, on cluster: some AdvisedCluster) throws {
    let shortfalls = try cluster.shortfalls()
    guard shortfalls.isEmpty else { throw failure(.stranded, shortfalls) }
    guard rounds <= roundLimit else {
      throw failure(.detour, ["it took \(rounds) rounds, and \(roundLimit) are allowed"])
    }
  }

  /// Returns the first attempt that is new, and plans a session for each other one.
  private mutating func choose(among attempts: [Attempt], after choices: [Int]) -> Int? {
    // A question may lead back to an attempt of this session, so it is asked in any case.
    if attempts.count == 1, attempts[0].isInquiry { return 0 }
    let new = attempts.indices.filter { covered.insert(attempts[$0].alternative).inserted }
    pending += new.dropFirst().map { choices + [$0] }
    return new.first
  }

  /// Runs commands as the shell would, and returns the reply to the last one that ran.
  private mutating func follow(
    _ offer: PrintedAdvice.Offer, from advice: Reply, on cluster: some AdvisedCluster
  ) throws -> Reply {
    var reply = advice
    for command in offer {
      let before = try cluster.state()
      let hasKnownFilter = advice.namedCauses.contains { cause in
        cause.kind == .filter
          && cluster.presence(of: cause, seenFrom: advice.command.node) == .fixable
      }
      reply = try enter(command, on: cluster)
      let isRefused = try reply.isRefusal && cluster.state() == before
      if reply.status == 64 || isRefused && !advice.isOutdated { throw failure(.refused) }
      if advice.namesFullDisk, reply.output.contains("ENOSPC") { throw failure(.defeated) }
      if hasKnownFilter, reply.hasStartedInVain { throw failure(.defeated) }
      if judgesRecovery, reply.isFailedRecovery, !advice.isOutdated {
        throw failure(.failedRecovery)
      }
      try requireWarnings(ofLossesIn: reply, after: advice)
      if reply.status != 0 { break }
    }
    return reply
  }

  private func requireWarnings(ofLossesIn reply: Reply, after advice: Reply) throws {
    let origin = reply.endsJob ? first ?? reply : reply
    let warnings = Warnings(in: [advice.output, origin.output, reply.output], for: reply.command)
    let unannounced = reply.losses.filter { loss in
      // The end of a job for this very node is what the user has asked for.
      if case .member(let node) = loss, reply.endsJob, origin.command.addsOrRemoves(node) {
        return false
      }
      return !warnings.announce(loss)
    }
    guard unannounced.isEmpty else {
      throw failure(.unannouncedLoss, unannounced.map(\.description))
    }
  }

  private func refuseForcedQuorum(in reply: Reply, on cluster: some AdvisedCluster) throws {
    guard !reply.isOutdated, reply.output.contains(/(quorum|pvecm) expected \w/) else { return }
    let peers = cluster.runningPeers(outsidePartitionOf: reply.command.node)
    guard peers.isEmpty else { throw failure(.forcedQuorum, peers.map { "\($0) is running" }) }
  }

  /// Returns false if no node is unplugged.
  private mutating func reconnectUnpluggedNode(on cluster: some AdvisedCluster) throws -> Bool {
    let precautions = transcript.filter { $0.contains("stop corosync") && $0.contains("before") }
    let losses = cluster.reconnectUnpluggedNode { node in precautions.contains { $0.contains(node) }
    }
    guard let losses else { return false }
    transcript.append("(the unplugged node is connected again)")
    guard losses.isEmpty else { throw failure(.harmfulReturn, losses.map(\.description)) }
    return true
  }

  private mutating func read(_ reply: Reply) throws {
    let lines = reply.output.split(separator: "\n").map(String.init)
    transcript += ["\(reply.command)"] + lines + [reply.status.map { "(exit \($0))" } ?? "(killed)"]
    let errors = lines.filter { $0.hasPrefix("error: ") }
    if Set(errors).count < errors.count { throw failure(.repeatedError) }
  }

  private func requireCause(in report: Reply, on cluster: some AdvisedCluster) throws {
    let faults = try cluster.faults()
    let namesCause = report.output.contains(/^(error|warning):/.anchorsMatchLineEndings())
    guard faults.isEmpty || namesCause else { throw failure(.unexplained, faults) }
  }

  /// Returns a failure of the current session, with the facts that show it.
  public func failure(_ flaw: Flaw, _ facts: [String] = []) -> Failure {
    Failure(flaw: flaw, transcript: transcript + facts.map { "in fact: \($0)" })
  }
}

extension AdviceFollower.Reply {
  /// True for a report on the whole cluster, with which an incomplete repair ends too.
  fileprivate var isDiagnosis: Bool {
    // The last step of a move is a repair.
    if command.words.contains("recover"), output.contains("\nthe move is not finished: ") {
      return true
    }
    return command.words == ["corosync-edit", "doctor"] || output.contains("\nincomplete: ")
  }

  /// A recovery that has rolled back an open step stops there on purpose, and has not failed.
  fileprivate var isFailedRecovery: Bool {
    guard command.isRecovery, status != 0, leavesRecord else { return false }
    let hasRolledBackOpenStep = status == 4 && closesChange
    return !hasRolledBackOpenStep
  }

  fileprivate var namedCauses: [NamedCause] { NamedCause.all(in: output, on: command.node) }

  fileprivate var namesFullDisk: Bool { output.contains("no space is left") }

  /// True for the exit codes of a command that has not begun its work.
  var isRefusal: Bool { !command.isInquiry && [1, 2, 3].contains(status) }
}
