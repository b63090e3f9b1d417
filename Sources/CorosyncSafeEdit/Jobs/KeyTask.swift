import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Glibc
import SystemPackage

/// A step of one machine that receives a new key; the key itself is never printed.
enum KeyTask: Codable, Hashable, Sendable {
  /// Write a key to a new file, which no daemon reads yet.
  case keep(Data, path: String)
  /// Copy the key from the file that the daemon reads now to its final place.
  case settle(from: String, to: String)
  /// Write a key file, even if one already exists.
  case put(Data, path: String)
  /// Write the key by which Pacemaker reaches its remote nodes, if the machine has none.
  case putForPacemaker(Data)
  /// Remove a file that no daemon reads.
  case drop(String)

  /// The permissions of key files, strict because anyone with the key can read and forge all
  /// traffic.
  static let permissions: UInt32 = 0o400

  /// Carries out the step on this machine; throws the reason if it can't.
  func perform() throws {
    switch self {
    case .keep(let key, let path):
      Self.removeAbandoned(like: path)
      try ConfigurationFile.make(
        FilePath(path), with: Array(key), permissions: Self.permissions)
      try Self.lock(path)
    case .settle(let path, let place):
      guard Self.pathInUse == path else {
        throw NodeRefusal("its corosync.conf names a key file other than \(escaped(path))")
      }
      let key = try FileContent.read(path)
      if (try? FileContent.read(place)) == key { return }
      try ConfigurationFile.put(FilePath(place), with: key, permissions: Self.permissions)
    case .put(let key, let path):
      try ConfigurationFile.put(FilePath(path), with: Array(key), permissions: Self.permissions)
    case .putForPacemaker(let key): try Self.putForPacemaker(Array(key))
    case .drop(let path):
      guard Self.pathInUse != path else {
        throw NodeRefusal("its corosync.conf names the key file \(escaped(path))")
      }
      do throws(FileSystemError) {
        try LocalFileSystem().removeFile(FilePath(path))
      } catch {
        if error.errno != .noSuchFileOrDirectory { throw error }
      }
    }
  }

  static let pathForPacemaker = "/etc/pacemaker/authkey"

  /// Writes Pacemaker's key file if it is missing; a machine without Pacemaker gets none.
  ///
  /// The file is given to the user `hacluster`, because Pacemaker reads it as that user.
  private static func putForPacemaker(_ key: [UInt8]) throws {
    let path = FilePath(pathForPacemaker)
    guard access(path.removingLastComponent().string, F_OK) == 0, access(path.string, F_OK) != 0
    else { return }
    try ConfigurationFile.put(path, with: key, permissions: permissions)
    if let user = getpwnam("hacluster"), let group = getgrnam("haclient"),
      chown(path.string, user.pointee.pw_uid, group.pointee.gr_gid) != 0
    {
      throw Errno(rawValue: errno)
    }
  }

  /// The path of the key file that this machine's corosync reads at its next reload.
  private static var pathInUse: String? {
    let file = Daemon.find()?.configurationFile ?? Daemon.defaultFile
    return (try? FileContent.read(file)).flatMap { Configuration(Document($0)).keyPath }
  }

  /// Locks a new key file until this program ends; returns false if another program has locked it.
  ///
  /// The lock shows that the renewal is still under way.
  @discardableResult
  private static func lock(_ path: String) throws -> Bool {
    let files = LocalFileSystem()
    return try files.tryLock(files.open(FilePath(path), for: .reading), shared: false)
  }

  /// Removes the new keys of renewals that died before any daemon used them.
  private static func removeAbandoned(like path: String) {
    guard let place = NewKeyFile(path: path)?.place else { return }
    let folder = FilePath(place).removingLastComponent()
    for name in (try? LocalFileSystem().names(in: folder)) ?? [] {
      let other = folder.appending(name).string
      guard NewKeyFile(path: other)?.place == place, other != pathInUse,
        (try? lock(other)) == true
      else { continue }
      unlink(other)
    }
  }
}
