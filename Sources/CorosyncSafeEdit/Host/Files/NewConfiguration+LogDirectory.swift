package import CorosyncConf
import Glibc

extension NewConfiguration {
  /// Those of the usual log directories that this machine has, or gets when corosync starts.
  static var logDirectoriesHere: [String] {
    let present = logDirectories.filter { access($0, F_OK) == 0 }
    return present.isEmpty ? logDirectories.filter(UnitFolders.willMake) : present
  }

  /// The configuration for machines like this one; unchanged if it has no log directory.
  package var forThisSystem: NewConfiguration {
    let own = Self.logDirectoriesHere
    return own.isEmpty ? self : logging(toOneOf: [own])
  }

  /// Returns the configuration with a log directory that all machines have, or else with none.
  func logging(toOneOf directoriesOfMachines: [[String]]) -> NewConfiguration {
    var configuration = self
    configuration.logDirectory = Self.logDirectories.first { directory in
      directoriesOfMachines.allSatisfy { $0.contains(directory) }
    }
    return configuration
  }
}
