/// The messages that a daemon has recorded in memory, oldest first, without its traces.
///
/// A daemon keeps its last 8 MiB of messages, debug messages included, from the moment at which it
/// makes them. Its log is written later by a separate thread, and loses lines at a reload that
/// changes the logging.
public struct FlightRecorder: Sendable {
  public let lines: [Substring]

  public init(of lab: LabCluster, on node: String = "uno") throws {
    // The daemon writes the file when the key changes, before it answers.
    let script = """
      corosync-cmapctl -s runtime.blackbox.dump_flight_data str "$(date +%s%N)" &&
        qb-blackbox /var/lib/corosync/fdata 2>/dev/null | grep -v '^trace'
      rm -f /var/lib/corosync/fdata*
      """
    lines = try lab.run(["sh", "-c", script], on: node).output.split(separator: "\n")
    guard !lines.isEmpty else {
      throw CommandFailure("\(node) shows no record; qb-blackbox, of libqb-tools, reads it")
    }
  }

  /// The number of recorded requests to reload the configuration.
  public var reloads: Int { lines.count(where: Self.isReload) }

  /// The messages since the last request to reload the configuration, or since the start.
  public var sinceReload: ArraySlice<Substring> {
    lines[(lines.lastIndex(where: Self.isReload) ?? lines.startIndex)...]
  }

  private static func isReload(_ line: Substring) -> Bool {
    line.contains("Config reload requested")
  }
}
