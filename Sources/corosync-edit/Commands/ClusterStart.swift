import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// Starts a new cluster on the machines that its file lists.
///
/// This program can run on one of these machines or on any other.
struct ClusterStart {
  /// The key for encryption: a new one, or the one that an interrupted run has given to the
  /// machines.
  let key: [UInt8]

  private let configuration: Configuration
  private let console: Console
  private let machines: [ReachedMachine]

  private var nodes: [Node] { configuration.nodes }
  private var names: String { list(nodes.map { escaped($0.label) }) }

  /// Connects to all machines and checks them, without changing anything.
  ///
  /// Throws ``SafeEditError/objected(_:)`` if a machine can't become a node.
  init(
    _ configuration: Configuration, by reach: NodeReach, forced: Set<String>, _ console: Console
  ) throws {
    (self.configuration, self.console) = (configuration, console)
    let state = try StateDirectory.defaultPath(
      user: Person.user, stateHome: variable("XDG_STATE_HOME"), home: variable("HOME"))
    let (machines, missing) = reach.machines(
      of: configuration.nodes, from: Self.node(in: configuration), state: state)
    self.machines = machines
    if !missing.isEmpty {
      throw SafeEditError.objected(missing.map { Objection(unreachable: $0) })
    }
    let key = Admission(machines).existingKey(for: configuration) ?? KeyRenewal.makeKey()
    self.key = key
    let findings = zip(configuration.nodes, machines).flatMap { node, machine in
      NewcomerCheck(
        machine, name: node.label,
        addresses: node.addresses.sorted { $0.key < $1.key }.map(\.value.value),
        key: configuration.keyPath.map { KeyFileReport($0, bytes: key) }, forced: forced,
        isStarted: true, cluster: configuration
      ).findings
    }
    if !findings.isEmpty { throw SafeEditError.objected(findings) }
  }

  /// Returns the node that this machine will be; nil if it is not in the file.
  private static func node(in configuration: Configuration) -> NodeID? {
    let own = NetworkInterfaces.addresses().filter { !$0.isLoopback }
    return configuration.nodes.first { node in
      node.addresses.values.contains { IPAddress($0.value).map(own.contains) ?? false }
    }?.id?.value
  }

  /// The steps that will follow, for the user's confirmation.
  var plan: [String] {
    machines.compactMap { machine -> String? in
      let (label, report) = (escaped(machine.label), machine.report)
      if report.isRunning, !report.runs(configuration) {
        return "\(label) runs \(report.clusterText), which is stopped first"
      }
      let isBegun = report.bytes == configuration.document.bytes && report.keyFile?.checksum != nil
      return isBegun ? "\(label) has this file already, and keeps its key" : nil
    }
      + machines.filter { $0.report.pacemaker != nil && !$0.report.runs(configuration) }
      .map { Pacemaker.announcement(for: $0.label) }
      + ["\(names) get the file and the key, and corosync is started there, now and at boot"]
  }

  /// Starts corosync on all machines; if this fails, restores their previous state and returns the
  /// reasons.
  func run(within limit: Duration) -> [String] {
    console.note("\(names): taking the file and the key, and starting corosync")
    let admission = Admission(machines)
    var failures = admission.enter(
      configuration.document.bytes, key: key, members: Set(nodes.compactMap(\.id?.value)),
      command: Person.command, within: limit)
    if failures.isEmpty { failures = admission.stay() }
    if !failures.isEmpty { failures += admission.goBack() }
    return failures
  }

  /// The message after the cluster has started.
  var result: String {
    let name = configuration.totem.clusterName.map { " \"\(redacted($0.value))\"" } ?? ""
    return "done: cluster\(name) runs on \(names), and has quorum"
  }
}
