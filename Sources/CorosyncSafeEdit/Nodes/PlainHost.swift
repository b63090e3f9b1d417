import CorosyncConf
import FoundationEssentials
import Subprocess
package import SystemPackage

/// A host outside of the cluster, on which only shell scripts are run over ssh.
///
/// It may be another kind of system than the nodes, so this program may not run there.
package struct PlainHost: Sendable {
  package let label: String
  private let target: SSHTarget
  private let options: [String]

  fileprivate init(_ label: String, _ target: SSHTarget, _ options: [String]) {
    (self.label, self.target, self.options) = (label, target, options)
  }

  /// Returns the command to type here to run a command on the host.
  package func line(_ command: String) -> String { target.line(command) }

  /// Runs a script there as root; returns what it printed.
  @discardableResult
  func run(_ script: String, input: [UInt8] = []) throws(MachineFailure) -> [UInt8] {
    do {
      return try attempt(script, input)
    } catch {
      throw MachineFailure(label: label, reason: error.reason)
    }
  }

  fileprivate func attempt(
    _ script: String, _ input: [UInt8]
  ) throws(NodeConnection.Failure) -> [UInt8] {
    // The script is sent as base64, so that no shell on the way interprets it.
    let text = Data((MachineScript.start + script).utf8).base64EncodedString()
    let words =
      ["60", "ssh"] + options + SSHCommand.options + target.arguments
      + [SSHCommand.asRoot("exec sh -c \"$(echo \(text) | base64 -d)\"")]
    let result: (status: TerminationStatus, output: [UInt8], errors: String)
    do {
      let answer = AwaitedResult(onThread: true) {
        Result {
          try blocking {
            let result = try await Subprocess.run(
              .name("timeout"), arguments: Arguments(words), input: .array(input),
              output: .bytes(limit: 1 << 20), error: .string(limit: 1 << 16))
            return (result.terminationStatus, result.standardOutput, result.standardError)
          }
        }
      }
      result = try AwaitedResult.values(of: [(label, answer)])[0].get()
    } catch {
      throw NodeConnection.Failure(reason: "ssh can't be run: \(error)")
    }
    if result.status.isSuccess { return result.output }
    if result.status == SSHCommand.ownFailure {
      throw SSHCommand.failure(NodeProcess.End(result.errors, isOfSSH: true))
    }
    // Messages of sudo arrive on the error output.
    let output = result.output.isEmpty ? Array(result.errors.utf8) : result.output
    throw NodeConnection.Failure(
      reason: result.status == .exited(124)
        ? "no answer within 60 s" : MachineScript.reason(output, result.status))
  }
}

extension NodeReach {
  /// Reaches a host outside of the cluster; throws the reason if that fails.
  ///
  /// On a terminal, ssh asks once for a password, and asks the user to accept an unknown host key.
  package func plainHost(
    _ name: String, state: FilePath
  ) throws(UnreachableNode) -> PlainHost {
    let destination = destination(label: name, id: nil, name: name, addresses: [])
    guard let target = destination.targets.first else {
      throw UnreachableNode(label: name, reason: "the name is not valid for ssh", advice: nil)
    }
    func reached(_ options: [String]) throws(NodeConnection.Failure) -> PlainHost {
      let host = PlainHost(name, target, options)
      _ = try host.attempt(":", [])
      return host
    }
    do throws(NodeConnection.Failure) {
      do throws(NodeConnection.Failure) {
        return try reached([])
      } catch {
        let master = SSHMaster(target: target, state: state)
        guard error.needsPerson, isInteractive, master.isOpen || master.open() else { throw error }
        return try reached(master.options)
      }
    } catch {
      throw UnreachableNode(destination, error)
    }
  }
}
