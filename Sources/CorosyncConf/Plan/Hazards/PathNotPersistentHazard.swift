/// A key file, log directory or state directory that the next boot removes.
///
/// The daemons accept it, but don't start without it. Source: file-hierarchy(7).
enum PathNotPersistentHazard: HazardRule {
  static let ids: [Hazard.ID] = [.pathNotPersistent]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let volatile = subject.host?.volatilePaths, !volatile.isEmpty else { return [] }
    // Whatever provides the paths of the running file will do so again.
    let former = Set(subject.old.pathsNeededAtStart)
    return volatile.filter { !former.contains($0) }.map { path in
      hazard(
        "\"\(redacted(path))\" does not survive a reboot, and corosync does not start without it",
        advice: "use a path below /etc or /var, or have tmpfiles.d(5) create it")
    }
  }
}

extension Configuration {
  /// The files and directories without which corosync does not start.
  package var pathsNeededAtStart: [String] {
    let logs = ([logging.settings] + logging.subsystems.map(\.settings)).compactMap(\.logFile)
    let logDirectories = logs.compactMap { file in
      file.value.lastIndex(of: "/").map { String(file.value[..<$0]) }
    }
    let key = keyPath.map { TemporaryKeyFilePath(path: $0)?.place ?? $0 }
    return ([key, stateDirectory].compactMap(\.self) + logDirectories).uniqued()
  }
}
