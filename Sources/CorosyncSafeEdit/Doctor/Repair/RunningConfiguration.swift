import CorosyncConf

/// The keys that a corosync has loaded.
///
/// They tell which file it runs, but are no file themselves: comments are missing, and a refused
/// reload deletes the keys that the refused file lacks.
struct RunningConfiguration {
  /// The degree to which a file is what the daemon runs, apart from `config_version`.
  enum Match: Comparable {
    case different
    /// The daemon lacks some keys of the file, as it does after a refused reload.
    case incomplete
    case exact
  }

  private static let versionKey: CmapKey = "totem.config_version"

  /// The keys, written as a file.
  let configuration: Configuration
  private let map: [CmapKey: CmapValue]

  init(_ configuration: Configuration) {
    self.configuration = configuration
    map = Dictionary(keepingFirst: configuration.projection.entries.map { ($0.key, $0.value) })
  }

  /// Compares a file with the keys; those that only a restart would load are left out.
  func match(_ file: Configuration) -> Match {
    let expected = ExpectedCmap(reloading: file, over: file)
    guard expected.surplus(in: map).allSatisfy({ $0 == Self.versionKey }) else { return .different }
    let daemon = DaemonCreatedKeyFilter(map)
    let differences = expected.differences(in: map).filter { key in
      key != Self.versionKey && !daemon.isMade(key)
        && Configuration.comparableSections.contains { key.hasPrefix("\($0).") }
    }
    if differences.isEmpty { return .exact }
    return differences.allSatisfy { map[$0] == nil } ? .incomplete : .different
  }

  /// Returns an edited file as it was before the edit; nil if more than values have changed.
  func undoingEdit(of file: Configuration) -> Configuration? {
    let running = Configuration(cmap: map, release: file.document.release, besides: file)
    let changes = ConfigurationDifference(
      from: running, to: file, in: Configuration.comparableSections
    ).changes
    guard let document = try? file.document.undoing(changes) else { return nil }
    let former = Configuration(document)
    return match(former) == .exact ? former : nil
  }
}
