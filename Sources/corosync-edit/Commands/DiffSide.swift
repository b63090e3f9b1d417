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
      let file = try side(new, for: release)
      return (try side(old, for: release, besides: file.configuration), file)
    }
    let file = try side(old, for: release)
    return (file, try side(new, for: release, besides: file.configuration))
  }

  private static func side(
    _ name: String, for release: Release, besides other: Configuration? = nil
  ) throws -> DiffSide {
    let shownName = InputReader.name(of: name)
    if name == running {
      let (configuration, cluster) = try loaded(for: release, besides: other)
      return DiffSide(
        name: shownName, configuration: configuration, cluster: cluster, isRunning: true)
    }
    let configuration: Configuration
    do {
      let document = Document(try InputReader.read(name), release: release)
      try document.requireSections(in: shownName)
      configuration = Configuration(document)
    } catch {
      let isFolder = name != "-" && (try? BoundedFileSystem().names(in: FilePath(name))) != nil
      throw isFolder
        ? CommandError(.files, "\"\(name)\" is a directory; name the file in it") : error
    }
    // A comparison of files needs no daemon, so one that can't be asked is no error.
    let cluster = try? ClusterStateReader.state(ofFile: name)
    return DiffSide(
      name: shownName, configuration: configuration, cluster: cluster, isRunning: false)
  }

  /// The argument that selects the daemon's map instead of a file.
  static let running = "running"

  private static func loaded(
    for release: Release, besides other: Configuration?
  ) throws -> (Configuration, ClusterState?) {
    guard let cluster = Invocation.machine.daemonClient else {
      throw CommandError(.daemon, "this build of corosync-edit lacks the corosync client libraries")
    }
    do {
      let map = try cluster.configuration(within: LocalDaemonProcess.askLimit)
      let running = Configuration(cmap: map, release: release, besides: other)
      return (running, try cluster.state(within: LocalDaemonProcess.askLimit))
    } catch {
      throw CommandError(.daemon, "cannot read what the running corosync has loaded: \(error)")
    }
  }
}
