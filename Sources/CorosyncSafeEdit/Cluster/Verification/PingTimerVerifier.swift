import CorosyncConf
import CorosyncRuntime

/// The timers of a daemon's knet pings, compared with those of its file.
///
/// Up to corosync 3.1.10, if the file does not set the ping timers, a reload calculates them from
/// the previous token timeout. Lost links are then noticed late; if the token timeout became
/// shorter, too late for another link to take over. A second reload corrects the timers. Source:
/// the daemon's `calc_knet_ping_timers`.
enum PingTimerVerifier {
  /// Returns the links whose pings use other timers than the configuration gives, in ascending
  /// order.
  ///
  /// Links without timers in the daemon's map are left out. With `toleratingOneNode`, so are timers
  /// from before a node was added or removed: other tools reload only once, and that is harmless.
  static func failures(
    of configuration: Configuration, on cluster: any ClusterRuntime,
    toleratingOneNode: Bool = false, within limit: Duration
  ) throws(RuntimeError) -> [Verification.Failure] {
    guard configuration.totem.transport == .knet else { return [] }
    var accepted = [configuration.timers]
    if toleratingOneNode {
      let count = configuration.nodes.count
      accepted.append(configuration.timers(forNodeCount: max(0, count - 1)))
      accepted.append(configuration.timers(forNodeCount: count + 1))
    }
    var links: [LinkNumber] = []
    for link in configuration.timers.pings.keys.sorted() {
      let pings = accepted.compactMap { $0.pings[link] }
      let timers = [
        ("knet_ping_interval", pings.map(\.interval)), ("knet_ping_timeout", pings.map(\.timeout)),
      ]
      for (name, values) in timers {
        let key: CmapKey = "runtime.config.totem.interface.\(link).\(name)"
        guard let running = try cluster.value(of: key, within: limit)?.unsigned else { continue }
        let isAccepted = values.contains { UInt64($0.rawValue) == running }
        if !isAccepted {
          links.append(link)
          break
        }
      }
    }
    return links.map { .pingsDiffer($0) }
  }
}
