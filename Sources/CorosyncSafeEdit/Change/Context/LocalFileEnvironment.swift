import CorosyncStore
import Glibc
import SystemPackage

/// A machine on which a program can find the configuration and the records of its changes.
protocol LocalFileEnvironment: MachineEnvironment {
  /// True if this program runs as root.
  var isRoot: Bool { get }

  func report() -> MachineState

  /// Returns the state directory at a path; nil is the default one.
  func stateDirectory(at path: FilePath?) throws(StoreError) -> StateDirectory

  /// Finds a file, by default that of the running corosync, with the daemon that uses it.
  func live(path: String?, state: FilePath?, command: String) throws(StoreError) -> StoreAndDaemon
}

extension RealMachineEnvironment: LocalFileEnvironment {
  var isRoot: Bool { geteuid() == 0 }

  func report() -> MachineState { .here() }

  func stateDirectory(at path: FilePath?) throws(StoreError) -> StateDirectory {
    try StateDirectory(ofThisUserAt: path)
  }

  func live(path: String?, state: FilePath?, command: String) throws(StoreError) -> StoreAndDaemon {
    try StoreAndDaemon(path: path, state: state, command: command)
  }
}

extension ReadsLocalNode {
  /// The machine of this node.
  var localMachine: any LocalFileEnvironment {
    localNode.setup.machine as? any LocalFileEnvironment ?? RealMachineEnvironment()
  }
}
