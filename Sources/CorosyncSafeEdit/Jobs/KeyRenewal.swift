package import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The renewal of the encryption key of a running cluster, without the loss of a node.
///
/// At a reload each daemon reads its key file again, and accepts both keys until all nodes send
/// with the new one. The new key first gets its own file on every node, and the configuration names
/// this file until the key has replaced the old one. So all nodes have the same key at any reload.
package struct KeyRenewal {
  package enum Ending: Sendable {
    /// All members use the new key.
    case done(EditOutcome)
    /// Not all members were seen with the new key; the outcome has the current state.
    case failed(EditOutcome)
    /// All members use the new key, but the key file could not be moved to its final path, for
    /// these reasons.
    case unfinished([String])
  }

  /// The name for `--force` with which users of Proxmox VE accept that a slow node can be cut off.
  package static let consent = "crypto-changed"

  /// The length of a key in bytes, as corosync-keygen(8) makes it.
  private static let size = 256

  /// The names of the members that receive the new key.
  package var members: [String] { machines.map(\.label) }

  /// The nodes that are not members, and so don't take part.
  package let away: [AbsentNode]

  /// True if this continues an interrupted renewal whose key is already in use.
  package let isResumed: Bool

  /// True if traffic is already encrypted.
  package let wasEncrypted: Bool

  private let editor: SafeEditor
  private let machines: [ReachedMachine]

  /// The path of the key file in the configuration; nil if it names none.
  private let former: String?
  private let newKey: NewKeyFile

  private let protection: SlowNodeProtection

  /// Connects to all nodes and checks their keys, without changing anything.
  ///
  /// Throws ``SafeEditError`` if a member can't take part.
  package init(_ editor: SafeEditor) throws(SafeEditError) {
    // Nodes that are away get the key, too.
    let hazards = Hazard.ID.harmlessTogether.map(\.rawValue)
    let isShared = editor.store.backend.distributes
    self.editor = editor.forcing(
      Set(hazards + (isShared ? [] : [Preflight.Check.members.rawValue])))
    guard let state = try editor.clusterState() else {
      throw .edit(
        .refused("no corosync runs here with this file", instead: "run this on a member"))
    }
    // The other nodes may have undone an interrupted renewal, and then this node needs its old key.
    if state.quorum?.isQuorate == false,
      !editor.options.forced.contains(Preflight.Check.quorum.rawValue)
    {
      throw .edit(
        .refused(
          "the cluster is not quorate, and other nodes may use another key",
          instead: "find out why: \(here: "corosync-edit doctor")"))
    }
    try editor.awaitOpenChange(in: state)
    let live = editor.configuration(try rethrowing(editor.store.read()).bytes)
    if isShared, !editor.options.forced.contains(Self.consent) {
      throw .edit(
        .refused(
          "on Proxmox VE a node that gets the file late is cut off while the key changes",
          instead: "when all nodes are members and answer quickly: "
            + "\(here: "corosync-edit key renew --force \(Self.consent)")"))
    }
    guard live.totem.transport == .knet else {
      throw .edit(
        .refused("only knet encrypts traffic", instead: "change to it first: corosync-edit convert")
      )
    }
    let nodes = live.nodes(in: state.joinedIDs)
    guard let reach = editor.options.reach ?? (nodes.count == 1 ? NodeReach() : nil) else {
      throw .edit(.refused("all nodes need the same key", instead: "leave --here out"))
    }
    let (members, missing) = editor.machines(of: nodes, from: state.localNode, by: reach)
    if !missing.isEmpty { throw .objected(missing.map { Objection(unreachable: $0) }) }
    machines = members
    former = live.totem.crypto.keyFile?.value
    wasEncrypted = live.totem.crypto.isOn
    let open = former.flatMap { NewKeyFile(path: $0) }
    isResumed = open != nil && wasEncrypted
    newKey =
      open
      ?? NewKeyFile(
        for: live.namedKeyPath() ?? Configuration.usualKeyPath, number: .random(in: 0 ... .max))
    // During a renewal, nodes that are away still have the key at its final path.
    let keys = [live.keyPath, newKey.place].compactMap {
      $0.flatMap { KeyFileReport($0).checksum }
    }
    away = editor.absentNodes(live.nodes(awayFrom: state), from: live, keys: Set(keys))
    let before = editor.interruptedEncryptionChange(leaving: live)?.before
    protection = SlowNodeProtection(insteadOf: before ?? live)
  }

  /// Gives all members the new key.
  ///
  /// - Parameter request: The command and the user, for the journal.
  /// - Returns: The result.
  /// - Throws: ``SafeEditError`` if nothing was changed.
  package func run(_ request: EditRequest) throws(SafeEditError) -> Ending {
    if !isResumed, let outcome = try begin(request) { return .failed(outcome) }
    let failures = ask(.settle(from: newKey.path, to: newKey.place))
    if !failures.isEmpty { return .unfinished(failures) }
    let outcome: EditOutcome
    do throws(SafeEditError) {
      let place = newKey.place == Configuration.usualKeyPath ? nil : newKey.place
      let live = editor.configuration(try rethrowing(editor.store.read()).bytes)
      outcome = try change(
        [UseKeyFile(place, insteadOf: newKey.path)] + protection.ending(in: live), request)
    } catch {
      return .unfinished(["\(error)"])
    }
    switch outcome.result {
    case .rolledBack(let reasons), .uncertain(let reasons): return .unfinished(reasons)
    default: break
    }
    _ = ask(.drop(newKey.path))
    copyToOtherNodes(outcome.edit.bytes, request)
    return .done(outcome)
  }

  /// Makes the key and gives it to all members in a file of its own.
  ///
  /// Returns nil if all members use it, else the outcome of the change that failed.
  private func begin(_ request: EditRequest) throws(SafeEditError) -> EditOutcome? {
    try makeSame()
    let failures = ask(.keep(Data(Self.makeKey()), path: newKey.path))
    guard failures.isEmpty else {
      _ = ask(.drop(newKey.path))
      throw .edit(
        .refused("not all nodes could store the new key: \(failures.joined(separator: "; "))"))
    }
    do throws(SafeEditError) {
      let outcome = try change(
        [UseKeyFile(newKey.path, insteadOf: former)] + protection.beginning, request)
      if outcome.result == .verified { return nil }
      // Nodes whose configuration names the new key file don't remove it.
      _ = ask(.drop(newKey.path))
      return editor.ending(protection, after: outcome, request)
    } catch {
      _ = ask(.drop(newKey.path))
      throw error
    }
  }

  /// Returns a new key of random bytes from the system.
  package static func makeKey() -> [UInt8] {
    var generator = SystemRandomNumberGenerator()
    return (0..<size).map { _ in UInt8.random(in: 0...255, using: &generator) }
  }

  private func change(
    _ operations: [any EditOperation], _ request: EditRequest
  ) throws(SafeEditError) -> EditOutcome {
    try editor.refuseDuringSeries()
    return try editor.runOnce(request.with(.operations(operations)))
  }

  /// Makes all members carry out a step; returns the reasons of those that failed.
  private func ask(_ task: KeyTask) -> [String] { machines.refusals(of: .machine(.key(task))) }

  /// Copies this node's key file to members that have lost theirs or have another one.
  ///
  /// The next reload would otherwise disconnect them.
  private func makeSame() throws(SafeEditError) {
    guard wasEncrypted, let own = machines.first(where: \.isHere),
      let path = own.report.configuration?.keyPath
    else { return }
    let checksums = machines.compactMap(\.report.keyFile?.checksum)
    let isRare = checksums.count { $0 == own.report.keyFile?.checksum } * 2 < checksums.count
    guard !isRare, let key = try? FileContent.read(path) else {
      throw .nodeRefused(
        own.label,
        reason: "its key file differs from that of the other nodes; run this on one of them")
    }
    let rest = machines.filter { $0.report.keyFile?.checksum != own.report.keyFile?.checksum }
    for (machine, answer) in rest.ask({ _ in .machine(.key(.put(Data(key), path: path))) }) {
      if let reason = answer.refusal { throw .nodeRefused(machine.label, reason: reason) }
    }
  }

  /// Copies the key file and the configuration to the nodes that are not members, for their next
  /// start.
  private func copyToOtherNodes(_ bytes: [UInt8], _ request: EditRequest) {
    guard let key = try? FileContent.read(newKey.place) else { return }
    let files = NodeFiles(configuration: Data(bytes), key: nil, command: request.command)
    let put = KeyTask.put(Data(key), path: newKey.place)
    let taken = away.compactMap(\.recipient).ask { _ in .machine(.key(put)) }
    _ = taken.filter { $0.answer.refusal == nil }.map(\.machine).ask { _ in .join(files) }
  }
}

extension Configuration {
  /// True if the file names the temporary key file of a renewal, which is removed at its end.
  package var namesNewKeyFile: Bool { keyPath.flatMap { NewKeyFile(path: $0) } != nil }
}
