import Glibc

/// A build of corosync 3.2.0 beside the machine's own, in a folder that a variable names.
public enum NewerCorosync: String, CaseIterable, Sendable {
  case standard = "COROSYNC_32"
  case udpu = "COROSYNC_32_UDPU"

  /// The folder with `sbin` and `lib`; nil if the variable is not set.
  public var folder: String? { getenv(rawValue).map { String(cString: $0) } }

  /// The version as `--corosync` takes it.
  public var version: String { self == .standard ? "3.2.0" : "3.2.0+udpu" }

  /// The requirement, for tests that are skipped.
  public var reason: String { "\(rawValue) names no folder with corosync 3.2.0" }
}
