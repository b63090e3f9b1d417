/// The effect that one changed key has at a reload.
///
/// The cases are sorted, the most dangerous first.
public enum ChangeEffect: String, Sendable, Hashable, CaseIterable, Comparable {
  /// The daemons refuse the whole reload, after they have deleted keys from their maps.
  case refused
  /// The daemons accept the change, and it harms the running cluster.
  case harmful
  /// One part of the daemon uses the new value and another part the old one.
  case halfApplied = "half-applied"
  /// The change takes effect at the next start of corosync on each node; the running map keeps the
  /// old value.
  case restart
  /// The change takes effect at the next start of corosync on each node; the running map already
  /// shows the new value.
  case restartShownAsNew = "restart-shown-as-new"
  /// votequorum uses the new value at the reload, and corosync-qdevice at its next start.
  case liveAndQdeviceRestart = "live-and-qdevice-restart"
  /// The change takes effect at the next start of corosync-qdevice.
  case qdeviceRestart = "qdevice-restart"
  /// The change takes effect at the reload.
  case live
  /// Nothing changes: the value was already in effect.
  case alreadyInEffect = "already-in-effect"
  /// The change has no effect: nothing reads the key.
  case none

  public static func < (left: ChangeEffect, right: ChangeEffect) -> Bool { left.rank < right.rank }

  private var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }

  /// True if the change takes effect at the next start of corosync.
  public var isRestart: Bool { self == .restart || self == .restartShownAsNew }

  /// True if the change takes effect at the next start of corosync-qdevice, as a whole or in part.
  public var isQdeviceRestart: Bool { self == .qdeviceRestart || self == .liveAndQdeviceRestart }
}
