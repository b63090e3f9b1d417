import CorosyncConf

extension ServicesAtBoot {
  /// Takes the states of the ``candidates`` on all machines.
  init(for newcomers: [ParticipantState], like members: [ParticipantState]) {
    self.init(
      enabledOnMembers: Self.candidates.filter { service in
        members.contains { $0.state[service].isEnabled }
      }, hasPacemaker: newcomers.allSatisfy { $0.state[.pacemaker].isInstalled })
  }

  /// Returns the line of the plan about the next boot; nil if only corosync is enabled.
  ///
  /// `enablesDevice` is true if the job enables corosync-qdevice there, whose unit starts corosync.
  func note(for newcomer: ParticipantState, enablesDevice: Bool) -> String? {
    let name = escaped(newcomer.machine.name)
    if services.contains(.pacemaker) { return "Pacemaker will be enabled at boot on \(name)" }
    guard services.isEmpty else { return nil }
    var own = Self.candidates.filter { newcomer.state[$0].isEnabled }.map(\.name)
    if enablesDevice { own.append(SystemService.device.name) }
    if own.isEmpty { return "no member starts corosync at boot, so \(name) won't either" }
    return "no member starts corosync at boot, but \(name) will; to prevent that, run there: "
      + "\(newcomer.state.line("systemctl disable \(own)"))"
  }
}

extension [ParticipantState] {
  /// The names of the machines that start corosync at boot.
  var namesStartingAtBoot: [String] {
    filter { _, state in ServicesAtBoot.startCorosync { state[$0] } }.map(\.machine.name)
  }
}
