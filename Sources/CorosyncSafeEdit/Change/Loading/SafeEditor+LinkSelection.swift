import CorosyncConf

extension SafeEditor {
  /// Returns the settings that this node's daemon uses; nil if no running daemon uses the file.
  package func runningLinkSelection() throws -> LinkSelection? {
    guard let cluster else { return nil }
    let running = try RunningConfiguration.read(
      from: cluster, host: localMachine.hostOfDaemon, release: options.release,
      within: LocalDaemonProcess.askLimit)
    // The map shows a reloaded mode as if it were in use. Only root can read the journal, which
    // has the former one.
    let pending = try? pendingRestart()
    let started = pending?.keys.contains("totem.link_mode") == true ? pending?.formerFile : nil
    var selection = LinkSelection(
      of: running.configuration.withoutSecrets, isDamaged: running.isDamaged,
      started: started.map { configuration(Array($0)) })
    selection.observedLinks = running.observed?.activeLinks.map {
      Set($0.map(LinkNumber.init(rawValue:)))
    }
    return selection
  }
}
