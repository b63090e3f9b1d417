import CorosyncConf

/// What the members have seen in the rehearsal of new links; empty if there was none.
struct RehearsalResults {
  /// A node that was busy with a change or another rehearsal is missing.
  var bindings: [UDPPath.End: RehearsalSockets.Binding] = [:]

  /// The paths whose two ends were open throughout.
  var paths: [UDPPath: RehearsedPath.Result] = [:]

  /// The latencies of the running links in milliseconds; only read if a new link is slow.
  var runningLatencies: [FaultyPairs.Pair: Double] = [:]

  /// The silent paths on which a ping or a TCP connection was answered afterwards.
  var answeredProbes: Set<PathProbe.Ends> = []

  /// The addresses between which packets are known to pass, on whichever port or protocol.
  var workingEnds: Set<PathProbe.Ends> {
    // A TCP connection can come from another address, so one direction proves nothing.
    let probed = answeredProbes.filter {
      answeredProbes.contains(PathProbe.Ends(local: $0.remote, remote: $0.local))
    }
    return probed.union(byAddresses.filter { $0.value.latency != nil }.keys)
  }

  /// Returns the lowest round trip that either end has seen; nil if neither got an answer.
  func latency(of path: UDPPath) -> Double? {
    [path, path.reversed].compactMap { paths[$0]?.latency }.min()
  }

  /// Returns the loss that both ends have seen; nil if either can't vouch for its socket.
  func loss(on path: UDPPath) -> PacketLoss? {
    guard let forth = paths[path]?.loss, let back = paths[path.reversed]?.loss else { return nil }
    return forth + back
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
