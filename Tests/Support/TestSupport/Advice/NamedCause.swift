/// A fault outside of corosync's files that an output names, as a person reads it.
public struct NamedCause: Hashable, Sendable, CustomStringConvertible {
  public enum Kind: String, Sendable {
    case cable, interface, address, route, nameServer

    /// Packets don't pass to a machine, or between some.
    case path

    /// A firewall drops only corosync's packets.
    case filter
    case ssh

    /// Nothing answers at the addresses of a machine.
    case silence
    case hostName, deviceHost, fullDisk, logFile

    /// Messages of corosync have to be sent again.
    case loss

    /// No machine has a key file any more.
    case lastKey

    /// Guards are still ending a change, and the operator is told to wait for a few minutes.
    case guardsAtWork

    /// `/etc/pve` does not answer.
    case hungPmxcfs

    // No simulated machine has these faults, so it is always wrong to name one.
    case waitingPmxcfs, failedQuery, busyDaemon, oldRelease, pause, clock
    case mtu, flap, slowLink, lossyLink, duplicateAddress

    /// True if only a hint names it.
    fileprivate var isNamedInHint: Bool { self == .lastKey || self == .guardsAtWork }
  }

  /// The things that a hint can tell the operator to check; the raw values are its words.
  public enum Part: String, CaseIterable, Sendable {
    case cable, route, firewall, filter, console, `switch`
    case nic = "NIC"
  }

  public let kind: Kind

  /// The names of the machines that it is blamed on; empty for all.
  public let nodes: [String]

  /// The address that the message is about; nil if it has none.
  public let address: String?

  /// The parts that are named for a ``Kind/path`` or a ``Kind/silence``, which are only symptoms.
  public var parts: Set<Part> = []

  /// True if the output says only that an earlier repair has found it, so that it may be gone.
  public var isRecalled = false

  public var description: String { "\(kind) of \(nodes.isEmpty ? ["all"] : nodes)" }

  /// The words by which each kind is recognized; the first match counts.
  private static let signs: [(words: String, kind: Kind)] = [
    ("has no carrier", .cable), (") is down", .interface), ("no interface has", .address),
    ("no route to", .route), ("name server", .nameServer),
    ("corosync-qnetd is not running", .deviceHost),
    ("its address leads to", .hostName), ("host name or address of another node", .hostName),
    ("matches the host name", .hostName), ("nor its host name", .hostName),
    (" blocked ", .filter), ("reaches no other node", .path), ("can't reach each other", .path),
    ("are lost on link", .path), ("receives nothing", .path), ("nothing that ", .path),
    (" is split, ", .path), ("no node can reach", .path), ("reaches some members", .path),
    ("no response from", .silence), ("ssh failed", .ssh), ("corosync-keygen", .lastKey),
    ("no space is left", .fullDisk), ("Can't open logfile", .logFile),
    ("messages are being lost", .loss),
    ("ask again in a few minutes", .guardsAtWork),
  ]

  /// The words of the kinds that count besides any other one in the same message.
  private static let additionalSigns: [(words: String, kind: Kind)] = [
    ("pmxcfs does not respond", .hungPmxcfs), ("pmxcfs has left the cluster", .hungPmxcfs),
    ("forming a new membership", .waitingPmxcfs),
    ("can't be queried", .failedQuery), ("too busy to answer", .busyDaemon),
    ("needs corosync 3.1", .oldRelease), ("paused or starved", .pause), ("the clock is ", .clock),
    ("MTU mismatch", .mtu), ("is flapping", .flap), (" is slow: the latency", .slowLink),
    ("saturated", .slowLink), ("loses packets", .lossyLink),
    ("two devices have", .duplicateAddress),
  ]

  /// Returns the causes in the errors and warnings of an output, and the nodes that were not checked.
  public static func all(in output: String, on desk: String) -> [NamedCause] {
    let finding = /(?m)^(?:error:|warning:|note:(?=.* could not be checked)) (.*)(\n  hint: .*)?/
    return output.matches(of: finding).flatMap { match in
      messages(forEachMachineIn: match.1).flatMap { message -> [NamedCause] in
        let hint = match.2 ?? ""
        if let recalled = message.firstMatch(of: /the last repair .* it found that (.*)/) {
          return recalledCauses(in: recalled.1, hint: hint, on: desk)
        }
        return causes(in: message, hint: hint, on: desk)
          + additionalCauses(in: message, hint: hint, on: desk)
      }
    }
  }

  private static func recalledCauses(in message: Substring, hint: Substring, on desk: String)
    -> [NamedCause]
  {
    causes(in: message, hint: hint, on: desk).map { cause in
      var cause = cause
      cause.isRecalled = true
      return cause
    }
  }

  private static func additionalCauses(in message: Substring, hint: Substring, on desk: String)
    -> [NamedCause]
  {
    let node = message.prefixMatch(of: /node\d|spare/).map { String($0.output) } ?? desk
    return additionalSigns.filter { (message + hint).contains($0.words) }.map { sign in
      NamedCause(kind: sign.kind, nodes: [node], address: nil)
    }
  }

  /// Splits "node1, node2: TEXT", so that the claim is checked on each of the machines.
  private static func messages(forEachMachineIn entry: Substring) -> [Substring] {
    guard let match = entry.wholeMatch(of: /(\w+(?:, \w+)+): (.*)/) else { return [entry] }
    return match.1.split(separator: ", ").map { "\($0): \(match.2)" }
  }

  private static func causes(in message: Substring, hint: Substring, on desk: String)
    -> [NamedCause]
  {
    let sign = signs.first { message.contains($0.words) } ?? signs.last { hint.contains($0.words) }
    guard let kind = sign?.kind, kind.isNamedInHint || message.contains(sign?.words ?? "") else {
      return []
    }
    let machine = /node\d|spare/
    let mentioned = message.matches(of: machine).map { String($0.output) }
    var nodes = [message.prefixMatch(of: machine).map { String($0.output) } ?? desk]
    if [.path, .filter, .nameServer].contains(kind) {
      // What follows a semicolon is about ssh.
      let clause = message.prefix { $0 != ";" }.split(separator: ", neither ")[0]
      nodes = clause.matches(of: machine).map { String($0.output) }
      if clause.contains("this machine") { nodes.append(desk) }
    }
    let address = message.firstMatch(of: /\d+\.\d+\.\d+\.\d+/).map { String($0.output) }
    let parts = Part.allCases.filter { message.contains($0.rawValue) || hint.contains($0.rawValue) }
    let cause = NamedCause(
      kind: kind, nodes: Set(nodes).sorted(), address: address, parts: Set(parts))
    guard kind != .ssh, message.contains(/ssh failed|ssh reached no node/) else { return [cause] }
    let unreached = [.path, .filter].contains(kind) ? mentioned.filter { $0 != desk } : nodes
    return [cause] + unreached.map { NamedCause(kind: .ssh, nodes: [$0], address: nil) }
  }
}
