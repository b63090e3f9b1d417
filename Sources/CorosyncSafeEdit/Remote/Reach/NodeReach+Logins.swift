import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import SystemPackage

/// The logins on several machines at the same time, each at several addresses.
extension NodeReach {
  typealias Connecting = Result<NodeConnection, NodeConnection.Failure>

  /// The started connections to the addresses of one machine; the first that answers is used.
  fileprivate struct AttemptsToOneMachine {
    var plan: SSHLoginAttemptOrder

    /// The attempts that were started, and whose results are not collected yet.
    var running: [Connecting] = []

    /// The first connection that has answered, or the failure of all; nil until that is known.
    var result: Connecting?

    var destination: MachineToReach { plan.destination }

    /// The words after "waiting for" while the machine has not answered.
    var awaited: String {
      guard case .success(let connection)? = running.first else { return destination.label }
      let isThisMachine = connection.target == nil
      return isThisMachine ? AwaitedReply.localState : destination.label
    }
  }

  /// A login that goes on while the program does something else.
  struct PendingLogin {
    fileprivate let attempts: AttemptsToOneMachine

    var destination: MachineToReach { attempts.destination }
  }

  /// The time after which the other addresses of a machine are tried while the first is silent.
  private static let headStart = Duration.seconds(10)

  /// The shorter time after which they are tried if the first address does not even answer TCP.
  ///
  /// A silent name server counts too, because ssh's own time limits don't include the lookup.
  /// A login that is merely slow gets no second attempt this early, because sshd counts each login
  /// that it refuses.
  private static let shortHeadStart = Duration.seconds(1)

  /// Starts the program on machines; `local` is this node, nil if it is none of them.
  ///
  /// If ssh needs a password, the user is asked for it on the terminal.
  ///
  /// - Returns: The connections or failures, in the order of the machines.
  func connect(
    to destinations: [MachineToReach], from local: NodeID?, state: FilePath
  ) -> [Connecting] {
    inParts(destinations) { destination in
      if let local, destination.id == local { return attempt(here: destination, state: state) }
      return attempts(by: plan(for: destination, .needed))
    }
  }

  /// Starts the program on optional machines, at their preferred addresses first.
  func logInWithoutPassword(on destinations: [MachineToReach]) -> [Connecting] {
    inParts(destinations) { attempts(by: plan(for: $0, .optional)) }
  }

  /// Starts the program on machines without which the command can go on.
  func answers(of destinations: [MachineToReach]) -> [Connecting] {
    inParts(destinations) { attempts(by: optionalPlan(for: $0)) }
  }

  /// Begins to log in on a machine, without asking the user for a password.
  func beginLogin(on destination: MachineToReach) -> PendingLogin {
    PendingLogin(attempts: attempts(by: optionalPlan(for: destination)))
  }

  /// Waits for the end of logins; returns the results in their order.
  func answers(to logins: [PendingLogin]) -> [Connecting] {
    firstAnswers(of: logins.map(\.attempts))
  }

  /// Logs in on at most ``atOnce`` machines at a time; returns the results in their order.
  private func inParts(
    _ destinations: [MachineToReach], _ begin: (MachineToReach) -> AttemptsToOneMachine
  ) -> [Connecting] {
    stride(from: 0, to: destinations.count, by: Self.atOnce).flatMap { start in
      firstAnswers(of: destinations.dropFirst(start).prefix(Self.atOnce).map(begin))
    }
  }

  private func attempt(here destination: MachineToReach, state: FilePath) -> AttemptsToOneMachine {
    let connection = Result { () throws(NodeConnection.Failure) in
      try NodeConnection.local(destination, state: state, by: self)
    }
    return AttemptsToOneMachine(plan: .init(withoutLoginOn: destination), running: [connection])
  }

  func plan(for destination: MachineToReach, _ need: SSHLoginAttemptOrder.MachineImportance)
    -> SSHLoginAttemptOrder
  {
    var plan = SSHLoginAttemptOrder(
      destination, need, folder: machine.loginFolder, isInteractive: isInteractive)
    plan.memory = (hungLogins, machine.clock)
    return plan
  }

  /// A machine that is no member may have lost any of its addresses, so all are tried at once.
  private func optionalPlan(for destination: MachineToReach) -> SSHLoginAttemptOrder {
    plan(for: destination, destination.isMember ? .optional : .optionalAtOnce)
  }

  private func attempts(by plan: SSHLoginAttemptOrder) -> AttemptsToOneMachine {
    var attempts = AttemptsToOneMachine(plan: plan)
    start(attempts.plan.next(), &attempts)
    return attempts
  }

  /// Starts ssh on each route; if no attempt is running afterwards, the machine has failed.
  private func start(_ routes: [SSHTargetWithOptions], _ attempts: inout AttemptsToOneMachine) {
    let destination = attempts.destination
    attempts.running += routes.map { route in
      Result { () throws(NodeConnection.Failure) in
        try NodeConnection.remote(destination, route, by: self)
      }
    }
    if attempts.running.isEmpty { attempts.result = .failure(attempts.plan.failure) }
  }

  /// Waits until each machine has answered at one of its addresses, or has failed at all of them.
  private func firstAnswers(of machines: [AttemptsToOneMachine]) -> [Connecting] {
    let clock = machine.clock
    let begin = clock.uptime()
    var notice = LongWaitNotice(from: begin)
    var machines = machines
    var unfinished: [Int] { machines.indices.filter { machines[$0].result == nil } }
    var hasLookedForDeadAddresses = false
    while !unfinished.isEmpty {
      for index in unfinished { machines[index].collect() }

      let isLate = clock.uptime() - begin > Self.headStart
      for index in unfinished { startFurtherAttempts(&machines[index], isLate: isLate) }
      if !hasLookedForDeadAddresses, clock.uptime() - begin > Self.shortHeadStart {
        hasLookedForDeadAddresses = true
        bypassDeadAddresses(of: &machines)
      }

      // Sleep only if no machine has a result for the next round.
      let waiting = unfinished.filter { !machines[$0].hasResultToCollect }
      let areAllWaiting = !waiting.isEmpty && waiting == unfinished
      if areAllWaiting {
        notice.tell(at: clock.uptime(), waiting.map { machines[$0].awaited })
        clock.sleep(for: .milliseconds(5))
      }
    }
    return machines.compactMap(\.result)
  }

  /// Tries the next routes to a machine if all attempts have failed, or have been silent too long.
  private func startFurtherAttempts(_ attempts: inout AttemptsToOneMachine, isLate: Bool) {
    if attempts.running.isEmpty {
      start(attempts.plan.next(), &attempts)
    } else if isLate, attempts.running.allSatisfy(\.isSilent) {
      start(attempts.plan.otherAddresses(), &attempts)
    }
  }

  /// Starts on the other addresses of the machines at whose first one nothing answers.
  private func bypassDeadAddresses(of machines: inout [AttemptsToOneMachine]) {
    let silent = machines.indices.filter { index in
      let attempts = machines[index]
      return attempts.result == nil && attempts.plan.hasOtherAddresses
        && attempts.running.allSatisfy(\.isSilent)
    }
    let targets = silent.map { index in machines[index].running.compactMap(\.target) }
    for (index, isDown) in zip(silent, machine.seemDown(targets)) where isDown {
      start(machines[index].plan.otherAddresses(), &machines[index])
    }
  }
}

extension NodeReach.AttemptsToOneMachine {
  fileprivate var hasResultToCollect: Bool { running.contains(where: \.isDecided) }

  /// Takes the first connection that has answered, and notes those that have failed.
  fileprivate mutating func collect() {
    while let index = running.firstIndex(where: \.isDecided) {
      do throws(NodeConnection.Failure) {
        result = .success(try running.remove(at: index).get().greeted())
        running = []
      } catch {
        plan.add(error)
      }
    }
  }
}

extension NodeReach.Connecting {
  /// True if the machine has answered at this address, or can't be reached there.
  fileprivate var isDecided: Bool {
    guard case .success(let connection) = self else { return true }
    return connection.hasAnswered
  }

  fileprivate var target: SSHTarget? { (try? get())?.target }

  /// True if nothing has arrived from this address yet.
  fileprivate var isSilent: Bool {
    guard case .success(let connection) = self else { return true }
    return !connection.channel.hasReceived
  }
}
