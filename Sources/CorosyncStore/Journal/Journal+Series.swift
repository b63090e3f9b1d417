package import SystemPackage

extension Journal {
  /// The most bytes in a record: enough for the contents of a long series.
  private static let seriesLimit = 1 << 28

  /// The folder with one file for each series.
  ///
  /// On pmxcfs all nodes see these files. Records are not directories there, because pmxcfs can't
  /// rename a directory that is not empty.
  private var seriesFolder: RecordFolder {
    RecordFolder(
      path: pmxcfs?.sharedRecords ?? directory.series,
      fileSystem: pmxcfs?.retrying(fileSystem, clock: clock) ?? fileSystem, clock: clock,
      holding: .reading)
  }

  /// Records a series before its first change; everything is on disk when this returns.
  ///
  /// - Parameters:
  ///   - plan: The planned changes.
  ///   - file: The live file, without symbolic links.
  ///   - lock: The write lock, which protects the numbers of records.
  /// - Returns: The series, held by this program.
  /// - Throws: ``StoreError/call(_:)``, with nothing recorded, or ``StoreError/lockReleased``.
  package func begin(
    _ plan: ChangeSeries.Plan, of file: FilePath, under lock: WriteLock
  ) throws(StoreError) -> HeldSeries {
    guard lock.isHeld else { throw .lockReleased }
    let series = ChangeSeries(
      id: try seriesFolder.nextID(), file: file, plan: plan, process: process)
    let hold = try calling(seriesFolder.make(series.id, series.text))
    return HeldSeries(series, hold: hold, fileSystem: fileSystem)
  }

  /// Records a series that another node has started; does nothing if it is on record.
  ///
  /// Removes earlier series of other nodes, because a cluster has only one at a time.
  ///
  /// - Parameters:
  ///   - text: The text of the record on that node.
  ///   - id: The name of the record on that node.
  ///   - file: The live file of this node, without symbolic links.
  ///   - lock: The write lock.
  /// - Throws: ``StoreError``, with nothing recorded.
  package func keep(
    _ text: [UInt8], as id: EntryID, of file: FilePath, under lock: WriteLock
  ) throws(StoreError) {
    guard lock.isHeld else { throw .lockReleased }
    let folder = seriesFolder
    let ids = try folder.ids()
    if ids.complete.contains(id) { return }
    // After a power cut, a half-written copy of this very record may be in the way.
    folder.removePartial(ids.partial)
    let series = try ChangeSeries(text: text, at: folder.path(of: id))
    for former in try openSeries(of: file) where former.process.node != process.node {
      if let held = try hold(former) { try end(held, under: lock) }
    }
    let copy = ChangeSeries(id: id, file: file, plan: series.plan, process: series.process)
    // The new record comes locked, but this node does not work on it.
    let lockedRecord = try calling(folder.make(id, copy.text))
    fileSystem.close(lockedRecord)
  }

  /// The unfinished series of a file, oldest first, without damaged ones.
  package func openSeries(of file: FilePath) throws(StoreError) -> [ChangeSeries] {
    try readSeries().open.filter { $0.file == file }
  }

  /// The series that can't be read, for all configuration files.
  package func damagedSeries() throws(StoreError) -> [DamagedEntry] {
    try readSeries().damaged
  }

  /// Moves a series that can't be read out of the way, so that it does not block later changes.
  ///
  /// The configuration file is valid and usable after each step of a series, so only the plan for
  /// the remaining steps is lost. The damaged record is kept.
  ///
  /// - Returns: The path where it is kept; nil if a running process is working on it.
  package func setAside(
    _ series: DamagedEntry, under lock: WriteLock
  ) throws(StoreError) -> FilePath? {
    guard lock.isHeld else { throw .lockReleased }
    return try seriesFolder.setAside(series.id)
  }

  private func readSeries() throws(StoreError) -> (open: [ChangeSeries], damaged: [DamagedEntry]) {
    var open: [ChangeSeries] = []
    var damaged: [DamagedEntry] = []
    let folder = seriesFolder
    for id in try folder.ids().complete.sorted() {
      do {
        let text = try folder.content(of: id, limit: Self.seriesLimit)
        open.append(try ChangeSeries(text: text, at: folder.path(of: id)))
      } catch {
        guard case .entryDamaged(_, let damage) = error else { throw error }
        // The series may have ended in the meantime.
        if case .missing = damage, folder.isGone(id) { continue }
        damaged.append(DamagedEntry(id: id, error: error))
      }
    }
    return (open, damaged)
  }

  /// Takes over a series; returns nil if a running process is working on it, or has ended it.
  package func hold(_ series: ChangeSeries) throws(StoreError) -> HeldSeries? {
    let folder = seriesFolder
    do {
      let hold = try folder.hold(series.id, waiting: .zero)
      return hold.map { HeldSeries(series, hold: $0, fileSystem: fileSystem) }
    } catch {
      // On pmxcfs, any node may end a series that this one has just read.
      guard folder.isGone(series.id) else { throw error }
      return nil
    }
  }

  /// True if a running process, including this one, is working on the series.
  package func isHeldByLivingProcess(_ series: ChangeSeries) throws(StoreError) -> Bool {
    let folder = seriesFolder
    do {
      return try !folder.waitUntilReleased(series.id, within: .zero)
    } catch {
      guard folder.isGone(series.id) else { throw error }
      return false
    }
  }

  /// Removes the record of a series that has ended or will not be continued.
  package func end(_ held: HeldSeries, under lock: WriteLock) throws(StoreError) {
    guard lock.isHeld else { throw .lockReleased }
    let folder = seriesFolder
    try calling(folder.remove(held.series.id))
    // Otherwise a series that was undone would be unfinished again after a power failure.
    try? folder.fileSystem.synchronizeDirectory(folder.path)
    held.release()
  }
}
