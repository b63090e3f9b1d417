import CorosyncConf

/// The limits for a new network, in its rehearsal and in its trial after the reload.
struct LinkQuality {
  /// In milliseconds.
  let latencyLimit: Double

  init(of configuration: Configuration, isOfProxmox: Bool) {
    latencyLimit = configuration.latencyLimit(isOfProxmox: isOfProxmox)
  }

  static func fault(losing size: Int, passing passedSize: Int) -> String {
    "drops packets of \(size) bytes, the MTU of the interface, while \(passedSize) bytes get through"
  }

  /// A network is not refused for a distance that the `running` links to the node have too.
  func fault(ofLatency latency: Double?, running: Double?) -> String? {
    guard let latency, latency > max(latencyLimit, 1.5 * (running ?? 0)) else { return nil }
    return "has a latency of \(millisecondsText(latency)), which should be below "
      + millisecondsText(latencyLimit)
  }
}

extension [PathSample] {
  /// The lowest latency to each node in milliseconds, by pings or else by knet's counters.
  var lowestLatencies: [UInt32: Double] {
    Dictionary(grouping: self, by: \.peer).compactMapValues { paths in
      paths.compactMap { $0.echo?.latency ?? $0.recentLatency ?? $0.averageLatency }.min()
    }
  }
}
