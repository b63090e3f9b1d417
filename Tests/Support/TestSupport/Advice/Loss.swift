/// Harm that has come to a cluster, as its machines show it.
public enum Loss: Hashable, Sendable, CustomStringConvertible {
  /// A node has dropped out of a quorate partition, or was stopped although it was healthy.
  case member(String)
  case quorum(of: [String])
  case resource(String, on: String)

  /// A node reaches only some members, so that they form one membership after another.
  case stall(by: String)

  /// `/etc/pve` hangs on a node on which it had worked.
  case pmxcfs(on: String)

  public var description: String {
    switch self {
    case .member(let node): "\(node) was taken out of the quorate partition"
    case .quorum(let nodes): "\(nodes) lost quorum"
    case .resource(let name, let node): "\(name) was stopped on \(node)"
    case .stall(let node): "\(node) reaches only some members, and stalls them"
    case .pmxcfs(let node): "/etc/pve hangs on \(node) too"
    }
  }
}

/// The warnings that an operator has read before a command begins its steps.
///
/// A step in a plan is no warning.
public struct Warnings {
  private let clauses: [Substring]

  /// Reads outputs; the risk of an option counts only if the command has that option.
  public init(in outputs: [String], for command: TypedCommand) {
    let lines = outputs.flatMap { $0.split(separator: "\n").prefix { !$0.hasPrefix("step ") } }
    clauses = lines.compactMap { line in
      guard let match = line.firstMatch(of: /^ *(?:warning|risk(?: of (--[a-z -]+))?): (.*)/) else {
        return nil
      }
      let option = match.1?.split(separator: " ").map(String.init) ?? []
      return option.allSatisfy(command.words.contains) ? match.2 : nil
    }
  }

  /// True if a warning is about this very node or resource, or about quorum.
  public func announce(_ loss: Loss) -> Bool {
    switch loss {
    case .member(let node):
      clauses(naming: node).contains {
        $0.contains(/will (lose|leave|be stopped|be left)|restarts/)
      }
    case .quorum: clauses.contains { $0.contains(/loses? quorum|quorum is lost|no quorum while/) }
    case .resource(let name, let node):
      clauses(naming: node).contains { $0.contains(name) && $0.contains("stop") }
    case .stall, .pmxcfs: false
    }
  }

  private func clauses(naming node: String) -> [Substring] {
    clauses.filter { clause in clause.split { !$0.isLetter && !$0.isNumber }.contains(node[...]) }
  }
}
