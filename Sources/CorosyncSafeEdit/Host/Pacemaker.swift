package import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// The state of Pacemaker on a machine, as far as a change of corosync can harm it.
package struct Pacemaker: Codable, Sendable, Hashable {
  /// The folder of Pacemaker's configuration, the CIB, with the earlier versions of it.
  ///
  /// When nodes meet, the configuration with the highest version wins, whatever cluster it is from.
  package static let folder = "/var/lib/pacemaker/cib"

  let isRunning: Bool

  /// The name of the cluster in which Pacemaker ran last; nil if its configuration has none.
  var clusterName: String?

  /// The names under which Pacemaker knows nodes, by their nodeids.
  var nodeNames: [UInt32: String] = [:]

  /// Returns the state on this machine; nil if Pacemaker neither runs nor has a configuration.
  package static func here() -> Pacemaker? {
    guard let files = try? LocalFileSystem().names(in: FilePath(folder)) else { return nil }
    let sockets = (try? FileContent.read("/proc/net/unix", limit: 1 << 24)) ?? []
    // The part of Pacemaker that has the configuration listens on this socket.
    let isRunning = sockets.contains("cib_rw".utf8)
    guard isRunning || !files.isEmpty else { return nil }
    let configuration = (try? FileContent.read("\(folder)/cib.xml", limit: 1 << 26)) ?? []
    return Pacemaker(isRunning: isRunning, configuration: configuration)
  }

  /// Moves the configuration away, so that Pacemaker takes that of the cluster that it joins.
  ///
  /// - Returns: The folder that has it now; nil if there was no configuration.
  @discardableResult
  package static func putConfigurationAside() throws -> String? {
    guard let pacemaker = here() else { return nil }
    guard !pacemaker.isRunning else {
      throw NodeRefusal("Pacemaker runs there; stop it first: systemctl stop pacemaker")
    }
    let aside = try putAside(folder) { name throws(FileSystemError) in
      try LocalFileSystem().makeDirectory(name, permissions: 0o700)
    }
    guard let aside else { return nil }
    do {
      try moveFiles(from: folder, to: aside)
    } catch {
      try? moveFiles(from: aside, to: folder)
      rmdir(aside)
      throw error
    }
    return aside
  }

  /// Undoes ``putConfigurationAside()``; a configuration that Pacemaker got meanwhile is put aside.
  static func restoreConfiguration(from aside: String) throws {
    try putConfigurationAside()
    try moveFiles(from: aside, to: folder)
    rmdir(aside)
  }

  /// Moves all files of a folder; the folder itself can't be renamed in an overlay file system.
  private static func moveFiles(from source: String, to target: String) throws(FileSystemError) {
    let files = LocalFileSystem()
    for name in try files.names(in: FilePath(source)) {
      try files.place(FilePath(source).appending(name), at: FilePath(target).appending(name))
    }
  }

  /// The key file by which Pacemaker reaches its remote nodes.
  static let keyPath: FilePath = "/etc/pacemaker/authkey"

  /// Writes the key file if it is missing; a machine without Pacemaker gets none.
  ///
  /// The file is given to the user `hacluster`, because Pacemaker reads it as that user.
  static func putKey(_ key: [UInt8]) throws {
    guard access(keyPath.removingLastComponent().string, F_OK) == 0,
      access(keyPath.string, F_OK) != 0
    else { return }
    try BoundedFileSystem().putWhole(key, at: keyPath, permissions: 0o400)
    if let user = getpwnam("hacluster"), let group = getgrnam("haclient"),
      chown(keyPath.string, user.pointee.pw_uid, group.pointee.gr_gid) != 0
    {
      throw Errno(rawValue: errno)
    }
  }

  /// The command that puts the configuration aside; Pacemaker makes a new folder when it starts.
  package static let commandToPutAside: ShellCommand =
    "mv -T --backup=numbered \(folder) \(folder + ".removed")"

  /// Returns the line that tells the user of ``putConfigurationAside()`` on a machine.
  package static func announcement(for label: String) -> String {
    "\(escaped(label)) has a configuration of Pacemaker, which could replace the cluster's: "
      + "\(folder) is put aside there"
  }
}

extension Pacemaker {
  /// Reads the content of `cib.xml`, in which Pacemaker writes each element on a line of its own.
  init(isRunning: Bool, configuration: [UInt8]) {
    self.isRunning = isRunning
    // The resources come after the options and the nodes, and can be many.
    let head = configuration.prefix(
      configuration.firstRange(of: "</nodes>".utf8)?.lowerBound ?? configuration.count)
    for line in String(decoding: head, as: UTF8.self).split(separator: "\n") {
      func value(_ attribute: String) -> String? {
        line.firstRange(of: " \(attribute)=\"").map {
          String(line[$0.upperBound...].prefix { $0 != "\"" })
        }
      }
      if value("name") == "cluster-name" {
        clusterName = value("value")
      } else if line.contains("<node "), let id = value("id").flatMap({ UInt32($0) }) {
        nodeNames[id] = value("uname")
      }
    }
  }

  /// The names of nodes for the rules; nil if Pacemaker does not run.
  var runningNames: [NodeID: String]? {
    guard isRunning else { return nil }
    return Dictionary(uniqueKeysWithValues: nodeNames.map { (NodeID(rawValue: $0), $1) })
  }
}
