package import CorosyncConf
package import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The requests that install, restore and remove the configuration and the key of a cluster.
extension MachineWorker {
  /// Writes the key file that a configuration uses, by default readable only for its owner.
  ///
  /// Returns its path; nil if the configuration uses no key or if the file already holds this key.
  /// Throws if it holds another key.
  @discardableResult
  package static func put(
    key: [UInt8], for configuration: Configuration, access: FileAccess? = nil,
    in files: any FileSystem
  ) throws -> String? {
    guard let path = try pathToFill(with: key, for: configuration, in: files) else { return nil }
    try files.putKey(key, at: FilePath(path), access: access)
    return path
  }

  /// Returns the path of a configuration's key file if that is missing; throws if it holds another
  /// key.
  @discardableResult
  package static func pathToFill(
    with key: [UInt8], for configuration: Configuration,
    in files: any FileSystem
  ) throws -> String? {
    guard let path = configuration.pathForReceivedKey else { return nil }
    return try holds(key, path, files) ? nil : path
  }

  /// Returns true if a file holds this key, and false if there is none; throws if it holds another.
  private static func holds(_ key: [UInt8], _ path: String, _ files: any FileSystem) throws -> Bool
  {
    guard let own = try files.contentIfPresent(of: FilePath(path)) else { return false }
    guard own == key else {
      throw NodeRefusal("\(escaped(path)) holds a different key; move it away first")
    }
    return true
  }

  /// Records the present files for a rollback, and writes those of a cluster; returns warnings.
  ///
  /// If the request is repeated, the first record stays, since only that has the original files.
  func replaceFiles(with new: FilesForNewcomer) throws -> [String] {
    let path = FilePath(LocalDaemonProcess.defaultFile)
    var replaced = try folder.replacedFiles() ?? formerFiles(at: path, besides: new)
    try folder.write(replaced)
    if let aside = try machine.putPacemakerAside(), replaced.pacemakerFolder == nil {
      replaced.pacemakerFolder = aside
      try folder.write(replaced)
    }
    return try take(new)
  }

  /// Returns what a rollback needs: the present configuration, and the key file to remove.
  private func formerFiles(at path: FilePath, besides new: FilesForNewcomer) throws
    -> JobFolder.ReplacedFiles
  {
    let file = Configuration(Document(Array(new.configuration)))
    var newKeyPath = new.key == nil ? file.keyPath : file.pathForReceivedKey
    // If the machine already has this key, a rollback must not remove it.
    if let keyPath = newKeyPath, try Self.holds(Array(new.key ?? Data()), keyPath, files) {
      newKeyPath = nil
    }
    return JobFolder.ReplacedFiles(
      configuration: try files.contentIfPresent(of: path).map { Data($0) },
      permissions: try resolveIfPresent(path).map { try files.status(at: $0).permissions } ?? 0o644,
      newKey: newKeyPath)
  }

  /// Undoes ``replaceFiles(with:)``.
  func restoreFiles() throws {
    guard let replaced = try folder.replacedFiles() else { return }
    if machine.report().isRunning { try machine.perform(.stop, .corosync) }
    let path = try configurationPath
    if let bytes = replaced.configuration.map({ Array($0) }) {
      // Closes a change that was cut short; a later recovery would finish it, and undo the
      // rollback.
      _ = try? live(path.string).editor().recover(isKeeping: true)
      if try files.contentIfPresent(of: path) != bytes {
        try files.putWhole(bytes, at: path, permissions: replaced.permissions)
      }
    } else {
      try files.removeWhole(path)
    }
    if let key = replaced.newKey { try files.removeWhole(FilePath(key)) }
    if let aside = replaced.pacemakerFolder { try machine.restorePacemaker(from: aside) }
    try folder.removeReplacedFiles()
  }

  /// Writes the files of a cluster if no corosync runs; returns warnings.
  func take(_ new: FilesForNewcomer) throws -> [String] {
    guard !machine.report().isRunning else { throw NodeRefusal("corosync runs there") }
    let bytes = Array(new.configuration)
    let configuration = Configuration(Document(bytes))
    // A file with `totem.key` has the key itself in it, so not everybody may read it.
    let hasInlineKey = configuration.totem.crypto.key != nil
    if let key = new.key {
      try Self.put(key: Array(key), for: configuration, access: new.keyAccess?.here, in: files)
    }
    // The file gets the access rights that it has on a member, if these were sent.
    let accessOnMember = new.configurationAccess?.here
    let access = hasInlineKey ? accessOnMember?.forSecret : accessOnMember
    guard let path = try resolveIfPresent(FilePath(LocalDaemonProcess.defaultFile)) else {
      try files.putWhole(
        bytes, at: FilePath(LocalDaemonProcess.defaultFile),
        permissions: hasInlineKey ? 0o600 : 0o644, access: access)
      return []
    }
    if let access { try files.setAccess(access, at: path) }
    return try replaceConfiguration(with: bytes, command: new.command)
  }

  /// Replaces an existing `corosync.conf` as a recorded change; returns warnings.
  private func replaceConfiguration(with bytes: [UInt8], command: String) throws -> [String] {
    // Most checks are waived here, as for a rollback, because only the sender knows what the user
    // has forced. So the sender must check any content that the cluster has never run: that of a
    // new cluster, of a restart with a change, and of a moved network. Hard links are still
    // refused.
    var options = EditOptions()
    options.waiveChecksForRollback()
    options.checks.forcedByCaller.remove(.hardLinks)
    let editor = try live(LocalDaemonProcess.defaultFile).editor(options)
    try editor.leaveToOthers()
    do {
      let request = EditRequest(.copy(bytes), command: command, user: state.user)
      return try editor.applyUnattended(request).warnings
    } catch {
      throw error.reasons.first ?? Objection(error)
    }
  }

  /// Renames the configuration and its key file, so that corosync can't start; returns the new
  /// paths.
  func putFilesAside() throws -> [String] {
    let report = try stateWithFile()
    guard !report.isRunning else { throw NodeRefusal("corosync runs there") }
    guard let file = try resolveIfPresent(FilePath(report.path)) else { return [] }
    var newPaths: [String] = []
    for path in [report.configuration?.keyPath, file.string].compactMap(\.self) {
      let newPath = try putAside(path) { name throws(FileSystemError) in
        try files.place(FilePath(path), at: name)
      }
      if let newPath { newPaths.append(newPath) }
    }
    return newPaths
  }
}

extension Configuration {
  /// The path for a key that a member has sent.
  ///
  /// A member sends a key only if its corosync uses one. If the file needs none by the rules of
  /// this release, that corosync may be newer, so the file is read as a build that always
  /// encrypts reads it.
  fileprivate var pathForReceivedKey: String? {
    keyPath ?? read(by: .standard).keyPath
  }
}
