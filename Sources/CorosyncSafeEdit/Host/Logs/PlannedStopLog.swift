import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The last times at which jobs stopped corosync on this machine.
///
/// It only lets `doctor` name the command, so a failure to read or write it is ignored.
struct PlannedStopLog {
  struct Stop: Codable {
    /// The time in seconds since 1970.
    let time: Int64
    let command: String
  }

  private static let length = 50
  private let state: StateDirectory
  private var path: FilePath { state.path.appending("stops") }

  init(in state: StateDirectory) { self.state = state }

  /// The stops, the oldest first.
  var stops: [Stop] {
    guard let bytes = try? state.fileSystem.contentIfPresent(of: path) else { return [] }
    return (try? JSONReader.decode([Stop].self, from: bytes)) ?? []
  }

  func add(_ command: String, at time: UTCTime) {
    let stop = Stop(time: time.secondsSince1970, command: command)
    guard let data = try? JSONEncoder().encode(Array(stops.suffix(Self.length - 1)) + [stop])
    else { return }
    try? state.fileSystem.putWhole(Array(data), at: path, permissions: 0o600)
  }
}
