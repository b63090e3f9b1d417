import CorosyncConf

/// The check that libknet has the plugins for the file's encryption and compression.
enum PluginCheck: MachineCheck {
  static let subject = "knet plugins"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let file = machine.configuration, machine.state.hasCorosync else { return .skipped }
    let causes = machine.state.missingPlugins(for: file).map {
      Cause(kind: .pluginMissing, message: $0.message, advice: $0.advice)
    }
    // The list of checks that have passed is long enough without this rare one.
    return causes.isEmpty ? .skipped : .found(causes)
  }
}
