import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// One side of a comparison: a file, the standard input, or the map of the running daemon.
struct DiffSide {
  let name: String
  let configuration: Configuration

  /// The state of the cluster; nil unless the side is the daemon's map or the file that the daemon
  /// uses.
  let cluster: ClusterState?
  let isRunning: Bool

  /// Reads both sides; throws ``CommandError`` if one of them can't be read.
  static func read(
    _ old: String, _ new: String, for release: Release
  ) throws -> (old: DiffSide, new: DiffSide) {
    if old == running {
      let file = try DiffSide(new, for: release)
      return (try DiffSide(old, for: release, besides: file.configuration), file)
    }
    let file = try DiffSide(old, for: release)
    return (file, try DiffSide(new, for: release, besides: file.configuration))
  }

  private init(_ name: String, for release: Release, besides other: Configuration? = nil) throws {
    self.name = InputReader.name(of: name)
    isRunning = name == Self.running
    if isRunning {
      (configuration, cluster) = try Self.loaded(for: release, besides: other)
      return
    }
    do {
      let document = Document(try InputReader.read(name), release: release)
      try document.requireSections(in: self.name)
      configuration = Configuration(document)
    } catch {
      let isFolder = name != "-" && (try? BoundedFileSystem().names(in: FilePath(name))) != nil
      throw isFolder
        ? CommandError(.files, "\"\(name)\" is a directory; name the file in it") : error
    }
    // A comparison of files needs no daemon, so one that can't be asked is no error.
    cluster = try? ClusterStateReader.state(ofFile: name)
  }

  /// The argument that selects the daemon's map instead of a file.
  static let running = "running"

  private static func loaded(
    for release: Release, besides other: Configuration?
  ) throws -> (Configuration, ClusterState?) {
    #if Runtime
    let cluster = LocalCluster()
    do {
      let map = try cluster.configuration(within: LocalDaemonProcess.askLimit)
      let running = Configuration(cmap: map, release: release, besides: other)
      return (running, try cluster.state(within: LocalDaemonProcess.askLimit))
    } catch {
      throw CommandError(.daemon, "cannot read what the running corosync has loaded: \(error)")
    }
    #else
    throw CommandError(.daemon, "this build of corosync-edit lacks the corosync client libraries")
    #endif
  }
}
