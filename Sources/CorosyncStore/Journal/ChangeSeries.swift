import Synchronization
public import SystemPackage

/// Several changes of a file that belong together, on record until the last one is made.
///
/// The file is valid and usable after each change, so an interrupted series can be resumed or
/// rolled back. The record does not say which changes were made; the content of the file shows
/// that.
public struct ChangeSeries: Hashable, Sendable {
  /// The version of the text format that this code reads and writes.
  public static let formatVersion = 2

  /// The maximum number of changes in a series.
  public static let limit = 64

  /// The planned changes of a series.
  public struct Plan: Hashable, Sendable {
    /// The purpose of the series; the same command always has the same purpose.
    public var purpose: String

    /// A title for each change, in order: at least one, and at most ``ChangeSeries/limit``.
    public var titles: [String]

    /// The content before the first change and after each change: one more than there are titles.
    public var contents: [[UInt8]]

    /// The numeric id of the user who makes the changes.
    public var user: UInt32

    /// The login name of this user.
    public var login: String?

    /// False if the user has accepted that the changes replace the shared file of Proxmox VE, where
    /// the nodes can't undo them by themselves.
    package var needsOwnCopies = true

    /// The ssh targets at which the nodes were reached, by their names or nodeids.
    package var logins: [String: String] = [:]

    /// Creates a plan; traps if the numbers of titles and contents do not match.
    public init(
      purpose: String, titles: [String], contents: [[UInt8]], user: UInt32, login: String? = nil
    ) {
      precondition(contents.count == titles.count + 1, "a content before and after each change")
      precondition((1...ChangeSeries.limit).contains(titles.count), "too few or many changes")
      self.purpose = purpose
      self.titles = titles
      self.contents = contents
      self.user = user
      self.login = login
    }
  }

  /// The name of the series, which includes the time of its start.
  public let id: EntryID

  /// The file that is changed, without symbolic links.
  public let file: FilePath

  /// The planned changes.
  public let plan: Plan

  /// The program that started the series.
  public let process: ProcessFacts
}

extension ChangeSeries {
  /// The text of the series' record.
  package var text: [UInt8] {
    var text = KeyValueText()
    text.append("corosync-edit-series", String(Self.formatVersion).utf8)
    text.append("id", id.description.utf8)
    text.append("file", file.bytes)
    text.append("purpose", plan.purpose.utf8)
    text.append("user", String(plan.user).utf8)
    text.append("login", plan.login?.utf8)
    if !plan.needsOwnCopies { text.append("own-copies", "no".utf8) }
    for (number, login) in plan.logins.map({ "\($0.key)=\($0.value)" }).sorted().enumerated() {
      text.append("ssh-\(number + 1)", login.utf8)
    }
    process.append(to: &text)
    text.append("changes", String(plan.titles.count).utf8)
    for (number, title) in plan.titles.enumerated() {
      text.append("change-\(number + 1)", title.utf8)
    }
    for (number, content) in plan.contents.enumerated() {
      text.append("sha256-\(number)", Checksum(content).text.utf8)
      text.append("content-\(number)", content)
    }
    return text.bytes
  }

  /// Parses the record at `path`.
  ///
  /// A record of format 1 keeps its contents in separate files; pass them as `contents`.
  init(
    text bytes: [UInt8], at path: FilePath, contents: [[UInt8]]? = nil
  ) throws(StoreError) {
    do throws(EntryDamage) {
      guard let text = KeyValueText(bytes) else { throw .brokenLine }
      let version = try text.required("corosync-edit-series") { $0 }
      guard version == String(contents == nil ? Self.formatVersion : 1) else {
        throw .unknownFormat(version)
      }
      id = try text.required("id") { EntryID($0) }
      guard path.lastComponent?.string == id.description else { throw .wrongID(id) }
      file = try text.requiredPath("file")
      process = try ProcessFacts(text)
      plan = try Plan(text, contents)
    } catch {
      throw .entryDamaged(path, error)
    }
  }
}

extension ChangeSeries.Plan {
  fileprivate init(_ text: KeyValueText, _ files: [[UInt8]]?) throws(EntryDamage) {
    let count = try text.required("changes") { Int($0) }
    guard (1...ChangeSeries.limit).contains(count) else { throw .badValue(key: "changes") }
    var titles: [String] = []
    for number in 1...count { titles.append(try text.required("change-\(number)") { $0 }) }
    var contents = files ?? []
    if files != nil, contents.count != count + 1 { throw .missing(file: "\(contents.count).conf") }
    for number in 0...count where files == nil {
      guard let content = text.values["content-\(number)"],
        Checksum(content).text == text.text("sha256-\(number)")
      else { throw .badValue(key: "content-\(number)") }
      contents.append(content)
    }
    self.init(
      purpose: try text.required("purpose") { $0 }, titles: titles, contents: contents,
      user: try text.required("user") { UInt32($0) }, login: text.text("login"))
    needsOwnCopies = text.text("own-copies") != "no"
    for key in text.values.keys where key.hasPrefix("ssh-") {
      guard let login = text.text(key), let sign = login.lastIndex(of: "=") else { continue }
      logins[String(login[..<sign])] = String(login[sign...].dropFirst())
    }
  }
}

/// A series of changes that this program is working on.
///
/// Other programs can see that the series is held until ``release()`` is called, the last reference
/// to the series is gone, or the process ends, even by a crash.
public final class HeldSeries: Sendable {
  /// The series as it was last recorded.
  public let series: ChangeSeries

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
  public func release() {
    guard let hold = hold.withLock({ $0.take() }) else { return }
    fileSystem.close(hold)
  }
}

extension Journal {
  /// The most bytes in a record: enough for the contents of a long series.
  private static let seriesLimit = 1 << 28

  /// The folder with one file for each series.
  ///
  /// On pmxcfs all nodes see these files. Records are not directories there, because pmxcfs can't
  /// rename a directory that is not empty.
  private var seriesFolder: RecordFolder {
    seriesFolder(at: pmxcfs?.sharedRecords ?? directory.series)
  }

  private func seriesFolder(at path: FilePath) -> RecordFolder {
    RecordFolder(
      path: path, fileSystem: pmxcfs?.retrying(fileSystem, clock: clock) ?? fileSystem,
      clock: clock, holding: .reading)
  }

  /// The folder that contains a series.
  ///
  /// This can be the state directory even if nodes share their series, because earlier releases of
  /// this program kept all series there.
  private func seriesFolder(of id: EntryID) -> RecordFolder {
    let own = seriesFolder(at: directory.series)
    return pmxcfs == nil || own.isGone(id) ? seriesFolder : own
  }

  /// Records a series before its first change; everything is on disk when this returns.
  ///
  /// - Parameters:
  ///   - plan: The planned changes.
  ///   - file: The live file, without symbolic links.
  ///   - lock: The write lock, which protects the numbers of records.
  /// - Returns: The series, held by this program.
  /// - Throws: ``StoreError/call(_:)``, with nothing recorded, or ``StoreError/lockReleased``.
  public func begin(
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
    fileSystem.close(try calling(folder.make(id, copy.text)))
  }

  /// The unfinished series of a file, oldest first, without damaged ones.
  public func openSeries(of file: FilePath) throws(StoreError) -> [ChangeSeries] {
    try readSeries().open.filter { $0.file == file }
  }

  /// The series that can't be read, for all configuration files.
  public func damagedSeries() throws(StoreError) -> [DamagedEntry] {
    try readSeries().damaged
  }

  /// Moves a series that can't be read out of the way, so that it does not block later changes.
  ///
  /// The configuration file is valid and usable after each step of a series, so only the plan for
  /// the remaining steps is lost. The damaged record is kept.
  ///
  /// - Returns: The path where it is kept; nil if a running process is working on it.
  public func setAside(
    _ series: DamagedEntry, under lock: WriteLock
  ) throws(StoreError) -> FilePath? {
    guard lock.isHeld else { throw .lockReleased }
    return try seriesFolder(of: series.id).setAside(series.id)
  }

  private func readSeries() throws(StoreError) -> (open: [ChangeSeries], damaged: [DamagedEntry]) {
    var open: [ChangeSeries] = []
    var damaged: [DamagedEntry] = []
    var ids = try seriesFolder.ids().complete
    if pmxcfs != nil { ids += try seriesFolder(at: directory.series).ids().complete }
    for id in ids.sorted() {
      let folder = seriesFolder(of: id)
      do {
        open.append(try series(id, in: folder))
      } catch {
        guard case .entryDamaged(_, let damage) = error else { throw error }
        // The series may have ended in the meantime.
        if case .missing = damage, folder.isGone(id) { continue }
        damaged.append(DamagedEntry(id: id, error: error))
      }
    }
    return (open, damaged)
  }

  private func series(
    _ id: EntryID, in folder: RecordFolder
  ) throws(StoreError) -> ChangeSeries {
    let path = folder.path(of: id)
    do {
      return try ChangeSeries(
        text: try folder.content(of: id, limit: Self.seriesLimit), at: path)
    } catch {
      // A record of format 1 is a folder with a file for each content.
      guard case .entryDamaged(_, .unreadable) = error,
        let text = try? folder.content("series", of: id, limit: 1 << 20)
      else { throw error }
      var contents: [[UInt8]] = []
      while contents.count <= ChangeSeries.limit,
        let content = try? folder.content(
          "\(contents.count).conf", of: id, limit: ConfigurationFile.sizeLimit)
      {
        contents.append(content)
      }
      return try ChangeSeries(text: text, at: path, contents: contents)
    }
  }

  /// Takes over a series; returns nil if a running process is working on it, or has ended it.
  public func hold(_ series: ChangeSeries) throws(StoreError) -> HeldSeries? {
    let folder = seriesFolder(of: series.id)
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
  public func isHeldByLivingProcess(_ series: ChangeSeries) throws(StoreError) -> Bool {
    let folder = seriesFolder(of: series.id)
    do {
      return try !folder.waitUntilReleased(series.id, within: .zero)
    } catch {
      guard folder.isGone(series.id) else { throw error }
      return false
    }
  }

  /// Removes the record of a series that has ended or will not be continued.
  public func end(_ held: HeldSeries, under lock: WriteLock) throws(StoreError) {
    guard lock.isHeld else { throw .lockReleased }
    let folder = seriesFolder(of: held.series.id)
    try calling(folder.remove(held.series.id))
    // Otherwise a series that was undone would be unfinished again after a power failure.
    try? folder.fileSystem.synchronizeDirectory(folder.path)
    held.release()
  }
}
