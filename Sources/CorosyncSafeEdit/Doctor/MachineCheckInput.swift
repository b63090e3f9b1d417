import CorosyncConf
import Glibc

/// A machine whose corosync does not start or join, with the known facts about it and the others.
struct MachineCheckInput {
  /// Another machine of the cluster.
  struct OtherMachine {
    let label: String
    let state: MachineState

    /// The diagnostics of ``state``; without them, the checks that need them are skipped.
    var diagnostics: MachineDiagnostics? { state.diagnostics.value }
  }

  let state: MachineState

  /// The diagnostics of ``state``; without them, the checks that need them are skipped.
  var diagnostics: MachineDiagnostics? { state.diagnostics.value }

  let others: [OtherMachine]

  /// What the plan for the cluster has decided for this machine; nil if there is no plan.
  var verdict: SurveyAndPlan.Verdict?

  /// The member with which differences are described; nil if there is none.
  ///
  /// It is one that has quorum, or else one of the largest partition. Only a plan decides who is right.
  let member: OtherMachine?

  /// True if the machine is the one on which this program runs.
  let isHere: Bool

  /// The word before "file" in messages: "this machine's" or "its".
  var own: String { isHere ? "this machine's" : "its" }

  /// True if the machine's files count as more correct than those of ``member``.
  let outweighsMember: Bool

  /// The configuration in the machine's file; nil if there is none.
  let configuration: Configuration?

  /// The machine's node in this file; nil if it has none.
  let node: Node?

  init(_ machine: MachineState, others: [OtherMachine], isHere: Bool) {
    state = machine
    self.others = others
    self.isHere = isHere
    let running = others.filter {
      $0.state.cluster != nil && $0.state.file != nil && !$0.state.runsExample
    }
    // If one member has another file or key file than the rest, the files of the rest count as
    // correct; in a tie, the later content does.
    var states = running.map(\.state)
    if machine.cluster != nil { states.append(machine) }
    func weight(_ state: MachineState) -> (Int, Int, Int, UInt64) {
      let alike = states.count {
        $0.file == state.file && $0.keyFile?.checksum == state.keyFile?.checksum
      }
      let quorum = state.cluster?.isQuorate == true && !state.runsExample ? 1 : 0
      return (quorum, state.cluster?.members.count ?? 0, alike, state.cluster?.version ?? 0)
    }
    member = running.max { weight($0.state) < weight($1.state) }
    outweighsMember = member.map { weight(machine) > weight($0.state) } ?? false
    let diagnostics = machine.diagnostics.value
    let release = diagnostics?.release.flatMap { Release($0) } ?? .newest
    let configuration = machine.configuration(for: release)
    self.configuration = configuration
    let facts = machine.facts(names: diagnostics?.names)
    node = configuration.flatMap { facts.node(in: $0) ?? $0.node(machine.nodeID) }
  }

  /// The facts about the machine, in the form that the rules need.
  var facts: RuleOptions.Machine { state.facts(names: diagnostics?.names) }

  /// Returns a problem of this machine that a repair corrects.
  func repairable(_ kind: Cause.Kind, _ message: String) -> Cause {
    let knowsCluster = !isHere || configuration?.describesCluster == true
    return .repairable(kind, message, from: knowsCluster ? nil : member?.label)
  }

  /// Returns the commands of a cause as the user has to type them on their machine.
  func lines(for cause: Cause) -> [ShellCommand] {
    if cause.isRepairable { return cause.commands }
    let place = cause.place.map { place in others.first { $0.label == place }?.state } ?? state
    return cause.commands.map { place?.line($0) ?? $0 }
  }

  /// Returns the IP address for a value in the file; a host name is resolved as on that machine.
  func address(_ text: String) -> IPAddress? { (diagnostics?.names ?? [:]).address(of: text) }

  /// True if the running corosync has loaded another `config_version` than the machine's file has.
  var hasOtherVersion: Bool {
    guard let cluster = state.cluster, let configuration else { return false }
    return cluster.version != configuration.configVersion
  }

  /// True if the machine is a member that may run services: with other nodes, or with quorum.
  var isWorkingMember: Bool {
    guard isMember, !state.runsExample, let cluster = state.cluster else { return false }
    return cluster.members.count > 1 || cluster.isQuorate == true
  }

  /// True if the machine is in the largest known part of the cluster.
  var isMember: Bool {
    guard let cluster = state.cluster else { return false }
    guard let member, let other = member.state.cluster else { return true }
    return cluster.members.contains(other.node) || cluster.members.count > other.members.count
  }
}

extension MachineState {
  /// The nodeid in the running cluster; nil if no corosync answers.
  var nodeID: NodeID? { cluster.map { NodeID(rawValue: $0.node) } }

  /// True if the host name is the name of a node, apart from the domain.
  func hasName(of node: Node) -> Bool {
    node.name?.value.prefix { $0 != "." } == hostName.prefix { $0 != "." }
  }

  /// Returns the facts about the machine, in the form that the rules need.
  ///
  /// `names` has the addresses that host names resolve to on that machine; nil if they are unknown.
  func facts(names: [String: [String]]? = nil) -> RuleOptions.Machine {
    let key = keyFile
    let resolver = names.map { names in
      Resolver { name in (names[name] ?? []).compactMap { IPAddress($0) } }
    }
    return .init(hostName: hostName, addresses: ipAddresses, resolver: resolver) { path in
      guard let key, key.path == path else { return nil }
      return key.facts
    }
  }
}
