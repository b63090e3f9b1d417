import CorosyncConf

/// Keys that a change sets only for a while, and the way to remove them from the file again.
struct TemporarySettings {
  let settings: [SetKey]

  /// The configuration without these settings.
  let former: Configuration

  /// Returns the operations that bring back the former values.
  func removal(from live: Configuration) -> [any EditOperation] {
    let (restored, removed) = leftovers(in: live)
    return restored + removed.map { UnsetKey($0) }
  }

  /// Returns the warning that the file still has the settings, with the commands that remove them.
  ///
  /// `name` is their name in the plural, such as "short timers".
  func warning(about live: Configuration, calling name: String) -> String {
    let (restored, removed) = leftovers(in: live)
    var commands: [ShellCommand] = []
    if !restored.isEmpty {
      let assignments = restored.map { "\($0.path)=\($0.value)" }
      commands.append("corosync-edit set \(assignments)")
    }
    if !removed.isEmpty {
      let paths = removed.map { "\($0)" }
      commands.append("corosync-edit unset \(paths)")
    }
    return
      "the file still has the \(name) of this change, which are harmless; to remove them when "
      + "all nodes are online: \(ShellCommand(inOrder: commands))"
  }

  /// Returns the former values to restore, and the added settings and sections to delete.
  private func leftovers(
    in live: Configuration
  ) -> (restored: [SetKey], removed: [ConfigurationPath]) {
    var restored: [SetKey] = []
    var removed: [ConfigurationPath] = []
    for setting in settings where live.document[setting.path] == setting.value {
      if let value = former.document[setting.path] {
        if value != setting.value { restored.append(SetKey(setting.path, to: value)) }
      } else if let section = setting.path.parent, isAdded(section, to: live) {
        if !removed.contains(section) { removed.append(section) }
      } else {
        removed.append(setting.path)
      }
    }
    return (restored, removed)
  }

  /// True if a section was added for the timers of a link, and has only them and the link's number.
  private func isAdded(_ section: ConfigurationPath, to live: Configuration) -> Bool {
    let keysOfAddedSection = ["linknumber", "knet_ping_interval", "knet_ping_timeout"]
    return former.index.sections(section).isEmpty
      && live.index.values(at: section).count == keysOfAddedSection.count
  }
}
