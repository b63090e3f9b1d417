import Glibc

/// The machine's corosync, started on files of the tests and isolated from the rest of the machine.
public enum HiddenDaemon {
  /// True if the daemon is installed and can be started in its own namespaces.
  public static var isAvailable: Bool {
    TestRun.hasDaemons && geteuid() == 0 && access("/usr/sbin/corosync", X_OK) == 0
      && access("/usr/bin/unshare", X_OK) == 0
  }

  /// The requirements, for tests that are skipped.
  public static let reason = "needs \"make test\", root, corosync and unshare"
}
