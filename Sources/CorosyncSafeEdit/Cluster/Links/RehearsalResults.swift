import CorosyncConf

/// What the members have seen in the rehearsal of new links; empty if there was none.
struct RehearsalResults {
  /// A node that was busy with a change or another rehearsal is missing.
  var bindings: [UDPPath.End: RehearsalSockets.Binding] = [:]

  /// The paths whose two ends were open throughout.
  var paths: [UDPPath: RehearsedPath.Result] = [:]

  /// The latencies of the running links in milliseconds; only read if a new link is slow.
  var runningLatencies: [FaultyPairs.Pair: Double] = [:]

  /// Returns the lowest round trip that either end has seen; nil if neither got an answer.
  func latency(of path: UDPPath) -> Double? {
    [path, path.reversed].compactMap { paths[$0]?.latency }.min()
  }

  func isSilent(_ path: UDPPath) -> Bool { paths[path] != nil && latency(of: path) == nil }

  /// The best result between each two addresses, on whichever port.
  var byAddresses: [PathProbe.Ends: RehearsedPath.Result] {
    let results = paths.map { path, result in
      (PathProbe.Ends(local: path.local, remote: path.remote), result)
    }
    return Dictionary(results) { first, second in
      first.passedSize >= second.passedSize ? first : second
    }
  }
}
