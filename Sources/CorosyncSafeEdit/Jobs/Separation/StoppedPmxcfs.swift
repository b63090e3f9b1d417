import CorosyncConf
import CorosyncStore
import SystemPackage

/// The pmxcfs that a failed separation has left stopped, with the way to start it.
///
/// The job can't do that later, because the keys for an ssh login are in `/etc/pve`.
struct StoppedPmxcfs {
  private let job: SeparateNodeJob

  /// Nil if the node does not answer, so that its pmxcfs may as well be running.
  private let facts: SeparationFacts?

  /// Returns nil if pmxcfs is known to run.
  init?(of job: SeparateNodeJob, _ facts: SeparationFacts?) {
    if facts?.pmxcfs?.isMounted == true { return nil }
    self.job = job
    self.facts = facts
  }

  /// Describes the state; `isHere` is true if the user works on the node itself.
  func objection(isHere: Bool) -> Objection {
    let state = facts == nil ? "pmxcfs may be stopped" : "pmxcfs is stopped"
    var message = "\(state), and ssh logins need the keys in /etc/pve"
    if !strayFiles.isEmpty {
      message += "; a program has written to the mount point meanwhile, so stop that program first"
    }
    let place = isHere ? "run as root" : "run as root on the console of \(escaped(job.name))"
    let commands = commandsToClearMountPoint + ["systemctl start pve-cluster"]
    return Objection(
      node: job.name, message: message, advice: "\(place): \(ShellCommand(inOrder: commands))")
  }

  private var strayFiles: [String] {
    (facts?.strayFiles ?? []).map { "\(Pmxcfs().root)/\($0)" }
  }

  private var commandsToClearMountPoint: [ShellCommand] {
    if strayFiles.isEmpty { return [] }
    let directory = "\(job.backupPath)/stray"
    // Without the test, a repeated command would move the files of a mounted /etc/pve.
    return [
      "test ! -e \(Pmxcfs().root.appending(".version"))", "mkdir -p \(directory)",
      "mv \(strayFiles) \(directory)",
    ]
  }
}
