package import CorosyncConf
import Subprocess
package import SystemPackage

/// A reader of the file that each node's daemon uses on Proxmox VE.
package struct NodeCopyReader: Sendable {
  /// Returns the file at a path on some nodes, in their order; nil for a node that does not have
  /// it.
  package var copies: @Sendable (FilePath, [Node], NodeReach) -> [Result<[UInt8]?, UnreachableNode>]

  /// Returns the reports of the nodes' machines, in their order; nil to ask for no reports.
  package var reports: (@Sendable ([Node], NodeReach) -> [Result<MachineReport, UnreachableNode>])?

  package init(
    copies: @escaping @Sendable (FilePath, [Node], NodeReach) -> [Result<[UInt8]?, UnreachableNode>]
  ) {
    self.copies = copies
  }

  /// Reads over ssh, which root can use between all nodes of Proxmox VE.
  package static let ssh: NodeCopyReader = {
    var reader = copiesOverSSH
    reader.reports = { nodes, reach in reach.reports(of: nodes.map { reach.destination(of: $0) }) }
    return reader
  }()

  private typealias Copy = Result<[UInt8]?, NodeConnection.Failure>

  private static let copiesOverSSH = NodeCopyReader { path, nodes, reach in
    let destinations = nodes.map { reach.destination(of: $0) }
    return stride(from: 0, to: destinations.count, by: NodeReach.atOnce).flatMap { start in
      let part = Array(destinations.dropFirst(start).prefix(NodeReach.atOnce))
      let copies = AwaitedResult.values(
        of: part.map { destination in
          (destination.label, AwaitedResult(onThread: true) { read(path, on: destination) })
        })
      return zip(part, copies).map { destination, copy in
        copy.mapError {
          UnreachableNode(label: destination.label, reason: $0.reason, advice: nil)
        }
      }
    }
  }

  /// Reads the file at the first address of a machine, or else at all others at once.
  private static func read(_ path: FilePath, on destination: NodeDestination) -> Copy {
    func copies(_ targets: ArraySlice<SSHTarget>, _ seconds: Int) -> [Copy] {
      targets.map { target in
        AwaitedResult(onThread: true) { read(path, on: destination, target, seconds) }
      }.map(\.value)
    }
    var found = copies(destination.targets.prefix(1), destination.targets.count > 1 ? 5 : 9)
    if case .failure(let failure)? = found.first, failure.isOfAddress {
      found += copies(destination.targets.dropFirst(), 4)
    }
    let missing = NodeConnection.Failure(reason: "the file has no host name or address for it")
    return found.first { (try? $0.get()) != nil } ?? found.last ?? .failure(missing)
  }

  private static func read(
    _ path: FilePath, on destination: NodeDestination, _ target: SSHTarget, _ seconds: Int
  ) -> Copy {
    // The path is fixed in the program, so it needs no quotes.
    let command = SSHCommand.asRoot("timeout 10 cat \(path) 2>/dev/null || [ ! -e \(path) ]")
    let arguments =
      ["10", "ssh", "-o", "ConnectTimeout=\(seconds)"] + destination.options + SSHCommand.options
      + target.arguments + [command]
    do {
      let result = try blocking {
        let result = try await Subprocess.run(
          .name("timeout"), arguments: Arguments(arguments), output: .bytes(limit: 1 << 20),
          error: .string(limit: 1 << 16))
        return (result.terminationStatus, result.standardOutput, result.standardError)
      }
      if result.0.isSuccess { return .success(result.1.isEmpty ? nil : result.1) }
      if result.0 == .exited(124) {
        return .failure(NodeConnection.Failure(reason: "no answer within 10 s"))
      }
      var failure = SSHCommand.failure(
        NodeProcess.End(result.2, isOfSSH: result.0 == SSHCommand.ownFailure))
      failure.isOfAddress = true
      return .failure(failure)
    } catch {
      return .failure(NodeConnection.Failure(reason: "\(error)"))
    }
  }
}
