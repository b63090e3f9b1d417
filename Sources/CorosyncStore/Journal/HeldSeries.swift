import Synchronization

/// A series of changes that this program is working on.
///
/// Other programs can see that the series is held until ``release()`` is called, the last reference
/// to the series is gone, or the process ends, even by a crash.
package final class HeldSeries: Sendable {
  /// The series as it was last recorded.
  package let series: ChangeSeries

  private let hold: Mutex<OpenFile?>
  private let fileSystem: any FileSystem

  /// Makes a held series that will close `hold`, the open file of the record.
  init(_ series: ChangeSeries, hold: OpenFile, fileSystem: any FileSystem) {
    self.series = series
    self.hold = Mutex(hold)
    self.fileSystem = fileSystem
  }

  deinit { release() }

  /// Lets other programs take over the series; does nothing if this was done before.
  package func release() {
    guard let hold = hold.withLock({ $0.take() }) else { return }
    fileSystem.close(hold)
  }
}
