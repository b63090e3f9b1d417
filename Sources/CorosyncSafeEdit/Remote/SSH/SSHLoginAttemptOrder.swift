import CorosyncConf
import CorosyncStore
import SystemPackage

/// The order in which the ways to log in on a machine are tried.
///
/// 1. The first address, or the one that needed a password before.
/// 2. All other addresses, unless the machine itself has refused. They don't wait for the end of an
///    attempt at which nothing answers.
/// 3. An address at which the login was too slow, with more time. Other connections have short
///    limits, so that a change soon notices a lost node.
/// 4. A login on the terminal, for a password or a new host key.
///
/// sshd locks out a source whose logins fail several times in a row (PerSourcePenalties in
/// sshd_config(5)). So a machine that has refused a login gets the one on the terminal first.
struct SSHLoginAttemptOrder: Sendable {
  enum MachineImportance {
    /// The command can't go on without the machine, so the user is asked for a password.
    case needed
    /// The command can go on without the machine.
    case optional
    /// Like ``optional``, and all addresses are tried at once, because some may be down.
    case optionalAtOnce
  }

  let destination: MachineToReach
  private var need = MachineImportance.optional

  /// The folder of the logins on the terminal; nil if none can be kept.
  private var folder: FilePath?

  /// True if the user may be asked on the terminal for a password or about a host key.
  private var mayAsk = false

  /// The logins that have hung before, with the clock by which they are forgotten.
  var memory: (logins: HungLogins, clock: any StoreClock)?

  private var untried: [SSHTarget] = []

  /// The last failure at each target, in the order of the machine's targets.
  private var failures: [NodeConnection.Failure] = []

  /// True once ``next()`` has been called.
  private var hasBegun = false

  /// True once a slow login was repeated with more time.
  private var hasRetriedSlowLogin = false

  /// The address of the login on the terminal; nil if there was none.
  private var terminalLoginTarget: SSHTarget?

  init(
    _ destination: MachineToReach, _ need: MachineImportance, folder: FilePath?,
    isInteractive: Bool
  ) {
    self.destination = destination
    self.need = need
    self.folder = folder
    mayAsk = isInteractive && need == .needed
    untried = destination.targets
  }

  /// Creates the plan for this machine, which has no steps.
  init(withoutLoginOn destination: MachineToReach) { self.destination = destination }

  /// The failure that says most about the machine.
  var failure: NodeConnection.Failure {
    var failure =
      mostTellingFailure
      ?? NodeConnection.Failure(reason: "the file has no host name or address for it")
    failure.tried = failures.compactMap(\.target)
    return failure
  }

  private var mostTellingFailure: NodeConnection.Failure? {
    for kind in NodeConnection.Failure.Kind.allCases where kind != .address {
      if let failure = failures.first(where: { $0.kind == kind }) { return failure }
    }
    // No sshd has answered. A closed port says most, and a silent address more than a failed lookup.
    return failures.last(where: \.isPortClosed) ?? failures.last { !$0.isUnresolved }
      ?? failures.last
  }

  /// Notes the failure of a route.
  mutating func add(_ reported: NodeConnection.Failure) {
    if reported.kind == .login { reported.target.flatMap(login)?.noteRefusal() }
    let failure = hang(shownBy: reported) ?? reported
    // Connections end in any order, but the report must not depend on it.
    func place(_ failure: NodeConnection.Failure) -> Int {
      destination.targets.firstIndex { $0 == failure.target } ?? 0
    }
    failures.removeAll { $0.target == failure.target }
    let sortedPosition = failures.count { earlier in place(earlier) < place(failure) }
    failures.insert(failure, at: sortedPosition)
  }

  /// Returns a hang if sshd has accepted the connection, and the login has had all of its time.
  private func hang(shownBy failure: NodeConnection.Failure) -> NodeConnection.Failure? {
    guard let target = failure.target, !failure.isBehindProxy else { return nil }
    if hasRetriedSlowLogin {
      let hasTimedOut = failure.kind == .slow || failure.isUnanswered
      return hasTimedOut ? .hang(at: target) : nil
    }
    // ssh gives up early on an address at which nothing answers. So if it was still waiting, sshd
    // had accepted the connection. With a host name, it may have been waiting for the lookup.
    let isAddress = IPAddress(target.host) != nil
    guard failure.isUnanswered, isAddress else { return nil }
    return .hang(at: target)
  }

  /// Returns the routes to try at the same time after all earlier ones have failed; empty if none
  /// is left.
  mutating func next() -> [SSHTargetWithOptions] {
    guard hasBegun else {
      hasBegun = true
      return firstRoutes()
    }
    let promising = untried.filter { target in !failures.contains { $0.rulesOut(target) } }
    if !promising.isEmpty { return take(promising, connectSeconds: 4) }
    return routesForLastResort(after: failure)
  }

  /// Returns the route for a login with more time or on the terminal, if that can help against the
  /// most telling failure; otherwise empty.
  private mutating func routesForLastResort(after failure: NodeConnection.Failure)
    -> [SSHTargetWithOptions]
  {
    guard let target = failure.target else { return [] }
    if failure.kind == .hung, let memory { memory.logins.note(target, by: memory.clock) }
    if failure.kind == .slow, !hasRetriedSlowLogin {
      hasRetriedSlowLogin = true
      let seconds = SSHCommand.loginSeconds
      return [route(target, SSHCommand.timeLimits(connecting: seconds, silent: seconds))]
    }
    guard failure.needsPerson, target != terminalLoginTarget else { return [] }
    return ask(at: target)
  }

  /// True if more addresses can be tried beside a silent one; never after a login on the terminal.
  var hasOtherAddresses: Bool { terminalLoginTarget == nil && !untried.isEmpty }

  /// Returns the routes to the addresses that were not tried, while the first one is silent.
  mutating func otherAddresses() -> [SSHTargetWithOptions] {
    hasOtherAddresses ? take(untried, connectSeconds: 4) : []
  }

  /// Returns the routes with which the login begins; empty if it is known to fail.
  private mutating func firstRoutes() -> [SSHTargetWithOptions] {
    if let memory, let hung = memory.logins.first(of: untried, by: memory.clock) {
      failures = [.hang(at: hung)]
      return []
    }
    guard let preferred = untried.first else { return [] }
    // Only targets with the same user count: a refusal of root says nothing about another user,
    // such as the one that an interrupted job has recorded.
    let alike = untried.filter(preferred.hasSameLogin)
    let logins = alike.compactMap(login)
    if let open = logins.first(where: \.isOpen) { return share(open) }
    if let refused = logins.first(where: \.wasRefused) { return retry(refused) }
    if need == .optionalAtOnce { return take(alike, connectSeconds: 4) }
    return takeFirst(preferred)
  }

  /// Returns the route to a target at which sshd has refused an earlier login; empty if there is none.
  private mutating func retry(_ refused: SSHPasswordLogin) -> [SSHTargetWithOptions] {
    let routes = ask(at: refused.target)
    if !routes.isEmpty { return routes }
    // Another refusal so soon could make sshd lock this machine out; an optional login is not worth
    // it.
    if need != .needed, refused.isPenalized {
      let reason = "its sshd has just refused a login without a password"
      failures = [NodeConnection.Failure(reason: reason, kind: .login, target: refused.target)]
      return []
    }
    return takeFirst(refused.target)
  }

  /// Returns the route to the first target, which gets more time if it is the only one.
  private mutating func takeFirst(_ target: SSHTarget) -> [SSHTargetWithOptions] {
    take([target], connectSeconds: untried.count > 1 ? 5 : 9)
  }

  /// Lets the user log in on the terminal; returns the route over this login if it succeeds.
  private mutating func ask(at target: SSHTarget) -> [SSHTargetWithOptions] {
    guard mayAsk, let login = login(at: target) else { return [] }
    terminalLoginTarget = target
    return login.open() ? share(login) : []
  }

  /// Returns the route that reuses the open connection of a login on the terminal.
  private mutating func share(_ login: SSHPasswordLogin) -> [SSHTargetWithOptions] {
    terminalLoginTarget = login.target
    return take([login.target], connectSeconds: 9, login.sharing)
  }

  /// Marks targets as tried, and returns their routes; ssh gets `connectSeconds` to connect.
  private mutating func take(
    _ targets: [SSHTarget], connectSeconds: Int, _ options: [String] = []
  ) -> [SSHTargetWithOptions] {
    untried.removeAll(where: targets.contains)
    let limits = SSHCommand.timeLimits(connecting: connectSeconds, silent: 8)
    return targets.map { route($0, options + limits) }
  }

  private func route(_ target: SSHTarget, _ options: [String]) -> SSHTargetWithOptions {
    SSHTargetWithOptions(target: target, options: options + destination.options)
  }

  /// Returns the login on the terminal for a target, open or not; nil if there is no ``folder``.
  private func login(at target: SSHTarget) -> SSHPasswordLogin? {
    folder.map { SSHPasswordLogin(target: target, options: destination.options, folder: $0) }
  }
}
