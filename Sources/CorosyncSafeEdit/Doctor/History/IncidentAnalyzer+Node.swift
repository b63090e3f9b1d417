import CorosyncConf

/// The origins of an incident on one node.
extension IncidentAnalyzer {
  // MARK: Causes in the log

  /// Returns the origin if a node's own log has one, or if the node has said that it stops.
  func loggedCause(on node: UInt32) -> Beginning? {
    let candidates = possibleCauses(on: node)
    func first(_ kinds: LogEvent.Kind...) -> Entry? { candidates.first { kinds.contains($0.kind) } }
    func found(_ origin: Incident.Origin, _ entry: Entry, _ message: String) -> Beginning {
      Beginning(origin, on: node, at: entry.time, message)
    }
    if let reset = first(.watchdog) {
      return found(.watchdog, reset, "the watchdog reset \(name(node))")
    }
    // A stop has a reason only if corosync has exited because of an outdated file.
    if let exit = candidates.first(where: { $0.kind == .stop && $0.event.reason != nil }) {
      let reason = escaped(exit.event.reason ?? "")
      return found(.outdatedFile, exit, "corosync on \(name(node)) exited because \(reason)")
    }
    if let crash = first(.crash) {
      return found(.crash, crash, text(ofCrash: crash, among: candidates))
    }
    if let shutdown = first(.shutdown) {
      return found(.shutdown, shutdown, "\(name(node)) was shut down or rebooted cleanly")
    }
    if let stop = first(.stop, .peerStop), stop.time <= start {
      if stop.isInferred, let departure = departureWithoutLog(of: node, at: stop.time) {
        return departure
      }
      return exitAfterJoin(of: node, at: stop.time)
        ?? found(.stop, stop, text(ofStop: stop, on: node))
    }
    if let pause = first(.pause) {
      return found(.pause, pause, text(ofPause: pause, among: candidates))
    }
    if let fault = first(.cardHang, .cardDown) {
      return found(.card, fault, text(ofNICFault: fault, among: candidates))
    }
    return nil
  }

  /// Returns the events of a node that are close enough to the first sign to have caused it.
  private func possibleCauses(on node: UInt32) -> [Entry] {
    // Whatever happened before corosync last started, or its links last came up, is over.
    let lastRecovery = events.last { entry in
      entry.node == node && [.start, .linkUp].contains(entry.kind) && entry.time < start
    }
    // Times of different nodes can be 3 seconds apart.
    let upToFirstSign = events.prefix { $0.time <= start + 3 }
    return upToFirstSign.filter { entry in
      let lead = entry.kind == .shutdown ? Self.leadOfShutdown : Self.lead
      guard entry.time >= max(start - lead, lastRecovery?.time ?? 0) else { return false }
      // A pause that was over before the first sign has not caused it.
      if entry.kind == .pause, entry.end < start - 3 { return false }
      // Other nodes log a `peerStop`, and name the stopped node in it.
      if entry.kind == .peerStop { return entry.event.nodes == [node] }
      return entry.node == node
    }
  }

  func text(ofCrash crash: Entry, among causes: [Entry]) -> String {
    let daemon = "corosync on \(name(crash.node))"
    if let killer = crash.event.killer { return "\(daemon) was killed by \(name(killer))" }
    let ending = escaped(crash.event.name ?? "an error")
    let isOwnFault = ending.hasPrefix("SIG") && ending != "SIGKILL"
    let text = "\(daemon) \(isOwnFault ? "crashed" : "exited") with \(ending)"
    guard let shortage = memoryShortage(among: causes) else { return text }
    return "\(text), when \(shortage)"
  }

  private func text(ofStop stop: Entry, on node: UInt32) -> String {
    // The record of a planned stop is searched among all events. Its time has whole seconds, so it
    // can seem too old for a possible cause.
    let plan = events.last { entry in
      entry.kind == .plannedStop && entry.node == node && (-1...10).contains(stop.time - entry.time)
    }
    let text = "corosync on \(name(node)) was stopped"
    guard let command = plan?.event.name else { return text }
    return "\(text) by \"\(escaped(command))\""
  }

  /// Returns the origin if a node whose log was not read has left as soon as it had joined.
  ///
  /// To the others, an exit over an older file looks just like a stop.
  private func exitAfterJoin(of node: UInt32, at time: Double) -> Beginning? {
    let hasJustJoined = events.contains { entry in
      entry.reports(.membersJoined, of: node) && (0...1).contains(time - entry.time)
    }
    guard hasJustJoined, !asked.contains(node) else { return nil }
    return Beginning(
      .silence, on: node, at: time,
      "corosync on \(name(node)) exited as soon as it had joined, and its log was not read; "
        + "possible causes: an older corosync.conf, or a stop")
  }

  /// Returns the origin if a node has left, and has failed to read the log that says why.
  private func departureWithoutLog(of node: UInt32, at time: Double) -> Beginning? {
    guard unread.contains(node) else { return nil }
    return Beginning(
      .silence, on: node, at: time,
      "\(name(node)) left the cluster, and its log could not be read; possible causes: a stop, a "
        + "shutdown, or an exit of corosync")
  }

  private func text(ofPause pause: Entry, among causes: [Entry]) -> String {
    let reloads = causes.filter { $0.kind == .reload }.map(\.time)
    if reloads.contains(where: { ReloadPause.explains(pauseAt: pause.time, byReloadAt: $0) }) {
      return
        "corosync on \(name(pause.node)) stood still for \(secondsText(pause.event.amount)) in "
        + "a reload, as it does while a name server is slow"
    }
    let text =
      "\(name(pause.node)) was paused or starved of CPU: corosync was not scheduled for "
      + secondsText(pause.event.amount)
    if let shortage = memoryShortage(among: causes) { return "\(text), when \(shortage)" }
    if causes.contains(where: { $0.kind == .kernelStall }) {
      return "\(text), when its kernel hung"
    }
    return text
  }

  private func text(ofNICFault fault: Entry, among causes: [Entry]) -> String {
    let verb = fault.kind == .cardHang ? "hung" : "lost carrier"
    let ending = "of \(name(fault.node)) \(verb)"
    guard let nic = fault.event.name else { return "a NIC \(ending)" }
    // The driver logs first, and only the line of the bond says that the NIC is a member.
    let ofBonds = causes.map(\.event).filter { $0.bond != nil }
    guard let bond = ofBonds.first(where: { $0.name == nic })?.bond else {
      return "NIC \(escaped(nic)) \(ending)"
    }
    let members = ofBonds.filter { $0.bond == bond }.compactMap(\.name).uniqued()
    let nics = fault.kind == .cardHang ? [nic] : members
    return "\(nics.count == 1 ? "NIC" : "NICs") \(list(nics.map { escaped($0) })) "
      + "(in \(escaped(bond))) \(ending)"
  }

  private func memoryShortage(among causes: [Entry]) -> String? {
    guard let kill = causes.first(where: { $0.kind == .outOfMemory }) else { return nil }
    return "the OOM killer killed \"\(escaped(kill.event.name ?? ""))\""
  }

  // MARK: Logs that break off

  /// The origin if the logs of some nodes break off, and go on with a start.
  var unloggedEnd: Beginning? {
    let nodes = nodesWithUnloggedEnd
    if nodes.isEmpty { return nil }
    let node = nodes.count == 1 ? nodes.first : nil
    let areAll = nodes.count > 1 && Set(nodes) == Set(names.keys)
    let subject = areAll ? "all nodes" : names(nodes)
    // If no other node has noticed the loss, only the time of the new start is known.
    let when = lostNodes.isEmpty ? " before this time" : ""
    if nodes.allSatisfy(hasBooted) {
      return Beginning(
        .reset, on: node, at: start,
        "\(subject) rebooted without a shutdown\(when): a reset, a power failure or a kernel crash")
    }
    let machines = nodes.count == 1 ? "machine was" : "machines were"
    return Beginning(
      .crash, on: node, at: start,
      "corosync on \(subject) ended without a shutdown\(when): it crashed or was killed, or the "
        + "\(machines) reset")
  }

  /// The nodes that have restarted without logging a stop, or any of the trouble.
  var nodesWithUnloggedEnd: [UInt32] {
    let silent = uncleanRestarts.filter { restart in
      let firstSignOfNode = signs.first { $0.node == restart.node && $0.kind != .fenced }
      return firstSignOfNode?.kind == .uncleanRestart
    }
    // If a log has nothing of the previous run, only the other nodes show that there was one.
    let restarted = (departure?.event.nodes ?? []).filter { node in
      hasRestartedQuickly(node) || [.boot, .start].contains(nextEvent(of: node)?.kind)
    }
    return Set(silent.map(\.node) + restarted).sorted()
  }

  /// The first boot or line of corosync on a node from the first sign on.
  private func nextEvent(of node: UInt32) -> Entry? {
    events.first { entry in
      let isSignOfLife = entry.kind == .boot || entry.kind.showsRunningDaemon
      return entry.node == node && entry.time >= start - 1 && isSignOfLife
    }
  }

  /// True if a machine has booted between the two runs of its corosync.
  private func hasBooted(_ node: UInt32) -> Bool {
    let lastBefore = events.last { entry in
      let isSignOfLife = entry.kind == .boot || entry.kind.showsRunningDaemon
      return entry.node == node && entry.time < start && isSignOfLife
    }
    return lastBefore?.kind == .boot || nextEvent(of: node)?.kind == .boot
  }

  /// True if a restart was over before the others missed the node.
  private func hasRestartedQuickly(_ node: UInt32) -> Bool {
    let restart = events.last { $0.node == node && $0.kind == .start && $0.time <= start }
    guard let restart, restart.time > start - 10 else { return false }
    guard let join = rejoin(of: node, since: restart.time) else { return true }
    return join.time >= start
  }

  /// Returns the origin if a node has logged nothing after the first sign.
  func silence(of node: UInt32) -> Beginning? {
    guard nextEvent(of: node) == nil else { return nil }
    // Only a node that says goodbye leaves without a lost token.
    let isTokenLost = signs.contains { $0.kind == .tokenLost }
    if departure?.event.nodes == [node], !isTokenLost {
      return departureWithoutLog(of: node, at: start)
        ?? Beginning(.stop, on: node, at: start, "corosync on \(name(node)) was stopped")
    }
    if idle.contains(node) {
      return Beginning(
        .silence, on: node, at: start,
        "corosync on \(name(node)) stopped responding, and has logged nothing since: "
          + "it crashed or hangs")
    }
    // In a cluster of two, one node is all the others.
    let isLostToAllOthers = scope == .node(node) || names.count == 2
    // A node that is still a member on another link has not lost its power.
    guard isLostToAllOthers, departure != nil, !asked.contains(node) else { return nil }
    return Beginning(
      .silence, on: node, at: start,
      "\(name(node)) stopped responding: it may have crashed, or lost power or its network")
  }
}
