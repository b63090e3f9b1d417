package import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Machines that join a cluster together.
///
/// If one of them can't join, or if this program dies, all of them are restored to their previous
/// state.
package struct Admission {
  private let machines: [ReachedMachine]

  package init(_ machines: [ReachedMachine]) { self.machines = machines }

  /// Returns the content of the key file that an interrupted command left on a machine.
  ///
  /// Only machines that already have this configuration count. Nil if none of them has such a key.
  package func existingKey(for configuration: Configuration) -> [UInt8]? {
    guard let path = configuration.keyPath else { return nil }
    let bytes = configuration.document.bytes
    // If a machine has the same key with another configuration, the key belongs to a cluster that
    // was changed since.
    let used = machines.filter { $0.report.bytes != bytes }.map(\.report.keyFile?.checksum)
    let begun = machines.filter { machine in
      guard machine.report.bytes == bytes, let key = machine.report.keyFile else { return false }
      return key.permissions & 0o077 == 0 && !used.contains(key.checksum)
    }
    for (machine, result) in zip(begun, begun.results(of: "\(command: "cat \(path)")")) {
      guard let key = try? result.get() else { continue }
      if Checksum(key).text == machine.report.keyFile?.checksum { return key }
    }
    return nil
  }

  /// Makes each machine take the files of the cluster and start corosync, and waits until it sees
  /// all members.
  ///
  /// - Parameters:
  ///   - configuration: The content of `corosync.conf`.
  ///   - key: The content of the key file; nil if the configuration uses none.
  ///   - members: The nodeids of all members, including the new ones.
  ///   - command: The command that the user typed, for the journals of the machines.
  ///   - limit: The time limit for the cluster to form.
  /// - Returns: The reasons why machines can't join, one clause each; empty if all are members.
  package func enter(
    _ configuration: [UInt8], key: [UInt8]?, members: Set<NodeID>, command: String,
    within limit: Duration
  ) -> [String] {
    let files = NodeFiles(
      configuration: Data(configuration), key: key.map { Data($0) }, command: command)
    for task in [EntryTask.take(files), .start] {
      let failures = ask(task)
      if !failures.isEmpty { return failures }
    }
    return missing(
      Set(members.map(\.rawValue)), Configuration(Document(configuration)).configVersion, limit)
  }

  /// Makes the machines permanent members; returns the reasons of those that failed.
  package func stay() -> [String] { ask(.stay) }

  /// Copies this machine's Pacemaker key file, if there is one; returns the reasons of machines
  /// that failed.
  package func bringKeyOfPacemaker() -> [String] {
    guard let key = try? FileContent.read(KeyTask.pathForPacemaker) else { return [] }
    return machines.refusals(of: .machine(.key(.putForPacemaker(Data(key)))))
  }

  /// Restores the previous state of all machines; returns the reasons of those that failed.
  package func goBack() -> [String] { ask(.goBack) }

  private func ask(_ task: EntryTask) -> [String] {
    machines.refusals(of: .machine(.entry(task)), within: ServiceControl.answerLimit * 2)
  }

  /// Waits until every machine sees all members and has quorum; returns the problems that remain.
  private func missing(
    _ members: Set<UInt32>, _ version: UInt64?, _ limit: Duration
  ) -> [String] {
    var failures: [String] = []
    _ = SystemClock().poll(every: .milliseconds(300), within: limit) {
      failures = machines.ask { _ in .verify }.compactMap { machine, answer in
        guard case .sight(let sight) = answer else {
          return "\(machine.label): \(answer.refusal ?? NodeAnswer.makesNoSense)"
        }
        return Self.fault(sight, members, version).map { "\(machine.label): \($0)" }
      }
      return failures.isEmpty ? true : nil
    }
    return failures
  }

  private static func fault(
    _ sight: NodeSight, _ members: Set<UInt32>, _ version: UInt64?
  ) -> String? {
    let absent = members.subtracting(sight.members).sorted()
    if !absent.isEmpty {
      return "its corosync runs, and does not reach nodeid \(list(absent.map { "\($0)" }))"
    }
    if sight.version != version { return "its corosync runs another config_version" }
    return sight.isQuorate == false ? "it has no quorum" : nil
  }
}
