import CorosyncConf
import CorosyncStore
import FoundationEssentials

extension ChangeMember {
  /// Records the series to which a change belongs.
  func keep(_ series: SeriesRecordMessage?, under lock: WriteLock) throws {
    guard let series, let id = EntryID(series.id) else { return }
    hasKeptSeries = true
    try live.store.journal.keep(
      Array(series.record), as: id, of: live.store.file.realPath, under: lock)
  }

  func endSeries(_ id: String) throws {
    let store = live.store
    let open = try store.journal.openSeries(of: store.file.realPath)
    guard let series = open.first(where: { "\($0.id)" == id }),
      let held = try store.journal.hold(series)
    else { return }
    let lock = try store.lock()
    defer { lock.release() }
    try store.journal.end(held, under: lock)
  }
}
