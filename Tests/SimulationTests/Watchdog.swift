/// The measure of the time that nodes have no quorum although a way back exists.
///
/// That is so while all machines, disks, networks and daemons work. Killed or stopped programs and
/// a lost ssh are no excuse.
struct Watchdog {
  /// The time without quorum after which Proxmox VE resets a node.
  static let limit = Time.seconds(60)

  var longest: Time = 0
  var since: Time?
}

/// A change that cuts off every node that runs it, as one to a network that fails does.
struct Harm {
  /// The line that the change gives the file.
  let line: String

  /// The time from which the line has this effect.
  let start: Time
}

extension World.State {
  /// True if a node runs the harmful change, and nobody hears it.
  func isHarmed(_ node: Int) -> Bool {
    guard let harm, now >= harm.start else { return false }
    return nodes[node].corosync.loaded?.lines.contains(harm.line) == true
  }

  /// Counts the time up to `end`, in which nothing happens.
  mutating func runWatchdog(until end: Time) {
    guard watchdog != nil else { return }
    guard nodes.contains(where: { $0.corosync.members.count < nodes.count }),
      networks?.outages.contains(where: \.isRandom) != true,
      nodes.allSatisfy({ $0.hasWayBack(at: now) }), !nodes.indices.allSatisfy(hasQuorum)
    else {
      watchdog?.since = nil
      return
    }
    let since = watchdog?.since ?? now
    watchdog = Watchdog(longest: max(watchdog?.longest ?? 0, end - since), since: since)
  }
}

extension Node {
  /// Two kills can hit a program and its guard.
  fileprivate func hasWayBack(at time: Time) -> Bool {
    isUp && side == 0 && diskFault == nil && diskDelay == 0 && kills < 2 && corosync.isRunning
      && corosync.busyUntil <= time && corosync.refused != content
  }
}
